#include "model/runs/activity.h"

#include <array>
#include <string>
#include <utility>

namespace csnake::model {
namespace {

// An id is this mark, the activity and a hash of the name. One id of code in four billion has the mark by chance.
constexpr uint64_t kMark = 0xac71b17e;
constexpr int kMarkShift = 32, kActivityShift = 28;
constexpr uint64_t kActivityMask = 0xf, kNameMask = (uint64_t{1} << kActivityShift) - 1;
constexpr std::array<std::string_view, 14> kNames = {"read",   "write",     "sync",     "message", "connect",
                                                     "accept", "process",   "log line", "signal",  "bandwidth",
                                                     "delay",  "processor", "transfer", "memory"};
static_assert(kNames.size() <= kActivityMask + 1, "an id has four bits for its activity");
constexpr std::string_view kFile = "csnake.yml";

// Its owner stands where a function would: "server replica".
void Add(Activity activity, std::string_view name, std::string_view detail, Catalogue& catalogue) {
  const std::string owner = (activity == Activity::kSignal ? "signal " : "server ") + std::string(name);
  const Fault fault = FaultOf(activity, name);
  const FunctionId function{Hash(owner)};
  catalogue.functions[function] = {
      .id = function, .name = owner, .file = std::string(kFile), .line = 1, .branches = {}};
  Site& site = catalogue.sites[fault.site];
  site.id = fault.site;
  site.kind = fault.kind;
  site.file = kFile;
  site.line = site.column = 1;
  site.function = function;
  site.text = ToName(activity);
  site.basis = detail;
}

}  // namespace

std::string_view ToName(Activity activity) { return kNames.at(std::to_underlying(activity)); }

Fault FaultOf(Activity activity, std::string_view name) { return SiblingOf({Hash(name)}, activity); }

Fault SiblingOf(SiteId site, Activity activity) {
  const uint64_t id =
      (kMark << kMarkShift) | (uint64_t{std::to_underlying(activity)} << kActivityShift) | (site.value & kNameMask);
  return {.site = {id}, .kind = CanCost(activity) ? Kind::kDelay : Kind::kLibraryError, .value = 0};
}

std::optional<Activity> ActivityOf(SiteId site) {
  const uint64_t number = (site.value >> kActivityShift) & kActivityMask;
  if (site.value >> kMarkShift != kMark || number >= kNames.size()) return std::nullopt;
  return static_cast<Activity>(number);
}

void AddServer(std::string_view name, std::string_view program, Catalogue& catalogue) {
  for (size_t number = 0; number < kNames.size(); ++number)
    if (const auto activity = static_cast<Activity>(number);
        name == kAllServers ? CanCost(activity) : activity != Activity::kSignal)
      Add(activity, name, program, catalogue);
}

void AddSignal(std::string_view name, std::string_view bounds, Catalogue& catalogue) {
  Add(Activity::kSignal, name, bounds, catalogue);
}

ActivityOwner OwnerOf(const Catalogue& catalogue, SiteId site) {
  const Site* known = catalogue.Find(site);
  const Function* owner = known != nullptr ? catalogue.Find(known->function) : nullptr;
  if (owner == nullptr) return {};
  return {std::string_view(owner->name).substr(owner->name.find(' ') + 1), known->basis};
}

}  // namespace csnake::model

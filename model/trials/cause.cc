#include "model/trials/cause.h"

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <set>

#include "model/ids.h"
#include "model/runs/activity.h"
#include "model/trials/equal_nodes.h"

namespace csnake::model {
namespace {

// A rate has only two callers. The errors that pass the cause on know those further out.
std::vector<FunctionId> WholeStackOf(const Catalogue& catalogue, const Confirmation& outage, const Rate& cause) {
  std::vector<FunctionId> whole = StackOf(catalogue, cause);
  for (size_t place = 1; place < whole.size(); ++place)
    for (const Rate& failure : outage.failures) {
      const std::vector<FunctionId> stack = StackOf(catalogue, failure);
      const auto [known, further] = std::ranges::mismatch(whole | std::views::drop(place), stack);
      if (known == whole.end() && further != stack.end() && std::ranges::count(whole, *further) == 0)
        whole.insert(whole.end(), further, stack.end());
    }
  return whole;
}

}  // namespace

std::vector<FunctionId> StackOf(const Catalogue& catalogue, const Rate& rate) {
  const Site* site = catalogue.Find(rate.fault.site);
  std::vector stack{site != nullptr ? site->function : FunctionId{}};
  stack.insert(stack.end(), rate.callers.begin(), rate.callers.end());
  return stack;
}

std::optional<Fault> CauseOf(const Confirmation& outage) {
  if (!outage.prevented_by.empty()) return outage.prevented_by.front().fault;
  return outage.amplifier ? std::optional(outage.amplifier->fault) : std::nullopt;
}

const Rate* RateOfLine(const Confirmation& outage) {
  const auto rate = std::ranges::find(outage.failures, CauseOf(outage), &Rate::fault);
  return rate == outage.failures.end() ? nullptr : &*rate;
}

std::vector<std::string> CallersOf(const Catalogue& catalogue, const Confirmation& outage) {
  std::vector<std::string> names;
  const Rate* rate = RateOfLine(outage);
  if (rate == nullptr) return names;
  for (const FunctionId caller : rate->callers)
    if (const Function* function = catalogue.Find(caller)) names.push_back(function->name);
  return names;
}

std::optional<FunctionId> ReactingCaller(const Catalogue& catalogue, const Confirmation& outage) {
  const Rate* cause = RateOfLine(outage);
  if (cause == nullptr || cause->callers.empty()) return std::nullopt;
  const std::vector<FunctionId> stack = WholeStackOf(catalogue, outage, *cause);
  const auto stem_of = [&](FunctionId id) {
    const Function* function = catalogue.Find(id);
    return std::filesystem::path(function != nullptr ? function->file : "").stem();
  };
  const auto outside = std::ranges::find_if(stack, [&](FunctionId id) { return stem_of(id) != stem_of(stack[0]); });
  return outside != stack.end() ? *outside : cause->callers.front();
}

// Names stay when a function is edited, and loops that lie inside each other share theirs.
std::string FingerprintOfCause(const Catalogue& catalogue, const Confirmation& outage, size_t work) {
  uint64_t hash = Hash(FingerprintOfLine(outage));
  for (const std::string& name : CallersOf(catalogue, outage)) hash = Hash(name, hash);
  const Site* loop = work < outage.work.size() ? catalogue.Find(outage.work[work].fault.site) : nullptr;
  const Function* worker = loop == nullptr ? nullptr : catalogue.Find(loop->function);
  return ToHex(worker == nullptr ? hash : Hash(worker->name, hash));
}

std::string FingerprintOfLine(const Confirmation& outage) {
  return ToHex(HashMix(kHashSeed, CauseOf(outage).value_or(Fault()).site.value));
}

bool ShowsNoWork(const Confirmation& outage) {
  return outage.work.empty() && std::ranges::all_of(outage.persists, IsError, &Fault::kind);
}

std::string FingerprintOfSigns(const Confirmation& outage) {
  // Chance decides which trigger leads to a collapse first, and whether it has any signs.
  if (ShowsNoWork(outage) && std::ranges::all_of(outage.persists, IsActivity) &&
      (outage.failures.empty() || (outage.health && !outage.health->back)))
    return ToHex(HashMix(Hash(outage.setup.name, Hash("csnake-collapse-1")),
                         outage.setup.condition.slowed.value_or(Fault()).site.value));
  std::set<SiteId> sites;
  for (const Rate& rate : outage.failures.empty() ? outage.work : outage.failures) {
    // Chance decides which signs of a server show, so its name and the cost stand for them.
    const bool is_activity = IsActivity(rate.fault);
    sites.insert(is_activity ? SiblingOf(rate.fault.site, Activity::kConnect).site : rate.fault.site);
    if (is_activity && outage.setup.condition.slowed) sites.insert(outage.setup.condition.slowed->site);
  }
  if (sites.empty()) return "";
  uint64_t hash = kHashSeed;
  for (const SiteId site : sites) hash = HashMix(hash, site.value);
  return ToHex(hash);
}

std::string FingerprintOfVariant(const Catalogue& catalogue, const Confirmation& variant) {
  const Confirmation outage = InFirstNode(catalogue, variant);
  return CauseOf(outage) ? FingerprintOfCause(catalogue, outage) : FingerprintOfSigns(outage);
}

std::string FormerFingerprintOf(const std::string& fingerprint) {
  return ToHex(Hash(fingerprint, Hash("csnake-unasked-1")));
}

}  // namespace csnake::model

#include "report/text/headroom.h"

#include <fmt/format.h>

#include <cmath>
#include <vector>

#include "report/formats/json_parts.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;
using model::SeenHeadroom;

constexpr size_t kListed = 5;
constexpr size_t kLimitsListed = 2;  // At least, since time-outs come first and could hide a limit that is far nearer.
constexpr int64_t kMillisecond = 1'000'000;

model::SiteId SiteOf(model::SiteId id) { return id; }
model::SiteId SiteOf(const model::Fault& fault) { return fault.site; }
model::SiteId SiteOf(const SeenHeadroom& seen) { return seen.margin.fault.site; }

template <typename Item>
std::string List(const model::Catalogue& catalogue, const std::string& heading, const std::vector<Item>& items,
                 const auto& line) {
  if (items.empty()) return "";
  std::string text = heading + ":\n";
  size_t listed = 0, limits = 0;
  for (const Item& item : items) {
    const model::Site* site = catalogue.Find(SiteOf(item));
    const bool is_first_limit =
        site != nullptr && site->role.checks == model::Checks::kLimit && limits++ < kLimitsListed;
    if (listed >= kListed && !is_first_limit) continue;
    text += "  " + line(item) + "\n";
    ++listed;
  }
  return items.size() > listed ? text + fmt::format("  and {} more\n", items.size() - listed) : text;
}

std::string Share(double share) { return share < 0 ? "not measured" : fmt::format("{:.0f} %", 100 * share); }

std::string Where(const SeenHeadroom& seen, const NameOfFault& name) {
  return fmt::format("{} ({})", NameOf(seen.trigger, name), NameOf(seen.setup));
}

std::string WithWait(const model::Margin& margin, const NameOfFault& name) {
  return name(margin.fault) + (margin.wait_ns > 0 ? ", a wait of " + FormatSpan(margin.wait_ns) : "");
}

std::string NearestLines(const SeenHeadroom& seen, const NameOfFault& name) {
  const model::Margin& margin = seen.margin;
  std::string text = fmt::format("{}\n    {} in the steady state, {} under {}", WithWait(margin, name),
                                 Share(margin.at_rest), Share(margin.under_trigger), Where(seen, name));
  if (margin.fires_after_ns > 0) text += "; about " + FormatSpan(margin.fires_after_ns) + " of that would fire it";
  return text;
}

std::string UnreachedText(const model::Catalogue& catalogue, const model::HeadroomSummary& summary) {
  if (!summary.unreached) return "";
  const std::string heading =
      fmt::format("timeouts and limits that no soak reached, {} of {}", summary.unreached->size(), summary.known);
  return List(catalogue, heading, *summary.unreached, [&](model::SiteId id) {
    const model::Site& site = catalogue.sites.at(id);
    const model::Function* function = catalogue.Find(site.function);
    return fmt::format("`{}`{} ({}:{})", site.text, function != nullptr ? " in " + function->name : "", site.file,
                       site.line);
  });
}

Json ShareJson(double share) { return share < 0 ? Json() : Json(std::round(1000 * share) / 1000); }
Json LengthJson(int64_t length_ns) {
  return length_ns > 0 ? Json((length_ns + kMillisecond - 1) / kMillisecond) : Json();
}

Json SeenJson(const model::Catalogue& catalogue, const std::vector<SeenHeadroom>& all) {
  return ArrayOf(all, [&](const SeenHeadroom& seen) {
    Json one = FaultJson(catalogue, seen.margin.fault);
    one["at_rest"] = ShareJson(seen.margin.at_rest);
    one["under_trigger"] = ShareJson(seen.margin.under_trigger);
    one["fires_after_ms"] = LengthJson(seen.margin.fires_after_ns);
    one["wait_ms"] = LengthJson(seen.margin.wait_ns);
    one["soak"] = {{"name", seen.setup.name}, {"settings", seen.setup.settings}};
    one["trigger"] = TriggerJson(seen.trigger);
    return one;
  });
}

}  // namespace

std::string HeadroomText(const model::Catalogue& catalogue, const model::HeadroomSummary& summary) {
  const NameOfFault name = [&](const model::Fault& fault) { return Describe(catalogue, fault); };
  const auto fired = [&](const SeenHeadroom& seen) {
    return fmt::format("{}\n    within {}, under {}", WithWait(seen.margin, name),
                       FormatSpan(seen.margin.fires_after_ns), Where(seen, name));
  };
  return List(catalogue, "timeouts and limits that a trigger fired", summary.fired, fired) +
         List(catalogue, "nearest timeouts and limits that did not fire", summary.nearest,
              [&](const SeenHeadroom& seen) { return NearestLines(seen, name); }) +
         List(catalogue, "timeouts and limits whose headroom was not measured", summary.unmeasured, name) +
         UnreachedText(catalogue, summary);
}

Json MarginsJson(const model::Catalogue& catalogue, const model::HeadroomSummary& summary) {
  const auto site_json = [&](model::SiteId id) { return SiteJson(catalogue, catalogue.sites.at(id)); };
  return {{"nearest", SeenJson(catalogue, summary.nearest)},
          {"fired", SeenJson(catalogue, summary.fired)},
          {"unmeasured", FaultsJson(catalogue, summary.unmeasured)},
          {"known", summary.known},
          {"unreached", summary.unreached ? Json(ArrayOf(*summary.unreached, site_json)) : Json()}};
}

}  // namespace csnake::report

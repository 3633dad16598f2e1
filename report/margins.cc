#include "report/margins.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <span>
#include <vector>

#include "report/json_parts.h"
#include "report/outage.h"
#include "report/story.h"
#include "report/timeline.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;
using model::SeenMargin;

constexpr size_t kListed = 5;
constexpr int64_t kMillisecond = 1'000'000;

template <typename Item>
std::string List(const std::string& heading, const std::vector<Item>& items, const auto& line) {
  if (items.empty()) return "";
  std::string text = heading + ":\n";
  for (const Item& item : std::span(items).first(std::min(kListed, items.size()))) text += "  " + line(item) + "\n";
  return items.size() > kListed ? text + fmt::format("  and {} more\n", items.size() - kListed) : text;
}

std::string Share(double share) { return share < 0 ? "not measured" : fmt::format("{:.0f} %", 100 * share); }

std::string Where(const SeenMargin& seen, const NameOfFault& name) {
  return fmt::format("{} ({})", NameOf(seen.trigger, name), NameOf(seen.setup));
}

std::string WithWait(const model::Margin& margin, const NameOfFault& name) {
  return name(margin.fault) + (margin.wait_ns > 0 ? ", a wait of " + FormatSpan(margin.wait_ns) : "");
}

std::string NearestLines(const SeenMargin& seen, const NameOfFault& name) {
  const model::Margin& margin = seen.margin;
  std::string text = fmt::format("{}\n    {} at rest, {} under {}", WithWait(margin, name), Share(margin.at_rest),
                                 Share(margin.under_trigger), Where(seen, name));
  if (margin.fires_after_ns > 0) text += "; about " + FormatSpan(margin.fires_after_ns) + " of that would fire it";
  return text;
}

std::string UnreachedText(const model::Catalogue& catalogue, const model::MarginSummary& summary) {
  if (!summary.unreached) return "";
  const std::string heading =
      fmt::format("time-outs and limits that no soak reached, {} of {}", summary.unreached->size(), summary.known);
  return List(heading, *summary.unreached, [&](model::SiteId id) {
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

Json SeenJson(const model::Catalogue& catalogue, const std::vector<SeenMargin>& all) {
  Json json = Json::array();
  for (const SeenMargin& seen : all) {
    Json one = FaultJson(catalogue, seen.margin.fault);
    one["at_rest"] = ShareJson(seen.margin.at_rest);
    one["under_trigger"] = ShareJson(seen.margin.under_trigger);
    one["fires_after_ms"] = LengthJson(seen.margin.fires_after_ns);
    one["wait_ms"] = LengthJson(seen.margin.wait_ns);
    one["soak"] = {{"name", seen.setup.name}, {"settings", seen.setup.settings}};
    one["trigger"] = TriggerJson(seen.trigger);
    json.push_back(std::move(one));
  }
  return json;
}

}  // namespace

std::string MarginsText(const model::Catalogue& catalogue, const model::MarginSummary& summary) {
  const NameOfFault name = [&](const model::Fault& fault) { return Describe(catalogue, fault); };
  const auto fired = [&](const SeenMargin& seen) {
    return fmt::format("{}\n    within {}, under {}", WithWait(seen.margin, name),
                       FormatSpan(seen.margin.fires_after_ns), Where(seen, name));
  };
  return List("time-outs and limits that a trigger fired", summary.fired, fired) +
         List("nearest time-outs and limits that did not fire", summary.nearest,
              [&](const SeenMargin& seen) { return NearestLines(seen, name); }) +
         List("time-outs and limits whose margin was not measured", summary.unmeasured, name) +
         UnreachedText(catalogue, summary);
}

Json MarginsJson(const model::Catalogue& catalogue, const model::MarginSummary& summary) {
  Json unmeasured = Json::array();
  for (const model::Fault& fault : summary.unmeasured) unmeasured.push_back(FaultJson(catalogue, fault));
  Json unreached;
  if (summary.unreached) {
    unreached = Json::array();
    for (const model::SiteId id : *summary.unreached) unreached.push_back(SiteJson(catalogue, catalogue.sites.at(id)));
  }
  return {{"nearest", SeenJson(catalogue, summary.nearest)},
          {"fired", SeenJson(catalogue, summary.fired)},
          {"unmeasured", std::move(unmeasured)},
          {"known", summary.known},
          {"unreached", std::move(unreached)}};
}

}  // namespace csnake::report

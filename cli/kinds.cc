#include "cli/kinds.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "config/asked.h"
#include "disturb/trigger.h"
#include "model/activity.h"
#include "report/outage.h"
#include "runner/system/soak.h"
#include "soak/evidence/confirm.h"
#include "soak/obstacles.h"

namespace csnake::cli {
namespace {

std::string EventsLine(const auto& is_named) {
  std::vector<std::string_view> kinds;
  for (const auto* kind : disturb::Triggers())
    if (is_named(*kind)) kinds.emplace_back(kind->name);
  return fmt::format("auto_events: [{}]", fmt::join(kinds, ", "));
}

// The key restricts the search, so the line has all that is tried without it.
std::string EventsLineOf(const config::Soak& soak) {
  return EventsLine([events = config::AllEventsOf(soak)](const auto& kind) {
    return std::ranges::any_of(events, [&](const auto& event) { return event.automatic && event.kind == kind.name; });
  });
}

}  // namespace

// A named join would also wipe a server that has no other to get its data from.
std::string AllEventsLine() {
  return EventsLine([](const auto& kind) {
    return kind.automatic != disturb::Automatic::kNever && kind.fate != disturb::Fate::kLosesData;
  });
}

std::string AllConditionsLine() {
  return fmt::format("conditions: [rate, cost, clocks, {}, scales]", fmt::join(disturb::ConditionsBeyondCost(), ", "));
}

gate::Unasked UnaskedOf(const config::Config& config) {
  gate::Unasked unasked;
  for (const config::Soak& soak : config.soaks) {
    const auto add = [&, setups = runner::SetupsOf(soak)](const std::string& subject, const gate::UnaskedKind& kind) {
      for (const model::SoakSetup& setup : setups) unasked[{report::NameOf(setup), subject}] = kind;
    };
    const std::string events = EventsLineOf(soak);
    for (const config::SoakEvent& event : soak.unasked_events) add(gate::NameOf({}, {.event = event.name}), {events});
    model::Catalogue activities;
    model::AddServer(model::kAllServers, "", activities);
    for (const config::Server& server : soak.servers) model::AddServer(server.name, "", activities);
    for (const auto& [id, site] : activities.sites)
      if (const model::Condition cost{.slowed = model::Fault{id, site.kind, 0}}; !config::Asks(soak, cost, {}, true))
        add(gate::ToText(gate::PlaceOf(activities, id)), {AllConditionsLine(), config::Asks(soak, cost, {})});
  }
  return unasked;
}

std::vector<std::string> StressGaps(const config::Config& config, const model::Basis& basis) {
  std::set<std::string> gaps;
  for (const model::SoakBasis& one : basis.soaks) {
    const config::Soak& entry = *std::ranges::find(config.soaks, one.setup.name, &config::Soak::name);
    if (!entry.names_conditions) continue;
    for (const config::Server& server : entry.servers)
      for (const disturb::Stress* stress : disturb::AllStresses())
        if (const std::string why = soak::WhyNoStress(*stress, server.name, entry.conditions, one.obstacles);
            stress->NeedsRelay(true) && !why.empty() &&
            !soak::IsSwitchedOff(*stress, server.name, entry.conditions, one.obstacles))
          gaps.insert(
              fmt::format("{} has `{}` among its conditions, which could not be tried: {}", report::NameOf(one.setup),
                          disturb::ConditionsOf(FaultOf(stress->activity, server.name).site, true).front(), why));
  }
  return {gaps.begin(), gaps.end()};
}

model::Trigger TriggerToRepeat(const config::Config& config, const model::Confirmation& outage) {
  const auto entry = std::ranges::find(config.soaks, outage.setup.name, &config::Soak::name);
  const config::SoakEvent* event = entry == config.soaks.end() ? nullptr : FindEvent(*entry, outage.trigger.event);
  return event != nullptr && event->length_ns > 0 ? outage.trigger : soak::WellBeyondEdge(outage.trigger);
}

}  // namespace csnake::cli

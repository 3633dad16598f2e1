#include "cli/bounds.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

#include "config/soaks/find_event.h"
#include "config/soaks/recovery.h"
#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
#include "gate/bounds.h"
#include "gate/gaps.h"
#include "runner/system/soak.h"

namespace csnake::cli {
namespace {

// An event beyond the required set has its bounds once it has been tried.
std::vector<gate::Bound> BoundsOf(const config::Soak& soak, const model::SoakSetup& setup,
                                  std::span<const model::Trial> trials) {
  std::vector<gate::Bound> bounds;
  for (const config::SoakEvent& event : config::AllEventsOf(soak)) {
    const auto has_result = [&](const model::Trial& trial) {
      return trial.setup == setup && trial.trigger.event == event.name && model::IsBack(trial.outcome);
    };
    if (config::IsSearched(soak, {.event = event.name}) && std::ranges::none_of(trials, has_result)) continue;
    const auto add = [&](gate::Bound::Kind kind, int64_t own_ns, int64_t soaks_ns) {
      bounds.push_back({setup, event.name, kind, own_ns > 0 ? own_ns : soaks_ns});
    };
    // The soak's bound is that of one fault, and a trial adds up the downtime of all faults of its event.
    const int64_t faults = event.repeat * std::ssize(config::FaultsOf(event));
    add(gate::Bound::Kind::kUnavailable, event.recovery.unavailable_ns, faults * soak.recovery.unavailable_ns);
    if (config::MeasuresBack(soak, event)) add(gate::Bound::Kind::kBack, event.recovery.back_ns, soak.recovery.back_ns);
  }
  return bounds;
}

}  // namespace

bool HasBounds(const config::Config& config) {
  return std::ranges::any_of(config.soaks, [](const config::Soak& soak) {
    return std::ranges::any_of(BoundsOf(soak, {}, {}), &gate::Bound::most_ns);
  });
}

void CheckBounds(const config::Config& config, std::span<const model::Trial> trials, const gate::Rules& rules,
                 gate::Judgement& judgement) {
  for (const config::Soak& soak : config.soaks) {
    std::string unmeasured;
    for (const config::SoakEvent& event : soak.events)
      if (soak.recovery.back_ns > 0 && !config::MeasuresBack(soak, event) && !config::Kills(event))
        unmeasured += (unmeasured.empty() ? "" : ", ") + event.name;
    for (const model::SoakSetup& setup : runner::SetupsOf(soak)) {
      for (const gate::Bound& bound : BoundsOf(soak, setup, trials)) gate::CheckBound(bound, trials, rules, judgement);
      if (!unmeasured.empty())
        gate::AddLimit(setup, "without `signals`, recovery.back does not apply to these events: " + unmeasured,
                       judgement);
    }
  }
}

report::Overruns OverrunsOf(const config::Config& config, std::span<const model::Trial> trials) {
  report::Overruns overruns;
  for (const config::Soak& soak : config.soaks)
    for (const model::SoakSetup& setup : runner::SetupsOf(soak))
      for (const gate::Bound& bound : BoundsOf(soak, setup, trials))
        std::ranges::move(gate::OverrunsOf(bound, trials), std::back_inserter(overruns));
  return overruns;
}

}  // namespace csnake::cli

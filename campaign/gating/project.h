// campaign/gating/project.h — what a project asks of its gate: outages to repeat, bounds to keep, stresses to try.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "config/config.h"
#include "gate/rules/scenarios.h"
#include "runner/progress.h"
#include "soak/search/wanted.h"

namespace csnake::campaign {

std::vector<gate::SoakOutline> OutlinesOf(const config::Config& config);

// With the guards of csnake-guards/. Errors: kInvalidArgument  a guard cannot be read; the message has the place.
model::Result<gate::Committed> ReadCommitted(const config::Config& config, const gate::Baseline& baseline);

// Tells how to declare a limit, for each rare fault after which the build fails.
void AdviseLimits(const config::Config& config, gate::Judgement& judgement);

soak::FindScenarios ScenarioFinder(gate::Committed committed);

// For commands that give no verdict: a file that cannot be read costs a warning.
soak::FindScenarios ScenarioFinder(const config::Config& config, runner::ProgressSink& sink);

// The bounds that csnake.yml sets on downtime and recovery time.
bool HasBounds(const config::Config& config);

void CheckBounds(const config::Config& config, std::span<const model::Trial> trials, const gate::Rules& rules,
                 gate::Judgement& judgement);

gate::Overruns OverrunsOf(const config::Config& config, std::span<const model::Trial> trials);

// One for each named stress that needs the relay, where the kernel that ran the soak has refused that.
std::vector<std::string> StressGaps(const config::Config& config, const model::Basis& basis);

// soak::WellBeyondEdge(), unless csnake.yml fixes the length of the event.
model::Trigger TriggerToRepeat(const config::Config& config, const model::Confirmation& outage);

}  // namespace csnake::campaign

// cli/committed.h — reads the outages that a project has committed, so that soak trials repeat them.
#pragma once

#include "config/config.h"
#include "gate/scenarios.h"
#include "runner/progress.h"
#include "soak/search/wanted.h"

namespace csnake::cli {

std::vector<gate::SoakOutline> OutlinesOf(const config::Config& config);

// With the guards of csnake-guards/. Errors: kInvalidArgument  a guard cannot be read; the message has the place.
model::Result<gate::Committed> ReadCommitted(const config::Config& config, const gate::Baseline& baseline);

soak::FindScenarios ScenarioFinder(gate::Committed committed);

// For commands that give no verdict: a file that cannot be read costs a warning.
soak::FindScenarios ScenarioFinder(const config::Config& config, runner::ProgressSink& sink);

}  // namespace csnake::cli

// cli/soaks.h — soak trials in words, for `soak`, `run` and `runs`.
#pragma once

#include <string>

#include "campaign/soak_campaign.h"
#include "model/site.h"

namespace csnake::cli {

// What the trials showed, the verdict in the last line. `width`: of the terminal.
std::string SoakText(const model::Catalogue& catalogue, const campaign::SoakReport& report, size_t width);

// One line for each trial: outcome, trigger, what persisted.
std::string TrialList(const model::Catalogue& catalogue, const std::vector<model::Trial>& trials);

// Its figures, and each confirmed outage as `soak` of `csnake cycles --json`.
std::string SoakJson(const campaign::SoakReport& report);

}  // namespace csnake::cli

// cli/soaks.h — soak trials in words, for `soak` and `run`.
#pragma once

#include <string>

#include "campaign/soak_campaign.h"
#include "model/site.h"

namespace csnake::cli {

// What the trials showed, the verdict in the last line. `width`: of the terminal.
std::string SoakText(const model::Catalogue& catalogue, const campaign::SoakReport& report, size_t width);

// Its figures, and each confirmed outage as `soak` of `csnake cycles --json`.
std::string SoakJson(const model::Catalogue& catalogue, const campaign::SoakReport& report);

}  // namespace csnake::cli

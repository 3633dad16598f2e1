// cli/soaks.h — soak trials in words, for `soak` and `run`.
#pragma once

#include <span>
#include <string>

#include "model/code/site.h"
#include "report/text/verdict.h"
#include "soak/stored.h"

namespace csnake::cli {

// A heading and the permanent failures, or nothing if there are none.
std::string DamageText(const model::Catalogue& catalogue, std::span<const model::Damage> all);

// What the trials showed, the verdict in the last line. `width`: of the terminal.
std::string SoakText(const model::Catalogue& catalogue, const soak::Report& report, const report::Overruns& overruns,
                     size_t width);

// Its figures, and each confirmed or conditional outage as `soak` of `csnake cycles --json`.
std::string SoakJson(const model::Catalogue& catalogue, const soak::Report& report, const report::Overruns& overruns);

}  // namespace csnake::cli

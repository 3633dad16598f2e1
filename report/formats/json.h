// report/formats/json.h — the stable machine form of findings: docs/formats.md#findings. Additions are allowed, renames not.
#pragma once

#include <string>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "report/text/verdict.h"

namespace csnake::report {

// `campaign` identifies the runs behind the findings. `only`: one of findings.cycles, which is
// listed alone, with its cluster.
std::string ToJson(const model::Catalogue& catalogue, const model::Findings& findings, const std::string& campaign,
                   const Overruns& overruns, const model::Cycle* only = nullptr);

// One site as a JSON object on a line.
std::string ToJson(const model::Catalogue& catalogue, const model::Site& site);

}  // namespace csnake::report

// report/formats/verdict_json.h — a verdict for programs: the fields that `csnake gate --json` and the JSON report share.
// Private to report/ and gate/.
#pragma once

#include <nlohmann/json.hpp>

#include "report/text/verdict.h"

namespace csnake::report {

// `verdict`, `sentence`, `not_checked`, `stayed_down`, and `basis` where a campaign was judged.
nlohmann::ordered_json VerdictJson(const Verdict& verdict);

}  // namespace csnake::report

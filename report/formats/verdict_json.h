// report/formats/verdict_json.h — a verdict for programs: the fields that `csnake gate --json` and the JSON report share.
#pragma once

#include <nlohmann/json.hpp>

#include "report/text/judgement.h"

namespace csnake::report {

// `verdict`, `sentence`, `not_checked`, `stayed_down`, and `basis` where a campaign was judged.
nlohmann::ordered_json VerdictJson(const GateResult& verdict);

// The answer of `csnake gate --json`, and the same form for a gate that ended before it could judge.
std::string ToJson(const gate::Judgement& judgement);
std::string InconclusiveJson(const std::string& why);

}  // namespace csnake::report

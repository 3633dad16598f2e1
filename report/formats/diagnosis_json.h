// report/formats/diagnosis_json.h — a diagnosis in the stable machine form (docs/formats.md#findings). Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "report/text/diagnosis.h"

namespace csnake::report {

// `happened`, `sustains`, `ends` and `fix`.
nlohmann::ordered_json BriefJson(const Brief& brief);
// Null without a diagnosis.
nlohmann::ordered_json DiagnosisJson(const model::Catalogue& catalogue, const Diagnosed& diagnosed);

}  // namespace csnake::report

// store/committed/internal/diagnosis_entry.h — the key `diagnosis` of a finding in the baseline file (store/formats.md).
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "config/input/node.h"
#include "model/status.h"
#include "model/trials/diagnosis_key.h"

namespace csnake::store {

nlohmann::ordered_json DiagnosisKeyJson(const model::DiagnosisKey& key);

// `name` of the file stands in messages. Errors: kInvalidArgument  name:line:column, and what is expected there.
model::Result<model::DiagnosisKey> DiagnosisKeyFrom(const input::Node& node, const std::string& name);

}  // namespace csnake::store

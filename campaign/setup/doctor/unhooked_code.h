// campaign/setup/doctor/unhooked_code.h — for `doctor`: the units and functions that were compiled as they are, without hooks.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "model/code/site.h"

namespace csnake::doctor {

struct UnhookedCode {
  std::string text;               // Their numbers, the first with its reason, and the command that lists all.
  nlohmann::ordered_json fields;  // The numbers, as `units` and `functions`.
};

// Nothing when there are none.
std::optional<UnhookedCode> FindUnhookedCode(const model::Catalogue& catalogue);

}  // namespace csnake::doctor

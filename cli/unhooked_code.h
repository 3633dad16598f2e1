// cli/unhooked_code.h — for `doctor`: the units and functions that were compiled as they are, without hooks.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "config/config.h"

namespace csnake::cli {

struct UnhookedCode {
  std::string text;               // Their numbers, the first with its reason, and the command that lists all.
  nlohmann::ordered_json fields;  // The numbers, as `units` and `functions`.
};

// Nothing when there are none, or when the programs cannot be read, which doctor reports for each program.
std::optional<UnhookedCode> FindUnhookedCode(const config::Config& config);

}  // namespace csnake::cli

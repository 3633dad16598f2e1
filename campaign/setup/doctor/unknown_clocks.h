// campaign/setup/doctor/unknown_clocks.h — for `doctor`: the clocks outside the hooked code, whose time-outs look like counts or are missing.
//
//   flows of model::Across => functions without a body that are named like a clock => the comparisons that they reach
//
// The wrappers never see the body of such a function, so only its name tells that it is a clock. Therefore doctor asks
// the user, and no site rests on the guess.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "campaign/setup/doctor/catalogue.h"
#include "config/config.h"

namespace csnake::doctor {

struct UnknownClocks {
  std::string text;               // Each function with a comparison that it reaches, and what to add to csnake.yml.
  nlohmann::ordered_json fields;  // The names, as `clocks` and `helpers`.
};

// Also tells when the programs have threshold checks and none of them compares with a clock, since a clock may have any
// name. Nothing when all is well.
std::optional<UnknownClocks> FindUnknownClocks(const config::Config& config, const HookedCode& code);

}  // namespace csnake::doctor

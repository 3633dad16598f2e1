// campaign/impact/lookups.h — what the commands and scripts of the soaks look up outside the project's files.
//
// A script may choose its build by a variable of the shell, by a program's place in PATH, or by whether a file exists.
// No file that the trials have read changes then, so the answers to these questions are inputs too.
#pragma once

#include <string>

#include "config/config.h"
#include "store/campaign/inputs.h"

namespace csnake::impact {

// Cost: reads the scripts that csnake.yml names, and those that they name.
store::Lookups LookupsOf(const config::Config& config);

// The first answer that differs, such as "the variable BUILD changed"; empty: none does. A question that only one side
// asks belongs to a changed script, which is an input of its own.
std::string ChangedLookup(const store::Lookups& before, const store::Lookups& now);

}  // namespace csnake::impact

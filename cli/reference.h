// cli/reference.h — the reference of commands, keys, environment variables and exit codes, as Markdown.
//
//   the parser (tree.h), config/schema.json, Config's defaults, variables.h, exit_codes.h
//     => `csnake help reference` => docs/reference.md
//
// The text depends on the program alone: not on the project, the environment or the machine.
#pragma once

#include <string>

#include "cli/tree.h"

namespace csnake::cli {

std::string Reference(const Node& tree);

}  // namespace csnake::cli

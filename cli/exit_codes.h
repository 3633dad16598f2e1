// cli/exit_codes.h — what each exit code means: the one table behind `csnake help exit-codes` and the reference.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "cli/command.h"

namespace csnake::cli {

struct ExitMeaning {
  ExitCode code;
  std::string_view meaning;
};

std::span<const ExitMeaning> ExitMeanings();

// The text of `csnake help exit-codes`.
std::string ExitCodesTopic();

}  // namespace csnake::cli

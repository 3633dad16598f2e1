// campaign/setup/build/foreground.h — runs the user's command as if it had taken csnake's place, but comes back after it.
//
// The command keeps the terminal, the process group and all open files, such as make's job server. A signal that is
// sent to csnake goes on to it. Not here: tests and soaks, which are supervised (runner/process/process.h).
#pragma once

#include <string>
#include <vector>

#include "model/status.h"

namespace csnake::setup {

struct ForegroundEnd {
  int code = 0;    // Its exit code, or 128 + `signal`.
  int signal = 0;  // That ended it; 0 when it ended by itself.
};

// Errors: kInvalidArgument  it cannot be started.
model::Result<ForegroundEnd> RunInForeground(std::vector<std::string> words);

}  // namespace csnake::setup

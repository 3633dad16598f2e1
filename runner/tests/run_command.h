// runner/tests/run_command.h — the command of one run of a test, with its variables, its network and its folders.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/status.h"
#include "runner/tests/execute.h"

namespace csnake::runner {

struct PreparedRun {
  Command command;
  std::vector<std::unique_ptr<RunDirectories>> temporary;  // They must live as long as the run.
};

// `directory` is the run's own. Errors: those of UsePrivateTree() and RunDirectories.
model::Result<PreparedRun> PrepareRun(const RunRequest& request, const std::string& root, const std::string& directory);

}  // namespace csnake::runner

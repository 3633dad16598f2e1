// runner/tests/private_tree.h — a view of the project for one run of a test that writes into its source tree.
//
// The paths that `private` names are copies. The folders above them are new, and all else is a link to the project. So
// a view costs little, and a program keeps the path by which the campaign knows it.
#pragma once

#include <span>
#include <string>

#include "model/status.h"
#include "runner/process/process.h"

namespace csnake::runner {

// Makes the view in the run's `directory`, and moves `command` there. Without `paths` it does nothing.
// Errors: kUnavailable  a copy or a link cannot be made; kInvalidArgument  the command runs outside `root`.
model::Result<void> UsePrivateTree(const std::string& root, std::span<const std::string> paths,
                                   const std::string& directory, Command& command);

// The project's own path of a file that a run in `directory` knows by its copy. Other paths are returned as they are.
std::string OutsidePrivateTree(const std::string& path, const std::string& root, const std::string& directory);

}  // namespace csnake::runner

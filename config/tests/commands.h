// config/tests/commands.h — finds a command line that was written where a list of words belongs. Private to config/.
#pragma once

#include "config/config.h"
#include "config/input/node.h"

namespace csnake::config {

// `file` is the tree from which `config` was read. A program's path may hold spaces, and the program may not be built
// yet, so a command is refused only when it is no file and looks like a program with arguments.
model::Result<void> CheckCommands(const Config& config, const input::Node& file);

}  // namespace csnake::config

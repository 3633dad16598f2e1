// runner/system/questions.h — the commands that ask a running system something, such as who holds a role.
//
// Each call waits for its answer, while the system's clock runs.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "model/status.h"
#include "runner/system/soak_commands.h"

namespace csnake::runner {

// Errors: kUnavailable  it cannot be started; kInterrupted.
model::Result<Exit> AwaitAnswer(const SoakCommands& commands, const Command& command, const std::atomic<int>& stop);

// An election may be under way, so it asks again for `timeouts.reach`.
// Errors: kNotFound  the command fails, or prints no server; kUnavailable  it cannot be started; kInterrupted.
model::Result<std::vector<std::string>> AskForHolders(const SoakCommands& commands, const std::string& role,
                                                      const std::atomic<int>& stop);

}  // namespace csnake::runner

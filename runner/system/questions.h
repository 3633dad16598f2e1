// runner/system/questions.h — the commands that ask a running system something: who holds a role, and whether its data is whole.
//
// Each call waits for its answer, while the system's clock runs.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "model/status.h"
#include "runner/system/soak_commands.h"

namespace csnake::runner {

// An election may be under way, so it asks again for `timeouts.reach`.
// Errors: kNotFound  the command fails, or prints no server; kUnavailable  it cannot be started; kInterrupted.
model::Result<std::vector<std::string>> AskForHolders(const SoakCommands& commands, const std::string& role,
                                                      const std::atomic<int>& stop);

model::Result<std::string> AskToVerify(const SoakCommands& commands,
                                       const std::atomic<int>& stop);  // As Soak::Verify().

}  // namespace csnake::runner

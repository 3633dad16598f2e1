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

struct Verified {
  std::string failure = {};
  std::string note = {};  // Its last line that begins with "note: ", without that word.
};
// As Soak::Verify().
model::Result<Verified> AskToVerify(const SoakCommands& commands, int64_t trigger_ns, const std::atomic<int>& stop);

}  // namespace csnake::runner

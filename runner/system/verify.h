// runner/system/verify.h — runs a soak's `verify` until it passes, or until the replicas have had time to catch up.
//
//   it fails => the load ends => it runs again, after longer and longer waits => passed, damage, or not checked
//
// The load ends because a replica never has the newest writes while more arrive, and because they could overwrite a loss.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>

#include "model/status.h"
#include "runner/system/soak.h"
#include "runner/system/soak_commands.h"

namespace csnake::runner {

// As Soak::Verify(). `end_load` is empty where the load is the system itself.
model::Result<Verified> RunVerify(const SoakCommands& commands, int64_t trigger_ns, int64_t timeout_ns,
                                  const std::function<void()>& end_load, const std::atomic<int>& stop);

}  // namespace csnake::runner

// runner/process/shared_memory.h — removes the shared memory that killed servers have left (runner/intercept/activity/page.h).
#pragma once

#include <string>

namespace csnake::runner {

// `run` is a run directory whose processes have ended. Only what belongs to the user who noted it is removed.
void RemoveSharedMemory(const std::string& run);

}  // namespace csnake::runner

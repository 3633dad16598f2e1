// runner/intercept/keeper/refusals.h — which process of a system cannot follow its simulated clock, and why.
//
// A refusal is a sentence as KeepsRealTime() (preload.h), or nothing.
#pragma once

#include <sys/types.h>

#include <string>

#include "runner/intercept/keeper/threads.h"

struct csnake_simulated;

namespace csnake::runner {

// What a process has said itself.
std::string RefusalIn(const csnake_simulated& page, const std::string& root);

// What /proc tells of a process that sleeps, and so has loaded its libraries. `file`: that of the clock.
// Cost: it reads the memory map.
std::string RefusalOf(pid_t process, bool has_slot, const std::string& file, const std::string& root);
// The same for any process of the system.
std::string RefusalAmong(SystemThreads& threads, const std::string& file, const std::string& root);

// For KeepsRealTime(); empty for most processes.
std::string PartOf(pid_t process);

}  // namespace csnake::runner

// runner/intercept/keeper/go_threads.h — the keeper's part for Go programs, which tell it nothing but their readings of the
// clock (runner/intercept/go/README.md).
#pragma once

#include <cstdint>

#include "runner/intercept/keeper/raw_waits.h"
#include "runner/intercept/keeper/threads.h"

struct csnake_simulated;

namespace csnake::runner {

bool IsGoProcess(const csnake_simulated& page, pid_t process);
// Whether its waits are those of Go's runtime now. A thread that has called C may be in one of the library.
bool WaitsInGo(const csnake_simulated& page, uint32_t slot);

// For an active thread that does not run: notes the deadline of its wait, and makes it idle. Returns what it waits for.
RawWait NoteGoWait(csnake_simulated& page, uint32_t slot, SystemThread& thread, Doing doing);
void WakeGoThread(csnake_simulated& page, uint32_t slot, const SystemThread& thread);

// Takes back the refusal of an outside peer, if that peer is a Go program of the system which has just begun to listen.
void ExcuseGoPeer(csnake_simulated& page, SystemThreads& threads);

}  // namespace csnake::runner

// runner/examine/sampler.h — the stacks of all threads of a process, at one moment.
//
// Each thread is stopped by ptrace for as long as its stack is read. An ancestor may do that without root. The stop may
// lengthen a wait, so only instances whose verdict is known are sampled.
#pragma once

#include <sys/types.h>

#include <vector>

#include "model/status.h"
#include "runner/examine/symbols.h"

namespace csnake::runner {

// A process that has ended has no stacks, and neither has a thread that does not stop soon.
// Errors: kUnavailable  the kernel refuses to attach; the message is a clause with its reason.
model::Result<std::vector<std::vector<CodeAddress>>> SampleStacks(pid_t process);

}  // namespace csnake::runner

// runner/process/system_time.h — the clock of the program that this process supervises. Part of csnake-supervisor.
//
// A time limit or a grace period must be as long for a program in simulated time as in real time. So the supervisor
// reads that clock too, and has the keeper wake it (instrument/hooks/clocks/simulated.h). It is charged nothing.
// Threads: one.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>

#include "runner/process/descendants.h"

namespace csnake::runner::system_time {

// The time is real but between these two. Follow() takes the file of a simulated clock, and returns 0 or an errno.
int Follow(const char* file);
bool Leave();  // False when the time was real already.

int64_t Now();  // In ns.

// As descendants::AwaitSignal(), until `end_ns` on this clock, and for `most_real_ns` of real time at most.
std::optional<descendants::Signal> AwaitSignal(std::initializer_list<int> numbers, int64_t end_ns,
                                               int64_t most_real_ns);

}  // namespace csnake::runner::system_time

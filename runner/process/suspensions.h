// runner/process/suspensions.h — for how long this process has stood still.
//
// While CSnake stands, a pause goes on and output piles up, so what it measures then is its own absence. A frozen
// container and a sleeping machine send no signal. So a thread notes the gaps in a clock that also runs in sleep.
#pragma once

#include <cstdint>

namespace csnake::runner {

// The sum of all suspensions of about half a second or more, since the first call. It includes one that has only just
// ended. Threads: any, at once.
int64_t SuspendedNs();

}  // namespace csnake::runner

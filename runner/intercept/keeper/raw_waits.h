// runner/intercept/keeper/raw_waits.h — what a sleeping thread waits for, if the library has not told of its wait.
//
//   /proc/ID/syscall + the time that its arguments point to, or the time-out of its socket => RawWaitOf()
//
// The kernel measures such a time-out in real time, so a jump of the clock would stretch it.
// Threads: any, at once. Cost: some 10 us.
#pragma once

#include <cstdint>
#include <string_view>

#include "runner/intercept/keeper/threads.h"

namespace csnake::runner {

enum class RawWait : uint8_t {
  kEndless,      // Also where /proc does not tell.
  kDescriptors,  // It has no time-out, but one of its descriptors may be a timer.
  kTimed,
  kTimedSocket,
  kHidden,  // Of a thread of Go, whose timeouts only /proc could tell.
};

RawWait RawWaitOf(SystemThread& thread);

// The wait of a thread of Go. At most one field is set.
struct GoWait {
  int64_t length_ns = 0;              // It is a wait of Go's runtime with this timeout.
  bool is_unknown = false;            // It has ended, or the kernel has resumed it after a stop.
  RawWait other = RawWait::kEndless;  // The program has made the call itself.
};
GoWait GoWaitOf(SystemThread& thread);

// As a clause for KeepsRealTime() (preload.h); empty for a wait without a time-out.
std::string_view WhyReal(RawWait wait);

}  // namespace csnake::runner

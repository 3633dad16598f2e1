// runner/process/pressure.h — whether a running system gets the processor time that it asks for.
//
//   /proc/PID/task/*/schedstat of its processes + /proc/stat => PressureMeter::Look() => Pressure
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <span>

namespace csnake::runner {

// Totals since the first look. All are 0 where the kernel does not tell them.
struct Pressure {
  int64_t longest_ns = 0;  // The sum over all looks of the longest time that one thread waited for a processor.
  int64_t busy_ns = 0;     // The processors that CSnake may use ran anything, or the host took them away.
};

// Threads: one at a time. Cost: some 10 us for each thread of the system.
class PressureMeter {
 public:
  Pressure Look(std::span<const pid_t> processes);

 private:
  std::map<pid_t, int64_t> waited_ns_;  // Of each thread, at the last look.
  int64_t first_busy_ns_ = -1;
  Pressure total_;
};

}  // namespace csnake::runner

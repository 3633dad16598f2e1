// What /proc/ID/stat says about a process or a thread.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>

namespace csnake::runner {

struct ProcessStat {
  char state = 0;  // 'R' runs, 'S' sleeps, 'T' is stopped, and so on.
  pid_t parent = 0;
  int64_t own_cpu_ns = 0;
  int64_t cpu_ns = 0;  // Its own and that of its children that it waited for.
  int64_t start = 0;   // In ticks since the machine started.
  bool ended = false;  // It only waits for its parent.
};

std::optional<ProcessStat> StatOf(pid_t id);  // Nothing if it is gone.

}  // namespace csnake::runner

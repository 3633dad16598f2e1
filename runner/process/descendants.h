// runner/process/descendants.h — lists and ends the descendants of this process. Part of csnake-supervisor.
//
// This process must be a sub-reaper, so that no descendant escapes it, and it must have blocked all signals.
// Threads: one.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

namespace csnake::runner::descendants {

inline constexpr int64_t kSecond = 1'000'000'000;
int64_t Now();  // CLOCK_MONOTONIC, in ns.

struct Signal {
  int number = 0;
  pid_t sender = 0;
};
// The first of these signals that is pending, or that comes within `wait_ns`. The signal `ends` only ends the wait.
std::optional<Signal> AwaitSignal(std::initializer_list<int> numbers, int64_t wait_ns, int ends = 0);

std::string ProcPath(pid_t pid, const std::string& name);
std::string ReadProcFile(pid_t pid, const std::string& name);  // Empty when the process has ended.

// The first thousand descendants, parents before their children. Empty also when the kernel does not list children.
std::vector<pid_t> List();

// Whether a signal has stopped every descendant, so that none of them can continue the others.
bool AllStopped();

// Ends and reaps every descendant: by SIGTERM if `grace_ns` is above 0, and what is left after that time by SIGKILL.
// That time is on the clock of system_time.h.
// `group` is the target's process group, or 0; `group_exists` says that its leader was not reaped.
// A leader that runs gets `stop_signal` first, unless that is 0, and may end the others in its own order.
// Returns false when it came to SIGKILL.
bool EndAll(pid_t group, bool group_exists, int64_t grace_ns, int stop_signal = 0);

}  // namespace csnake::runner::descendants

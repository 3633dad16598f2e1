// runner/examine/unwinder.h — reads the stacks of threads that ptrace has stopped, by libdw.
#pragma once

#include <sys/types.h>

#include <csignal>
#include <memory>
#include <optional>
#include <vector>

#include "runner/examine/symbols.h"

struct Dwfl;

namespace csnake::runner {

// Threads: only the one that traces the process.
class Unwinder {
 public:
  static std::optional<Unwinder> Of(pid_t process);  // Absent: its memory map cannot be read.

  std::vector<CodeAddress> StackOf(pid_t thread) const;  // The innermost call comes first.

 private:
  explicit Unwinder(Dwfl* session);

  std::unique_ptr<Dwfl, void (*)(Dwfl*)> session_;
};

inline constexpr int kAtSystemCall = SIGTRAP | 0x80;  // The signal of such a stop, with PTRACE_O_TRACESYSGOOD.

std::vector<pid_t> ThreadsOf(pid_t process);

bool Seize(pid_t thread, long options);  // False: errno says why not.

// Lets a thread go on after a stop with this status of waitpid(). `request` is PTRACE_DETACH or PTRACE_SYSCALL.
void Resume(pid_t thread, int status, int request);

}  // namespace csnake::runner

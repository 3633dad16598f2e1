#include "runner/tests/held/driver.h"

#include <sys/ptrace.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <fstream>
#include <set>
#include <string>
#include <system_error>

#include "runner/process/process_stat.h"

namespace csnake::runner {
namespace {

// Of a stopped thread, Linux prints the number of its system call, or -1 if it was stopped in its own code.
bool IsInSystemCall(pid_t thread) {
  int64_t number = -1;
  return std::ifstream("/proc/" + std::to_string(thread) + "/syscall") >> number && number >= 0;
}

bool Sleeps(pid_t thread) { return StatOf(thread).value_or({}).state == 'S'; }

}  // namespace

model::Result<bool> Driver::TryToHold(pid_t first, const ProcessTree& tree,
                                      std::span<const store::LiveProcess> hooked) {
  const auto has_hooks = [&](pid_t pid) {
    return std::ranges::any_of(hooked, [&](const store::LiveProcess& one) { return one.alive && one.pid == pid; });
  };
  if (has_hooks(first)) return TryToHoldThread(first);
  std::set<pid_t> drivers = {first};
  for (const store::LiveProcess& process : hooked)
    for (pid_t pid = process.parent; !drivers.contains(pid) && tree.Hold(pid); pid = ParentOf(pid)) drivers.insert(pid);
  for (const pid_t pid : drivers)
    if (const auto process = has_hooks(pid) ? std::nullopt : tree.Hold(pid)) process->Signal(SIGSTOP);
  return true;
}

// A signal would stop the servers' threads too.
model::Result<bool> Driver::TryToHoldThread(pid_t thread) {
  if (!Sleeps(thread)) return false;
  if (ptrace(PTRACE_SEIZE, thread, nullptr, nullptr) != 0) {
    const std::string why = std::generic_category().message(errno);
    if (!Sleeps(thread)) return false;  // Linux also refuses a thread that has ended meanwhile.
    return model::Fail(model::Code::kUnavailable,
                       "its body runs in the servers' own process, and ptrace cannot stop that thread: " + why);
  }
  traced_ = thread;
  ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
  int status = 0;
  while (waitpid(thread, &status, __WALL) < 0 && errno == EINTR) {
  }
  const bool is_interrupted = WIFSTOPPED(status) && status >> 16 == PTRACE_EVENT_STOP;
  if (is_interrupted && IsInSystemCall(thread)) return true;
  // A signal that came first belongs to the thread.
  const intptr_t pending = WIFSTOPPED(status) && !is_interrupted ? WSTOPSIG(status) : 0;
  ptrace(PTRACE_DETACH, thread, nullptr, pending);
  traced_ = 0;
  return false;
}

void Driver::Look() {
  if (int status = 0; traced_ != 0 && waitpid(traced_, &status, __WALL | WNOHANG) == traced_ && !WIFSTOPPED(status))
    traced_ = 0;
}

// The process is killed first, because its body would go on to its end, and fail there.
void Driver::Release() {
  if (traced_ == 0) return;
  kill(traced_, SIGKILL);
  for (int status = 0; waitpid(traced_, &status, __WALL) < 0 ? errno == EINTR : WIFSTOPPED(status);) {
  }
  traced_ = 0;
}

}  // namespace csnake::runner

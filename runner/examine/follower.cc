#include "runner/examine/follower.h"

#include <pthread.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <utility>

#include "runner/examine/unwinder.h"
#include "runner/intercept/trace/page.h"

namespace csnake::runner {
namespace {

constexpr size_t kWritesEachLook = 200;  // A flood of lines would spend all time on their stacks.

// What a thread that has stopped at a system call is about to write to its output. Empty: it does something else.
std::string OutputOf(pid_t thread) {
  __ptrace_syscall_info call{};
  if (ptrace(PTRACE_GET_SYSCALL_INFO, thread, sizeof call, &call) <= 0 || call.op != PTRACE_SYSCALL_INFO_ENTRY ||
      call.entry.nr != SYS_write || (call.entry.args[0] != STDOUT_FILENO && call.entry.args[0] != STDERR_FILENO))
    return "";
  std::string text(std::min<size_t>(call.entry.args[2], CSNAKE_TRACE_TEXT), '\0');
  // NOLINTNEXTLINE(performance-no-int-to-ptr): it is an address in the other process.
  const iovec here{text.data(), text.size()}, there{reinterpret_cast<void*>(call.entry.args[1]), text.size()};
  text.resize(static_cast<size_t>(std::max<ssize_t>(0, process_vm_readv(thread, &here, 1, &there, 1, 0))));
  return text;
}

// The follower may be cancelled only here, where it holds no thread stopped.
pid_t AwaitStop(int& status) {
  pthread_setcancelstate(PTHREAD_CANCEL_ENABLE, nullptr);
  pthread_testcancel();
  const pid_t thread = waitpid(-1, &status, __WALL | __WNOTHREAD);
  pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, nullptr);
  return thread;
}

}  // namespace

Follower::Follower(pid_t process) : thread_(&Follower::Follow, this, process) {}

// A process that is idle never stops, so the wait for it is cancelled. The kernel lets its threads go when their tracer ends.
void Follower::End() {
  if (!thread_.joinable()) return;
  pthread_cancel(thread_.native_handle());
  thread_.join();
}

std::vector<OutputWrite> Follower::Take() {
  const std::scoped_lock lock(mutex_);
  return std::exchange(writes_, {});
}

void Follower::Follow(pid_t process) {
  pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, nullptr);
  const std::optional<Unwinder> unwinder = Unwinder::Of(process);
  if (!unwinder) return;
  for (const pid_t thread : ThreadsOf(process))
    if (ptrace(PTRACE_SEIZE, thread, nullptr, PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE) == 0)
      ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
  int status = 0;
  for (pid_t thread = AwaitStop(status); thread > 0 || errno == EINTR; thread = AwaitStop(status)) {
    if (thread <= 0 || !WIFSTOPPED(status)) continue;
    // A process that a signal has stopped stays so.
    if (status >> 16 == PTRACE_EVENT_STOP && WSTOPSIG(status) != SIGTRAP) {
      ptrace(PTRACE_LISTEN, thread, nullptr, nullptr);
      continue;
    }
    if (std::string text = WSTOPSIG(status) == kAtSystemCall ? OutputOf(thread) : ""; !text.empty()) {
      const std::scoped_lock lock(mutex_);
      if (writes_.size() < kWritesEachLook) writes_.push_back({std::move(text), unwinder->StackOf(thread)});
    }
    Resume(thread, status, PTRACE_SYSCALL);
  }
}

}  // namespace csnake::runner

#include "runner/examine/follower.h"

#include <pthread.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <optional>
#include <utility>

#include "runner/examine/unwinder.h"
#include "runner/intercept/trace/page.h"

namespace csnake::runner {
namespace {

constexpr size_t kWritesEachLook = 200;  // A flood of lines would spend all time on their stacks.

std::string BytesIn(pid_t thread, uint64_t address, uint64_t count) {
  std::string bytes(std::min<uint64_t>(count, CSNAKE_TRACE_TEXT), '\0');
  // NOLINTNEXTLINE(performance-no-int-to-ptr): it is an address in the other process.
  const iovec here{bytes.data(), bytes.size()}, there{reinterpret_cast<void*>(address), bytes.size()};
  bytes.resize(static_cast<size_t>(std::max<ssize_t>(0, process_vm_readv(thread, &here, 1, &there, 1, 0))));
  return bytes;
}

// What a thread that has stopped at a system call is about to write to its output. Empty: it does something else.
std::string OutputOf(pid_t thread) {
  __ptrace_syscall_info call{};
  if (ptrace(PTRACE_GET_SYSCALL_INFO, thread, sizeof call, &call) <= 0 || call.op != PTRACE_SYSCALL_INFO_ENTRY)
    return "";
  const uint64_t file = call.entry.args[0], address = call.entry.args[1], count = call.entry.args[2];
  if (file != STDOUT_FILENO && file != STDERR_FILENO) return "";
  if (call.entry.nr == SYS_write) return BytesIn(thread, address, count);
  if (call.entry.nr != SYS_writev) return "";
  std::array<iovec, 2> parts{};  // The streams of musl write their buffer, and then what did not fit.
  BytesIn(thread, address, count * sizeof(iovec)).copy(reinterpret_cast<char*>(parts.data()), sizeof parts);
  std::string text;
  for (const iovec& part : parts) text += BytesIn(thread, reinterpret_cast<uintptr_t>(part.iov_base), part.iov_len);
  return text;
}

// The follower may be cancelled only before it takes a stop, or the signal of that stop would be lost.
pid_t AwaitStop(int& status) {
  siginfo_t next{};
  pthread_setcancelstate(PTHREAD_CANCEL_ENABLE, nullptr);
  const int result = waitid(P_ALL, 0, &next, WEXITED | WNOWAIT | __WALL | __WNOTHREAD);
  pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, nullptr);
  return result == 0 ? waitpid(next.si_pid, &status, __WALL) : -1;
}

}  // namespace

Follower::Follower(pid_t process) : thread_(&Follower::Follow, this, process) { attached_.wait(); }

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
  if (!unwinder) return attached_.count_down();
  for (const pid_t thread : ThreadsOf(process))
    if (Seize(thread, PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE)) ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
  attached_.count_down();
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

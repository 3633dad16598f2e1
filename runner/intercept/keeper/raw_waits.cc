#include "runner/intercept/keeper/raw_waits.h"

#include <fmt/format.h>
#include <linux/futex.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <optional>
#include <string>

namespace csnake::runner {
namespace {

using Arguments = std::array<uint64_t, 6>;

constexpr int64_t kFutexWait = 455;  // Of Linux 6.7, on all architectures.
constexpr int64_t kYearSeconds = 31'536'000;

// What an argument of a call that may sleep says about its time-out.
enum class Limit : uint8_t { kTime, kMilliseconds, kToReceive, kToSend };
struct Call {
  int64_t number;
  Limit limit;
  size_t place;
  bool polls = false;
};

// A call with two limits has two rows. A `timeval` is read like a `timespec`.
constexpr auto kCalls = std::to_array<Call>({
    {SYS_nanosleep, Limit::kTime, 0},
    {SYS_clock_nanosleep, Limit::kTime, 2},
    {SYS_futex, Limit::kTime, 3},
    {SYS_futex_waitv, Limit::kTime, 3},
    {kFutexWait, Limit::kTime, 4},
    {SYS_rt_sigtimedwait, Limit::kTime, 2},
    {SYS_semtimedop, Limit::kTime, 3},
    {SYS_mq_timedsend, Limit::kTime, 4},
    {SYS_mq_timedreceive, Limit::kTime, 4},
    {SYS_io_getevents, Limit::kTime, 4},
    {SYS_io_pgetevents, Limit::kTime, 4},
    {SYS_recvmmsg, Limit::kTime, 4},
    {SYS_ppoll, Limit::kTime, 2, true},
    {SYS_pselect6, Limit::kTime, 4, true},
    {SYS_epoll_pwait, Limit::kMilliseconds, 3, true},
    {SYS_epoll_pwait2, Limit::kTime, 3, true},
#ifdef SYS_poll
    {SYS_poll, Limit::kMilliseconds, 2, true},
    {SYS_select, Limit::kTime, 4, true},
    {SYS_epoll_wait, Limit::kMilliseconds, 3, true},
#endif
    {SYS_read, Limit::kToReceive, 0},
    {SYS_readv, Limit::kToReceive, 0},
    {SYS_preadv2, Limit::kToReceive, 0},
    {SYS_recvfrom, Limit::kToReceive, 0},
    {SYS_recvmsg, Limit::kToReceive, 0},
    {SYS_recvmmsg, Limit::kToReceive, 0},
    {SYS_accept, Limit::kToReceive, 0},
    {SYS_accept4, Limit::kToReceive, 0},
    {SYS_splice, Limit::kToReceive, 0},
    {SYS_write, Limit::kToSend, 0},
    {SYS_writev, Limit::kToSend, 0},
    {SYS_pwritev2, Limit::kToSend, 0},
    {SYS_sendto, Limit::kToSend, 0},
    {SYS_sendmsg, Limit::kToSend, 0},
    {SYS_sendmmsg, Limit::kToSend, 0},
    {SYS_sendfile, Limit::kToSend, 0},
    {SYS_connect, Limit::kToSend, 0},
    {SYS_splice, Limit::kToSend, 2},
});

std::optional<timespec> TimeAt(pid_t thread, uint64_t address) {
  timespec time{};
  const iovec here{&time, sizeof time}, there{std::bit_cast<void*>(address), sizeof time};
  return process_vm_readv(thread, &here, 1, &there, 1, 0) == sizeof time ? std::optional(time) : std::nullopt;
}

// The lock of the hooks (instrument/hooks/system.c) looks again after a while, and means no time by that.
bool IsLockOfHooks(int64_t number, const Arguments& arguments, const timespec& time) {
  constexpr uint32_t kAwaited = 2;
  constexpr int64_t kLookAgainNs = 2'000'000;
  return number == SYS_futex && static_cast<int>(arguments[1]) == FUTEX_WAIT_PRIVATE &&
         static_cast<uint32_t>(arguments[2]) == kAwaited && time.tv_sec == 0 && time.tv_nsec == kLookAgainNs;
}

// Processor time is the same in both modes. Its clocks for other threads have numbers below 0.
bool AwaitsProcessorTime(int64_t number, const Arguments& arguments) {
  const auto clock = static_cast<clockid_t>(arguments[0]);
  return number == SYS_clock_nanosleep && (clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID);
}

// A sleep of 0 only lets others run. The library's own limit, and a program's "never", lie years ahead on any clock.
bool HasTime(pid_t thread, const Call& call, const Arguments& arguments) {
  if (arguments[call.place] == 0 || AwaitsProcessorTime(call.number, arguments)) return false;
  const std::optional<timespec> time = TimeAt(thread, arguments[call.place]);
  return !time || ((time->tv_sec > 0 || time->tv_nsec > 0) && time->tv_sec < std::time(nullptr) + kYearSeconds &&
                   !IsLockOfHooks(call.number, arguments, *time));
}

// The relay holds a call before it reaches the socket.
bool AwaitsRelay(const SystemThread& thread) {
  std::string function;
  std::ifstream(fmt::format("/proc/{}/task/{}/wchan", thread.process, thread.id)) >> function;
  return function.contains("seccomp");
}

bool HasTimeout(const SystemThread& thread, uint64_t file, int option) {
  const Descriptor owner(static_cast<int>(syscall(SYS_pidfd_open, thread.process, 0)));
  const Descriptor copy(static_cast<int>(syscall(SYS_pidfd_getfd, *owner, static_cast<int>(file), 0)));
  timeval length{};
  socklen_t bytes = sizeof length;
  return copy && getsockopt(*copy, SOL_SOCKET, option, &length, &bytes) == 0 &&
         (length.tv_sec > 0 || length.tv_usec > 0) && !AwaitsRelay(thread);
}

struct Blocked {
  int64_t number = -1;
  Arguments arguments = {};
};

Blocked BlockedIn(const std::string& text) {
  Blocked call;
  char* at = nullptr;
  const int64_t number = std::strtoll(text.c_str(), &at, 10);
  if (at == text.c_str()) return call;
  call.number = number;
  for (uint64_t& argument : call.arguments) argument = std::strtoull(at, &at, 16);
  return call;
}

RawWait KindOf(const SystemThread& thread, const Blocked& blocked) {
  const auto& [number, arguments] = blocked;
  for (const Call& call : kCalls) {
    if (call.number != number) continue;
    const uint64_t argument = arguments[call.place];
    if (call.limit == Limit::kToReceive || call.limit == Limit::kToSend) {
      if (HasTimeout(thread, argument, call.limit == Limit::kToSend ? SO_SNDTIMEO : SO_RCVTIMEO))
        return RawWait::kTimedSocket;
    } else if (call.limit == Limit::kTime ? HasTime(thread.id, call, arguments) : static_cast<int32_t>(argument) > 0) {
      return RawWait::kTimed;
    }
    if (call.polls) return RawWait::kDescriptors;
  }
  return RawWait::kEndless;
}

}  // namespace

RawWait RawWaitOf(SystemThread& thread) { return KindOf(thread, BlockedIn(SystemThreads::CallOf(thread))); }

// The runtime waits in these calls alone, and each time for a length.
GoWait GoWaitOf(SystemThread& thread) {
  constexpr int64_t kMillisecond = 1'000'000, kSecond = 1'000'000'000;
  const std::string text = SystemThreads::CallOf(thread);
  if (text.empty())
    return {.other = SystemThreads::Ask(thread) == Doing::kSleeps ? RawWait::kHidden : RawWait::kEndless};
  const Blocked blocked = BlockedIn(text);
  const auto& [number, arguments] = blocked;
  if (number < 0 || number == SYS_restart_syscall) return {.is_unknown = true};
  if (number == SYS_epoll_pwait) return {.length_ns = std::max(0, static_cast<int32_t>(arguments[3])) * kMillisecond};
  if (number != SYS_nanosleep && (number != SYS_futex || static_cast<int>(arguments[1]) != FUTEX_WAIT_PRIVATE))
    return {.other = KindOf(thread, blocked)};
  const uint64_t address = arguments[number == SYS_futex ? 3 : 0];
  if (address == 0) return {};
  const std::optional<timespec> length = TimeAt(thread.id, address);
  if (!length) return {.other = errno == ESRCH ? RawWait::kEndless : RawWait::kHidden};
  return {.length_ns = (std::min<int64_t>(length->tv_sec, kYearSeconds) * kSecond) + length->tv_nsec};
}

std::string_view WhyReal(RawWait wait) {
  if (wait == RawWait::kHidden) return "it is written in Go, and csnake may not inspect it; run both as one user";
  if (wait == RawWait::kTimedSocket)
    return "it waits on a socket with a timeout through stdio, or by a system call of its own";
  return wait == RawWait::kTimed ? "it waits for a time by a system call of its own, or for a name server" : "";
}

}  // namespace csnake::runner

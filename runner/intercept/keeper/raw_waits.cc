#include "runner/intercept/keeper/raw_waits.h"

#include <fmt/format.h>
#include <linux/futex.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <array>
#include <bit>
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

}  // namespace

// "NUMBER 0xFIRST 0xSECOND ...", or "running".
RawWait RawWaitOf(const SystemThread& thread) {
  std::ifstream text(fmt::format("/proc/{}/task/{}/syscall", thread.process, thread.id));
  int64_t number = -1;
  Arguments arguments{};
  text >> number >> std::hex;
  for (uint64_t& argument : arguments) text >> argument;
  for (const Call& call : kCalls) {
    if (!text || call.number != number) continue;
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

std::string_view WhyReal(RawWait wait) {
  if (wait == RawWait::kTimedSocket)
    return "it waits on a socket with a timeout through stdio, or by a system call of its own";
  return wait == RawWait::kTimed ? "it waits for a time by a system call of its own, or for a name server" : "";
}

}  // namespace csnake::runner

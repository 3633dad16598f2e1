/* runner/intercept/clocks/syscalls.c — the same calls, made through syscall(), and the affinity. The C library has no
 * function for a futex, so libstdc++, Abseil and Rust wait in this way. */
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <stdarg.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "wait.h"

typedef struct MaskAndSize {
  const uint64_t* mask;
  size_t bytes;
} MaskAndSize;

/* The keeper's signal must end the wait, whatever the call's own set of signals says. */
static void LetWake(long number, Argument* a, uint64_t* copy, MaskAndSize* indirect) {
  const int place = number == SYS_rt_sigtimedwait ? 0 : number == SYS_ppoll ? 3 : number == SYS_epoll_pwait2 ? 4 : -1;
  const int is_indirect = (number == SYS_pselect6 || number == SYS_io_pgetevents) && a[5].pointer;
  if (is_indirect) *indirect = *(MaskAndSize*)a[5].pointer;
  const uint64_t* const mask = is_indirect ? indirect->mask : place >= 0 ? a[place].pointer : NULL;
  if (!mask) return;
  *copy = *mask & ~(UINT64_C(1) << (CSNAKE_WAKE_SIGNAL - 1));
  indirect->mask = copy;
  a[is_indirect ? 5 : place].pointer = is_indirect ? (void*)indirect : copy;
}

/* The argument `place` is a length, a deadline, or a length into which the rest is written back. */
static long CallWaiting(long number, Argument* a, int place, const Wait* wait) {
  uint64_t copy = 0;
  MaskAndSize indirect = {NULL, 0};
  if (wait->deadline_ns) LetWake(number, a, &copy, &indirect);
  /* Some calls write into it, and the limit of a wait that is over is a constant. */
  struct timespec own = wait->limit ? *wait->limit : (struct timespec){0, 0};
  a[place].time = wait->limit && !wait->deadline_ns ? &own : wait->limit;
  long result = Call(number, a);
  if (result == -1 && errno == EINTR && IsDue(wait)) result = Call(number, a);
  EndWait(wait);
  return result;
}

static long CallWithLength(long number, Argument* a, int place) {
  const Wait wait = WaitFor(a[place].time, kSleeps);
  return CallWaiting(number, a, place, &wait);
}

static clockid_t ClockOf(long number, const Argument* a) {
  if (number == SYS_futex_waitv) return (clockid_t)a[4].number;
  const int operation = (int)a[1].number;
  const int is_wall =
      number != SYS_futex || operation & FUTEX_CLOCK_REALTIME || (operation & FUTEX_CMD_MASK) == FUTEX_LOCK_PI;
  return is_wall ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

static long CallWithDeadline(long number, Argument* a, int place) {
  const Wait wait = WaitUntil(ClockOf(number, a), a[place].time, kSleeps);
  return CallWaiting(number, a, place, &wait);
}

static long CallWithRest(long number, Argument* a, int place) {
  struct timespec* const length = a[place].pointer;
  const Wait wait = WaitFor(length, kSleeps);
  const long result = CallWaiting(number, a, place, &wait);
  if (length) *length = RestOf(&wait, *length);
  return result;
}

/* The system has one processor. Programs size their pools of threads by their affinity, so they are told the one that
 * they would have in real time. */
static void TellAffinity(size_t bytes, void* set) {
  const size_t known = sizeof Clock()->processors;
  for (size_t i = 0; i < bytes; ++i) ((char*)set)[i] = (char)(i < known ? ((const char*)Clock()->processors)[i] : 0);
}

/* The kernel does asynchronous work in real time, and no thread is seen to wait for the disk meanwhile. */
static long CallOther(long number, Argument* a) {
  if (number == SYS_sched_setaffinity && Clock()) return 0;
  if (number == SYS_signalfd4 && Clock() && a[1].pointer) {
    const uint64_t signals = *(const uint64_t*)a[1].pointer & ~(UINT64_C(1) << (CSNAKE_WAKE_SIGNAL - 1));
    return KERNEL(number, a[0].number, (long)&signals, a[2].number, a[3].number);
  }
  const long result = Call(number, a);
  if (result < 0 || !Clock()) return result;
  if (number == SYS_sched_getaffinity) TellAffinity((size_t)result, a[2].pointer);
  if (number == SYS_io_uring_setup) Refuse(CSNAKE_USES_IO_URING, NULL);
  if (number == SYS_io_submit) Refuse(CSNAKE_USES_AIO, NULL);
  return result;
}

int sched_getaffinity(pid_t thread, size_t bytes, cpu_set_t* set) {
  const int result = NEXT_OF(sched_getaffinity, "GLIBC_2.3.4")(thread, bytes, set);
  if (result == 0 && Clock()) TellAffinity(bytes, set);
  return result;
}

int pthread_getaffinity_np(pthread_t thread, size_t bytes, cpu_set_t* set) {
  const int error = NEXT_OF(pthread_getaffinity_np, "GLIBC_2.32")(thread, bytes, set);
  if (error == 0 && Clock()) TellAffinity(bytes, set);
  return error;
}

int sched_setaffinity(pid_t thread, size_t bytes, const cpu_set_t* set) {
  return Clock() ? 0 : NEXT_OF(sched_setaffinity, "GLIBC_2.3.4")(thread, bytes, set);
}

int pthread_setaffinity_np(pthread_t thread, size_t bytes, const cpu_set_t* set) {
  return Clock() ? 0 : NEXT_OF(pthread_setaffinity_np, "GLIBC_2.34")(thread, bytes, set);
}

int pthread_attr_setaffinity_np(pthread_attr_t* attributes, size_t bytes, const cpu_set_t* set) {
  return Clock() ? 0 : NEXT_OF(pthread_attr_setaffinity_np, "GLIBC_2.32")(attributes, bytes, set);
}

/* The other operations have a count where these have their time. */
static long Futex(Argument* a) {
  switch ((int)a[1].number & FUTEX_CMD_MASK) {
    case FUTEX_WAIT:
      return CallWithLength(SYS_futex, a, 3);
    case FUTEX_WAIT_BITSET:
    case FUTEX_WAIT_REQUEUE_PI:
    case FUTEX_LOCK_PI:
    case FUTEX_LOCK_PI2:
      return CallWithDeadline(SYS_futex, a, 3);
    default:
      return Call(SYS_futex, a);
  }
}

static long ClockNanosleep(const Argument* a) {
  const int error = clock_nanosleep((clockid_t)a[0].number, (int)a[1].number, a[2].time, a[3].pointer);
  if (error) errno = error;
  return error ? -1 : 0;
}

/* The C library's timer_t is the kernel's number, unless the timer starts threads. */
static timer_t TimerOf(int number) { return (Argument){.number = number}.pointer; }

static long TimerCreate(Argument* a) {
  const clockid_t clock = (clockid_t)a[0].number;
  a[0].number = BaseOf(clock);
  return Call(SYS_timer_create, a) != 0 ? -1 : NoteTimer(TimerOf(*(int*)a[2].pointer), clock);
}

static long DispatchTimers(long number, Argument* a) {
  const int first = (int)a[0].number;
  switch (number) {
    case SYS_timerfd_create:
      return timerfd_create(first, (int)a[1].number);
    case SYS_timerfd_settime:
      return timerfd_settime(first, (int)a[1].number, a[2].pointer, a[3].pointer);
    case SYS_timerfd_gettime:
      return timerfd_gettime(first, a[1].pointer);
    case SYS_timer_create:
      return TimerCreate(a);
    case SYS_timer_settime:
      return timer_settime(TimerOf(first), (int)a[1].number, a[2].pointer, a[3].pointer);
    case SYS_timer_gettime:
      return timer_gettime(TimerOf(first), a[1].pointer);
    case SYS_timer_getoverrun:
      return timer_getoverrun(TimerOf(first));
    case SYS_timer_delete:
      return timer_delete(TimerOf(first));
    case SYS_setitimer:
      return setitimer(first, a[1].pointer, a[2].pointer);
    case SYS_getitimer:
      return getitimer(first, a[1].pointer);
    case SYS_setsockopt:
      return setsockopt(first, (int)a[1].number, (int)a[2].number, a[3].pointer, (socklen_t)a[4].number);
    case SYS_getsockopt:
      return getsockopt(first, (int)a[1].number, (int)a[2].number, a[3].pointer, a[4].pointer);
    default:
      return CallOther(number, a);
  }
}

static long DispatchWaits(long number, Argument* a) {
  const int first = (int)a[0].number;
  switch (number) {
    case SYS_clock_gettime:
      return clock_gettime(first, a[1].pointer);
    case SYS_gettimeofday:
      return gettimeofday(a[0].pointer, a[1].pointer);
    case SYS_nanosleep:
      return nanosleep(a[0].time, a[1].pointer);
    case SYS_clock_nanosleep:
      return ClockNanosleep(a);
    case SYS_epoll_pwait:
      return epoll_pwait(first, a[1].pointer, (int)a[2].number, (int)a[3].number, a[4].pointer);
#ifdef SYS_poll /* Younger architectures have none of these. */
    case SYS_time:
      return time(a[0].pointer);
    case SYS_alarm:
      return alarm((unsigned)first);
    case SYS_poll:
      return poll(a[0].pointer, (unsigned)a[1].number, (int)a[2].number);
    case SYS_select:
      return select(first, a[1].pointer, a[2].pointer, a[3].pointer, a[4].pointer);
    case SYS_epoll_wait:
      return epoll_wait(first, a[1].pointer, (int)a[2].number, (int)a[3].number);
#endif
    default:
      return DispatchTimers(number, a);
  }
}

static long Dispatch(long number, Argument* a) {
  switch (number) {
    case SYS_futex:
      return Futex(a);
    case SYS_futex_waitv:
      return CallWithDeadline(number, a, 3);
    case SYS_mq_timedsend:
    case SYS_mq_timedreceive:
      return CallWithDeadline(number, a, 4);
    case SYS_rt_sigtimedwait:
      return CallWithLength(number, a, 2);
    case SYS_epoll_pwait2:
    case SYS_semtimedop:
      return CallWithLength(number, a, 3);
    case SYS_io_getevents:
    case SYS_io_pgetevents:
      return CallWithLength(number, a, 4);
    case SYS_ppoll:
      return CallWithRest(number, a, 2);
    case SYS_pselect6:
    case SYS_recvmmsg:
      return CallWithRest(number, a, 4);
    default:
      return DispatchWaits(number, a);
  }
}

/* Like the C library's own, it takes six arguments whatever the caller has passed. */
long syscall(long number, ...) {
  Argument arguments[kArguments];
  va_list list;
  va_start(list, number);
  for (int i = 0; i < kArguments; ++i) arguments[i].number = va_arg(list, long);
  va_end(list);
  return Dispatch(number, arguments);
}

long csnake_simulated_call(long number, Argument* a) { return Dispatch(number, a); }

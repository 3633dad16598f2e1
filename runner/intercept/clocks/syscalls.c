/* runner/intercept/clocks/syscalls.c — the same calls, made through syscall(). The C library has no
 * function for a futex, so libstdc++, Abseil and Rust wait in this way. */
#include <errno.h>
#include <linux/futex.h>
#include <poll.h>
#include <stdarg.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "internal.h"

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
  if (Call(SYS_timer_create, a) != 0) return -1;
  timer_t timer = TimerOf(*(int*)a[2].pointer);
  if (NoteTimer(timer, clock)) return 0;
  timer_delete(timer);
  errno = EAGAIN;
  return -1;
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

/* runner/intercept/clocks/simulated/calls.c — system calls that are made through syscall() (../syscalls.c), and the affinity.
 *
 * The system has one processor. Programs size their pools of threads by their affinity, so they are told the one that
 * they would have in real time. */
#include <linux/futex.h>
#include <pthread.h>
#include <sched.h>
#include <sys/syscall.h>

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

long CallWithLength(long number, Argument* a, int place) {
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

long CallWithDeadline(long number, Argument* a, int place) {
  const Wait wait = WaitUntil(ClockOf(number, a), a[place].time, kSleeps);
  return CallWaiting(number, a, place, &wait);
}

long CallWithRest(long number, Argument* a, int place) {
  struct timespec* const length = a[place].pointer;
  const Wait wait = WaitFor(length, kSleeps);
  const long result = CallWaiting(number, a, place, &wait);
  if (length) *length = RestOf(&wait, *length);
  return result;
}

static void TellAffinity(size_t bytes, void* set) {
  const size_t known = sizeof Clock()->processors;
  for (size_t i = 0; i < bytes; ++i) ((char*)set)[i] = (char)(i < known ? ((const char*)Clock()->processors)[i] : 0);
}

/* The kernel does asynchronous work in real time, and no thread is seen to wait for the disk meanwhile. */
long CallOther(long number, Argument* a) {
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

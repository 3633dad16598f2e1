/* runner/intercept/clocks/timers.c — times that the kernel keeps for later: timers, and the time-outs of sockets. */
#include <errno.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "scale.h"

static const struct itimerspec* RealSetting(const struct itimerspec* setting, int is_deadline,
                                            struct itimerspec* real) {
  if (!setting) return NULL;
  const struct timespec* first = &setting->it_value;
  const int stops = first->tv_sec == 0 && first->tv_nsec == 0;
  real->it_value = *(is_deadline && !stops ? DEADLINE(first) : LENGTH(first));
  real->it_interval = *LENGTH(&setting->it_interval);
  return real;
}

/* Passes the result of the call that has filled `setting` on. */
static int WithFastSetting(int result, struct itimerspec* setting) {
  if (result != 0 || !setting) return result;
  ToFastLength(&setting->it_value);
  ToFastLength(&setting->it_interval);
  return result;
}

/* --- timerfd --- */

int timerfd_create(clockid_t clock, int flags) { return NEXT(timerfd_create)(BaseOf(clock), flags); }

int timerfd_settime(int file, int flags, const struct itimerspec* setting, struct itimerspec* old) {
  struct itimerspec real;
  const int result = NEXT(timerfd_settime)(file, flags, RealSetting(setting, flags & TFD_TIMER_ABSTIME, &real), old);
  return WithFastSetting(result, old);
}

int timerfd_gettime(int file, struct itimerspec* setting) {
  return WithFastSetting(NEXT(timerfd_gettime)(file, setting), setting);
}

/* --- POSIX timers --- */

/* The timers that count processor time, which stays real. A profiler has one for each thread. There is no lock, because
 * a signal handler may set a timer. */
enum { kProcessorTimersMax = 16384 };
static uintptr_t processor_timers[kProcessorTimersMax]; /* A timer plus 1; 0 is a free place. */
static int places_used;

static uintptr_t* FindProcessorTimer(timer_t timer) {
  const int used = __atomic_load_n(&places_used, __ATOMIC_ACQUIRE);
  for (int i = 0; i < used; ++i)
    if (__atomic_load_n(&processor_timers[i], __ATOMIC_RELAXED) == (uintptr_t)timer + 1) return &processor_timers[i];
  return NULL;
}

static void ForgetTimer(timer_t timer) {
  uintptr_t* const place = FindProcessorTimer(timer);
  if (place) __atomic_store_n(place, 0, __ATOMIC_RELAXED);
}

int NoteTimer(timer_t timer, clockid_t clock) {
  ForgetTimer(timer); /* The child of a fork gets the numbers of its parent's timers again. */
  if (IsFast(clock)) return 1;
  for (int i = 0; i < kProcessorTimersMax; ++i) {
    uintptr_t none = 0;
    if (!__atomic_compare_exchange_n(&processor_timers[i], &none, (uintptr_t)timer + 1, 0, __ATOMIC_RELAXED,
                                     __ATOMIC_RELAXED))
      continue;
    int used = __atomic_load_n(&places_used, __ATOMIC_RELAXED);
    while (used <= i &&
           !__atomic_compare_exchange_n(&places_used, &used, i + 1, 0, __ATOMIC_RELEASE, __ATOMIC_RELAXED)) {
    }
    return 1;
  }
  return 0;
}

int timer_delete(timer_t timer) {
  ForgetTimer(timer);
  return NEXT_TIMER(timer_delete)(timer);
}

int timer_settime(timer_t timer, int flags, const struct itimerspec* setting, struct itimerspec* old) {
  if (FindProcessorTimer(timer)) return NEXT_TIMER(timer_settime)(timer, flags, setting, old);
  struct itimerspec real;
  const int result = NEXT_TIMER(timer_settime)(timer, flags, RealSetting(setting, flags & TIMER_ABSTIME, &real), old);
  return WithFastSetting(result, old);
}

int timer_gettime(timer_t timer, struct itimerspec* setting) {
  const int result = NEXT_TIMER(timer_gettime)(timer, setting);
  return FindProcessorTimer(timer) ? result : WithFastSetting(result, setting);
}

/* --- the alarm --- */

static int WithFastAlarm(int result, __itimer_which_t which, struct itimerval* setting) {
  if (result != 0 || which != ITIMER_REAL || !setting) return result;
  ToFastTimeval(&setting->it_value);
  ToFastTimeval(&setting->it_interval);
  return result;
}

int setitimer(__itimer_which_t which, const struct itimerval* setting, struct itimerval* old) {
  struct itimerval real;
  if (which == ITIMER_REAL && setting) {
    real.it_value = *RealTimeval(&setting->it_value, &real.it_value);
    real.it_interval = *RealTimeval(&setting->it_interval, &real.it_interval);
    setting = &real;
  }
  return WithFastAlarm(NEXT(setitimer)(which, setting, old), which, old);
}

int getitimer(__itimer_which_t which, struct itimerval* setting) {
  return WithFastAlarm(NEXT(getitimer)(which, setting), which, setting);
}

/* --- sockets --- */

static int IsTimeout(int level, int option, socklen_t bytes) {
  return level == SOL_SOCKET && (option == SO_RCVTIMEO || option == SO_SNDTIMEO) && bytes >= sizeof(struct timeval);
}

int setsockopt(int file, int level, int option, const void* value, socklen_t bytes) {
  struct timeval real;
  if (IsTimeout(level, option, bytes)) value = RealTimeval(value, &real);
  return NEXT(setsockopt)(file, level, option, value, bytes);
}

int getsockopt(int file, int level, int option, void* value, socklen_t* bytes) {
  const int result = NEXT(getsockopt)(file, level, option, value, bytes);
  if (result == 0 && IsTimeout(level, option, *bytes)) ToFastTimeval(value);
  return result;
}

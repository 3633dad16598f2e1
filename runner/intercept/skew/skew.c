/* runner/intercept/skew/skew.c — the library that shifts the wall clock of one server, in real or simulated time.
 *
 * It stands before the library of simulated time. Readings get the shift, and deadlines lose it again. A wait that has
 * begun keeps its length when the clock jumps. The rules of ../clocks/README.md hold here too. */
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <mqueue.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <threads.h>
#include <unistd.h>

#include "instrument/hooks/clocks/simulated.h"
#include "runner/intercept/clocks/internal.h"
#include "runner/intercept/go/starts.h"
#include "runner/intercept/skew/page.h"

static csnake_skew* skew; /* NULL before the constructor has run. */

__attribute__((constructor)) static void Start(int count, char** arguments) {
  (void)count;
  const int error = errno;
  ResolveAll();
  const char* const path = getenv(CSNAKE_ENV_SKEW);
  const int file = path && !IsSupervisor() ? (int)KERNEL(SYS_openat, AT_FDCWD, (long)path, O_RDWR | O_CLOEXEC) : -1;
  if (file >= 0) {
    void* const page = mmap(NULL, sizeof *skew, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    KERNEL(SYS_close, file);
    if (page != MAP_FAILED) skew = page;
    if (!getenv(CSNAKE_ENV_SIMULATED)) ServeGo(arguments);
  }
  errno = error;
}

int clock_gettime(clockid_t clock, struct timespec* now) {
  const int result = csnake_simulated_clock ? csnake_simulated_clock(clock, now) : ReadClock(clock, now);
  if (result == 0 && skew && BaseOf(clock) == CLOCK_REALTIME) *now = FromNs(ToNs(*now) + csnake_read_skew(skew));
  return result;
}

int gettimeofday(struct timeval* restrict now, void* restrict zone) {
  const int result = NEXT(gettimeofday)(now, zone);
  struct timeval* const volatile given = now; /* The C library declares that it is never NULL, but takes NULL. */
  if (result != 0 || !skew || !given) return result;
  const struct timespec shifted = FromNs(ToNs((struct timespec){now->tv_sec, now->tv_usec * kNsPerUs}) +
                                         csnake_read_skew(skew));
  *now = (struct timeval){shifted.tv_sec, shifted.tv_nsec / kNsPerUs};
  return 0;
}

time_t time(time_t* copy) {
  struct timespec now = {0, 0};
  clock_gettime(CLOCK_REALTIME, &now);
  if (copy) *copy = now.tv_sec;
  return now.tv_sec;
}

int timespec_get(struct timespec* now, int base) {
  return base == TIME_UTC && clock_gettime(CLOCK_REALTIME, now) == 0 ? base : 0;
}

/* A condition variable or a timer does not tell its clock. But no monotonic clock has run for thirty years, and no length
 * is as long either. */
static const struct timespec* Unshifted(const struct timespec* end, struct timespec* room) {
  const time_t earliest_wall = 1000000000;
  if (!skew || !IsTime(end) || end->tv_sec < earliest_wall) return end;
  *room = FromNs(ToNs(*end) - __atomic_load_n(&skew->ahead_ns, __ATOMIC_RELAXED));
  return room;
}
#define TRUE_END(end) Unshifted(end, &(struct timespec){0, 0})

static const struct itimerspec* UnshiftedTimer(const struct itimerspec* setting, struct itimerspec* room) {
  if (setting) *room = (struct itimerspec){setting->it_interval, *TRUE_END(&setting->it_value)};
  return setting ? room : NULL;
}
#define TRUE_SETTING(setting) UnshiftedTimer(setting, &(struct itimerspec){{0, 0}, {0, 0}})

int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex, const struct timespec* end) {
  return NEXT_CONDITION(pthread_cond_timedwait)(condition, mutex, TRUE_END(end));
}
int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const struct timespec* end) {
  return NEXT(pthread_cond_clockwait)(condition, mutex, clock, TRUE_END(end));
}
int pthread_mutex_timedlock(pthread_mutex_t* mutex, const struct timespec* end) {
  return NEXT(pthread_mutex_timedlock)(mutex, TRUE_END(end));
}
int pthread_mutex_clocklock(pthread_mutex_t* mutex, clockid_t clock, const struct timespec* end) {
  return NEXT(pthread_mutex_clocklock)(mutex, clock, TRUE_END(end));
}
int pthread_rwlock_timedrdlock(pthread_rwlock_t* lock, const struct timespec* end) {
  return NEXT(pthread_rwlock_timedrdlock)(lock, TRUE_END(end));
}
int pthread_rwlock_timedwrlock(pthread_rwlock_t* lock, const struct timespec* end) {
  return NEXT(pthread_rwlock_timedwrlock)(lock, TRUE_END(end));
}
int pthread_rwlock_clockrdlock(pthread_rwlock_t* lock, clockid_t clock, const struct timespec* end) {
  return NEXT(pthread_rwlock_clockrdlock)(lock, clock, TRUE_END(end));
}
int pthread_rwlock_clockwrlock(pthread_rwlock_t* lock, clockid_t clock, const struct timespec* end) {
  return NEXT(pthread_rwlock_clockwrlock)(lock, clock, TRUE_END(end));
}
int pthread_clockjoin_np(pthread_t thread, void** result, clockid_t clock, const struct timespec* end) {
  return NEXT(pthread_clockjoin_np)(thread, result, clock, TRUE_END(end));
}
int pthread_timedjoin_np(pthread_t thread, void** result, const struct timespec* end) {
  return NEXT(pthread_timedjoin_np)(thread, result, TRUE_END(end));
}
int sem_timedwait(sem_t* semaphore, const struct timespec* end) {
  return NEXT(sem_timedwait)(semaphore, TRUE_END(end));
}
int sem_clockwait(sem_t* semaphore, clockid_t clock, const struct timespec* end) {
  return NEXT(sem_clockwait)(semaphore, clock, TRUE_END(end));
}
int cnd_timedwait(cnd_t* condition, mtx_t* mutex, const struct timespec* end) {
  return NEXT(cnd_timedwait)(condition, mutex, TRUE_END(end));
}
int mtx_timedlock(mtx_t* mutex, const struct timespec* end) { return NEXT(mtx_timedlock)(mutex, TRUE_END(end)); }
int mq_timedsend(mqd_t queue, const char* message, size_t bytes, unsigned priority, const struct timespec* end) {
  return NEXT(mq_timedsend)(queue, message, bytes, priority, TRUE_END(end));
}
ssize_t mq_timedreceive(mqd_t queue, char* message, size_t bytes, unsigned* priority, const struct timespec* end) {
  return NEXT(mq_timedreceive)(queue, message, bytes, priority, TRUE_END(end));
}
int clock_nanosleep(clockid_t clock, int flags, const struct timespec* end, struct timespec* rest) {
  return NEXT(clock_nanosleep)(clock, flags, TRUE_END(end), rest);
}
int timerfd_settime(int file, int flags, const struct itimerspec* setting, struct itimerspec* old) {
  return NEXT(timerfd_settime)(file, flags, TRUE_SETTING(setting), old);
}
int timer_settime(timer_t timer, int flags, const struct itimerspec* setting, struct itimerspec* old) {
  return NEXT_TIMER(timer_settime)(timer, flags, TRUE_SETTING(setting), old);
}
WITH_TIMER_VERSION(timer_settime, (timer_t timer, int flags, const struct itimerspec* setting, struct itimerspec* old),
                   (timer, flags, setting, old));

/* The C++ library and Abseil wait for a futex in this way. */
long syscall(long number, ...) {
  enum { kOperation = 1, kEnd = 3 };
  Argument a[kArguments];
  va_list list;
  va_start(list, number);
  for (int i = 0; i < kArguments; ++i) a[i].number = va_arg(list, long);
  va_end(list);
  struct timespec room = {0, 0};
  if (number == SYS_futex && (a[kOperation].number & FUTEX_CLOCK_REALTIME) != 0)
    a[kEnd].time = Unshifted(a[kEnd].time, &room);
  return csnake_simulated_call ? csnake_simulated_call(number, a) : Call(number, a);
}

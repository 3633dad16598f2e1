/* runner/intercept/clocks/waits.c — the C library's functions that read a clock or wait for a time, with faster clocks. */
#include <aio.h>
#include <errno.h>
#include <mqueue.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/sem.h>
#include <sys/socket.h>
#include <threads.h>
#include <unistd.h>

#include "instrument/hooks/clocks/clocks.h"
#include "scale.h"

/* --- clocks --- */

int clock_gettime(clockid_t clock, struct timespec* now) {
  if (clock == CSNAKE_CLOCK_REAL) return ReadClock(CLOCK_MONOTONIC, now);
  if (clock == CSNAKE_CLOCK_COARSE) return ReadClock(CLOCK_MONOTONIC_COARSE, now);
  if (clock != CSNAKE_CLOCK_FACTOR && !IsFast(clock)) return ReadClock(clock, now);
  *now = IsFast(clock) ? FastNow(clock) : (struct timespec){Factor(), CSNAKE_CLOCK_FACTOR};
  return 0;
}

/* --- sleeps --- */

static int Sleep(clockid_t clock, const struct timespec* length, struct timespec* rest) {
  struct timespec real_rest = {0, 0};
  const int error = NEXT(clock_nanosleep)(BaseOf(clock), 0, LENGTH(length), &real_rest);
  if (error == EINTR && rest) *rest = FastRest(real_rest, *length);
  return error;
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec* time, struct timespec* rest) {
  if (!IsFast(clock))
    return NEXT(clock_nanosleep)(clock == CSNAKE_CLOCK_REAL ? CLOCK_MONOTONIC : clock, flags, time, rest);
  if (flags & TIMER_ABSTIME) return NEXT(clock_nanosleep)(BaseOf(clock), flags, DEADLINE(time), rest);
  return Sleep(clock, time, rest);
}

/* --- waits for descriptors --- */

/* One real millisecond is many for the program, so ppoll waits for the fraction. It cannot wait for the whole: unlike
 * poll, it does not count the time in which the process is paused. */
int poll(struct pollfd* files, nfds_t count, int ms) {
  if (ms <= 0) return NEXT(poll)(files, count, ms);
  const int64_t end_ns = RealNs(CLOCK_MONOTONIC) + (int64_t)ms * kNsPerMs / Factor() + 1;
  const int ready = ms < Factor() ? 0 : NEXT(poll)(files, count, ms / Factor());
  if (ready != 0) return ready;
  const int64_t rest_ns = end_ns - RealNs(CLOCK_MONOTONIC);
  return NEXT(ppoll)(files, count, &(struct timespec){0, rest_ns > 0 ? rest_ns : 0}, NULL);
}

int ppoll(struct pollfd* files, nfds_t count, const struct timespec* length, const sigset_t* mask) {
  return NEXT(ppoll)(files, count, LENGTH(length), mask);
}

int select(int count, fd_set* reads, fd_set* writes, fd_set* errors, struct timeval* length) {
  if (!length || length->tv_sec < 0 || length->tv_sec > INT32_MAX || length->tv_usec < 0)
    return NEXT(select)(count, reads, writes, errors, length);
  /* Unlike other calls, select takes a million microseconds and more. */
  const struct timeval whole = {length->tv_sec + length->tv_usec / kUsPerSecond, length->tv_usec % kUsPerSecond};
  *length = *RealTimeval(&whole, length);
  const int ready = NEXT(select)(count, reads, writes, errors, length);
  ToFastTimeval(length);
  if (timercmp(length, &whole, >)) *length = whole;
  return ready;
}

int pselect(int count, fd_set* reads, fd_set* writes, fd_set* errors, const struct timespec* length,
            const sigset_t* mask) {
  return NEXT(pselect)(count, reads, writes, errors, LENGTH(length), mask);
}

int epoll_pwait2(int file, struct epoll_event* events, int most, const struct timespec* length, const sigset_t* mask) {
  __typeof__(epoll_pwait2)* const wait = NEXT(epoll_pwait2);
  if (wait) return wait(file, events, most, LENGTH(length), mask);
  errno = ENOSYS;
  return -1;
}

/* As for poll, a real millisecond is too coarse. */
int epoll_pwait(int file, struct epoll_event* events, int most, int ms, const sigset_t* mask) {
  static int is_refused; /* By Linux before 5.11, or by a container's filter. */
  if (ms > 0 && !__atomic_load_n(&is_refused, __ATOMIC_RELAXED)) {
    const struct timespec length = {ms / 1000, (long)(ms % 1000) * kNsPerMs};
    const int ready = epoll_pwait2(file, events, most, &length, mask);
    if (ready >= 0 || (errno != ENOSYS && errno != EPERM)) return ready;
    __atomic_store_n(&is_refused, 1, __ATOMIC_RELAXED);
  }
  return NEXT(epoll_pwait)(file, events, most, ms > 0 ? (ms - 1) / Factor() + 1 : ms, mask);
}

int recvmmsg(int file, struct mmsghdr* messages, unsigned most, int flags, struct timespec* length) {
  struct timespec real;
  if (RealLength(length, &real) != &real) return NEXT(recvmmsg)(file, messages, most, flags, length);
  const int received = NEXT(recvmmsg)(file, messages, most, flags, &real);
  *length = FastRest(real, *length);
  return received;
}

/* --- waits for other threads and processes --- */

int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex, const struct timespec* end) {
  return NEXT_CONDITION(pthread_cond_timedwait)(condition, mutex, DEADLINE(end));
}

int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const struct timespec* end) {
  return NEXT(pthread_cond_clockwait)(condition, mutex, clock, DEADLINE(end));
}

int pthread_mutex_timedlock(pthread_mutex_t* mutex, const struct timespec* end) {
  return NEXT(pthread_mutex_timedlock)(mutex, DEADLINE(end));
}

int pthread_mutex_clocklock(pthread_mutex_t* mutex, clockid_t clock, const struct timespec* end) {
  return NEXT(pthread_mutex_clocklock)(mutex, clock, DEADLINE(end));
}

int pthread_rwlock_timedrdlock(pthread_rwlock_t* lock, const struct timespec* end) {
  return NEXT(pthread_rwlock_timedrdlock)(lock, DEADLINE(end));
}

int pthread_rwlock_timedwrlock(pthread_rwlock_t* lock, const struct timespec* end) {
  return NEXT(pthread_rwlock_timedwrlock)(lock, DEADLINE(end));
}

int pthread_rwlock_clockrdlock(pthread_rwlock_t* lock, clockid_t clock, const struct timespec* end) {
  return NEXT(pthread_rwlock_clockrdlock)(lock, clock, DEADLINE(end));
}

int pthread_rwlock_clockwrlock(pthread_rwlock_t* lock, clockid_t clock, const struct timespec* end) {
  return NEXT(pthread_rwlock_clockwrlock)(lock, clock, DEADLINE(end));
}

int pthread_timedjoin_np(pthread_t thread, void** result, const struct timespec* end) {
  return NEXT(pthread_timedjoin_np)(thread, result, DEADLINE(end));
}

int pthread_clockjoin_np(pthread_t thread, void** result, clockid_t clock, const struct timespec* end) {
  return NEXT(pthread_clockjoin_np)(thread, result, clock, DEADLINE(end));
}

int sem_timedwait(sem_t* semaphore, const struct timespec* end) {
  return NEXT(sem_timedwait)(semaphore, DEADLINE(end));
}

int sem_clockwait(sem_t* semaphore, clockid_t clock, const struct timespec* end) {
  return NEXT(sem_clockwait)(semaphore, clock, DEADLINE(end));
}

int cnd_timedwait(cnd_t* condition, mtx_t* mutex, const struct timespec* end) {
  return NEXT(cnd_timedwait)(condition, mutex, DEADLINE(end));
}

int mtx_timedlock(mtx_t* mutex, const struct timespec* end) { return NEXT(mtx_timedlock)(mutex, DEADLINE(end)); }

int mq_timedsend(mqd_t queue, const char* message, size_t bytes, unsigned priority, const struct timespec* end) {
  return NEXT(mq_timedsend)(queue, message, bytes, priority, DEADLINE(end));
}

ssize_t mq_timedreceive(mqd_t queue, char* message, size_t bytes, unsigned* priority, const struct timespec* end) {
  return NEXT(mq_timedreceive)(queue, message, bytes, priority, DEADLINE(end));
}

int semtimedop(int set, struct sembuf* operations, size_t count, const struct timespec* length) {
  return NEXT(semtimedop)(set, operations, count, LENGTH(length));
}

int sigtimedwait(const sigset_t* signals, siginfo_t* info, const struct timespec* length) {
  return NEXT(sigtimedwait)(signals, info, LENGTH(length));
}

int aio_suspend(const struct aiocb* const requests[], int count, const struct timespec* length) {
  return NEXT(aio_suspend)(requests, count, LENGTH(length));
}

int aio_suspend64(const struct aiocb64* const requests[], int count, const struct timespec* length) {
  return NEXT(aio_suspend64)(requests, count, LENGTH(length));
}

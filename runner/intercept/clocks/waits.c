/* runner/intercept/clocks/waits.c — the C library's functions that sleep, or wait for descriptors, threads and
 * processes.
 *
 * A wait without an end needs no replacement to be right. It has one so that the keeper hears of it at once. */
#include <aio.h>
#include <mqueue.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/sem.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <threads.h>
#include <unistd.h>

#include "wait.h"

#define OPEN(signals) WithoutWake(signals, &(sigset_t){{0}})

static const struct timespec kNoTime = {0, 0};

/* --- sleeps --- */

int clock_nanosleep(clockid_t clock, int flags, const struct timespec* time, struct timespec* rest) {
  if (clock == CSNAKE_CLOCK_SIMULATED) {
    const long slept = WAITING(WaitUntil(CLOCK_MONOTONIC, time, kSleeps),
                               KERNEL(SYS_clock_nanosleep, CLOCK_MONOTONIC, TIMER_ABSTIME, (long)wait.limit));
    return slept == 0 ? 0 : errno;
  }
  if (!IsSimulated(clock) || !Clock()) return NEXT(clock_nanosleep)(clock, flags, time, rest);
  const Wait wait = flags & TIMER_ABSTIME ? WaitUntil(clock, time, kSleeps) : WaitFor(time, kSleeps);
  /* The kernel lets even a sleep of 0 last, and programs use that to let others run. */
  int error = NEXT(clock_nanosleep)(BaseOf(clock), wait.slot < 0 ? flags : TIMER_ABSTIME, wait.limit, NULL);
  if (error == EINTR && IsDue(&wait)) error = 0;
  EndWait(&wait);
  if (error == EINTR && rest && !(flags & TIMER_ABSTIME)) *rest = RestOf(&wait, *time);
  return error;
}

/* --- waits for descriptors --- */

static const struct timespec* LengthOf(int ms, struct timespec* length) {
  *length = FromNs((int64_t)ms * kNsPerMs);
  return ms < 0 ? NULL : length;
}

/* A descriptor is often ready, and then the keeper need not wake up. */
int ppoll(struct pollfd* files, nfds_t count, const struct timespec* length, const sigset_t* mask) {
  if (!Clock() || (length && !IsTime(length))) return NEXT(ppoll)(files, count, length, mask);
  const int ready = NEXT(ppoll)(files, count, &kNoTime, mask);
  if (ready != 0 || (length && ToNs(*length) == 0)) return ready;
  AdoptTimers();
  return WAITING(WaitFor(length, kSleeps), NEXT(ppoll)(files, count, wait.limit, OPEN(mask)));
}

int poll(struct pollfd* files, nfds_t count, int ms) {
  return ppoll(files, count, LengthOf(ms, &(struct timespec){0, 0}), NULL);
}

int pselect(int count, fd_set* reads, fd_set* writes, fd_set* errors, const struct timespec* length,
            const sigset_t* mask) {
  AdoptTimers();
  return WAITING(WaitFor(length, kSleeps), NEXT(pselect)(count, reads, writes, errors, wait.limit, OPEN(mask)));
}

int select(int count, fd_set* reads, fd_set* writes, fd_set* errors, struct timeval* length) {
  if (!length) return pselect(count, reads, writes, errors, NULL, NULL);
  if (!Clock() || length->tv_sec < 0 || length->tv_sec > INT32_MAX || length->tv_usec < 0)
    return NEXT(select)(count, reads, writes, errors, length);
  /* Unlike other calls, select takes a million microseconds and more. */
  const struct timespec whole = {length->tv_sec + length->tv_usec / kUsPerSecond,
                                 length->tv_usec % kUsPerSecond * kNsPerUs};
  const int64_t begin_ns = NowNs();
  const int ready = pselect(count, reads, writes, errors, &whole, NULL);
  const int64_t rest_ns = ToNs(whole) - (NowNs() - begin_ns);
  const struct timespec rest = FromNs(rest_ns > 0 ? rest_ns : 0);
  *length = (struct timeval){rest.tv_sec, rest.tv_nsec / kNsPerUs};
  return ready;
}

/* Linux before 5.11 has only the call that takes milliseconds. */
static int AwaitEvents(int file, struct epoll_event* events, int most, const struct timespec* length,
                       const sigset_t* mask) {
  const int ready = NEXT(epoll_pwait)(file, events, most, 0, mask);
  if (ready != 0 || (length && ToNs(*length) == 0)) return ready;
  AdoptTimers();
  return WAITING(WaitFor(length, kSleeps), NEXT(epoll_pwait)(file, events, most, IsDue(&wait) ? 0 : -1, OPEN(mask)));
}

int epoll_pwait(int file, struct epoll_event* events, int most, int ms, const sigset_t* mask) {
  if (Slot() < 0) return NEXT(epoll_pwait)(file, events, most, ms, mask);
  return AwaitEvents(file, events, most, LengthOf(ms, &(struct timespec){0, 0}), mask);
}

int epoll_pwait2(int file, struct epoll_event* events, int most, const struct timespec* length, const sigset_t* mask) {
  if (Slot() >= 0 && (!length || IsTime(length))) return AwaitEvents(file, events, most, length, mask);
  return (int)KERNEL(SYS_epoll_pwait2, file, (long)events, most, (long)length, (long)mask, sizeof(uint64_t));
}

/* --- waits for other threads --- */

int pthread_cond_wait(pthread_cond_t* condition, pthread_mutex_t* mutex) {
  return WAITING_FOR_ERROR(ENDLESS, NEXT_CONDITION(pthread_cond_wait)(condition, mutex));
}

/* No function tells it, and its place differs between versions of the C library. A new condition has no other bit. */
static clockid_t ClockOf(const pthread_cond_t* condition) {
  pthread_condattr_t attributes;
  pthread_condattr_init(&attributes);
  pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
  pthread_cond_t monotonic = PTHREAD_COND_INITIALIZER;
  NEXT_CONDITION(pthread_cond_init)(&monotonic, &attributes);
  for (size_t i = 0; i < sizeof monotonic.__size; ++i)
    if (monotonic.__size[i] & __atomic_load_n(&condition->__size[i], __ATOMIC_RELAXED)) return CLOCK_MONOTONIC;
  return CLOCK_REALTIME;
}

int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(ClockOf(condition), end, kSleeps),
                           NEXT_CONDITION(pthread_cond_timedwait)(condition, mutex, wait.limit));
}

int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(clock, end, kSleeps),
                           NEXT(pthread_cond_clockwait)(condition, mutex, clock, wait.limit));
}

int pthread_mutex_timedlock(pthread_mutex_t* mutex, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(CLOCK_REALTIME, end, kPasses), NEXT(pthread_mutex_timedlock)(mutex, wait.limit));
}

int pthread_mutex_clocklock(pthread_mutex_t* mutex, clockid_t clock, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(clock, end, kPasses), NEXT(pthread_mutex_clocklock)(mutex, clock, wait.limit));
}

int pthread_rwlock_timedrdlock(pthread_rwlock_t* lock, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(CLOCK_REALTIME, end, kPasses), NEXT(pthread_rwlock_timedrdlock)(lock, wait.limit));
}

int pthread_rwlock_timedwrlock(pthread_rwlock_t* lock, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(CLOCK_REALTIME, end, kPasses), NEXT(pthread_rwlock_timedwrlock)(lock, wait.limit));
}

int pthread_rwlock_clockrdlock(pthread_rwlock_t* lock, clockid_t clock, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(clock, end, kPasses), NEXT(pthread_rwlock_clockrdlock)(lock, clock, wait.limit));
}

int pthread_rwlock_clockwrlock(pthread_rwlock_t* lock, clockid_t clock, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(clock, end, kPasses), NEXT(pthread_rwlock_clockwrlock)(lock, clock, wait.limit));
}

int pthread_join(pthread_t thread, void** value) {
  return WAITING_FOR_ERROR(ENDLESS, NEXT(pthread_join)(thread, value));
}

int pthread_timedjoin_np(pthread_t thread, void** value, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(CLOCK_REALTIME, end, kSleeps),
                           NEXT(pthread_timedjoin_np)(thread, value, wait.limit));
}

int pthread_clockjoin_np(pthread_t thread, void** value, clockid_t clock, const struct timespec* end) {
  return WAITING_FOR_ERROR(WaitUntil(clock, end, kSleeps),
                           NEXT(pthread_clockjoin_np)(thread, value, clock, wait.limit));
}

static Likely LikelyFor(sem_t* semaphore) {
  int value = 0;
  return sem_getvalue(semaphore, &value) == 0 && value > 0 ? kPasses : kSleeps;
}

int sem_wait(sem_t* semaphore) { return WAITING(WaitFor(NULL, LikelyFor(semaphore)), NEXT(sem_wait)(semaphore)); }

int sem_timedwait(sem_t* semaphore, const struct timespec* end) {
  return WAITING(WaitUntil(CLOCK_REALTIME, end, LikelyFor(semaphore)), NEXT(sem_timedwait)(semaphore, wait.limit));
}

int sem_clockwait(sem_t* semaphore, clockid_t clock, const struct timespec* end) {
  return WAITING(WaitUntil(clock, end, LikelyFor(semaphore)), NEXT(sem_clockwait)(semaphore, clock, wait.limit));
}

int cnd_wait(cnd_t* condition, mtx_t* mutex) { return WAITING(ENDLESS, NEXT(cnd_wait)(condition, mutex)); }

int cnd_timedwait(cnd_t* condition, mtx_t* mutex, const struct timespec* end) {
  return WAITING(WaitUntil(CLOCK_REALTIME, end, kSleeps), NEXT(cnd_timedwait)(condition, mutex, wait.limit));
}

int mtx_timedlock(mtx_t* mutex, const struct timespec* end) {
  return WAITING(WaitUntil(CLOCK_REALTIME, end, kPasses), NEXT(mtx_timedlock)(mutex, wait.limit));
}

int aio_suspend(const struct aiocb* const requests[], int count, const struct timespec* length) {
  return WAITING(WaitFor(length, kSleeps), NEXT(aio_suspend)(requests, count, wait.limit));
}

int aio_suspend64(const struct aiocb64* const requests[], int count, const struct timespec* length) {
  return WAITING(WaitFor(length, kSleeps), NEXT(aio_suspend64)(requests, count, wait.limit));
}

/* --- waits for other processes --- */

int mq_timedsend(mqd_t queue, const char* message, size_t bytes, unsigned priority, const struct timespec* end) {
  return WAITING(WaitUntil(CLOCK_REALTIME, end, kPasses),
                 NEXT(mq_timedsend)(queue, message, bytes, priority, wait.limit));
}

ssize_t mq_timedreceive(mqd_t queue, char* message, size_t bytes, unsigned* priority, const struct timespec* end) {
  return WAITING(WaitUntil(CLOCK_REALTIME, end, kSleeps),
                 NEXT(mq_timedreceive)(queue, message, bytes, priority, wait.limit));
}

int semtimedop(int set, struct sembuf* operations, size_t count, const struct timespec* length) {
  return WAITING(WaitFor(length, kSleeps), NEXT(semtimedop)(set, operations, count, wait.limit));
}

int sigtimedwait(const sigset_t* signals, siginfo_t* info, const struct timespec* length) {
  return WAITING(WaitFor(length, kSleeps), NEXT(sigtimedwait)(OPEN(signals), info, wait.limit));
}

int sigwaitinfo(const sigset_t* signals, siginfo_t* info) { return sigtimedwait(signals, info, NULL); }
int sigwait(const sigset_t* signals, int* number) {
  return WAITING_FOR_ERROR(ENDLESS, NEXT(sigwait)(OPEN(signals), number));
}
int sigsuspend(const sigset_t* mask) { return WAITING(ENDLESS, NEXT(sigsuspend)(mask)); }
int pause(void) { return WAITING(ENDLESS, NEXT(pause)()); }

pid_t wait4(pid_t child, int* status, int flags, struct rusage* used) {
  return WAITING(WaitFor(NULL, flags & WNOHANG ? kPasses : kSleeps), NEXT(wait4)(child, status, flags, used));
}

pid_t wait3(int* status, int flags, struct rusage* used) { return wait4(-1, status, flags, used); }
pid_t waitpid(pid_t child, int* status, int flags) { return wait4(child, status, flags, NULL); }

/* runner/intercept/clocks/derived.c — replaced functions that only call other replaced ones.
 *
 * The C library calls its own functions directly, so each needs a replacement. */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/times.h>
#include <threads.h>
#include <unistd.h>

#include "wait.h"

static void SetToNow(struct timeval* now) {
  const struct timespec exact = SimulatedNow(CLOCK_REALTIME);
  if (now) *now = (struct timeval){exact.tv_sec, exact.tv_nsec / kNsPerUs};
}

int gettimeofday(struct timeval* now, void* zone) {
  if (zone && NEXT(gettimeofday)(now, zone) != 0) return -1;
  SetToNow(now);
  return 0;
}

time_t time(time_t* copy) {
  const time_t now = SimulatedNow(CLOCK_REALTIME).tv_sec;
  if (copy) *copy = now;
  return now;
}

int timespec_get(struct timespec* now, int base) {
  if (base != TIME_UTC) return NEXT(timespec_get)(now, base);
  *now = SimulatedNow(CLOCK_REALTIME);
  return base;
}

clock_t times(struct tms* used) {
  const clock_t ticks = NEXT(times)(used);
  return ticks == -1 ? ticks : ticks + LeadNs() / (kNsPerSecond / sysconf(_SC_CLK_TCK));
}

int nanosleep(const struct timespec* length, struct timespec* rest) {
  const int error = clock_nanosleep(CLOCK_MONOTONIC, 0, length, rest);
  if (error) errno = error;
  return error ? -1 : 0;
}

int usleep(useconds_t us) {
  return nanosleep(&(struct timespec){us / kUsPerSecond, (long)(us % kUsPerSecond) * kNsPerUs}, NULL);
}

unsigned sleep(unsigned seconds) {
  struct timespec rest = {seconds, 0};
  return nanosleep(&rest, &rest) == 0 ? 0 : (unsigned)rest.tv_sec;
}

int thrd_sleep(const struct timespec* length, struct timespec* rest) {
  const int error = clock_nanosleep(CLOCK_MONOTONIC, 0, length, rest);
  if (error == EINTR) return -1;
  return error ? -2 : 0;
}

/* A program with _FORTIFY_SOURCE calls these two. */
int __ppoll_chk(struct pollfd* files, nfds_t count, const struct timespec* length, const sigset_t* mask, size_t bytes) {
  return count <= bytes / sizeof *files ? ppoll(files, count, length, mask)
                                        : NEXT(__ppoll_chk)(files, count, length, mask, bytes);
}

int __poll_chk(struct pollfd* files, nfds_t count, int ms, size_t bytes) {
  return count <= bytes / sizeof *files ? poll(files, count, ms) : NEXT(__poll_chk)(files, count, ms, bytes);
}

int epoll_wait(int file, struct epoll_event* events, int most, int ms) {
  return epoll_pwait(file, events, most, ms, NULL);
}

int timer_create(clockid_t clock, struct sigevent* event, timer_t* timer) {
  return NEXT_TIMER(timer_create)(BaseOf(clock), event, timer) != 0 ? -1 : NoteTimer(*timer, clock);
}
WITH_TIMER_VERSION(timer_create, (clockid_t clock, struct sigevent* event, timer_t* timer), (clock, event, timer));

unsigned alarm(unsigned seconds) {
  struct itimerval old = {{0, 0}, {0, 0}};
  setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {seconds, 0}}, &old);
  const struct timeval rest = old.it_value;
  /* The kernel rounds to the nearest second, but never says 0 of an alarm that is pending. */
  return (unsigned)rest.tv_sec + (rest.tv_usec >= kUsPerSecond / 2 || (rest.tv_sec == 0 && rest.tv_usec > 0));
}

useconds_t ualarm(useconds_t first_us, useconds_t interval_us) {
  struct itimerval old;
  if (setitimer(ITIMER_REAL, &(struct itimerval){{0, interval_us}, {0, first_us}}, &old) != 0) return (useconds_t)-1;
  return (useconds_t)(old.it_value.tv_sec * kUsPerSecond + old.it_value.tv_usec);
}

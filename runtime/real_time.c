/* runtime/real_time.c — the runtime's own clock, which stays real when the program's clocks are faster (clocks/). */
#include <errno.h>
#include <time.h>

#include "clocks/clocks.h"
#include "internal.h"

enum { kNsPerSecond = 1000000000 };

static clockid_t real_clock = CLOCK_MONOTONIC;
static int factor = 1;

void csnake_find_clock(void) {
  const int error = errno;
  struct timespec answer = {0, 0};
  /* A test's own clock_gettime may answer for any clock. */
  if (clock_gettime(CSNAKE_CLOCK_FACTOR, &answer) == 0 && answer.tv_nsec == CSNAKE_CLOCK_FACTOR) {
    real_clock = CSNAKE_CLOCK_REAL;
    factor = (int)answer.tv_sec;
  }
  errno = error;
}

int csnake_clock_factor(void) { return factor; }

int64_t csnake_clock(void) {
  struct timespec now;
  clock_gettime(real_clock, &now);
  return (int64_t)now.tv_sec * kNsPerSecond + now.tv_nsec;
}

int csnake_sleep_until(int64_t end_ns) {
  const struct timespec end = {end_ns / kNsPerSecond, end_ns % kNsPerSecond};
  return clock_nanosleep(real_clock, TIMER_ABSTIME, &end, NULL);
}

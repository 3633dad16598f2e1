/* runtime/real_time.c — the runtime's own clock, which stays real when the program's clocks are faster (clocks/). */
#include <errno.h>
#include <stdlib.h>
#include <time.h>

#include "clocks/clocks.h"
#include "internal.h"

enum { kNsPerSecond = 1000000000 };

static clockid_t real_clock = CLOCK_MONOTONIC;
static clockid_t coarse_clock = CLOCK_MONOTONIC_COARSE;
static int coarse_reasons;
static int factor = 1;

int csnake_may_ask_time(void) { return CSNAKE_ALLOWS(SYS_clock_gettime, CLOCK_MONOTONIC, 1); }

void csnake_use_coarse_clock(int by) { __atomic_fetch_add(&coarse_reasons, by, __ATOMIC_SEQ_CST); }

void csnake_find_clock(void) {
  const int error = errno;
  struct timespec answer = {0, 0};
  if (!csnake_may_ask_time()) csnake_use_coarse_clock(1);
  /* Without the library the question goes to the kernel. A test's own clock_gettime may answer for any clock. */
  const int may_ask = getenv(CSNAKE_ENV_CLOCKS) || CSNAKE_ALLOWS(SYS_clock_gettime, CSNAKE_CLOCK_FACTOR, 1);
  if (may_ask && clock_gettime(CSNAKE_CLOCK_FACTOR, &answer) == 0 && answer.tv_nsec == CSNAKE_CLOCK_FACTOR) {
    real_clock = CSNAKE_CLOCK_REAL;
    coarse_clock = CSNAKE_CLOCK_COARSE;
    factor = (int)answer.tv_sec;
  }
  errno = error;
}

int csnake_clock_factor(void) { return factor; }

int64_t csnake_clock(void) {
  struct timespec now;
  clock_gettime(CSNAKE_LOAD(coarse_reasons) ? coarse_clock : real_clock, &now);
  return (int64_t)now.tv_sec * kNsPerSecond + now.tv_nsec;
}

int csnake_sleep_until(int64_t end_ns) {
  const struct timespec end = {end_ns / kNsPerSecond, end_ns % kNsPerSecond};
  const int before = errno;
  const int error = CSNAKE_SYSTEM(SYS_clock_nanosleep, CLOCK_MONOTONIC, TIMER_ABSTIME, (long)&end) == 0 ? 0 : errno;
  errno = before;
  if (error != EPERM) return error;
  while (csnake_clock() < end_ns) {
  }
  return 0;
}

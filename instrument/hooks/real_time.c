/* instrument/hooks/real_time.c — the runtime's own clock, which is the program's in simulated time (clocks/). */
#define _GNU_SOURCE
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <time.h>

#include "clocks/simulated.h"
#include "internal.h"

enum { kNsPerSecond = 1000000000 };

static int coarse_reasons;
static int is_simulated;

int csnake_may_ask_time(void) { return CSNAKE_ALLOWS(SYS_clock_gettime, CLOCK_MONOTONIC, 1); }

void csnake_use_coarse_clock(int by) { __atomic_fetch_add(&coarse_reasons, by, __ATOMIC_SEQ_CST); }

void csnake_find_clock(void) {
  const int error = errno;
  struct timespec answer = {0, 0};
  if (!csnake_may_ask_time()) csnake_use_coarse_clock(1);
  /* A test's own clock_gettime may answer for any clock. */
  is_simulated = getenv(CSNAKE_ENV_SIMULATED) && clock_gettime(CSNAKE_CLOCK_SIMULATED, &answer) == 0 &&
                 answer.tv_nsec == CSNAKE_CLOCK_SIMULATED;
  errno = error;
}

int64_t csnake_clock(void) {
  struct timespec now;
  clock_gettime(CSNAKE_LOAD(coarse_reasons) ? CLOCK_MONOTONIC_COARSE : CLOCK_MONOTONIC, &now);
  return (int64_t)now.tv_sec * kNsPerSecond + now.tv_nsec;
}

/* In simulated time each look costs a jump, and csnake itself acts only five times a second. */
int64_t csnake_slice_ns(void) { return is_simulated ? kNsPerSecond / 5 : kNsPerSecond / 100; }

int csnake_sleep_until(int64_t end_ns) {
  const struct timespec end = {end_ns / kNsPerSecond, end_ns % kNsPerSecond};
  const int before = errno;
  int error = 0;
  if (is_simulated)
    error = clock_nanosleep(CSNAKE_CLOCK_SIMULATED, TIMER_ABSTIME, &end, NULL);
  else if (CSNAKE_SYSTEM(SYS_clock_nanosleep, CLOCK_MONOTONIC, TIMER_ABSTIME, (long)&end) != 0)
    error = errno;
  errno = before;
  if (error != EPERM) return error;
  while (csnake_clock() < end_ns) {
  }
  return 0;
}

int csnake_stays_silent(int file, int64_t length_ns) {
  struct pollfd entry = {file, POLLIN, 0};
  struct timespec length = {length_ns / kNsPerSecond, length_ns % kNsPerSecond};
  return (is_simulated ? ppoll(&entry, 1, &length, NULL) : CSNAKE_SYSTEM(SYS_ppoll, (long)&entry, 1, (long)&length)) == 0;
}

/* runner/intercept/skew/page.h — how far the wall clock of one server is off: a file that its processes and csnake map. */
#ifndef CSNAKE_RUNNER_INTERCEPT_SKEW_PAGE_H_
#define CSNAKE_RUNNER_INTERCEPT_SKEW_PAGE_H_

#include <stdint.h>

#define CSNAKE_SKEW_LIBRARY "libcsnake_skew.so"
#define CSNAKE_ENV_SKEW "CSNAKE_SKEW" /* The path of the file. */

typedef struct csnake_skew {
  int64_t ahead_ns;
  uint64_t wrong_readings;
} csnake_skew;

/* For a reading of the wall clock. */
static inline int64_t csnake_read_skew(csnake_skew* skew) {
  const int64_t ahead_ns = __atomic_load_n(&skew->ahead_ns, __ATOMIC_RELAXED);
  if (ahead_ns != 0) __atomic_fetch_add(&skew->wrong_readings, 1, __ATOMIC_RELAXED);
  return ahead_ns;
}

#endif

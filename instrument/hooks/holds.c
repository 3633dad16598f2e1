/* instrument/hooks/holds.c — ablations (page.h): a site does not take its outcome, or its timed wait is long, in any process. */
#include <fcntl.h>
#include <stddef.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <time.h>

#include "internal.h"

_Static_assert(CSNAKE_PAGE_HOLDS <= 8 * sizeof(unsigned), "one bit for each place");

enum { kNsPerSecond = 1000000000, kUsPerSecond = 1000000, kNsPerUs = 1000 };

__thread unsigned csnake_awaited __attribute__((tls_model("initial-exec")));

/* The places whose last call in this thread made a timed wait. Their branches are not forced, because what the wait
 * waited for is not there. The end of an ablation tells its bits from those of an earlier one. */
static __thread unsigned waited;
static __thread int64_t waited_in;

static unsigned* Waited(void) {
  const int64_t end_ns = CSNAKE_LOAD(csnake_the_page()->hold_end_ns);
  if (waited_in != end_ns) waited = 0;
  waited_in = end_ns;
  return &waited;
}

static unsigned BitOf(const csnake_page_hold* hold) { return hold ? 1U << (hold - csnake_the_page()->hold) : 0; }

csnake_page_hold* csnake_hold_of(const csnake_site* site) {
  csnake_page* page = csnake_the_page();
  const uint64_t holds = __atomic_load_n(&page->holds, __ATOMIC_ACQUIRE);
  for (uint64_t i = 0; i < holds && i < CSNAKE_PAGE_HOLDS; ++i)
    if (page->hold[i].site == site->id) return &page->hold[i];
  return NULL;
}

int csnake_holds(const csnake_site* site, int outcome) {
  csnake_page_hold* hold = csnake_hold_of(site);
  if (!hold || site->keeps_branch || hold->value != (uint64_t)outcome || *Waited() & BitOf(hold)) return 0;
  __atomic_fetch_add(&hold->held, 1, __ATOMIC_RELAXED);
  return 1;
}

/* Counts a long wait for each of the places, and returns how much longer it is on the program's clock. */
static int64_t Lengthen(unsigned places) {
  csnake_page* page = csnake_the_page();
  if (!places || !__atomic_load_n(&page->holds, __ATOMIC_ACQUIRE)) return 0;
  *Waited() |= places;
  const int64_t left_ns = CSNAKE_LOAD(page->hold_end_ns) - csnake_clock();
  if (left_ns <= 0) return 0;
  for (unsigned i = 0; i < CSNAKE_PAGE_HOLDS; ++i)
    if (places & 1U << i) __atomic_fetch_add(&page->hold[i].held, 1, __ATOMIC_RELAXED);
  return left_ns < INT64_MAX / 2 ? left_ns : INT64_MAX / 2;
}

csnake_i64 csnake_extra_outlined(csnake_site* site) { return Lengthen(BitOf(csnake_hold_of(site))); }

csnake_i64 csnake_extra_for_callers_outlined(void) { return Lengthen(csnake_awaited); }

unsigned csnake_await_outlined(csnake_site* site) {
  const unsigned bit = BitOf(csnake_hold_of(site)) & ~csnake_awaited;
  *Waited() &= ~bit;
  csnake_awaited |= bit;
  return bit;
}

void csnake_awaited_early(csnake_site* site) { *Waited() |= BitOf(csnake_hold_of(site)) & ~csnake_awaited; }

/* An invalid time stays as it is, so that the wait reports it. So does one at the end of the range. */
static int CanGrow(time_t seconds, long fraction, long per_second) {
  return fraction >= 0 && fraction < per_second && seconds >= 0 && seconds < INT64_MAX / 2;
}

void* csnake_later_timespec(csnake_i64 extra_ns, const void* time) {
  static __thread struct timespec later;
  later = *(const struct timespec*)time;
  if (!CanGrow(later.tv_sec, later.tv_nsec, kNsPerSecond)) return &later;
  const int64_t ns = later.tv_nsec + extra_ns % kNsPerSecond;
  later.tv_sec += extra_ns / kNsPerSecond + ns / kNsPerSecond;
  later.tv_nsec = ns % kNsPerSecond;
  return &later;
}

void* csnake_later_timeval(csnake_i64 extra_ns, const void* time) {
  static __thread struct timeval later;
  later = *(const struct timeval*)time;
  if (!CanGrow(later.tv_sec, later.tv_usec, INT64_MAX / 2)) return &later; /* select takes any microseconds. */
  const int64_t us = later.tv_usec + extra_ns / kNsPerUs + 1;
  later.tv_sec += us / kUsPerSecond;
  later.tv_usec = us % kUsPerSecond;
  return &later;
}

static int GivesUp(int file) {
  struct timeval limit = {0, 0};
  socklen_t bytes = sizeof limit;
  return CSNAKE_SYSTEM(SYS_getsockopt, file, SOL_SOCKET, SO_RCVTIMEO, (long)&limit, (long)&bytes) == 0 &&
         timerisset(&limit) && !(CSNAKE_SYSTEM(SYS_fcntl, file, F_GETFL) & O_NONBLOCK);
}

void csnake_await_data(int file) {
  const int error = errno;
  csnake_page* page = csnake_the_page();
  for (int waits = GivesUp(file); waits;) {
    const int64_t left_ns = CSNAKE_LOAD(page->hold_end_ns) - csnake_clock();
    waits = left_ns > 0 && __atomic_load_n(&page->holds, __ATOMIC_ACQUIRE) &&
            csnake_stays_silent(file, left_ns < csnake_slice_ns() ? left_ns : csnake_slice_ns());
  }
  errno = error;
}

/* instrument/hooks/costs.c — an added cost (page.h): each iteration of one loop takes longer, in all processes or in one.
 *
 * A thread sleeps, as it would for a slower device, and so takes no processor from others. No sleep is as short as the
 * cost of a hot loop, so costs add up to a debt. What a sleep lasted too long is credited, which keeps the mean exact.
 *
 * An iteration pays at its start. If it then skips its work, it has paid for the thread's next one. */
#include <stdint.h>

#include "internal.h"

enum { kNsPerSecond = 1000000000 };
static const int64_t kLeastSleepNs = 500000;  /* A shorter one would mostly be the time to wake up. */
static const int64_t kMostCreditNs = 5000000; /* A thread that was stopped meanwhile earns no more. */

static __thread int64_t debt_ns;
static __thread const csnake_site* prepaid;

/* Where most iterations skip, as in `if (ok) continue;`, that is the loop's work. So skips are free only once the
 * iterations that went on have led them by so many. A cost begins in a healthy system, which decides this. */
enum { kTellingLead = 16 };
static uint64_t lead_of; /* The id of the loop. Threads may lose a step of these two, which harms nothing. */
static int64_t lead;

/* Returns whether skips are free. */
static int AddToLead(const csnake_site* site, int64_t steps) {
  const int64_t known = CSNAKE_LOAD(lead_of) == site->id ? CSNAKE_LOAD(lead) : 0;
  if (known >= kTellingLead) return 1;
  __atomic_store_n(&lead_of, site->id, __ATOMIC_RELAXED);
  __atomic_store_n(&lead, known + steps, __ATOMIC_RELAXED);
  return 0;
}

int csnake_is_costly(const csnake_site* site) {
  const csnake_page_cost* cost = &csnake_the_page()->cost;
  return __atomic_load_n(&cost->site, __ATOMIC_ACQUIRE) == site->id ||
         (__atomic_load_n(&cost->site_in_one, __ATOMIC_ACQUIRE) == site->id &&
          CSNAKE_LOAD(cost->process) == csnake_order());
}

/* Returns the time that has passed. It ends early when the cost is taken away. */
static int64_t SleepOff(const csnake_site* site, int64_t length_ns) {
  const int64_t begin = csnake_clock();
  int64_t now = begin;
  for (; now - begin < length_ns; now = csnake_clock()) {
    if (!csnake_is_costly(site)) return length_ns;
    csnake_sleep_until(begin + length_ns < now + csnake_slice_ns() ? begin + length_ns : now + csnake_slice_ns());
  }
  return now - begin;
}

/* Its start has counted it as one that goes on. */
void csnake_skip_outlined(csnake_site* site) {
  if (csnake_is_costly(site) && AddToLead(site, -2)) prepaid = site;
}

/* A bound keeps each round of a recovery equally long while its data grows. A new cost begins a new count. */
static int IsBeyondBound(const csnake_u64* slot, int64_t each_ns) {
  static __thread struct {
    const csnake_u64* slot;
    uint64_t entry;
    int64_t each_ns;
    uint64_t paid;
  } execution;
  const uint64_t bound = CSNAKE_LOAD(csnake_the_page()->costly_iterations);
  if (!bound || !csnake_is_counted(slot)) return 0;
  if (execution.slot != slot || execution.entry != slot[CSNAKE_WORD_OF_ENTRIES] || execution.each_ns != each_ns)
    execution.paid = 0;
  execution.slot = slot;
  execution.entry = slot[CSNAKE_WORD_OF_ENTRIES];
  execution.each_ns = each_ns;
  return execution.paid++ >= bound;
}

void csnake_pay(const csnake_site* site, const csnake_u64* slot, int64_t* owed_ns) {
  csnake_page_cost* cost = &csnake_the_page()->cost;
  const int64_t each_ns = CSNAKE_LOAD(cost->each_ns);
  const int is_paid = prepaid == site;
  prepaid = 0;
  if (is_paid || IsBeyondBound(slot, each_ns)) return;
  AddToLead(site, 1);
  __atomic_fetch_add(&cost->paid, 1, __ATOMIC_RELAXED);
  debt_ns += each_ns;
  if (debt_ns < kLeastSleepNs) return;
  if (owed_ns) {
    /* A coroutine sleeps by itself, for whole milliseconds. */
    const int64_t whole_ns = debt_ns - debt_ns % (kNsPerSecond / 1000);
    *owed_ns += whole_ns;
    debt_ns -= whole_ns;
    return;
  }
  debt_ns -= SleepOff(site, debt_ns);
  if (debt_ns < -kMostCreditNs) debt_ns = -kMostCreditNs;
  /* A held test gets its cost while an iteration sleeps, and that may be the only iteration of its recovery. */
  if (CSNAKE_LOAD(csnake_the_page()->costly_iterations) && CSNAKE_LOAD(cost->each_ns) > each_ns && csnake_is_costly(site))
    csnake_pay(site, slot, NULL);
}

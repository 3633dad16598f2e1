/* instrument/hooks/timers.c — makes a timer expire early (timer_hooks.h). */
#include <stdint.h>

#include "internal.h"

/* The timers of armed sites, each as its key and its state. Two that share a place only put the fault off. */
enum { kPlaceBits = 6, kRunning = 1, kHastened = 2, kStates = 3 };
static uint64_t timers[1 << kPlaceBits];

/* The page's turn is part of it, so that nothing is left of an earlier fault. */
static uint64_t KeyOf(const csnake_site* site, const void* owner) {
  return (site->id + (uintptr_t)owner + CSNAKE_LOAD(csnake_turn[0])) * 0x9e3779b97f4a7c15U & ~(uint64_t)kStates;
}

static uint64_t* PlaceOf(uint64_t key) { return &timers[key >> (64 - kPlaceBits)]; }

/* Counts that the timer is set, and returns whether it has yet to expire for an armed fault. */
static int CountAndAsk(csnake_site* site) {
  if (!CSNAKE_LOAD(csnake_turn[0])) return 0;
  csnake_count_alone(site, 0);
  return !csnake_settled(site) && csnake_will_fire(csnake_ask(site), 1);
}

int csnake_timer_set(csnake_site* site) {
  if (!CountAndAsk(site)) return 0;
  const uint64_t key = KeyOf(site, 0);
  CSNAKE_STORE(*PlaceOf(key), key | kHastened);
  return 1;
}

/* A timer that is not known to run has to be started, or it would never expire. */
int csnake_timer_restart(csnake_site* site, const void* owner) {
  if (!CountAndAsk(site)) return 0;
  const uint64_t key = KeyOf(site, owner);
  const int runs = (CSNAKE_LOAD(*PlaceOf(key)) & ~(uint64_t)kStates) == key;
  CSNAKE_STORE(*PlaceOf(key), key | (runs ? kHastened : kRunning));
  return runs;
}

int csnake_timer_was_due(csnake_site* site, const void* owner) {
  const uint64_t key = KeyOf(site, owner);
  return __atomic_exchange_n(PlaceOf(key), 0, __ATOMIC_RELAXED) != (key | kHastened);
}

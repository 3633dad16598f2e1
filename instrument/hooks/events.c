/* instrument/hooks/events.c — what happens at a hook: occurrences, loops, negations, and whether a fault is made there. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "internal.h"

__thread csnake_u64 csnake_uncounted[2] __attribute__((tls_model("initial-exec"))) = {0, ~(csnake_u64)0};

/* The forced guard whose throw or return has not executed yet: that one occurrence is the injection, not an effect.
 * The frame above it tells executions of the same function apart. */
static __thread csnake_frame* forced_below;
static __thread csnake_u64 forced_site;

static int assertions_continue;

/* A program that is neither recorded nor armed only reads files here, as its loader has done. */
static void Start(void) {
#ifdef CSNAKE_FOR_PROGRAMS
  (void)*(const volatile char*)&csnake_has_entries;
#endif
  const char* directory = csnake_find_directory();
  const char* assertion = getenv(CSNAKE_ENV_ASSERT);
  assertions_continue = assertion && strcmp(assertion, "continue") == 0;
  if (directory || getenv(CSNAKE_ENV_FAULT)) {
    if (!csnake_find_sandbox(directory)) directory = NULL;
    csnake_find_clock();
  } else {
    csnake_use_coarse_clock(1);
  }
  const int error = csnake_page_open(directory);
  csnake_spool_open(directory);
  if (csnake_follows()) csnake_margins_open(directory);
  if (csnake_follows()) csnake_branches_open(directory);
  errno = error;
  if (error && csnake_recording()) csnake_complain("cannot share", directory, "this process records, but no fault of its run is made in it");
}

/* Not pthread_once, which makes a system call. */
static void StartOnce(void) {
  static int started, lock;
  if (__atomic_load_n(&started, __ATOMIC_ACQUIRE)) return;
  const int error = errno;
  csnake_lock(&lock);
  if (!started) Start();
  __atomic_store_n(&started, 1, __ATOMIC_RELEASE);
  csnake_unlock(&lock);
  errno = error;
}

static __thread int announces;

/* Through csnake_register, because in a library that may be the one of a program of an earlier release. */
void csnake_announce(csnake_site* begin, csnake_site* end) {
  announces = 1;
  csnake_register(begin, end);
  announces = 0;
}

__attribute__((noinline)) void csnake_register(csnake_site* begin, csnake_site* end) {
  StartOnce();
  if (!announces) csnake_distrust_contexts();
  if (begin == end || __atomic_fetch_or(&begin->marks, CSNAKE_ANNOUNCED, __ATOMIC_RELAXED) & CSNAKE_ANNOUNCED) return;
  csnake_spool_header* spool = csnake_spool();
  for (csnake_site* s = begin; s < end; ++s) {
    if (spool->fault_site && s->id == spool->fault_site) spool->fault_known = 1;
    if (!csnake_recording()) CSNAKE_STORE(s->outcomes, 3);
  }
  const int error = errno;
  csnake_note_module(begin);
  errno = error;
}

/* --- the test's body --- */

static int body_depth;
static int body_counted; /* In the page. Not in the child of a fork, whose parent ends that body. */

void csnake_body_after_fork(void) { body_counted = 0; }

static void CountBody(int by) {
  csnake_page* page = csnake_the_page();
  const uint32_t bodies = __atomic_add_fetch(&page->bodies, (uint32_t)by, __ATOMIC_ACQ_REL);
  if (page->body_hooks && bodies == (by > 0)) __atomic_fetch_add(&page->turn, 1, __ATOMIC_RELEASE);
}

void csnake_body_begin(void) {
  StartOnce();
  if (__atomic_fetch_add(&body_depth, 1, __ATOMIC_ACQ_REL) != 0) return;
  csnake_spool_header* spool = csnake_spool();
  if (!spool->body_begin_ns) spool->body_begin_ns = csnake_now();
  spool->body_end_ns = 0;
  CSNAKE_STORE(body_counted, 1);
  CountBody(1);
}

void csnake_body_end(void) {
  if (__atomic_sub_fetch(&body_depth, 1, __ATOMIC_ACQ_REL) != 0) return;
  csnake_spool()->body_end_ns = csnake_now();
  if (__atomic_exchange_n(&body_counted, 0, __ATOMIC_ACQ_REL)) CountBody(-1);
}

int csnake_assertions_end_body(void) { return !assertions_continue; }

/* --- errors --- */

/* Reached within the body: a slot without an occurrence. False for a signal handler that interrupts the runtime: it gets
 * no slot, the loss is counted, and the next hit tries again. */
static int Reach(const csnake_frame* own, csnake_site* site) {
  if (!csnake_recording() || CSNAKE_LOAD(site->marks) & CSNAKE_REACHED || !csnake_active()) return 1;
  const int interrupts = csnake_busy;
  csnake_spool_state state;
  csnake_slot_for(own, site, 0, &state, 0)->entries = 1;
  if (!interrupts) __atomic_fetch_or(&site->marks, CSNAKE_REACHED, __ATOMIC_RELAXED);
  return !interrupts;
}

static int TakesLowered(unsigned open, int outcome) {
  if (!(open & CSNAKE_LOWERED)) return 0;
  const int is_reached = csnake_reached_lowered(outcome);
  csnake_forget_lowered();
  return is_reached;
}

int csnake_force_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                          int wanted, int value) {
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  const unsigned open = Reach(&own, site) ? csnake_ask(site) : 0;
  if (TakesLowered(open, 1)) value = 2 | wanted;
  if (open & CSNAKE_HELD && (value & 1) == wanted && csnake_holds(site, 0)) return 2 | !wanted;
  if (!open || (value & 1) == wanted || !csnake_fires(&own, site, open, -1)) return value;
  __atomic_fetch_or(&site->marks, CSNAKE_FORCED, __ATOMIC_RELAXED);
  forced_below = caller;
  forced_site = site->id;
  return 2 | wanted;
}

int csnake_claimed_outlined(csnake_frame* caller, csnake_site* site) { return forced_site == site->id && forced_below == caller; }

int csnake_inject_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken) {
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  const unsigned open = Reach(&own, site) ? csnake_ask(site) : 0;
  return open && csnake_fires(&own, site, open, -1);
}

/* --- monitors --- */

static inline void CountIn(csnake_spool_slot* slot) {
  if (__builtin_expect(++slot->count >= slot->next_check, 0)) csnake_slot_time(slot);
}

/* Counts one event; the counters when the same event may use them again, or NULL. */
static csnake_u64* Count(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                         int value) {
  if (!csnake_this_thread.memos && !csnake_recording()) return NULL;
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  int kept = 0;
  csnake_spool_slot* slot = csnake_find(&own, site, value, 0, &kept);
  CountIn(slot);
  return kept ? &slot->count : NULL;
}

void csnake_count_alone(csnake_site* site, int value) {
  if (!csnake_this_thread.memos && !csnake_recording()) return;
  const csnake_frame own = {0};
  csnake_spool_state state;
  CountIn(csnake_slot_for(&own, site, value, &state, 0));
}

__attribute__((noinline)) void csnake_occur_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken) {
  ++csnake_raised;
  if (__builtin_expect(forced_site == site->id && forced_below == caller, 0)) {
    forced_site = 0;
    return;
  }
  Count(caller, site, function, seen, taken & seen, 0);
}

void csnake_occur_keyed(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                        csnake_u64 key) {
  const csnake_memo* memos = csnake_this_thread.memos;
  csnake_spool_slot* slot = memos && forced_site != site->id ? csnake_recall(memos, key) : NULL;
  if (!slot) {
    csnake_occur_outlined(caller, site, function, seen, taken);
    return;
  }
  ++csnake_raised;
  CountIn(slot);
}

void csnake_time_outlined(csnake_counters* slot) { csnake_slot_time((csnake_spool_slot*)(void*)slot); }

_Static_assert(offsetof(csnake_spool_slot, entries) == CSNAKE_WORD_OF_ENTRIES * sizeof(csnake_u64) &&
                   offsetof(csnake_spool_slot, checked_entry) == CSNAKE_WORD_OF_CHECKED_ENTRY * sizeof(csnake_u64),
               "csnake_done reads these words");

void csnake_done_outlined(csnake_u64* slot) { csnake_slot_done((csnake_spool_slot*)(void*)slot); }

/* The site is not settled. */
static __attribute__((noinline)) csnake_u64 NegateAsking(csnake_frame* caller, csnake_site* site, csnake_u64 function,
                                                         csnake_u64 seen, csnake_u64 taken, int natural) {
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  const unsigned open = csnake_ask(site);
  if (TakesLowered(open, !natural)) natural = !natural;
  if (open & CSNAKE_HELD && csnake_holds(site, natural)) return !natural;
  if (open && csnake_fires(&own, site, open, natural)) return !natural;
  Count(caller, site, function, seen, taken, natural);
  return (csnake_u64)natural;
}

csnake_u64 csnake_negate_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                                  csnake_u64 taken, int value) {
  const int natural = value != 0;
  if (__builtin_expect(!csnake_settled(site), 0)) return NegateAsking(caller, site, function, seen, taken & seen, natural);
  return (csnake_u64)(uintptr_t)Count(caller, site, function, seen, taken & seen, natural) | (csnake_u64)natural;
}

int csnake_is_due_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                           int wanted) {
  enum { kDetector = 5 }; /* model::Kind. Any other site is an error, whose only outcome is 0. */
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  if (site->kind != kDetector && !Reach(&own, site)) return 0;
  const unsigned open = csnake_ask(site);
  if (open & CSNAKE_LOWERED && csnake_reached_lowered(site->kind != kDetector || wanted)) return 1;
  if (site->kind != kDetector) return csnake_will_fire(open, 0);
  const csnake_page_hold* hold = open & CSNAKE_HELD ? csnake_hold_of(site) : NULL;
  return (hold && hold->value != (uint64_t)wanted) || csnake_will_fire(open, wanted);
}

void csnake_count_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                           int value) {
  if (csnake_ask(site) & CSNAKE_LOWERED) csnake_forget_lowered(); /* Asking settles the site where nothing is armed. */
  Count(caller, site, function, seen, taken & seen, value);
}

void csnake_watch_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                           int value) {
  if (!csnake_recording()) return;
  __atomic_fetch_or(&site->outcomes, (unsigned char)(1 << value), __ATOMIC_RELAXED);
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  csnake_spool_state state;
  csnake_spool_slot* slot = csnake_slot_for(&own, site, value, &state, 0);
  if (!slot->count) slot->count = 1;
}

static inline csnake_u64* Enter(csnake_spool_slot* slot, csnake_site* site, csnake_loop* parent, csnake_loop* loop) {
  ++slot->entries;
  for (int word = 0; parent && word < 2; ++word) {
    slot->after[word] |= parent->held[word];
    parent->held[word] |= CSNAKE_SITE_BIT(site->id, word);
  }
  if (loop) {
    loop->parent = parent;
    loop->site = site;
    loop->slot = &slot->count;
    loop->held[0] = loop->held[1] = 0;
    loop->seal = csnake_seal(loop, site);
    csnake_top_loop = loop;
  }
  return &slot->count;
}

csnake_u64* csnake_enter_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                                  csnake_u64 taken, csnake_loop* loop) {
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  csnake_loop* parent = csnake_loop_around();
  int kept = 0;
  return Enter(csnake_find(&own, site, 0, parent ? parent->site->id : 0, &kept), site, parent, loop);
}

csnake_u64* csnake_enter_known(csnake_site* site, csnake_u64 key, csnake_loop* loop) {
  const csnake_memo* memos = csnake_this_thread.memos;
  csnake_loop* parent = csnake_top_loop;
  if (!memos) return NULL;
  if (parent && ((void*)parent < __builtin_frame_address(0) || parent->seal != csnake_seal(parent, parent->site))) return NULL;
  csnake_spool_slot* slot = csnake_recall(memos, parent ? csnake_key_within(key, parent->site->id) : key);
  return slot ? Enter(slot, site, parent, loop) : NULL;
}

static inline void Tick(const csnake_frame* own, csnake_site* site, csnake_u64* slot, int64_t* owed_ns) {
  const unsigned open = csnake_settled(site) ? 0 : csnake_ask(site);
  if (csnake_is_counted(slot) && (open || slot[0] >= slot[1])) csnake_slot_time((csnake_spool_slot*)(void*)slot);
  if (open) csnake_delay(own, site, open, owed_ns);
  if (open & CSNAKE_COSTLY) csnake_pay(site, slot, owed_ns);
}

void csnake_tick(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken,
                 csnake_u64* slot) {
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  Tick(&own, site, slot, NULL);
}

long csnake_owed_ms_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                             csnake_u64 taken) {
  const int error = errno;
  const csnake_frame own = {caller, function, seen, taken, 0, 0};
  csnake_u64* slot = csnake_enter_outlined(caller, site, function, seen, taken, NULL);
  int64_t owed_ns = 0;
  ++slot[0];
  Tick(&own, site, slot, &owed_ns);
  errno = error;
  return (long)((owed_ns + 999999) / 1000000);
}

void csnake_call_outlined(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen, csnake_u64 taken) {
  const int error = errno; /* Of the target: some clear it before a call, and look at it afterwards. */
  csnake_u64* slot = csnake_enter_outlined(caller, site, function, seen, taken, NULL);
  if (++slot[0] >= slot[1] || !csnake_settled(site)) csnake_tick(caller, site, function, seen, taken, slot);
  errno = error;
}

/* runtime/internal.h — between the parts of the runtime: events.c (meaning), contexts.c, faults.c, page.c, spool.c (memory). */
#ifndef CSNAKE_RUNTIME_INTERNAL_H_
#define CSNAKE_RUNTIME_INTERNAL_H_

#include <stddef.h>
#include <time.h>

#include "hooks.h"
#include "spool.h"
#include "system.h"

#define CSNAKE_STORE(field, value) __atomic_store_n(&(field), (value), __ATOMIC_RELAXED)

/* environment.c: the folder to record in; NULL when there is none. */
const char* csnake_find_directory(void);

enum { CSNAKE_ANCESTORS_MAX = 16 }; /* So far up a process looks for what it has inherited. */

/* sandbox.c: counts this process as one that was not allowed to record. */
void csnake_count_unrecorded(const char* directory);

/* files.c: says on stderr what could not be done, on what, why (errno), and what follows. A process that has
 * restricted itself says nothing: it is meant to, and its test may compare what it prints. */
void csnake_complain(const char* what, const char* name, const char* so);
int csnake_is_restriction(int error);

/* real_time.c. The runtime's times are real ones; what it hands to the program is on the program's clock. */

/* Once a process, before the three below. */
void csnake_find_clock(void);
/* How many times faster the program's clocks run. */
int csnake_clock_factor(void);
/* The real CLOCK_MONOTONIC in nanoseconds. */
int64_t csnake_clock(void);
/* Returns 0 or errno. A process that may not sleep spins. */
int csnake_sleep_until(int64_t end_ns);
/* Whether the precise clock may make the system call that it needs on some machines. */
int csnake_may_ask_time(void);
/* Adds 1 or -1 to the reasons for reading the coarse clock, which needs no system call and no time stamp counter. */
void csnake_use_coarse_clock(int by);

/* page.c */

/* What is armed. Private memory of this process when nothing is recorded. */
CSNAKE_INLINE csnake_page* csnake_the_page(void) { return (csnake_page*)(void*)csnake_turn; }

/* Once a process: follows <directory>/page, made from the environment when there is none. NULL: a private page.
 * Returns errno when the page cannot be shared; then it is private. */
int csnake_page_open(const char* directory);

/* This process is another one than before: in the child of fork. */
void csnake_page_join(void);

/* Of this process's start among those that share the page, from 1. */
uint32_t csnake_order(void);
/* Whether the page is shared. */
int csnake_follows(void);
/* End of the program's path, in CSNAKE_PROGRAM_BYTES. */
const char* csnake_program(void);

/* faults.c. A set of armed faults has one bit for each place in the page. */

/* Whether faults may be made now and sites count as reached: a test's body runs, or needs not. */
int csnake_active(void);

/* The armed faults that this process may make at `site`. None: the site is settled. */
unsigned csnake_ask(csnake_site* site);
#define CSNAKE_HELD (1u << CSNAKE_PAGE_FAULTS) /* In what csnake_ask returns: the site is knocked out. */
#define CSNAKE_COSTLY (CSNAKE_HELD << 1)       /* In the same: the site is the loop with an added cost. */

/* Pays that cost for one iteration. `owed_ns`: as for csnake_delay. */
void csnake_pay(const csnake_site* site, int64_t* owed_ns);

/* The place of a site that is knocked out, or NULL. */
csnake_page_hold* csnake_hold_of(const csnake_site* site);
/* Whether this outcome (0 for an error) must not happen now. The page counts each yes. */
int csnake_holds(const csnake_site* site, int outcome);

/* Whether a fault of `open` is made at this hit. `natural`: the answer to negate, or -1. */
int csnake_fires(const csnake_frame* own, csnake_site* site, unsigned open, int natural);

/* An iteration of a loop: sleeps as the faults of `open` say. With `owed_ns` the time is added there instead,
   for a coroutine that sleeps by itself. */
void csnake_delay(const csnake_frame* own, csnake_site* site, unsigned open, int64_t* owed_ns);

/* In the child of fork: another thread of the parent may have held the lock. */
void csnake_faults_after_fork(void);

/* events.c: in the child of fork the test's body goes on, but it is the parent that ends it. */
void csnake_body_after_fork(void);

/* margins.c: once a process, maps the table of margins if `directory` has one. */
void csnake_margins_open(const char* directory);

/* spool.c */

enum { CSNAKE_PATH_BYTES = 2200 };

/* Opens the spool in `directory`, unless that is NULL; once a process. */
void csnake_spool_open(const char* directory);

/* Maps room for later chunks and tables, because the process is about to forbid itself calls. */
void csnake_spool_reserve(void);

/* The folder of spools; NULL when nothing is recorded. */
const char* csnake_spool_directory(void);

/* The header of this process's spool; a private page when nothing is recorded, so that callers need not ask. */
csnake_spool_header* csnake_spool(void);

/* The header that tells of this process's faults. A fork without a spool has that of an ancestor: only one process makes
 * a fault, so they do not meet there. */
csnake_spool_header* csnake_injection_spool(void);

/* Whether events are recorded at all. */
int csnake_recording(void);

/* modules.c: appends the path of the program or library that contains `place` to CSNAKE_MODULES_FILE. */
void csnake_note_module(const void* place);
/* starts.c: at the start of a program, and in the child of a fork. `directory` is that of the spools. */
void csnake_note_start(const char* directory);
void csnake_note_fork(const char* directory);

/* The calling thread's slot for a key, made when missing. Never NULL: when memory cannot be had, or when called from
 * a signal handler that interrupted this function, the loss is counted and a scratch slot returned. */
csnake_spool_slot* csnake_slot(csnake_u64 site, unsigned char value, csnake_u64 caller0, csnake_u64 caller1,
                               csnake_u64 parent_loop);

/* Not 0 while the thread changes its tables: then the caller is a signal handler that interrupted that. */
extern __thread int csnake_busy;

/* Adds a local state to a slot unless it is there already. */
enum {
  kCsnakeStateKept,
  kCsnakeStateDropped,
  kCsnakeStateLost
}; /* There now; the slot has its number; no room or no slot. */
int csnake_slot_state(csnake_spool_slot* slot, const csnake_spool_state* state);

/* All that tells one event from another. A site belongs to one function, so that function is not in it. */
typedef struct csnake_event {
  csnake_u64 site; /* Its address, plus the value. */
  csnake_u64 seen, taken;
  csnake_u64 first_function, first_seen, first_taken; /* The nearest caller. */
  csnake_u64 second_function, second_seen, second_taken;
  csnake_u64 parent_loop;
} csnake_event;

/* Events that a thread met last. Belongs to its table; NULL before the thread has one. */
enum { CSNAKE_MEMO_BITS = 9 };
typedef struct csnake_memo {
  csnake_event event;
  csnake_spool_slot* slot;
  csnake_u64 dropped; /* 1: the state is none of those that the slot keeps. */
} csnake_memo;
extern __thread csnake_memo* csnake_memos __attribute__((tls_model("initial-exec")));

/* contexts.c. `own` stands for the running function; its caller is the first frame of the shadow stack above it. */

/* The lists hold frames and loops of functions that are gone when a longjmp landed in code that is not instrumented,
 * or when the thread changed its stack. What lies below the asking function's own frame is such a one, and what has lost its
 * seal: something else was written there. Between live ones the order of addresses says nothing: inlined functions share a native frame. */
csnake_loop* csnake_loop_around(void); /* The innermost one, or NULL. */

void csnake_capture(const csnake_frame* own, csnake_spool_state* state);

/* The slot of an event, the state filled in but not added. */
csnake_spool_slot* csnake_slot_for(const csnake_frame* own, csnake_site* site, int value, csnake_spool_state* state,
                                   csnake_u64 parent_loop);

/* The slot of an event whose state is now among the slot's or counted as dropped (then `kept` is 0). */
csnake_spool_slot* csnake_learn(csnake_frame* caller, csnake_site* site, csnake_u64 function, csnake_u64 seen,
                                csnake_u64 taken, int value, csnake_u64 parent_loop, int* kept)
    __attribute__((noinline, cold));

extern const csnake_frame csnake_nobody;

CSNAKE_INLINE csnake_event csnake_event_of(const csnake_frame* caller, const csnake_site* site, csnake_u64 seen,
                                           csnake_u64 taken, int value, csnake_u64 parent_loop) {
  const csnake_frame* first = caller ? caller : &csnake_nobody;
  const csnake_frame* second = first->caller ? first->caller : &csnake_nobody;
  const csnake_event event = {(csnake_u64)(uintptr_t)site + (csnake_u64)value,
                              seen,
                              taken,
                              first->function,
                              first->seen,
                              first->taken,
                              second->function,
                              second->seen,
                              second->taken,
                              parent_loop};
  return event;
}

CSNAKE_INLINE csnake_u64 csnake_rotate(csnake_u64 word, int by) { return word << by | word >> (64 - by); }

CSNAKE_INLINE csnake_memo* csnake_memo_for(const csnake_event* e) {
  const csnake_u64 paths = e->seen ^ csnake_rotate(e->taken, 7) ^ csnake_rotate(e->first_seen, 17) ^
                           csnake_rotate(e->first_taken, 27) ^ csnake_rotate(e->second_seen, 37) ^
                           csnake_rotate(e->second_taken, 47);
  const csnake_u64 places =
      e->site ^ csnake_rotate(e->first_function, 20) ^ csnake_rotate(e->second_function, 40) ^ e->parent_loop;
  return &csnake_memos[(paths * 0x9e3779b97f4a7c15ull + places * 0xbf58476d1ce4e5b9ull) >> (64 - CSNAKE_MEMO_BITS)];
}

/* What csnake_learn found for the same event, or NULL. The caller and the caller's caller must be above `here`, the
 * address of the asking function's frame: others may be gone. */
CSNAKE_INLINE csnake_memo* csnake_remembered(const csnake_frame* caller, const csnake_site* site, csnake_u64 seen,
                                             csnake_u64 taken, int value, csnake_u64 parent_loop, const void* here) {
  if (__builtin_expect(!csnake_memos || (caller && ((const void*)caller < here ||
                                                    caller->seal != csnake_seal(caller, caller->caller) ||
                                                    (caller->caller && (const void*)caller->caller < here))),
                       0))
    return NULL;
  const csnake_event e = csnake_event_of(caller, site, seen, taken, value, parent_loop);
  csnake_memo* memo = csnake_memo_for(&e);
  const csnake_event* m = &memo->event;
  if (__builtin_expect(m->site == e.site && m->seen == e.seen && m->taken == e.taken &&
                           m->first_function == e.first_function && m->first_seen == e.first_seen &&
                           m->first_taken == e.first_taken && m->second_function == e.second_function &&
                           m->second_seen == e.second_seen && m->second_taken == e.second_taken &&
                           m->parent_loop == e.parent_loop,
                       1))
    return memo;
  return NULL;
}

/* Reads the clock: first and last time, windows, and when to read it again. */
void csnake_slot_time(csnake_spool_slot* slot);

/* Nanoseconds since the spool's start. */
int64_t csnake_now(void);

#endif

/* instrument/hooks/internal.h — between the parts of the runtime: events.c (meaning), contexts.c, faults.c, page.c, spool.c (memory). */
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
/* A sleeper looks at the page this often. */
int64_t csnake_slice_ns(void);
/* The real CLOCK_MONOTONIC in nanoseconds. */
int64_t csnake_clock(void);
/* Returns 0 or errno. A process that may not sleep spins. */
int csnake_sleep_until(int64_t end_ns);
/* Waits for something to read. 0: it has come, or a signal or an error has ended the wait. */
int csnake_stays_silent(int file, int64_t length_ns);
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
#define CSNAKE_LOWERED (CSNAKE_COSTLY << 1)    /* In the same: the site is the lowered limit. */

int csnake_is_costly(const csnake_site* site); /* In this process. */
/* Pays that cost for one iteration. `owed_ns`: as for csnake_delay. */
void csnake_pay(const csnake_site* site, const csnake_u64* slot, int64_t* owed_ns);

/* The place of a site that is knocked out, or NULL. */
csnake_page_hold* csnake_hold_of(const csnake_site* site);
/* Whether this outcome (0 for an error) must not happen now. The page counts each yes. */
int csnake_holds(const csnake_site* site, int outcome);

/* Counts an outcome outside of the site's function, so without a path or callers. */
void csnake_count_alone(csnake_site* site, int value);
/* Whether a fault of `open` that forces `value` has begun and has hits left. */
int csnake_will_fire(unsigned open, int value);
/* Whether a fault of `open` is made at this hit. `natural`: the answer to negate, or -1. */
int csnake_fires(const csnake_frame* own, csnake_site* site, unsigned open, int natural);

/* An iteration of a loop: sleeps as the faults of `open` say. With `owed_ns` the time is added there instead,
   for a coroutine that sleeps by itself. */
void csnake_delay(const csnake_frame* own, csnake_site* site, unsigned open, int64_t* owed_ns);

/* In the child of fork: another thread of the parent may have held the lock. */
void csnake_faults_after_fork(void);

/* events.c: in the child of fork the test's body goes on, but it is the parent that ends it. */
void csnake_body_after_fork(void);

/* branches.c: once a process, maps the table of branches if `directory` has one; and in the child of fork. */
void csnake_branches_open(const char* directory);
void csnake_branches_after_fork(void);

/* margins.c: once a process, maps the table of margins if `directory` has one. */
void csnake_margins_open(const char* directory);
/* Whether the comparison that this thread has just made reached the lowered limit, which then gives its site `outcome`. */
int csnake_reached_lowered(int outcome);
/* The site has dealt with that comparison. */
void csnake_forget_lowered(void);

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

/* The memos of a thread's table. Behind those that hooks look at come the spare ones: of events that had to give up their
 * place, and of those whose state is dropped. */
enum { CSNAKE_SPARE_BITS = 9, CSNAKE_MEMOS = (1 << CSNAKE_MEMO_BITS) + (1 << CSNAKE_SPARE_BITS) };

/* Empties the memos of all threads. */
void csnake_forget_memos(void);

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
csnake_spool_slot* csnake_find(const csnake_frame* own, csnake_site* site, int value, csnake_u64 parent_loop,
                               int* kept);

/* From now on no hook finds a memo, because the process has frames that keep no context. */
void csnake_distrust_contexts(void);

/* The key of a loop's entry, from that of hooks.h. */
CSNAKE_INLINE csnake_u64 csnake_key_within(csnake_u64 key, csnake_u64 parent_loop) {
  return key + parent_loop * 0xd6e8feb86659fd93u;
}

/* The slot that hooks would find for the key, or NULL. */
CSNAKE_INLINE csnake_spool_slot* csnake_recall(const csnake_memo* memos, csnake_u64 key) {
  const csnake_memo* memo = &memos[CSNAKE_MEMO_OF(key)];
  csnake_counters* slot = CSNAKE_SLOT_IN(memo);
  return __builtin_expect(CSNAKE_IS_MEMO(memo, key, slot), 1) ? (csnake_spool_slot*)(void*)slot : NULL;
}

/* Reads the clock: first and last time, windows, and when to read it again. */
void csnake_slot_time(csnake_spool_slot* slot);
/* Times the rest of the execution in which the clock was read last. */
void csnake_slot_done(csnake_spool_slot* slot);

/* Nanoseconds since the spool's start. */
int64_t csnake_now(void);

#endif

/* instrument/hooks/page.h — what is armed, for all processes of a run together: one page of a file that each of them maps.
 *
 *   csnake (runner/run_page.h) ──▶ <CSNAKE_SPOOL>/page ◀──▶ hooks of every process with CSNAKE_SPOOL
 *
 * Without csnake, when a person repeats an experiment, the first process makes the page from CSNAKE_FAULT. Without
 * CSNAKE_SPOOL too each process has a page of its own.
 *
 * To arm: fill a free place of `fault`, `site` last, then add 1 to `turn`. To disarm: set `site` to 0, add 1 to `turn`.
 * A place that was just freed is taken last, because a thread may still be on its way from a look at it to its fault.
 * Hooks compare `turn` with the one that they know, so each sees a change when it is reached next, whatever started the
 * process, and without a thread or a signal in it. The first process that reaches a fault claims it; others never make it.
 *
 * A knock-out is the opposite of a fault, and applies to all processes: while `holds` is above 0, the sites of the first
 * `holds` places of `hold` do not take their outcome. To begin one: fill the places, set `holds`, add 1 to `turn`.
 *
 * A cost applies to all processes too: each iteration of the loop `cost.site` takes `cost.each_ns` longer. A cost in one
 * process has a place of its own, so that a runtime which does not know it pays nothing, and csnake sees that.
 *
 * A lowered limit applies to all processes as well: `lowered.site` takes its outcome while one of its comparisons still has
 * headroom. That counts as an occurrence and not as a fault, and a knock-out of the site prevents it.
 *
 * Everything is read and written by atomics: a process may be killed at any time, so nobody may hold a lock here. */
#ifndef CSNAKE_RUNTIME_PAGE_H_
#define CSNAKE_RUNTIME_PAGE_H_

#include <stdint.h>

#define CSNAKE_PAGE_FILE "page"                 /* Beside the spools. */
#define CSNAKE_PAGE_MAGIC 0x314547415045534eull /* "NSEPAGE1" */
#define CSNAKE_PAGE_BYTES 4096u
#define CSNAKE_PAGE_FAULTS 8u
#define CSNAKE_PAGE_HOLDS 32u
#define CSNAKE_PROGRAM_BYTES 256u

#ifdef __cplusplus
extern "C" {
#endif

typedef struct csnake_page_fault {
  /* Set by who arms it, constant while it is armed. Times are those of CLOCK_MONOTONIC. */
  uint64_t site;      /* 0: a free place. */
  uint32_t value;     /* Negations and detectors: the outcome that is forced. */
  uint32_t process;   /* Order of start of the one process that may make it; 0: the first that reaches it. */
  int64_t begin_ns;   /* Not before; 0: at once. */
  int64_t end_ns;     /* Not after; 0: no end. */
  uint64_t first_hit; /* Errors: the first hit that fires, from 1, and how many do. */
  uint64_t hits;
  int64_t delay_ns; /* Loops: sleep per iteration, */
  int64_t total_ns; /* and bound on the time in which any thread sleeps. */
  /* Set by the process that claims it. */
  uint32_t owner; /* Its order of start; 0: nobody reached it yet. */
  uint32_t owner_pid;
  uint64_t reached; /* Hits in the owner while it was armed; of a loop until it slept enough. */
  uint64_t fired;   /* Of these, how many made the fault. */
  int64_t first_ns; /* When it was made first and last. */
  int64_t last_ns;
  int64_t slept_ns;
  int64_t until_ns;                   /* Some thread sleeps until then, */
  int64_t granted_ns;                 /* and for so long in all: what sleeps at once counts once. At most total_ns. */
  char program[CSNAKE_PROGRAM_BYTES]; /* End of the owner's path, ends with 0. */
} csnake_page_fault;

typedef struct csnake_page_hold {
  uint64_t site;
  uint64_t value; /* Negations and detectors: the outcome that does not happen. */
  uint64_t held;  /* How often a process took the other outcome instead, or made a timed wait long. */
} csnake_page_hold;

typedef struct csnake_page_cost {
  uint64_t site;        /* 0: there is none. */
  int64_t each_ns;      /* In real time. */
  uint64_t paid;        /* Iterations that were slowed. */
  uint64_t site_in_one; /* In place of `site`, for the process with this order of start: */
  uint32_t process;
} csnake_page_cost;

/* With a `main_loop`, the faults are for one server, and wait until it has entered that loop. */
typedef struct csnake_page_server {
  uint64_t main_loop;
  uint32_t number;  /* Among the processes that enter the loop, from 1. */
  uint32_t entered; /* So many have entered it. */
} csnake_page_server;

/* All but `site` is set first, and is then constant. */
typedef struct csnake_page_lowered {
  uint64_t site;       /* 0: there is none. */
  uint64_t comparison; /* Its key in margin_table.h. */
  uint32_t outcome;    /* Of the site; an error is outcome 1. */
  float headroom;      /* The limit fires when no more than this is left. */
} csnake_page_lowered;

typedef struct csnake_page {
  uint32_t turn;      /* Keep it first: hooks look at it. Never 0 while anything is recorded or armed. */
  uint32_t processes; /* Started so far: a process adds 1 and has the sum as its order of start. */
  uint64_t magic;
  uint32_t body_hooks; /* 1: faults may only be made, and sites count as reached, while a test's body runs anywhere. */
  uint32_t bodies;     /* Running bodies, one a process at most. The first and the last add 1 to `turn`. */
  csnake_page_fault fault[CSNAKE_PAGE_FAULTS];
  uint64_t holds;
  int64_t hold_end_ns; /* The knock-out ends then at the latest. A timed wait gets longer by the time that is left. */
  csnake_page_hold hold[CSNAKE_PAGE_HOLDS];
  csnake_page_cost cost;
  csnake_page_server server;
  csnake_page_lowered lowered;
  uint64_t costly_iterations; /* Only so many iterations of each execution of the loop pay the cost. 0: all do. */
} csnake_page;

#ifdef __cplusplus
}
static_assert(sizeof(csnake_page) <= CSNAKE_PAGE_BYTES, "one page");
#endif

#endif

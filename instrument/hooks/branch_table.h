/* instrument/hooks/branch_table.h — how often each process of a run takes each outcome of a branch, and where one of its
 * threads stops for csnake. Only a run that has this file beside its spools counts branches.
 *
 *   hooks.h => branches.c => <CSNAKE_SPOOL>/branches <=> runner/tests/strikes/branch_counts.h
 *
 * The file is never stored. Any process may be killed, so nothing is locked. Two threads may lose a count, or make two
 * entries for one outcome. */
#ifndef CSNAKE_RUNTIME_BRANCH_TABLE_H_
#define CSNAKE_RUNTIME_BRANCH_TABLE_H_

#include <stdint.h>

#define CSNAKE_BRANCHES_FILE "branches"

enum {
  CSNAKE_BRANCH_ENTRIES = 1 << 19,
  CSNAKE_BRANCH_PROCESSES = 1 << 13,
  CSNAKE_BRANCH_STOPS = 2,
  CSNAKE_BRANCH_NAME_BYTES = 56
};

struct csnake_branch_process {
  int32_t pid; /* It is written last. */
  int32_t parent;
  char program[CSNAKE_BRANCH_NAME_BYTES]; /* The beginning of its file's name. It ends with 0. */
};

struct csnake_branch_entry {
  uint64_t function; /* It is written last. */
  uint64_t count;
  uint64_t last; /* How many branches its process had taken at the latest hit. */
  /* These two are of the first hit since `is_timed` was 0. `wake` is equal for hits of one thread without a wait between. */
  int64_t at_ns;
  uint32_t wake;
  uint16_t process; /* Its place in `processes`. */
  uint8_t outcome;  /* Twice the number of the branch, plus 1 if its condition holds. */
  uint8_t is_timed;
  uint8_t stop; /* 1 + its place in `stops`, or 0. */
};

enum { CSNAKE_STOP_IDLE, CSNAKE_STOP_ARMED, CSNAKE_STOP_REACHED, CSNAKE_STOP_RELEASED };

/* The thread that makes this hit waits until csnake releases it, and then until `until_ns`. */
struct csnake_branch_stop {
  /* These are set before the first process starts. */
  uint64_t function;
  uint32_t outcome;
  uint32_t rank; /* Among the processes of `program` that take this outcome, from 1. */
  uint64_t hit;  /* In that process, from 1. */
  char program[CSNAKE_BRANCH_NAME_BYTES];

  uint32_t ranks; /* That were given out. */
  uint32_t state;
  int32_t pid, thread;
  int64_t until_ns;
};

struct csnake_branch_table {
  /* These two go on counting when their array is full. */
  uint32_t entries_used;
  uint32_t processes_used;
  struct csnake_branch_stop stops[CSNAKE_BRANCH_STOPS];
  struct csnake_branch_process processes[CSNAKE_BRANCH_PROCESSES];
  struct csnake_branch_entry entries[CSNAKE_BRANCH_ENTRIES];
};

#endif

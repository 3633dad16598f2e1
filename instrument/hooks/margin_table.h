/* instrument/hooks/margin_table.h — how near each time-out and limit came to firing, for all processes of a run together.
 *
 *   hooks of every process (margin_hooks.h) ──▶ <CSNAKE_SPOOL>/margins ──▶ csnake (store/spool/live_margins.h)
 *
 * csnake makes the file, filled with zeros, before it starts a soak or a test. A process that finds none measures nothing.
 * The file is a hash table with one slot for each comparison or timed wait of a site. Slots are never given back.
 * The first slot belongs to no site. Its `site` is the number of the present look, to which csnake adds 1 each time.
 * Everything is read and written by atomics: a process may be killed at any time, so nobody may hold a lock here. */
#ifndef CSNAKE_RUNTIME_MARGIN_TABLE_H_
#define CSNAKE_RUNTIME_MARGIN_TABLE_H_

#include <stdint.h>

#define CSNAKE_MARGINS_FILE "margins" /* Beside the spools. Another layout needs another name. */
#define CSNAKE_MARGIN_SLOTS 8192U     /* A power of two. */
#define CSNAKE_MARGIN_WAIT 1U         /* The last bit of a key: the slot is that of a timed wait. */
#define CSNAKE_MARGIN_QUOTA 8192U     /* A process measures each comparison at most so often in one look. */

struct csnake_margin {
  uint64_t key;  /* Made of the site and the comparison. 0: the slot is free. */
  uint64_t site; /* It is written after `key` and before the first range. */
  /* Element v has the distances at which the comparison spoke for the site's outcome v; an error is outcome 1. A timed
   * wait uses element 0: the least time that was left of it and its greatest length, in nanoseconds.
   * The low half has the bits of the greatest distance as a float, and the high half the inverted bits of the least.
   * So both halves only grow, and 0 is the empty range. csnake exchanges it for 0 when it looks. */
  uint64_t range[2];
};

#endif

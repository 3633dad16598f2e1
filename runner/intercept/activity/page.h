/* runner/intercept/activity/page.h — the file that csnake shares with all processes of one server, which preload
 * libcsnake_activity.so. They count in it, and csnake sets a cost. Any of them may be killed, so nothing is locked. */
#ifndef CSNAKE_RUNTIME_ACTIVITY_PAGE_H_
#define CSNAKE_RUNTIME_ACTIVITY_PAGE_H_

#include <stdint.h>

#include "model/disturb/disk.h"

#define CSNAKE_ACTIVITY_LIBRARY "libcsnake_activity.so"
#define CSNAKE_ENV_ACTIVITY "CSNAKE_ACTIVITY" /* The path of the file. */

/* A process notes each piece of shared memory that it makes as an empty file in this folder, beside the page. The
 * file's name is one of these letters, and then the id or the name. */
#define CSNAKE_SHARED_FOLDER "shared"
#define CSNAKE_NOTE_SEGMENT 'm'
#define CSNAKE_NOTE_SEMAPHORES 's'
#define CSNAKE_NOTE_NAMED 'n'

/* The numbers of model::Activity. */
enum {
  CSNAKE_READ,
  CSNAKE_WRITE,
  CSNAKE_SYNC,
  CSNAKE_MESSAGE,
  CSNAKE_CONNECT,
  CSNAKE_ACCEPT,
  CSNAKE_PROCESS,
  CSNAKE_ACTIVITIES
};

struct csnake_activity {
  uint64_t count[CSNAKE_ACTIVITIES]; /* Bytes that were read and written, and calls of the others. */
  int64_t each_ns[CSNAKE_CONNECT];   /* The cost of one call, or of CSNAKE_DISK_COST_BYTES. */
  uint64_t paid;                     /* Calls that had a cost. */
  uint64_t socket_bytes[2];          /* That were received (CSNAKE_READ) and sent (CSNAKE_WRITE). */
  int64_t newest_process;            /* It is counted already, whatever program it goes on to run. */
  struct csnake_disk disk;           /* Its times are on the server's CLOCK_MONOTONIC. */
};

#endif

/* runner/intercept/activity/count.h — counts what a replaced function has done, and lets it last as long as its cost says. */
#ifndef CSNAKE_RUNTIME_ACTIVITY_COUNT_H_
#define CSNAKE_RUNTIME_ACTIVITY_COUNT_H_

#include <stddef.h>
#include <sys/types.h>

#include "runner/intercept/activity/page.h"
#include "runner/intercept/clocks/internal.h"

#pragma GCC visibility push(hidden)

/* None of these changes errno. */

/* One call of an activity that moves no bytes. */
void Count(int activity);
void CountMessages(int direction, size_t calls, size_t bytes); /* CSNAKE_READ or CSNAKE_WRITE. */
int HasCost(int activity);

/* Where a call has moved its bytes, if it names no offset. */
enum { kOwnOffset = -1 };
/* Of a descriptor of any kind. `activity` is what it counts as in a file; in a socket it is a message. CSNAKE_SYNC is
 * a write and a sync, as is each write to a file with O_SYNC or O_DSYNC. Returns `bytes`. */
ssize_t Moved(int file, int activity, ssize_t bytes, int64_t offset);
/* As Moved(), but it returns whether the descriptor is a socket. The bytes end so far beyond the file's own offset. */
int Streamed(int file, int activity, size_t bytes, int64_t beyond);
/* A sync of that file, of all files, or of what CSnake does not see. */
enum { kAllFiles = -1, kMapping = -2 };
void Synced(int file);

/* The folder of the page, with a slash at its end; empty without a page. */
const char* Folder(void);

#pragma GCC visibility pop

#endif

/* runtime/activity/count.h — counts what a replaced function has done, and lets it last as long as its cost says. */
#ifndef CSNAKE_RUNTIME_ACTIVITY_COUNT_H_
#define CSNAKE_RUNTIME_ACTIVITY_COUNT_H_

#include <stddef.h>
#include <sys/types.h>

#include "runtime/activity/page.h"
#include "runtime/clocks/internal.h"

#pragma GCC visibility push(hidden)

/* None of these changes errno. */

/* `amount` is in bytes for CSNAKE_READ and CSNAKE_WRITE, and otherwise in calls. */
void Count(int activity, size_t amount);

void CountMessages(size_t calls, size_t bytes);

int HasCost(int activity);
int IsStalled(void);

/* Of a descriptor of any kind. `activity` is what it counts as in a file; in a socket it is a message. CSNAKE_SYNC is
 * a write and a sync, as is each write to a file with O_SYNC or O_DSYNC. Returns `bytes`. */
ssize_t Moved(int file, int activity, ssize_t bytes);

/* As Moved(), but it returns whether the descriptor is a socket. */
int CountMoved(int file, int activity, ssize_t bytes);

/* The folder of the page, with a slash at its end; empty without a page. */
const char* Folder(void);

#pragma GCC visibility pop

#endif

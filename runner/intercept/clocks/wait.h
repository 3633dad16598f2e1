/* runner/intercept/clocks/wait.h — the simulated time of this process, and how a thread waits in it.
 *
 *   WaitFor(length) => the C library's own call, with `limit` in place of its time => EndWait()
 *
 * `limit` is centuries away. When the deadline is due the keeper sends a signal, whose handler sets `limit` to 0. A call
 * that sleeps on after a signal, as on a condition variable, then times out by itself. Any other is made once more. */
#ifndef CSNAKE_RUNTIME_CLOCKS_WAIT_H_
#define CSNAKE_RUNTIME_CLOCKS_WAIT_H_

#include <errno.h>
#include <signal.h>

#include "instrument/hooks/clocks/simulated.h"
#include "runner/intercept/clocks/internal.h"

#pragma GCC visibility push(hidden)

/* now.c */

/* NULL in a process that has no simulated clock. All functions then behave as those of the C library. */
csnake_simulated* Clock(void);
int ProcessId(void);
/* Of this thread; -1 when it has none. */
int Slot(void);
/* CLOCK_MONOTONIC, with the processor time of this thread up to now. There must be a Clock(). */
int64_t NowNs(void);
/* How far the program's clocks are ahead of the real ones. */
int64_t LeadNs(void);
/* The program's time on a clock that is simulated. */
struct timespec SimulatedNow(clockid_t clock);
/* The thread has waited since it read the time last. */
void NoteWaited(void);
/* The time of CLOCK_MONOTONIC for a deadline on either clock; above 0. */
int64_t DeadlineNs(clockid_t clock, struct timespec end);
/* Tells the keeper why this process cannot follow. `detail` may be NULL. */
void Refuse(int reason, const char* detail);
/* The same for a peer that seems to be outside the system: one at a port of this machine, or a process. The other is 0. */
void RefusePeer(const char* address, uint32_t port, int32_t process);

/* wait.c */

typedef enum Likely {
  kSleeps, /* The keeper is told, and may go on at once. */
  kPasses, /* The keeper finds out by itself if the call sleeps, which takes a moment. */
} Likely;

typedef struct Wait {
  const struct timespec* limit; /* For the call. */
  int slot;                     /* -1: nothing was noted. */
  int64_t deadline_ns;          /* 0: none. */
  int64_t outer_ns;             /* Of the wait that a signal handler has interrupted for this one. */
  const char* outer_frame;
} Wait;

void InstallWakeHandler(void);
/* NULL waits without an end. An invalid time stays as it is. */
Wait WaitFor(const struct timespec* length, Likely likely);
Wait WaitUntil(clockid_t clock, const struct timespec* end, Likely likely);
/* Whether the keeper has said that the deadline is there. */
int IsDue(const Wait* wait);
void EndWait(const Wait* wait); /* It keeps errno. */
/* What is left of `length`, for which it has waited. */
struct timespec RestOf(const Wait* wait, struct timespec length);
/* Returns `copy`, which is `signals` without the keeper's one, or NULL for NULL. */
const sigset_t* WithoutWake(const sigset_t* signals, sigset_t* copy);
/* This thread has ended its work for good. */
void Leave(void);

/* These evaluate `call`, which names `wait.limit`. The first is for a call that fails with -1 and errno, the second for
 * one that returns its error. */
#define WAITING(begin, call) WAITING_UNLESS(begin, call, result == -1 && errno == EINTR)
#define WAITING_FOR_ERROR(begin, call) WAITING_UNLESS(begin, call, result == EINTR)
#define WAITING_UNLESS(begin, call, is_interrupted)      \
  ({                                                     \
    const Wait wait = (begin);                           \
    __auto_type result = (call);                         \
    if ((is_interrupted) && IsDue(&wait)) result = call; \
    EndWait(&wait);                                      \
    result;                                              \
  })
#define ENDLESS WaitFor(NULL, kSleeps)

/* timers.c: starts the thread for the timers that this process has from its parent, if that is still to be done. */
void AdoptTimers(void);
/* Remembers a new POSIX timer. Without room for that it deletes the timer, and fails as timer_create() does. */
int NoteTimer(timer_t timer, clockid_t clock);

/* sockets.c and transfers.c. These keep errno. */
int IsSocket(int file);
int IsTcp(int file);
void NoteReceived(int file); /* Data was read from any kind of descriptor. */
Wait WaitToWrite(int file, int flags);

#pragma GCC visibility pop

#endif

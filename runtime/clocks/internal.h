/* runtime/clocks/internal.h — what the replaced functions share: the C library's own ones, and conversions of times. */
#ifndef CSNAKE_RUNTIME_CLOCKS_INTERNAL_H_
#define CSNAKE_RUNTIME_CLOCKS_INTERNAL_H_

#include <stdint.h>
#include <sys/time.h>
#include <time.h>

#pragma GCC visibility push(hidden)

enum { kNsPerUs = 1000, kNsPerMs = 1000000, kUsPerSecond = 1000000, kNsPerSecond = 1000000000 };

/* scale.c */

typedef struct Next {
  const char* name;
  const char* version; /* Preferred where the C library has it; may be NULL. */
  void* function;
} Next;
void* Resolve(Next* next);

/* The function that the program would call without this library. The entries share a section, so that all of them can be
 * resolved at the start; `used` keeps the optimiser from taking one apart. */
#define NEXT_OF(name, version)                                                                        \
  ({                                                                                                  \
    static Next next __attribute__((used, section("csnake_next"), aligned(8))) = {#name, version, 0}; \
    (__typeof__(name)*)Resolve(&next);                                                                \
  })
#define NEXT(name) NEXT_OF(name, 0)

int Factor(void);
/* The C library's clock_gettime. */
int ReadClock(clockid_t clock, struct timespec* now);
int64_t RealNs(clockid_t clock);
/* How far the program's clocks are ahead of the real ones. */
int64_t LeadNs(void);
/* CLOCK_REALTIME or CLOCK_MONOTONIC for their kin (coarse, raw, boot, atomic time); any other clock stays as it is. */
clockid_t BaseOf(clockid_t clock);
int IsFast(clockid_t clock);
/* The program's time on a clock that is fast. */
struct timespec FastNow(clockid_t clock);

/* These return `real`, which they fill. They return their first argument when that is NULL, invalid or centuries away, so
 * that the call treats it as ever. Results are rounded up: no wait ends early on the program's clock. */
const struct timespec* RealLength(const struct timespec* length, struct timespec* real);
const struct timespec* RealDeadline(const struct timespec* deadline, struct timespec* real);
const struct timeval* RealTimeval(const struct timeval* length, struct timeval* real);
#define LENGTH(length) RealLength(length, &(struct timespec){0, 0})
#define DEADLINE(deadline) RealDeadline(deadline, &(struct timespec){0, 0})

/* These turn a real length into the program's, in place. NULL is allowed. */
void ToFastLength(struct timespec* length);
void ToFastTimeval(struct timeval* length);
/* The same for what is left of `whole`. The kernel adds its slack to that, so it is cut to `whole`. */
struct timespec FastRest(struct timespec real_rest, struct timespec whole);

/* syscalls.c: clock_gettime as a system call. */
int AskKernelForTime(clockid_t clock, struct timespec* now);

/* timers.c: remembers whether a POSIX timer counts processor time. Returns 0 when there is no room for that. */
int NoteTimer(timer_t timer, clockid_t clock);

#pragma GCC visibility pop

#endif

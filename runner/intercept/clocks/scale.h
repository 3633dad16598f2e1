/* runner/intercept/clocks/scale.h — conversions between real times and those of a program with faster clocks. */
#ifndef CSNAKE_RUNTIME_CLOCKS_SCALE_H_
#define CSNAKE_RUNTIME_CLOCKS_SCALE_H_

#include "internal.h"

#pragma GCC visibility push(hidden)

int Factor(void);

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

#pragma GCC visibility pop

#endif

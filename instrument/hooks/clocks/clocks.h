/* instrument/hooks/clocks/clocks.h — how csnake and the runtime talk to libcsnake_clocks.so, which makes time run faster.
 *
 *   csnake ── LD_PRELOAD, CSNAKE_CLOCKS ──▶ the library ◀── private clocks ── the runtime of the same process
 *
 * The runtime asks through clock_gettime, because that works however the program was linked. Without
 * the library the kernel refuses their numbers. */
#ifndef CSNAKE_RUNTIME_CLOCKS_CLOCKS_H_
#define CSNAKE_RUNTIME_CLOCKS_CLOCKS_H_

#define CSNAKE_CLOCKS_LIBRARY "libcsnake_clocks.so"
/* "factor:epoch". The epoch is the real CLOCK_MONOTONIC, in nanoseconds, at which the clocks begin to gain. */
#define CSNAKE_ENV_CLOCKS "CSNAKE_CLOCKS"
#define CSNAKE_CLOCK_FACTOR_MAX 1000

#define CSNAKE_CLOCK_REAL 0x435301   /* CLOCK_MONOTONIC as the kernel has it. */
#define CSNAKE_CLOCK_FACTOR 0x435302 /* Its seconds are the factor, and its nanoseconds are this number. */
#define CSNAKE_CLOCK_COARSE 0x435303 /* CLOCK_MONOTONIC_COARSE as the kernel has it. */
/* Only simulated time (simulated.h) has it. Its nanoseconds are this number; a sleep on it is one on CLOCK_MONOTONIC
 * that is no point of cancellation. */
#define CSNAKE_CLOCK_SIMULATED 0x435304

#endif

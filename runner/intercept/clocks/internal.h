/* runner/intercept/clocks/internal.h — next.c, which the activity library uses too, and the units of time. */
#ifndef CSNAKE_RUNTIME_CLOCKS_INTERNAL_H_
#define CSNAKE_RUNTIME_CLOCKS_INTERNAL_H_

#include <stdint.h>
#include <sys/time.h>
#include <time.h>

#pragma GCC visibility push(hidden)

enum { kNsPerUs = 1000, kNsPerMs = 1000000, kUsPerSecond = 1000000, kNsPerSecond = 1000000000 };
enum { kArguments = 6 };
static const int64_t kNeverSeconds = 4000000000; /* The sum of two times in nanoseconds may overflow beyond it. */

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

/* The C library of x86-64 also has functions for an older timer_t and an older pthread_cond_t. */
#define TIMER_VERSION "GLIBC_2.3.3"
#define NEXT_TIMER(name) NEXT_OF(name, TIMER_VERSION)
#define NEXT_CONDITION(name) NEXT_OF(name, "GLIBC_2.3.2")

/* Exports a timer function a second time, with a version. Sanitizers and NEXT_TIMER ask for that version, and the loader
 * then passes over a function that has none. Programs ask for various versions, so the first export keeps none. */
#define WITH_TIMER_VERSION(name, parameters, arguments)      \
  int name##_versioned parameters { return name arguments; } \
  __asm__(".symver " #name "_versioned, " #name "@" TIMER_VERSION ", remove")

/* For a constructor: dlsym is not safe in a signal handler. */
void ResolveAll(void);

typedef union Argument {
  long number;
  void* pointer;
  const struct timespec* time;
} Argument;
/* A system call as it is. */
long Call(long number, const Argument* a);
#define KERNEL(number, ...) KernelCall(number, (const long[kArguments]){__VA_ARGS__})
static inline long KernelCall(long number, const long* a) {
  return Call(number, (const Argument[kArguments]){{a[0]}, {a[1]}, {a[2]}, {a[3]}, {a[4]}, {a[5]}});
}

/* The C library's clock_gettime. */
int ReadClock(clockid_t clock, struct timespec* now);
int64_t RealNs(clockid_t clock);
/* CLOCK_REALTIME or CLOCK_MONOTONIC for their kin (coarse, raw, boot, atomic time); any other clock stays as it is. */
clockid_t BaseOf(clockid_t clock);
int IsSimulated(clockid_t clock);
/* The supervisor has the environment of its program, and loads libraries when it is built with a sanitizer. */
int IsSupervisor(void);

static inline int64_t ToNs(struct timespec time) { return time.tv_sec * kNsPerSecond + time.tv_nsec; }
static inline struct timespec FromNs(int64_t ns) { return (struct timespec){ns / kNsPerSecond, ns % kNsPerSecond}; }
static inline int IsValid(const struct timespec* time) {
  return time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < kNsPerSecond;
}
/* False when it is NULL, invalid or centuries away. */
static inline int IsTime(const struct timespec* time) { return time && IsValid(time) && time->tv_sec < kNeverSeconds; }

#pragma GCC visibility pop

/* clock_gettime() and syscall() of the library of simulated time, or NULL without it. A library that stands before it needs
 * no dlsym for these, which an allocator may call before any constructor has run. */
__attribute__((weak)) int csnake_simulated_clock(clockid_t clock, struct timespec* now);
__attribute__((weak)) long csnake_simulated_call(long number, Argument* a);

#endif

/* runner/intercept/clocks/next.c — the C library's own functions and clocks. Everything here may run before
 * the constructors, inside malloc and in a signal handler. */
#include <dlfcn.h>
#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "internal.h"

static int is_resolved;

void* Resolve(Next* next) {
  void* function = __atomic_load_n(&next->function, __ATOMIC_RELAXED);
  if (function) return function;
  if (next->version) function = dlvsym(RTLD_NEXT, next->name, next->version);
  if (!function) function = dlsym(RTLD_NEXT, next->name);
  __atomic_store_n(&next->function, function, __ATOMIC_RELAXED);
  return function;
}

extern Next __start_csnake_next[] __attribute__((visibility("hidden")));
extern Next __stop_csnake_next[] __attribute__((visibility("hidden")));

void ResolveAll(void) {
  for (Next* next = __start_csnake_next; next < __stop_csnake_next; ++next) Resolve(next);
  __atomic_store_n(&is_resolved, 1, __ATOMIC_RELEASE);
}

/* Allocators make system calls, so this should not depend on dlsym, which allocates. */
long Call(long number, const Argument* a) {
#ifdef __x86_64__
  enum { kErrorMax = 4095 };
  register long fourth __asm__("r10") = a[3].number;
  register long fifth __asm__("r8") = a[4].number;
  register long sixth __asm__("r9") = a[5].number;
  __asm__ volatile("syscall"
                   : "+a"(number)
                   : "D"(a[0].number), "S"(a[1].number), "d"(a[2].number), "r"(fourth), "r"(fifth), "r"(sixth)
                   : "rcx", "r11", "memory");
  if (number >= 0 || number < -kErrorMax) return number;
  errno = (int)-number;
  return -1;
#else
  return NEXT(syscall)(number, a[0].number, a[1].number, a[2].number, a[3].number, a[4].number, a[5].number);
#endif
}

/* An allocator reads the clock before the constructor has run, even inside dlsym, which must not be entered twice. */
int ReadClock(clockid_t clock, struct timespec* now) {
  if (__atomic_load_n(&is_resolved, __ATOMIC_ACQUIRE)) return NEXT(clock_gettime)(clock, now);
  return (int)Call(SYS_clock_gettime, (Argument[kArguments]){{.number = clock}, {.pointer = now}});
}

int64_t RealNs(clockid_t clock) {
  struct timespec now = {0, 0};
  ReadClock(clock, &now);
  return ToNs(now);
}

clockid_t BaseOf(clockid_t clock) {
  switch (clock) {
    case CLOCK_REALTIME_COARSE:
    case CLOCK_REALTIME_ALARM:
    case CLOCK_TAI:
      return CLOCK_REALTIME;
    case CLOCK_MONOTONIC_COARSE:
    case CLOCK_MONOTONIC_RAW:
    case CLOCK_BOOTTIME:
    case CLOCK_BOOTTIME_ALARM:
      return CLOCK_MONOTONIC;
    default:
      return clock;
  }
}

int IsSimulated(clockid_t clock) { return BaseOf(clock) == CLOCK_REALTIME || BaseOf(clock) == CLOCK_MONOTONIC; }

int IsSupervisor(void) { return strcmp(program_invocation_short_name, "csnake-supervisor") == 0; }

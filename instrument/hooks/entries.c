/* instrument/hooks/entries.c — prctl and syscall of a program with hooks, through which it and its libraries enter a sandbox.
 *
 * Only programs get this file. It brings nothing else of the runtime with it, because the linker also takes it for a
 * program without hooks that calls one of the two. They are weak, so a program's own definitions win. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdarg.h>
#include <sys/auxv.h>

#include "system.h"

#pragma weak csnake_enter_sandbox
#pragma weak dlsym

const char csnake_has_entries = 1;

/* Those of a preloaded library or of the C library. NULL in a static program, and before the constructors. */
static long (*next_syscall)(long, ...);
static int (*next_prctl)(int, ...);

/* Not at the first call, which may come from inside malloc or a signal handler. */
__attribute__((constructor(101))) static void FindNext(void) {
  const int error = errno;
  if (dlsym && getauxval(AT_BASE)) {
    __atomic_store_n(&next_syscall, (long (*)(long, ...))dlsym(RTLD_NEXT, "syscall"), __ATOMIC_RELAXED);
    __atomic_store_n(&next_prctl, (int (*)(int, ...))dlsym(RTLD_NEXT, "prctl"), __ATOMIC_RELAXED);
  }
  errno = error;
}

/* Like the C library's own, these take all arguments whatever the caller has passed. */

static long ForwardPrctl(long number, const long* a) {
  int (*const next)(int, ...) = __atomic_load_n(&next_prctl, __ATOMIC_RELAXED);
  return next ? next((int)a[0], a[1], a[2], a[3], a[4]) : csnake_kernel(number, a);
}

__attribute__((weak)) int prctl(int option, ...) {
  long arguments[CSNAKE_ARGUMENTS] = {option};
  va_list list;
  va_start(list, option);
  for (int i = 1; i < CSNAKE_ARGUMENTS - 1; ++i) arguments[i] = va_arg(list, long);
  va_end(list);
  return (int)(csnake_enter_sandbox ? csnake_enter_sandbox(SYS_prctl, arguments, ForwardPrctl)
                                    : ForwardPrctl(SYS_prctl, arguments));
}

#ifdef CSNAKE_HAS_OWN_SYSCALL
static long ForwardSyscall(long number, const long* a) {
  long (*const next)(long, ...) = __atomic_load_n(&next_syscall, __ATOMIC_RELAXED);
  return next ? next(number, a[0], a[1], a[2], a[3], a[4], a[5]) : csnake_kernel(number, a);
}

__attribute__((weak)) long syscall(long number, ...) {
  long arguments[CSNAKE_ARGUMENTS];
  va_list list;
  va_start(list, number);
  for (int i = 0; i < CSNAKE_ARGUMENTS; ++i) arguments[i] = va_arg(list, long);
  va_end(list);
  if (csnake_enter_sandbox && (number == SYS_seccomp || number == SYS_prctl))
    return csnake_enter_sandbox(number, arguments, ForwardSyscall);
  return ForwardSyscall(number, arguments);
}
#endif

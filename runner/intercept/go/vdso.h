/* runner/intercept/go/vdso.h — what the files of the vDSO share. */
#ifndef CSNAKE_RUNNER_INTERCEPT_GO_VDSO_H_
#define CSNAKE_RUNNER_INTERCEPT_GO_VDSO_H_

#include <stdint.h>
#include <sys/syscall.h>

#include "instrument/hooks/clocks/simulated.h"

#pragma GCC visibility push(hidden)

/* Returns a negative errno when it fails. The sixth argument is 0. */
static inline long Kernel(long number, long first, long second, long third, long fourth, long fifth) {
  __asm__ volatile("mov %4, %%r10; mov %5, %%r8; xor %%r9d, %%r9d; syscall"
                   : "+a"(number)
                   : "D"(first), "S"(second), "d"(third), "r"(fourth), "r"(fifth)
                   : "rcx", "r8", "r9", "r10", "r11", "memory");
  return number;
}

/* Tells the keeper why this process cannot follow. `port` is that of a peer, or 0. */
static inline void RefuseInGo(csnake_simulated* clock, int reason, uint32_t port) {
  int32_t none = 0;
  const int32_t process = (int32_t)Kernel(SYS_getpid, 0, 0, 0, 0, 0);
  if (!__atomic_compare_exchange_n(&clock->refuser, &none, process, 0, __ATOMIC_SEQ_CST, __ATOMIC_RELAXED)) return;
  Kernel(SYS_readlink, (long)"/proc/self/exe", (long)clock->refuser_program, sizeof clock->refuser_program - 1, 0, 0);
  clock->refused_port = port;
  __atomic_store_n(&clock->refusal, reason, __ATOMIC_RELEASE);
}

/* Returns the time until it is due again. */
int64_t LookAtSockets(csnake_simulated* clock);

#pragma GCC visibility pop

#endif

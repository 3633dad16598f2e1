/* instrument/hooks/system.c — the filters that the runtime's system calls must pass (system.h), and a lock that obeys them.
 *
 * A filter may hold for one thread only. The runtime obeys it in all, which can lose data but never the program. */
#define _GNU_SOURCE
#include <linux/audit.h>
#include <linux/futex.h>
#include <string.h>

#include "internal.h"

#if defined(__x86_64__)
static const uint32_t kArchitecture = AUDIT_ARCH_X86_64;
#elif defined(__aarch64__)
static const uint32_t kArchitecture = AUDIT_ARCH_AARCH64;
#else
static const uint32_t kArchitecture = 0; /* A filter that asks refuses it. */
#endif

enum { kInstructionsMax = 32768 };        /* The kernel's limit for all filters of a thread. */
static const int64_t kBeginNs = 50000000; /* A call that has not returned after this long is inside the kernel. */

static struct sock_filter filters[kInstructionsMax];
static size_t filled;
static int has_unknown;
static int adding;  /* A lock for the three above; readers need none. */
static int holds;   /* Threads that are restricting the process. */
static int running; /* Calls that were allowed and have not returned. */

static int Passes(long number, const long* arguments) {
  if (__atomic_load_n(&has_unknown, __ATOMIC_ACQUIRE)) return 0;
  struct seccomp_data call = {(int)number, kArchitecture, (uintptr_t)&csnake_system, {0}};
  for (int i = 0; i < CSNAKE_ARGUMENTS; ++i) call.args[i] = (uint64_t)arguments[i];
  const size_t end = __atomic_load_n(&filled, __ATOMIC_ACQUIRE);
  for (size_t at = 0; at < end; at += 1 + filters[at].k)
    if (!csnake_filter_allows(&filters[at + 1], filters[at].k, &call)) return 0;
  return 1;
}

int csnake_allows(long number, const long* arguments) {
  return !__atomic_load_n(&holds, __ATOMIC_SEQ_CST) && Passes(number, arguments);
}

int csnake_may_call(long number, const long* arguments) {
  __atomic_fetch_add(&running, 1, __ATOMIC_SEQ_CST);
  if (csnake_allows(number, arguments)) return 1;
  csnake_call_made();
  return 0;
}

void csnake_call_made(void) { __atomic_fetch_sub(&running, 1, __ATOMIC_RELEASE); }

long csnake_system(long number, const long* arguments) {
  if (!csnake_may_call(number, arguments)) return errno = EPERM, -1;
  const long result = csnake_kernel(number, arguments);
  csnake_call_made();
  return result;
}

void csnake_hold_calls(int other_threads) {
  __atomic_fetch_add(&holds, 1, __ATOMIC_SEQ_CST);
  if (!other_threads || __atomic_load_n(&running, __ATOMIC_SEQ_CST) <= 0) return;
  const int64_t end = csnake_clock() + kBeginNs;
  while (__atomic_load_n(&running, __ATOMIC_SEQ_CST) > 0 && csnake_clock() < end) {
  }
}

void csnake_release_calls(void) { __atomic_fetch_sub(&holds, 1, __ATOMIC_SEQ_CST); }

/* Each thread of a pool may install the same one. */
static int IsKnown(const struct sock_filter* code, size_t length) {
  for (size_t at = 0; at < filled; at += 1 + filters[at].k)
    if (filters[at].k == length && memcmp(&filters[at + 1], code, length * sizeof *code) == 0) return 1;
  return 0;
}

void csnake_obey(const struct sock_filter* code, size_t length) {
  csnake_lock(&adding);
  const int is_new = !code || !IsKnown(code, length);
  if (is_new && (!code || length >= kInstructionsMax - filled)) {
    __atomic_store_n(&has_unknown, 1, __ATOMIC_RELEASE);
  } else if (is_new) {
    filters[filled].k = (uint32_t)length;
    memcpy(&filters[filled + 1], code, length * sizeof *code);
    __atomic_store_n(&filled, filled + 1 + length, __ATOMIC_RELEASE);
  }
  csnake_unlock(&adding);
}

const struct sock_filter* csnake_filters(size_t* length) {
  *length = __atomic_load_n(&filled, __ATOMIC_ACQUIRE);
  return __atomic_load_n(&has_unknown, __ATOMIC_ACQUIRE) ? NULL : filters;
}

void csnake_system_after_fork(void) {
  if (holds) has_unknown = 1; /* Another thread was restricting the parent, and may have restricted this one. */
  adding = holds = running = 0;
}

enum { kFree, kTaken, kAwaited };

/* Of ThreadSanitizer, when the target has it. It sees the runtime's memcpy and memcmp, but not its atomics. */
void __tsan_acquire(void* address) __attribute__((weak));
void __tsan_release(void* address) __attribute__((weak));

static void AwaitLock(int* lock) {
  const int error = errno;
  /* The owner may have lost its right to wake anybody by the time that it is done. */
  static const struct timespec kLookAgain = {0, 2000000};
  while (__atomic_exchange_n(lock, kAwaited, __ATOMIC_ACQUIRE) != kFree)
    CSNAKE_SYSTEM(SYS_futex, (long)lock, FUTEX_WAIT_PRIVATE, kAwaited, (long)&kLookAgain);
  errno = error;
}

void csnake_lock(int* lock) {
  int state = kFree;
  if (!__atomic_compare_exchange_n(lock, &state, kTaken, 0, __ATOMIC_ACQUIRE, __ATOMIC_RELAXED)) AwaitLock(lock);
  if (__tsan_acquire) __tsan_acquire(lock);
}

void csnake_unlock(int* lock) {
  if (__tsan_release) __tsan_release(lock);
  if (__atomic_exchange_n(lock, kFree, __ATOMIC_RELEASE) != kAwaited) return;
  const int error = errno;
  CSNAKE_SYSTEM(SYS_futex, (long)lock, FUTEX_WAKE_PRIVATE, 1);
  errno = error;
}

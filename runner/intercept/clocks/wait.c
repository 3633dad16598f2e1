/* runner/intercept/clocks/wait.c — the beginning and the end of a wait (wait.h), and the keeper's signal. */
#include "wait.h"

#include <linux/futex.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>

static const time_t kCenturiesSeconds = 9000000000;
static const struct timespec kAtOnce = {0, 0};

static __thread struct timespec limit __attribute__((tls_model("initial-exec")));
static __thread const char* frame __attribute__((tls_model("initial-exec"))); /* Of the innermost wait. */

static int64_t* DeadlineOf(int slot) { return &Clock()->deadline_ns[slot]; }

static void SetLimit(int is_due) { __atomic_store_n(&limit.tv_sec, is_due ? 0 : kCenturiesSeconds, __ATOMIC_RELAXED); }

static void OnWake(int number) {
  (void)number;
  const int slot = Slot();
  if (slot < 0) return;
  int64_t state = CSNAKE_WAKING;
  __atomic_compare_exchange_n(DeadlineOf(slot), &state, CSNAKE_WOKEN, 0, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST);
  if (state < 0) SetLimit(1);
}

/* A program that has a stack for its handlers may have too little room on the others. */
void InstallWakeHandler(void) {
  static int is_installed;
  if (__atomic_load_n(&is_installed, __ATOMIC_ACQUIRE)) return;
  NEXT(sigaction)(CSNAKE_WAKE_SIGNAL, &(struct sigaction){.sa_handler = OnWake, .sa_flags = SA_ONSTACK}, NULL);
  __atomic_store_n(&is_installed, 1, __ATOMIC_RELEASE);
}

/* Daemons reset all signals, and this one would then end them. */
int sigaction(int number, const struct sigaction* action, struct sigaction* old) {
  if (number != CSNAKE_WAKE_SIGNAL || !Clock()) return NEXT(sigaction)(number, action, old);
  if (old) *old = (struct sigaction){.sa_handler = SIG_DFL};
  return 0;
}

sighandler_t signal(int number, sighandler_t handler) {
  return number == CSNAKE_WAKE_SIGNAL && Clock() ? SIG_DFL : NEXT(signal)(number, handler);
}

/* It is `signal` in a program that asks for strict standards. */
sighandler_t __sysv_signal(int number, sighandler_t handler) {
  return number == CSNAKE_WAKE_SIGNAL && Clock() ? SIG_DFL : NEXT(__sysv_signal)(number, handler);
}

const sigset_t* WithoutWake(const sigset_t* signals, sigset_t* copy) {
  if (!signals || !Clock()) return signals;
  *copy = *signals;
  sigdelset(copy, CSNAKE_WAKE_SIGNAL);
  return copy;
}

/* It would be readable until the handler has taken the keeper's signal, and a read would then block. */
int signalfd(int file, const sigset_t* signals, int flags) {
  return NEXT(signalfd)(file, WithoutWake(signals, &(sigset_t){{0}}), flags);
}

static void GoIdle(int slot) {
  if (csnake_go_idle(Clock(), slot)) KERNEL(SYS_futex, (long)&Clock()->keeper_sleeps, FUTEX_WAKE, 1);
}

/* Returns what stood there. A signal that the keeper has begun to send must not come into a later call. */
static int64_t Replace(int slot, int64_t deadline_ns) {
  for (;;) {
    int64_t state = __atomic_load_n(DeadlineOf(slot), __ATOMIC_SEQ_CST);
    if (state == CSNAKE_WAKING)
      KERNEL(SYS_sched_yield, 0);
    else if (__atomic_compare_exchange_n(DeadlineOf(slot), &state, deadline_ns, 0, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST))
      return state;
  }
}

static Wait Begin(int64_t deadline_ns, Likely likely, const struct timespec* as_it_is) {
  const int error = errno;
  Wait wait = {.limit = deadline_ns ? &limit : as_it_is, .slot = Slot(), .deadline_ns = deadline_ns};
  const uint64_t wake = UINT64_C(1) << (CSNAKE_WAKE_SIGNAL - 1);
  InstallWakeHandler(); /* The constructor of another library may wait before ours has run. */
  if (deadline_ns) KERNEL(SYS_rt_sigprocmask, SIG_UNBLOCK, (long)&wake, 0, sizeof wake);
  /* A wait that was left by longjmp has no frame above this one. */
  const char* const here = __builtin_frame_address(0);
  const int64_t outer_ns = Replace(wait.slot, 0);
  if ((uintptr_t)frame > (uintptr_t)here) wait.outer_ns = outer_ns, wait.outer_frame = frame;
  frame = here;
  __atomic_store_n(&Clock()->slot[wait.slot].waits, 1, __ATOMIC_SEQ_CST);
  SetLimit(0);
  csnake_set_deadline(Clock(), wait.slot, deadline_ns);
  if (likely == kSleeps) GoIdle(wait.slot);
  errno = error;
  return wait;
}

static Wait Endless(const struct timespec* time, Likely likely) {
  if ((time && !IsValid(time)) || likely == kPasses || Slot() < 0) return (Wait){.limit = time, .slot = -1};
  NowNs();
  return Begin(0, likely, time);
}

Wait WaitFor(const struct timespec* length, Likely likely) {
  if (!IsTime(length) || Slot() < 0) return Endless(length, likely);
  if (ToNs(*length) == 0) return (Wait){.limit = &kAtOnce, .slot = -1};
  return Begin(NowNs() + ToNs(*length), likely, length);
}

Wait WaitUntil(clockid_t clock, const struct timespec* end, Likely likely) {
  if (!IsTime(end) || Slot() < 0) return Endless(end, likely);
  const int64_t deadline_ns = DeadlineNs(clock, *end);
  return deadline_ns <= NowNs() ? (Wait){.limit = &kAtOnce, .slot = -1} : Begin(deadline_ns, likely, end);
}

int IsDue(const Wait* wait) {
  if (wait->slot < 0 || !wait->deadline_ns || __atomic_load_n(DeadlineOf(wait->slot), __ATOMIC_SEQ_CST) >= 0) return 0;
  SetLimit(1);
  return 1;
}

void EndWait(const Wait* wait) {
  if (wait->slot < 0 || wait->slot != Slot()) return; /* A signal handler may have forked. */
  const int error = errno;
  csnake_set_bit(Clock()->active, (uint32_t)wait->slot);
  Replace(wait->slot, 0);
  SetLimit(wait->outer_ns < 0);
  if (wait->outer_ns) csnake_set_deadline(Clock(), wait->slot, wait->outer_ns);
  frame = wait->outer_frame;
  __atomic_store_n(&Clock()->slot[wait->slot].waits, frame != NULL, __ATOMIC_SEQ_CST);
  NoteWaited();
  errno = error;
}

struct timespec RestOf(const Wait* wait, struct timespec length) {
  if (!wait->deadline_ns) return length;
  const int64_t rest_ns = wait->deadline_ns - NowNs();
  return FromNs(rest_ns > 0 ? rest_ns : 0);
}

void Leave(void) {
  const int error = errno;
  const int slot = Slot();
  if (slot < 0) return;
  NowNs();
  Replace(slot, 0);
  GoIdle(slot);
  errno = error;
}

/* runner/intercept/clocks/timers.c — times that are kept for later: timerfd, POSIX timers and the alarm.
 *
 * The kernel's timer stays disarmed. A thread of this library waits for the earliest deadline and then lets that timer
 * expire at once, so the program gets from the kernel whatever it has asked for. The alarm outlives exec, and a program
 * that has one may count on having no thread, so the keeper rings it. */
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "wait.h"

enum { kTimersMax = 16384 };
#define SET_TICKS _IOW('T', 0, uint64_t) /* TFD_IOC_SET_TICKS, whose header collides with those of the C library. */

typedef enum Kind { kFree, kDescriptor, kPosix } Kind;

typedef struct Timer {
  Kind kind;
  Argument id;
  int64_t deadline_ns; /* 0: it is disarmed. */
  int64_t interval_ns;
  uint64_t ticks; /* For how many periods it expired last. */
} Timer;

static const struct itimerspec kDisarmed = {{0, 0}, {0, 0}};
static const struct itimerspec kExpired = {{0, 0}, {0, 1}};

static int holder; /* The process whose thread has the lock for everything below; 0: none. */
static Timer timers[kTimersMax];
static int used;
static int owner;           /* The process to which the table belongs. */
static int has_thread;      /* In that process. */
static int64_t awaited_ns;  /* By that thread; 0: nothing. */
static uint32_t changes;    /* A futex. */

/* A signal handler may set a timer, so none runs meanwhile. A child does not wait for a thread of its parent. Returns
 * the mask for Unlock(). */
static uint64_t Lock(void) {
  uint64_t mask = 0;
  KERNEL(SYS_rt_sigprocmask, SIG_BLOCK, (long)&(uint64_t){UINT64_MAX}, (long)&mask, sizeof mask);
  while (__atomic_exchange_n(&holder, ProcessId(), __ATOMIC_ACQUIRE) == ProcessId()) KERNEL(SYS_sched_yield, 0);
  if (owner != ProcessId()) {
    for (int i = 0; i < used; ++i)
      if (timers[i].kind == kPosix) timers[i].kind = kFree;
    has_thread = 0;
    __atomic_store_n(&owner, ProcessId(), __ATOMIC_RELAXED);
  }
  return mask;
}

static void Unlock(uint64_t mask) {
  __atomic_store_n(&holder, 0, __ATOMIC_RELEASE);
  KERNEL(SYS_rt_sigprocmask, SIG_SETMASK, (long)&mask, 0, sizeof mask);
}

static Timer* Find(Kind kind, Argument id) {
  for (int i = 0; i < used; ++i)
    if (timers[i].kind == kind && (kind == kFree || timers[i].id.number == id.number)) return &timers[i];
  return NULL;
}

/* The program may have closed the descriptor, and its number may be that of another file by now. */
static void Expire(Timer* timer, uint64_t times) {
  struct itimerspec left;
  if (timer->kind == kPosix) {
    timer->ticks = times;
    NEXT_TIMER(timer_settime)(timer->id.pointer, TIMER_ABSTIME, &kExpired, NULL);
    return;
  }
  const int file = (int)timer->id.number;
  if (NEXT(timerfd_gettime)(file, &left) != 0) {
    timer->kind = kFree;
    return;
  }
  const int is_unread = KERNEL(SYS_ppoll, (long)&(struct pollfd){file, POLLIN, 0}, 1, (long)&(struct timespec){0, 0}) > 0;
  timer->ticks = (is_unread ? timer->ticks : 0) + times;
  if (KERNEL(SYS_ioctl, file, (long)SET_TICKS, (long)&timer->ticks) != 0)
    NEXT(timerfd_settime)(file, TFD_TIMER_ABSTIME, &kExpired, NULL);
}

/* Returns the next deadline, or 0. */
static int64_t ExpireDue(void) {
  const int64_t now_ns = NowNs();
  int64_t next_ns = 0;
  for (Timer* timer = timers; timer < timers + used; ++timer) {
    if (timer->kind == kFree || timer->deadline_ns == 0) continue;
    if (timer->deadline_ns <= now_ns) {
      const int64_t times = timer->interval_ns ? (now_ns - timer->deadline_ns) / timer->interval_ns + 1 : 1;
      timer->deadline_ns = timer->interval_ns ? timer->deadline_ns + times * timer->interval_ns : 0;
      Expire(timer, (uint64_t)times);
    }
    if (timer->deadline_ns && (!next_ns || timer->deadline_ns < next_ns)) next_ns = timer->deadline_ns;
  }
  return next_ns;
}

static void* KeepTimers(void* unused) {
  for (;;) {
    const uint64_t mask = Lock();
    const struct timespec end = FromNs(awaited_ns = ExpireDue());
    const uint32_t known = changes;
    Unlock(mask);
    WAITING(WaitUntil(CLOCK_MONOTONIC, ToNs(end) ? &end : NULL, kSleeps),
            KERNEL(SYS_futex, (long)&changes, FUTEX_WAIT_BITSET_PRIVATE, known, (long)wait.limit, 0,
                   FUTEX_BITSET_MATCH_ANY));
  }
  return unused;
}

/* It is started without the lock, since an allocator may wait. It takes none of the program's signals. */
static void StartThread(void) {
  const uint64_t mask = Lock();
  const int is_needed = !has_thread;
  has_thread = 1;
  Unlock(mask);
  if (!is_needed) return;
  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, &before);
  pthread_t thread;
  if (pthread_create(&thread, NULL, KeepTimers, NULL) == 0)
    pthread_detach(thread);
  else
    Refuse(CSNAKE_HAS_TOO_MANY_WAITS, NULL);
  pthread_sigmask(SIG_SETMASK, &before, NULL);
}

void AdoptTimers(void) {
  const int known = __atomic_load_n(&owner, __ATOMIC_RELAXED);
  if (!known || known == ProcessId()) return;
  const uint64_t mask = Lock();
  int any = 0;
  for (int i = 0; i < used; ++i) any |= timers[i].kind == kDescriptor && timers[i].deadline_ns;
  Unlock(mask);
  if (any) StartThread();
}

/* A timer of this number that there was before is gone. */
static int Add(Kind kind, Argument id) {
  const int error = errno;
  const uint64_t mask = Lock();
  Timer* timer = Find(kind, id);
  if (!timer) timer = Find(kFree, id);
  if (!timer && used < kTimersMax) timer = &timers[used++];
  if (timer) *timer = (Timer){.kind = kind, .id = id};
  Unlock(mask);
  if (timer) StartThread();
  if (!timer) Refuse(CSNAKE_HAS_TOO_MANY_WAITS, NULL);
  errno = error;
  return timer != NULL;
}

static struct itimerspec SettingOf(int64_t deadline_ns, int64_t interval_ns) {
  const int64_t left_ns = deadline_ns - NowNs();
  return (struct itimerspec){FromNs(interval_ns), FromNs(deadline_ns == 0 ? 0 : left_ns > 0 ? left_ns : 1)};
}

/* A descriptor may have come through dup or exec, so the kernel is asked: what is left until a far deadline tells the
 * time on the timer's clock. */
static clockid_t ClockOf(const Timer* timer) {
  const struct itimerspec far = {{0, 0}, {kNeverSeconds, 0}};
  struct itimerspec left = far;
  if (timer->kind == kPosix) {
    NEXT_TIMER(timer_settime)(timer->id.pointer, TIMER_ABSTIME, &far, NULL);
    NEXT_TIMER(timer_settime)(timer->id.pointer, 0, &kDisarmed, &left);
  } else {
    NEXT(timerfd_settime)((int)timer->id.number, TFD_TIMER_ABSTIME, &far, NULL);
    NEXT(timerfd_settime)((int)timer->id.number, 0, &kDisarmed, &left);
  }
  const int64_t lead_ns = ToNs(far.it_value) - ToNs(left.it_value) - RealNs(CLOCK_MONOTONIC);
  return lead_ns > Clock()->wall_lead_ns / 2 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

/* `first` is a deadline on the clock of `timer`, or a length when that is NULL. */
static int64_t FirstDeadline(const struct timespec* first, const Timer* timer) {
  if (!IsTime(first) || ToNs(*first) == 0) return 0;
  return timer ? DeadlineNs(ClockOf(timer), *first) : NowNs() + ToNs(*first);
}

static int IsSetting(const struct itimerspec* setting) {
  return setting && IsValid(&setting->it_value) && IsValid(&setting->it_interval);
}

/* Either of `setting` and `old` may be NULL. Returns 0 when the timer is not simulated. */
static int Exchange(Kind kind, Argument id, const struct itimerspec* setting, int is_deadline, struct itimerspec* old) {
  if (!Clock()) return 0;
  const int error = errno;
  const uint64_t mask = Lock();
  Timer* const timer = Find(kind, id);
  const struct itimerspec before = timer ? SettingOf(timer->deadline_ns, timer->interval_ns) : kDisarmed;
  if (timer && setting) {
    timer->deadline_ns = FirstDeadline(&setting->it_value, is_deadline ? timer : NULL);
    timer->interval_ns = IsTime(&setting->it_interval) ? ToNs(setting->it_interval) : 0;
    /* It forgets the ticks that nobody has read. */
    if (kind == kDescriptor) NEXT(timerfd_settime)((int)id.number, 0, &kDisarmed, NULL);
  }
  const int is_sooner = timer && setting && timer->deadline_ns && (!awaited_ns || timer->deadline_ns < awaited_ns);
  if (is_sooner) awaited_ns = timer->deadline_ns, ++changes;
  const int lacks_thread = timer && setting && !has_thread;
  Unlock(mask);
  if (lacks_thread) StartThread();
  if (is_sooner) KERNEL(SYS_futex, (long)&changes, FUTEX_WAKE_PRIVATE, 1);
  if (timer && old) *old = before;
  errno = error;
  return timer != NULL;
}

/* --- timerfd --- */

int timerfd_create(clockid_t clock, int flags) {
  const int file = NEXT(timerfd_create)(BaseOf(clock), flags);
  if (file >= 0 && Clock()) Add(kDescriptor, (Argument){.number = file});
  return file;
}

int timerfd_gettime(int file, struct itimerspec* setting) {
  if (NEXT(timerfd_gettime)(file, setting) != 0) return -1;
  Exchange(kDescriptor, (Argument){.number = file}, NULL, 0, setting);
  return 0;
}

/* One that came through dup or exec is not known yet. */
int timerfd_settime(int file, int flags, const struct itimerspec* setting, struct itimerspec* old) {
  const Argument id = {.number = file};
  const int is_deadline = flags & TFD_TIMER_ABSTIME;
  if (Clock() && IsSetting(setting) && NEXT(timerfd_gettime)(file, &(struct itimerspec){{0, 0}, {0, 0}}) == 0 &&
      (Exchange(kDescriptor, id, setting, is_deadline, old) ||
       (Add(kDescriptor, id) && Exchange(kDescriptor, id, setting, is_deadline, old))))
    return 0;
  return NEXT(timerfd_settime)(file, flags, setting, old);
}

/* --- POSIX timers. Those that count processor time stay with the kernel. --- */

int NoteTimer(timer_t timer, clockid_t clock) {
  if (!Clock() || !IsSimulated(clock) || Add(kPosix, (Argument){.pointer = timer})) return 0;
  timer_delete(timer);
  errno = EAGAIN;
  return -1;
}

int timer_delete(timer_t timer) {
  if (Clock()) {
    const uint64_t mask = Lock();
    Timer* const known = Find(kPosix, (Argument){.pointer = timer});
    if (known) known->kind = kFree;
    Unlock(mask);
  }
  return NEXT_TIMER(timer_delete)(timer);
}
WITH_TIMER_VERSION(timer_delete, (timer_t timer), (timer));

int timer_settime(timer_t timer, int flags, const struct itimerspec* setting, struct itimerspec* old) {
  if (IsSetting(setting) && Exchange(kPosix, (Argument){.pointer = timer}, setting, flags & TIMER_ABSTIME, old)) return 0;
  return NEXT_TIMER(timer_settime)(timer, flags, setting, old);
}
WITH_TIMER_VERSION(timer_settime, (timer_t timer, int flags, const struct itimerspec* setting, struct itimerspec* old),
                   (timer, flags, setting, old));

int timer_gettime(timer_t timer, struct itimerspec* setting) {
  if (setting && Exchange(kPosix, (Argument){.pointer = timer}, NULL, 0, setting)) return 0;
  return NEXT_TIMER(timer_gettime)(timer, setting);
}
WITH_TIMER_VERSION(timer_gettime, (timer_t timer, struct itimerspec* setting), (timer, setting));

/* After a pause, a program that counts periods asks how many it has missed. */
int timer_getoverrun(timer_t timer) {
  const int overruns = NEXT_TIMER(timer_getoverrun)(timer);
  if (overruns < 0 || !Clock()) return overruns;
  const uint64_t mask = Lock();
  const Timer* const known = Find(kPosix, (Argument){.pointer = timer});
  const uint64_t missed = known && known->ticks > 0 ? known->ticks - 1 : (uint64_t)overruns;
  Unlock(mask);
  return missed < INT32_MAX ? (int)missed : INT32_MAX;
}

/* --- the alarm --- */

static struct timeval ToTimeval(struct timespec time) {
  const int64_t us = (ToNs(time) + kNsPerUs - 1) / kNsPerUs;
  return (struct timeval){us / kUsPerSecond, us % kUsPerSecond};
}

static struct timespec ToTimespec(struct timeval time) {
  return (struct timespec){time.tv_sec, time.tv_usec >= 0 && time.tv_usec < kUsPerSecond ? time.tv_usec * kNsPerUs : -1};
}

int getitimer(__itimer_which_t which, struct itimerval* setting) {
  const int slot = which == ITIMER_REAL && setting && Clock() ? csnake_find_slot(Clock(), -ProcessId()) : -1;
  if (slot < 0) return NEXT(getitimer)(which, setting);
  const struct itimerspec exact = SettingOf(__atomic_load_n(&Clock()->deadline_ns[slot], __ATOMIC_SEQ_CST),
                                            __atomic_load_n(&Clock()->slot[slot].interval_ns, __ATOMIC_SEQ_CST));
  *setting = (struct itimerval){ToTimeval(exact.it_interval), ToTimeval(exact.it_value)};
  return 0;
}

int setitimer(__itimer_which_t which, const struct itimerval* setting, struct itimerval* old) {
  const struct itimerspec exact =
      setting ? (struct itimerspec){ToTimespec(setting->it_interval), ToTimespec(setting->it_value)} : kDisarmed;
  if (which != ITIMER_REAL || !Clock() || !IsSetting(&exact)) return NEXT(setitimer)(which, setting, old);
  if (old) getitimer(which, old);
  const int64_t deadline_ns = FirstDeadline(&exact.it_value, NULL);
  int slot = csnake_find_slot(Clock(), -ProcessId());
  if (slot < 0 && deadline_ns) slot = csnake_take_slot(Clock(), -ProcessId());
  if (slot < 0 && deadline_ns) Refuse(CSNAKE_HAS_TOO_MANY_WAITS, NULL);
  if (slot < 0) return 0;
  const int64_t interval_ns = deadline_ns && IsTime(&exact.it_interval) ? ToNs(exact.it_interval) : 0;
  __atomic_store_n(&Clock()->slot[slot].interval_ns, interval_ns, __ATOMIC_SEQ_CST);
  csnake_set_deadline(Clock(), slot, deadline_ns);
  return 0;
}

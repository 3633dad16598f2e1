/* runner/intercept/clocks/now.c — finds the clock, gives each thread its slot, and charges its work. Everything here
 * may run before the constructors, inside malloc and in a signal handler. */
#include <aio.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "runner/intercept/go/starts.h"
#include "wait.h"

/* Asking the kernel for a thread's processor time is a system call. So real time stands in for it over short steps, up
 * to a sum, and what that was too much is credited. */
static const int64_t kShortStepNs = 30000;
static const int64_t kEstimateMaxNs = 100000;
/* Of the work before its first call. The keeper charges a thread that runs for longer without one. */
static const int64_t kFirstChargeMaxNs = 4000000;
static const int64_t kUnknownNs = -1;

typedef struct Thread {
  int process; /* For which the rest holds; 0 before the first call. */
  int slot;
  int64_t read_ns;  /* Real time of its last reading, or kUnknownNs. */
  int64_t estimated_ns; /* Since it asked the kernel last. */
} Thread;

static __thread Thread self __attribute__((tls_model("initial-exec")));
static csnake_simulated* the_clock;
static int has_looked;
static int* process_id; /* The kernel empties its page in each child, however that was made. */
static pthread_key_t leaving;
static int has_key;

static void* Map(size_t bytes, int flags, long file) {
  const long address = KERNEL(SYS_mmap, 0, (long)bytes, PROT_READ | PROT_WRITE, flags, file, 0);
  return address == -1 ? NULL : (Argument){.number = address}.pointer;
}

/* The keeper names a process that has not mapped the file. */
static void Attach(void) {
  const char* const path = getenv(CSNAKE_ENV_SIMULATED);
  const long file = path && !IsSupervisor() ? KERNEL(SYS_openat, AT_FDCWD, (long)path, O_RDWR | O_CLOEXEC) : -1;
  if (file < 0) return;
  const int is_whole = KERNEL(SYS_lseek, file, 0, SEEK_END) == (long)sizeof *the_clock;
  process_id = is_whole ? Map(sizeof *process_id, MAP_PRIVATE | MAP_ANONYMOUS, -1) : NULL;
  const int is_wiped = process_id && KERNEL(SYS_madvise, (long)process_id, sizeof *process_id, MADV_WIPEONFORK) == 0;
  csnake_simulated* const found = is_wiped ? Map(sizeof *found, MAP_SHARED, file) : NULL;
  KERNEL(SYS_close, file);
  if (!found || found->magic != CSNAKE_SIMULATED_MAGIC) return;
  __atomic_store_n(&the_clock, found, __ATOMIC_RELEASE);
}

csnake_simulated* Clock(void) {
  /* A sanitizer starts before the C library has the environment. */
  if (!__atomic_load_n(&has_looked, __ATOMIC_ACQUIRE) && environ) {
    const int error = errno;
    __atomic_store_n(&has_looked, 1, __ATOMIC_RELEASE);
    Attach();
    errno = error;
  }
  return __atomic_load_n(&the_clock, __ATOMIC_ACQUIRE);
}

static void LeaveThread(void* unused) {
  (void)unused;
  Leave();
}

/* The C library's threads for aio_read() and its kin end after an idle second, which they would wait for in real time.
 * The two counts are its defaults. Before version 2.34 it has the function only if the program uses them. */
static void KeepAioThreads(void) {
  __typeof__(aio_init)* const configure = NEXT(aio_init);
  if (configure) configure(&(struct aioinit){.aio_threads = 20, .aio_num = 64, .aio_idle_time = INT32_MAX});
}

/* Later the program may have emptied its environment. */
__attribute__((constructor)) static void Start(int count, char** arguments) {
  (void)count;
  const int error = errno;
  ResolveAll();
  if (Clock()) {
    has_key = pthread_key_create(&leaving, LeaveThread) == 0;
    InstallWakeHandler();
    KeepAioThreads();
    NowNs();
    if (Slot() >= 0) __atomic_store_n(&the_clock->slot[Slot()].go_read_ns, 0, __ATOMIC_SEQ_CST); /* It outlives exec. */
    ServeGo(arguments);
  }
  errno = error;
}

__attribute__((destructor)) static void Stop(void) { Leave(); }

int ProcessId(void) {
  if (!*process_id) *process_id = (int)KERNEL(SYS_getpid, 0);
  return *process_id;
}

static void TakeSlot(void) {
  const int error = errno;
  const int thread = (int)KERNEL(SYS_gettid, 0);
  int slot = csnake_find_slot(the_clock, thread);
  if (slot < 0) {
    slot = csnake_take_slot(the_clock, thread);
    const int64_t free_ns = RealNs(CLOCK_THREAD_CPUTIME_ID) - kFirstChargeMaxNs;
    if (slot >= 0 && free_ns > 0) __atomic_store_n(&the_clock->slot[slot].charged_ns, free_ns, __ATOMIC_RELAXED);
  }
  self = (Thread){.process = ProcessId(), .slot = slot, .read_ns = kUnknownNs};
  if (slot >= 0) {
    csnake_set_deadline(the_clock, slot, 0);
    __atomic_store_n(&the_clock->slot[slot].waits, 0, __ATOMIC_SEQ_CST); /* A signal handler may have called exec. */
    csnake_set_bit(the_clock->active, (uint32_t)slot);
  } else {
    Refuse(CSNAKE_HAS_TOO_MANY_WAITS, NULL);
  }
  enum { kKeysWithoutMalloc = 32 };
  if (has_key && leaving < kKeysWithoutMalloc) pthread_setspecific(leaving, &self);
  errno = error;
}

int Slot(void) {
  if (!Clock()) return -1;
  if (self.process != ProcessId()) TakeSlot();
  return self.slot;
}

int64_t NowNs(void) {
  const int slot = Slot();
  if (slot < 0) return csnake_advance(the_clock, 0);
  const int64_t real_ns = RealNs(CLOCK_MONOTONIC);
  const int64_t step_ns = self.read_ns == kUnknownNs ? kShortStepNs : real_ns - self.read_ns;
  self.read_ns = real_ns;
  self.estimated_ns += step_ns;
  if (step_ns < kShortStepNs && self.estimated_ns < kEstimateMaxNs)
    return csnake_charge(the_clock, slot, __atomic_load_n(&the_clock->slot[slot].charged_ns, __ATOMIC_RELAXED) + step_ns);
  self.estimated_ns = 0;
  return csnake_charge(the_clock, slot, RealNs(CLOCK_THREAD_CPUTIME_ID));
}

/* The next reading asks the kernel. Real time does not tell what a wait has cost, so the cost of many waits would
 * otherwise add up and be charged to whatever work the program times next. */
void NoteWaited(void) { self.read_ns = kUnknownNs; }

int64_t DeadlineNs(clockid_t clock, struct timespec end) {
  const int64_t end_ns = ToNs(end) - (BaseOf(clock) == CLOCK_REALTIME ? the_clock->wall_lead_ns : 0);
  return end_ns > 0 ? end_ns : 1;
}

int64_t LeadNs(void) { return Clock() ? NowNs() - RealNs(CLOCK_MONOTONIC) : 0; }

struct timespec SimulatedNow(clockid_t clock) {
  if (!Clock()) return FromNs(RealNs(clock));
  return FromNs(NowNs() + (BaseOf(clock) == CLOCK_REALTIME ? the_clock->wall_lead_ns : 0));
}

int clock_gettime(clockid_t clock, struct timespec* now) {
  if (clock == CSNAKE_CLOCK_UNSUPPORTED) Refuse(CSNAKE_HAS_OLD_RUNTIME, NULL);
  if (!Clock() || (clock != CSNAKE_CLOCK_SIMULATED && !IsSimulated(clock))) return ReadClock(clock, now);
  *now = IsSimulated(clock) ? SimulatedNow(clock) : (struct timespec){0, CSNAKE_CLOCK_SIMULATED};
  return 0;
}

int csnake_simulated_clock(clockid_t clock, struct timespec* now) { return clock_gettime(clock, now); }

static void CopyText(const char* text, char* room, size_t bytes) {
  for (size_t i = 0; text && text[i] && i + 1 < bytes; ++i) room[i] = text[i];
}

static void Tell(int reason, const char* detail, uint32_t port, int32_t process) {
  int32_t none = 0;
  if (!Clock() ||
      !__atomic_compare_exchange_n(&the_clock->refuser, &none, ProcessId(), 0, __ATOMIC_SEQ_CST, __ATOMIC_RELAXED))
    return;
  const int error = errno;
  KERNEL(SYS_readlinkat, AT_FDCWD, (long)"/proc/self/exe", (long)the_clock->refuser_program,
         sizeof the_clock->refuser_program - 1);
  CopyText(getenv(CSNAKE_ENV_PART), the_clock->refuser_part, sizeof the_clock->refuser_part);
  CopyText(detail, the_clock->refusal_detail, sizeof the_clock->refusal_detail);
  the_clock->refused_port = port;
  the_clock->refused_process = process;
  __atomic_store_n(&the_clock->refusal, reason, __ATOMIC_RELEASE);
  errno = error;
}

void Refuse(int reason, const char* detail) { Tell(reason, detail, 0, 0); }

void RefusePeer(const char* address, uint32_t port, int32_t process) {
  Tell(CSNAKE_TALKS_TO_OUTSIDE, address, port, process);
}

/* runtime/clocks/scale.c — the program's time, and how its lengths and deadlines become real ones.
 *
 *   the program's time = real time + (factor - 1) * (real monotonic time - epoch)
 *
 * All clocks have the same lead, so a step of the wall clock is not multiplied. Everything here may run before the
 * constructors, inside malloc and in a signal handler. */
#include <dlfcn.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "clocks.h"
#include "internal.h"

static const int64_t kNeverSeconds = 9000000000; /* Nanoseconds beyond it overflow. */
static const unsigned long kUsualSlackNs = 50000;

static int factor; /* 0 until the environment is read. */
static int64_t epoch_ns;
static int is_resolved;

void* Resolve(Next* next) {
  void* function = __atomic_load_n(&next->function, __ATOMIC_RELAXED);
  if (function) return function;
  if (next->version) function = dlvsym(RTLD_NEXT, next->name, next->version);
  if (!function) function = dlsym(RTLD_NEXT, next->name);
  __atomic_store_n(&next->function, function, __ATOMIC_RELAXED);
  return function;
}

static int ReadFactor(void) {
  const char* text = getenv(CSNAKE_ENV_CLOCKS);
  /* The supervisor has the environment of its program, and loads libraries when it is built with a sanitizer. */
  if (!text || strcmp(program_invocation_short_name, "csnake-supervisor") == 0) return 1;
  char* end = NULL;
  const long wanted = strtol(text, &end, 10);
  const long long epoch = *end == ':' ? strtoll(end + 1, &end, 10) : 0;
  if (*end || epoch <= 0 || epoch / kNsPerSecond >= kNeverSeconds || wanted < 1 || wanted > CSNAKE_CLOCK_FACTOR_MAX) {
    static const char kComplaint[] = "csnake: " CSNAKE_ENV_CLOCKS " is not factor:epoch, so this process ends.\n";
    (void)!write(STDERR_FILENO, kComplaint, sizeof kComplaint - 1);
    _exit(70);
  }
  __atomic_store_n(&epoch_ns, epoch, __ATOMIC_RELAXED);
  return (int)wanted;
}

int Factor(void) {
  int known = __atomic_load_n(&factor, __ATOMIC_ACQUIRE);
  if (known) return known;
  if (!environ) return 1; /* A sanitizer starts before the C library. */
  known = ReadFactor();
  __atomic_store_n(&factor, known, __ATOMIC_RELEASE);
  return known;
}

extern Next __start_csnake_next[] __attribute__((visibility("hidden")));
extern Next __stop_csnake_next[] __attribute__((visibility("hidden")));

/* Later the program may have emptied its environment, and dlsym is not safe in a signal handler. */
__attribute__((constructor)) static void Start(void) {
  const int error = errno;
  for (Next* next = __start_csnake_next; next < __stop_csnake_next; ++next) Resolve(next);
  __atomic_store_n(&is_resolved, 1, __ATOMIC_RELEASE);
  /* The kernel lets each wait end so much later, which the program would see multiplied. */
  if (Factor() > 1) prctl(PR_SET_TIMERSLACK, kUsualSlackNs / (unsigned long)Factor());
  errno = error;
}

static int64_t ToNs(struct timespec time) { return time.tv_sec * kNsPerSecond + time.tv_nsec; }

static struct timespec FromNs(int64_t ns) { return (struct timespec){ns / kNsPerSecond, ns % kNsPerSecond}; }

/* An allocator reads the clock before the constructor has run, even inside dlsym, which must not be entered twice. */
int ReadClock(clockid_t clock, struct timespec* now) {
  return __atomic_load_n(&is_resolved, __ATOMIC_ACQUIRE) ? NEXT(clock_gettime)(clock, now)
                                                         : AskKernelForTime(clock, now);
}

int64_t RealNs(clockid_t clock) {
  struct timespec now = {0, 0};
  ReadClock(clock, &now);
  return ToNs(now);
}

static int64_t LeadAt(int64_t monotonic_ns) {
  const int gain = Factor() - 1;
  return gain * (monotonic_ns - __atomic_load_n(&epoch_ns, __ATOMIC_RELAXED));
}

int64_t LeadNs(void) { return LeadAt(RealNs(CLOCK_MONOTONIC)); }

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

int IsFast(clockid_t clock) { return BaseOf(clock) == CLOCK_REALTIME || BaseOf(clock) == CLOCK_MONOTONIC; }

struct timespec FastNow(clockid_t clock) {
  const int64_t monotonic = RealNs(CLOCK_MONOTONIC);
  return FromNs((BaseOf(clock) == CLOCK_REALTIME ? RealNs(CLOCK_REALTIME) : monotonic) + LeadAt(monotonic));
}

static int CanScale(const struct timespec* time) {
  return time && time->tv_sec >= 0 && time->tv_sec < kNeverSeconds && time->tv_nsec >= 0 &&
         time->tv_nsec < kNsPerSecond;
}

static int64_t DivideUp(int64_t number, int64_t by) { return number / by + (number % by > 0); }

const struct timespec* RealLength(const struct timespec* length, struct timespec* real) {
  if (!CanScale(length)) return length;
  *real = FromNs(DivideUp(ToNs(*length), Factor()));
  return real;
}

/* A condition variable or a timer does not tell its clock, but the deadline does: the two clocks are decades apart. A
 * deadline that is nearer to the other clock is decades in the past or the future, and stays so. */
const struct timespec* RealDeadline(const struct timespec* deadline, struct timespec* real) {
  if (!CanScale(deadline)) return deadline;
  const int64_t monotonic = RealNs(CLOCK_MONOTONIC); /* First, so that the lead is never too large for `wall`. */
  const int64_t wall = RealNs(CLOCK_REALTIME);
  const int64_t end = ToNs(*deadline) - LeadAt(monotonic);
  const int64_t now = llabs(end - wall) < llabs(end - monotonic) ? wall : monotonic;
  const int64_t real_end = now + DivideUp(end - now, Factor());
  *real = FromNs(real_end > 0 ? real_end : 1); /* 0 would stop a timer. */
  return real;
}

const struct timeval* RealTimeval(const struct timeval* length, struct timeval* real) {
  if (!length || length->tv_sec < 0 || length->tv_sec >= kNeverSeconds || length->tv_usec < 0 ||
      length->tv_usec >= kUsPerSecond)
    return length;
  const int64_t us = DivideUp(length->tv_sec * kUsPerSecond + length->tv_usec, Factor());
  *real = (struct timeval){us / kUsPerSecond, us % kUsPerSecond};
  return real;
}

void ToFastLength(struct timespec* length) {
  if (CanScale(length) && length->tv_sec < kNeverSeconds / Factor()) *length = FromNs(ToNs(*length) * Factor());
}

void ToFastTimeval(struct timeval* length) {
  if (!length) return;
  struct timespec exact = {length->tv_sec, length->tv_usec * kNsPerUs};
  ToFastLength(&exact);
  *length = (struct timeval){exact.tv_sec, exact.tv_nsec / kNsPerUs};
}

struct timespec FastRest(struct timespec real_rest, struct timespec whole) {
  if (!CanScale(&whole)) return real_rest;
  ToFastLength(&real_rest);
  return CanScale(&real_rest) && ToNs(real_rest) < ToNs(whole) ? real_rest : whole;
}

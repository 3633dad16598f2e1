/* runner/intercept/clocks/scale.c — the program's time, and how its lengths and deadlines become real ones.
 *
 *   the program's time = real time + (factor - 1) * (real monotonic time - epoch)
 *
 * All clocks have the same lead, so a step of the wall clock is not multiplied. Everything here may run before the
 * constructors, inside malloc and in a signal handler. */
#include <errno.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "instrument/hooks/clocks/clocks.h"
#include "scale.h"

static const unsigned long kUsualSlackNs = 50000;

static int factor; /* 0 until the environment is read. */
static int64_t epoch_ns;

static int ReadFactor(void) {
  const char* text = getenv(CSNAKE_ENV_CLOCKS);
  if (!text || IsSupervisor()) return 1;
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

/* Later the program may have emptied its environment, and dlsym is not safe in a signal handler. */
__attribute__((constructor)) static void Start(void) {
  const int error = errno;
  ResolveAll();
  /* The kernel lets each wait end so much later, which the program would see multiplied. */
  if (Factor() > 1) prctl(PR_SET_TIMERSLACK, kUsualSlackNs / (unsigned long)Factor());
  errno = error;
}

static int64_t LeadAt(int64_t monotonic_ns) {
  const int gain = Factor() - 1;
  return gain * (monotonic_ns - __atomic_load_n(&epoch_ns, __ATOMIC_RELAXED));
}

int64_t LeadNs(void) { return LeadAt(RealNs(CLOCK_MONOTONIC)); }

struct timespec FastNow(clockid_t clock) {
  const int64_t monotonic = RealNs(CLOCK_MONOTONIC);
  return FromNs((BaseOf(clock) == CLOCK_REALTIME ? RealNs(CLOCK_REALTIME) : monotonic) + LeadAt(monotonic));
}

static int64_t DivideUp(int64_t number, int64_t by) { return number / by + (number % by > 0); }

const struct timespec* RealLength(const struct timespec* length, struct timespec* real) {
  if (!IsTime(length)) return length;
  *real = FromNs(DivideUp(ToNs(*length), Factor()));
  return real;
}

/* A condition variable or a timer does not tell its clock, but the deadline does: the two clocks are decades apart. A
 * deadline that is nearer to the other clock is decades in the past or the future, and stays so. */
const struct timespec* RealDeadline(const struct timespec* deadline, struct timespec* real) {
  if (!IsTime(deadline)) return deadline;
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
  if (IsTime(length) && length->tv_sec < kNeverSeconds / Factor()) *length = FromNs(ToNs(*length) * Factor());
}

void ToFastTimeval(struct timeval* length) {
  if (!length) return;
  struct timespec exact = {length->tv_sec, length->tv_usec * kNsPerUs};
  ToFastLength(&exact);
  *length = (struct timeval){exact.tv_sec, exact.tv_nsec / kNsPerUs};
}

struct timespec FastRest(struct timespec real_rest, struct timespec whole) {
  if (!IsTime(&whole)) return real_rest;
  ToFastLength(&real_rest);
  return IsTime(&real_rest) && ToNs(real_rest) < ToNs(whole) ? real_rest : whole;
}

long CallWithLength(long number, Argument* a, int place) {
  struct timespec real;
  a[place].time = RealLength(a[place].time, &real);
  return Call(number, a);
}

long CallWithDeadline(long number, Argument* a, int place) {
  struct timespec real;
  a[place].time = RealDeadline(a[place].time, &real);
  return Call(number, a);
}

long CallWithRest(long number, Argument* a, int place) {
  struct timespec* const length = a[place].pointer;
  struct timespec real;
  if (RealLength(length, &real) != &real) return Call(number, a);
  a[place].pointer = &real;
  const long result = Call(number, a);
  *length = FastRest(real, *length);
  return result;
}

long CallOther(long number, Argument* a) { return Call(number, a); }

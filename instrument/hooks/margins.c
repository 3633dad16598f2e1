/* instrument/hooks/margins.c — how near time-outs and limits come to firing: from margin_hooks.h into margin_table.h. */
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "internal.h"
#include "margin_table.h"

enum { kProbes = 32, kNotes = 8, kHalf = 32 };
/* An operand of this size or more stands for "never". Unix time in nanoseconds is below it. */
static const double kNever = 4e18;
static const double kNsPerSecond = 1e9;
static const double kNsPerUs = 1e3;

static const csnake_u64 kNoLook = 0;

struct csnake_margin* csnake_margins;
const csnake_u64* csnake_look = &kNoLook;
__thread unsigned csnake_notes __attribute__((tls_model("initial-exec")));
__thread unsigned csnake_waits __attribute__((tls_model("initial-exec")));

/* The newest comparisons of predicates. */
static __thread struct {
  uint64_t comparison;
  float distance;
  int outcome;
} notes[kNotes];

static __thread struct {
  double begin_ns;
  double length_ns;    /* Negative: it has no end. */
  float noted_left_ns; /* These two are of the last wait that was noted for callers. */
  float noted_length_ns;
} timed;

static void Follow(struct csnake_margin* table) {
  uint64_t none = 0;
  CSNAKE_STORE(table[0].key, UINT64_MAX);
  __atomic_compare_exchange_n(&table[0].site, &none, 1, 0, __ATOMIC_RELAXED, __ATOMIC_RELAXED);
  csnake_margins = table;
  csnake_look = &table[0].site;
}

void csnake_margins_open(const char* directory) {
  const size_t bytes = CSNAKE_MARGIN_SLOTS * sizeof(struct csnake_margin);
  char name[CSNAKE_PATH_BYTES];
  snprintf(name, sizeof name, "%s/" CSNAKE_MARGINS_FILE, directory);
  const int fd = csnake_open(name, O_RDWR, 0);
  if (fd < 0) return;
  struct stat file;
  void* table = NULL;
  errno = EPROTO;
  if (csnake_stat(fd, &file) == 0 && (size_t)file.st_size == bytes)
    table = csnake_map(NULL, bytes, MAP_SHARED, fd, 0);
  if (!table)
    csnake_complain("cannot map the table of margins in", directory, "this process measures no margins");
  else
    Follow(table);
  csnake_close(fd);
}

/* --- the table --- */

/* Floats that are not negative have the order of their bits. */
static uint32_t BitsOf(float distance) {
  const union {
    float distance;
    uint32_t bits;
  } both = {distance};
  return both.bits;
}

/* NULL when the table is full around its place: the site then has no margin. */
static struct csnake_margin* SlotOf(uint64_t key) {
  for (uint64_t probe = 0; probe < kProbes; ++probe) {
    struct csnake_margin* slot = &csnake_margins[((key >> kHalf) + probe) % CSNAKE_MARGIN_SLOTS];
    uint64_t found = CSNAKE_LOAD(slot->key);
    if (!found && __atomic_compare_exchange_n(&slot->key, &found, key, 0, __ATOMIC_RELAXED, __ATOMIC_RELAXED))
      return slot;
    if (found == key) return slot;
  }
  return NULL;
}

static __attribute__((noinline)) void Widen(uint64_t site, uint64_t key, int outcome, float least, float most) {
  struct csnake_margin* slot = SlotOf(key);
  if (!slot) return;
  for (uint64_t known = CSNAKE_LOAD(slot->range[outcome]);;) {
    const uint64_t high = known >> kHalf > ~BitsOf(least) ? known >> kHalf : ~BitsOf(least);
    const uint64_t low = (uint32_t)known > BitsOf(most) ? (uint32_t)known : BitsOf(most);
    const uint64_t wider = high << kHalf | low;
    if (wider == known) return;
    CSNAKE_STORE(slot->site, site);
    if (__atomic_compare_exchange_n(&slot->range[outcome], &known, wider, 1, __ATOMIC_RELEASE, __ATOMIC_RELAXED))
      return;
  }
}

static uint64_t KeyOf(uint64_t site, uint64_t comparison) {
  return (site ^ comparison) & ~(uint64_t)CSNAKE_MARGIN_WAIT;
}

/* Whether the table has this distance already, as it has most of them. */
static inline int IsKnown(uint64_t key, int outcome, float distance) {
  const struct csnake_margin* slot = &csnake_margins[(key >> kHalf) % CSNAKE_MARGIN_SLOTS];
  const uint64_t known = CSNAKE_LOAD(slot->range[outcome]);
  return CSNAKE_LOAD(slot->key) == key && BitsOf(distance) <= (uint32_t)known && ~BitsOf(distance) <= known >> kHalf;
}

/* --- the lowered limit --- */

static __thread int reached_lowered;

static inline void CompareWithLowered(uint64_t key, float distance) {
  const csnake_page_lowered* lowered = &csnake_the_page()->lowered;
  if (__builtin_expect(CSNAKE_LOAD(lowered->comparison) == key, 0)) reached_lowered = distance <= lowered->headroom;
}

int csnake_reached_lowered(int outcome) {
  return reached_lowered && csnake_the_page()->lowered.outcome == (uint32_t)outcome;
}

void csnake_forget_lowered(void) { reached_lowered = 0; }

/* --- comparisons --- */

/* Threads may overwrite each other's counts, which only lets a few more be measured. */
void csnake_spend(csnake_quota* quota) {
  const uint64_t look = CSNAKE_LOAD(*csnake_look);
  const unsigned count = CSNAKE_LOAD(quota->counted_in) == look ? CSNAKE_LOAD(quota->count) + 1 : 1;
  CSNAKE_STORE(quota->counted_in, look);
  CSNAKE_STORE(quota->count, count);
  if (count >= CSNAKE_MARGIN_QUOTA) CSNAKE_STORE(quota->spent_in, look);
}

/* False for infinities and NaN too, and it raises no floating-point exception. */
static int IsFinite(double operand) { return __builtin_isless(__builtin_fabs(operand), kNever); }

/* A limit that is the greatest number of its type is switched off. */
static int IsGreatest(double operand) { return operand == INT32_MAX || operand == UINT32_MAX; }

void csnake_compared(csnake_u64 site, csnake_u64 comparison, int outcome, double left, double right) {
  if (!IsFinite(left) || !IsFinite(right)) return;
  const float distance = (float)__builtin_fabs(left - right);
  const uint64_t key = KeyOf(site, comparison);
  CompareWithLowered(key, distance);
  if (IsKnown(key, outcome, distance) || IsGreatest(left) || IsGreatest(right)) return;
  Widen(site, key, outcome, distance, distance);
}

void csnake_compared_for_callers(csnake_u64 comparison, int outcome, double left, double right) {
  if (!IsFinite(left) || !IsFinite(right) || IsGreatest(left) || IsGreatest(right)) return;
  const unsigned at = csnake_notes++ % kNotes;
  notes[at].comparison = comparison;
  notes[at].distance = (float)__builtin_fabs(left - right);
  notes[at].outcome = outcome;
}

/* The first of the notes since `since` that is still there. */
static unsigned FirstKept(unsigned since) { return csnake_notes - since > kNotes ? csnake_notes - kNotes : since; }

void csnake_take_notes(csnake_u64 site, unsigned since, int flipped) {
  for (unsigned note = FirstKept(since); note != csnake_notes; ++note) {
    const uint64_t key = KeyOf(site, notes[note % kNotes].comparison);
    const int outcome = notes[note % kNotes].outcome ^ flipped;
    const float distance = notes[note % kNotes].distance;
    CompareWithLowered(key, distance);
    if (!IsKnown(key, outcome, distance)) Widen(site, key, outcome, distance, distance);
  }
}

void csnake_flip_notes(unsigned since) {
  for (unsigned note = FirstKept(since); note != csnake_notes; ++note) notes[note % kNotes].outcome ^= 1;
}

/* --- timed waits --- */

static double NsOf(const struct timespec* time) { return (double)time->tv_sec * kNsPerSecond + (double)time->tv_nsec; }

/* The clock as the program sees it, because the program's lengths are measured by it. */
static double Now(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return NsOf(&now);
}

void csnake_wait_for(double length_ns) {
  timed.begin_ns = Now(CLOCK_MONOTONIC);
  timed.length_ns = IsFinite(length_ns) ? length_ns : -1;
}

/* A call does not tell which clock its point belongs to. The two clocks are decades apart, so it is the nearer one. */
void csnake_wait_until(double point_ns) {
  csnake_wait_for(-1);
  if (!IsFinite(point_ns)) return;
  const double steady = point_ns - timed.begin_ns;
  const double real = point_ns - Now(CLOCK_REALTIME);
  const double length_ns = __builtin_fabs(steady) < __builtin_fabs(real) ? steady : real;
  timed.length_ns = length_ns > 0 ? length_ns : 0;
}

void csnake_wait_timespec(int is_point, const void* time) {
  if (time && is_point)
    csnake_wait_until(NsOf(time));
  else
    csnake_wait_for(time ? NsOf(time) : -1);
}

void csnake_wait_timeval(const void* time) {
  const struct timeval* length = time;
  csnake_wait_for(length ? (double)length->tv_sec * kNsPerSecond + (double)length->tv_usec * kNsPerUs : -1);
}

void csnake_waited(csnake_u64 site) {
  if (timed.length_ns < 0) return;
  const double left_ns = timed.length_ns - (Now(CLOCK_MONOTONIC) - timed.begin_ns);
  const float left = left_ns > 0 ? (float)left_ns : 0;
  const float length = timed.length_ns > 0 ? (float)timed.length_ns : 0;
  if (site) {
    Widen(site, site | CSNAKE_MARGIN_WAIT, 0, left, length);
    return;
  }
  timed.noted_left_ns = left;
  timed.noted_length_ns = length;
  ++csnake_waits;
}

void csnake_waited_in_call(csnake_u64 site) {
  Widen(site, site | CSNAKE_MARGIN_WAIT, 0, timed.noted_left_ns, timed.noted_length_ns);
}

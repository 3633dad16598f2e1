/* runtime/activity/count.c — finds the page, counts in it, and sleeps off costs. Everything here may run before the
 * constructor, inside malloc and in a signal handler. */
#include "runtime/activity/count.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define KERNEL(number, ...) Call(number, (Argument[kArguments]){__VA_ARGS__})

static const int64_t kLeastSleepNs = 500000;  /* A shorter one would mostly be the time to wake up. */
static const int64_t kMostCreditNs = 5000000; /* For a sleep that lasted too long. */
static const int64_t kSliceNs = 200000000;    /* A sleeper sees so soon that its cost was taken away. */
static const int64_t kStallSliceNs = 20000000;

static struct csnake_activity* page;
static char folder[PATH_MAX];
static __thread int64_t debt_ns __attribute__((tls_model("initial-exec")));

static void CountProcess(void) {
  const int64_t own = getpid();
  if (__atomic_exchange_n(&page->newest_process, own, __ATOMIC_RELAXED) != own) Count(CSNAKE_PROCESS, 1);
}

static struct csnake_activity* Map(const char* path) {
  const long file = KERNEL(SYS_openat, {AT_FDCWD}, {(long)path}, {O_RDWR | O_CLOEXEC});
  if (file < 0) return NULL;
  Argument mapped = {-1};
  if (KERNEL(SYS_lseek, {file}, {0}, {SEEK_END}) == (long)sizeof *page)
    mapped.number = KERNEL(SYS_mmap, {0}, {sizeof *page}, {PROT_READ | PROT_WRITE}, {MAP_SHARED}, {file});
  KERNEL(SYS_close, {file});
  return mapped.number == -1 ? NULL : mapped.pointer;
}

/* Later the program may have emptied its environment. */
__attribute__((constructor)) static void Start(void) {
  const int error = errno;
  ResolveAll();
  const char* const path = getenv(CSNAKE_ENV_ACTIVITY);
  const char* const name = path && strlen(path) < sizeof folder && !IsSupervisor() ? strrchr(path, '/') : NULL;
  if (name) page = Map(path);
  if (name && page) {
    for (size_t i = 0; path + i <= name; ++i) folder[i] = path[i];
    pthread_atfork(NULL, NULL, CountProcess);
    CountProcess();
  }
  errno = error;
}

const char* Folder(void) { return folder; }

int HasCost(int activity) { return page && __atomic_load_n(&page->each_ns[activity], __ATOMIC_RELAXED) > 0; }

int IsStalled(void) { return page && __atomic_load_n(&page->is_stalled, __ATOMIC_RELAXED); }

/* The program's own clock, which may be simulated. */
static int64_t Now(void) {
  struct timespec now = {0, 0};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return ToNs(now);
}

/* A thread sleeps, as it would for a slower device, and so takes no processor from others. Its call has been made, so
 * a cancellation must not take the result away. */
static void SleepUntil(int activity, int64_t end_ns) {
  int cancels = 0;
  pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &cancels);
  for (int64_t now_ns = Now(); now_ns < end_ns && HasCost(activity); now_ns = Now()) {
    const struct timespec until = FromNs(end_ns - now_ns < kSliceNs ? end_ns : now_ns + kSliceNs);
    clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, NULL);
  }
  pthread_setcancelstate(cancels, NULL);
}

/* All processes of a server share one disk, and wait for what was given to it before. */
static void AwaitDisk(int activity, int64_t length_ns) {
  const int64_t now_ns = Now();
  int64_t free_ns = __atomic_load_n(&page->disk_free_ns, __ATOMIC_RELAXED), end_ns = 0;
  do end_ns = (free_ns > now_ns - kLeastSleepNs ? free_ns : now_ns - kLeastSleepNs) + length_ns;
  while (!__atomic_compare_exchange_n(&page->disk_free_ns, &free_ns, end_ns, 1, __ATOMIC_RELAXED, __ATOMIC_RELAXED));
  if (end_ns - now_ns >= kLeastSleepNs) SleepUntil(activity, end_ns);
}

/* No sleep is as short as the cost of one call may be, so costs add up to a debt. */
static void PayCall(int activity, int64_t length_ns) {
  debt_ns += length_ns;
  if (debt_ns < kLeastSleepNs) return;
  const int64_t end_ns = Now() + debt_ns;
  SleepUntil(activity, end_ns);
  const int64_t late_ns = Now() - end_ns;
  debt_ns = late_ns < 0 ? 0 : late_ns < kMostCreditNs ? -late_ns : -kMostCreditNs;
}

static void AwaitEndOfStall(void) {
  const struct timespec slice = FromNs(kStallSliceNs);
  const int error = errno;
  int cancels = 0;
  __atomic_fetch_add(&page->stalled, 1, __ATOMIC_RELAXED);
  pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &cancels);
  while (IsStalled()) clock_nanosleep(CLOCK_MONOTONIC, 0, &slice, NULL);
  pthread_setcancelstate(cancels, NULL);
  errno = error;
}

void Count(int activity, size_t amount) {
  if (!page || amount == 0) return;
  if (activity <= CSNAKE_SYNC && IsStalled()) AwaitEndOfStall();
  __atomic_fetch_add(&page->count[activity], amount, __ATOMIC_RELAXED);
  const int64_t each_ns = activity < CSNAKE_CONNECT ? __atomic_load_n(&page->each_ns[activity], __ATOMIC_RELAXED) : 0;
  if (each_ns <= 0) return;
  const int error = errno;
  __atomic_fetch_add(&page->paid, 1, __ATOMIC_RELAXED);
  const double length_ns = (double)each_ns * (double)amount;
  if (activity <= CSNAKE_WRITE)
    AwaitDisk(activity, (int64_t)(length_ns / CSNAKE_ACTIVITY_BYTES));
  else
    PayCall(activity, (int64_t)length_ns);
  errno = error;
}

void CountMessages(size_t calls, size_t bytes) {
  if (page) __atomic_fetch_add(&page->socket_bytes, bytes, __ATOMIC_RELAXED);
  Count(CSNAKE_MESSAGE, calls);
}

/* The server's output is no file. The files of /proc and /sys have no blocks. */
int CountMoved(int file, int activity, ssize_t bytes) {
  if (!page || bytes <= 0) return 0;
  const int error = errno;
  struct stat status = {0};
  KERNEL(SYS_fstat, {file}, {(long)&status});
  errno = error;
  if (S_ISSOCK(status.st_mode)) CountMessages(1, (size_t)bytes);
  if (!S_ISREG(status.st_mode) || (status.st_blocks == 0 && activity == CSNAKE_READ)) return S_ISSOCK(status.st_mode);
  const long flags = activity == CSNAKE_WRITE ? KERNEL(SYS_fcntl, {file}, {F_GETFL}) : 0;
  errno = error;
  Count(activity == CSNAKE_READ ? CSNAKE_READ : CSNAKE_WRITE, (size_t)bytes);
  if (activity == CSNAKE_SYNC || (flags > 0 && flags & O_DSYNC)) Count(CSNAKE_SYNC, 1);
  return 0;
}

ssize_t Moved(int file, int activity, ssize_t bytes) {
  CountMoved(file, activity, bytes);
  return bytes;
}

/* runner/intercept/activity/count.c — finds the page, counts in it, and sleeps off costs. Everything here may run before the
 * constructor, inside malloc and in a signal handler. */
#include "runner/intercept/activity/count.h"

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

static const int64_t kMostCreditNs = 5000000; /* For a sleep that lasted too long. */
static const int64_t kSliceNs = 200000000;    /* A sleeper sees so soon that its cost was taken away. */

static struct csnake_activity* page;
static char folder[PATH_MAX];
static __thread int64_t debt_ns __attribute__((tls_model("initial-exec")));

static void CountProcess(void) {
  const int64_t own = getpid();
  if (__atomic_exchange_n(&page->newest_process, own, __ATOMIC_RELAXED) != own) Count(CSNAKE_PROCESS);
}

static struct csnake_activity* Map(const char* path) {
  const long file = KERNEL(SYS_openat, AT_FDCWD, (long)path, O_RDWR | O_CLOEXEC);
  if (file < 0) return NULL;
  Argument mapped = {-1};
  if (KERNEL(SYS_lseek, file, 0, SEEK_END) == (long)sizeof *page)
    mapped.number = KERNEL(SYS_mmap, 0, sizeof *page, PROT_READ | PROT_WRITE, MAP_SHARED, file);
  KERNEL(SYS_close, file);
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

static int64_t CostOf(int activity) { return __atomic_load_n(&page->each_ns[activity], __ATOMIC_RELAXED); }

int HasCost(int activity) { return page && CostOf(activity) > 0; }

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

/* No sleep is as short as the cost of one call may be, so costs add up to a debt. */
static void PayCall(int activity, int64_t length_ns) {
  debt_ns += length_ns;
  if (debt_ns < kCsnakeLeastWaitNs) return;
  const int64_t end_ns = Now() + debt_ns;
  SleepUntil(activity, end_ns);
  const int64_t late_ns = Now() - end_ns;
  debt_ns = late_ns < 0 ? 0 : late_ns < kMostCreditNs ? -late_ns : -kMostCreditNs;
}

/* Returns the cost of the activity. A call that the page cache serves has met the slow disk too. */
static int64_t Add(int activity, size_t amount) {
  __atomic_fetch_add(&page->count[activity], amount, __ATOMIC_RELAXED);
  const int64_t each_ns = activity < CSNAKE_CONNECT ? CostOf(activity) : 0;
  if (each_ns > 0) __atomic_fetch_add(&page->paid, 1, __ATOMIC_RELAXED);
  return each_ns;
}

static void CountCalls(int activity, size_t calls) {
  const int error = errno;
  const int64_t each_ns = page ? Add(activity, calls) : 0;
  if (each_ns > 0) PayCall(activity, each_ns * (int64_t)calls);
  errno = error;
}

void Count(int activity) { CountCalls(activity, 1); }

void CountMessages(int direction, size_t calls, size_t bytes) {
  if (page) __atomic_fetch_add(&page->socket_bytes[direction], bytes, __ATOMIC_RELAXED);
  CountCalls(CSNAKE_MESSAGE, calls);
}

static struct stat StatusOf(int file) {
  struct stat status = {0};
  KERNEL(SYS_fstat, file, (long)&status);
  return status;
}

void Synced(int file) {
  const int error = errno;
  if (file != kMapping && HasCost(CSNAKE_WRITE))
    SleepUntil(CSNAKE_WRITE, csnake_disk_sync(&page->disk, file == kAllFiles ? 0 : StatusOf(file).st_ino, Now()));
  errno = error;
  Count(CSNAKE_SYNC);
}

static void UseDisk(int file, const struct stat* status, int activity, struct csnake_disk_range range, int64_t beyond) {
  const long flags = KERNEL(SYS_fcntl, file, F_GETFL);
  if (range.offset < 0) range.offset = KERNEL(SYS_lseek, file, 0, SEEK_CUR) + beyond - range.bytes;
  if (range.offset < 0) range.offset = 0;
  range.file = status->st_ino;
  range.file_bytes = status->st_size;
  range.is_direct = flags > 0 && flags & O_DIRECT;
  const int kind = activity == CSNAKE_READ ? CSNAKE_READ : CSNAKE_WRITE;
  const int64_t each_ns = Add(kind, (size_t)range.bytes), now_ns = each_ns > 0 ? Now() : 0;
  const int64_t end_ns = kind == CSNAKE_READ
                             ? csnake_disk_read(&page->disk, range, each_ns, now_ns)
                             : csnake_disk_write(&page->disk, range, CostOf(CSNAKE_READ), each_ns, now_ns);
  if (end_ns > now_ns) SleepUntil(kind, end_ns);
  if (activity == CSNAKE_SYNC || (kind == CSNAKE_WRITE && flags > 0 && flags & O_DSYNC)) Synced(file);
}

/* The server's output is no file. The files of /proc and /sys have no blocks. */
static int CountMoved(int file, int activity, struct csnake_disk_range range, int64_t beyond) {
  if (!page || range.bytes <= 0) return 0;
  const int error = errno;
  const struct stat status = StatusOf(file);
  if (S_ISSOCK(status.st_mode))
    CountMessages(activity == CSNAKE_READ ? CSNAKE_READ : CSNAKE_WRITE, 1, (size_t)range.bytes);
  if (S_ISREG(status.st_mode) && (status.st_blocks > 0 || activity != CSNAKE_READ))
    UseDisk(file, &status, activity, range, beyond);
  errno = error;
  return S_ISSOCK(status.st_mode);
}

ssize_t Moved(int file, int activity, ssize_t bytes, int64_t offset) {
  CountMoved(file, activity, (struct csnake_disk_range){.offset = offset, .bytes = bytes}, 0);
  return bytes;
}

int Streamed(int file, int activity, size_t bytes, int64_t beyond) {
  return CountMoved(file, activity, (struct csnake_disk_range){.offset = kOwnOffset, .bytes = (int64_t)bytes}, beyond);
}

/* instrument/hooks/sandbox.c — how the runtime learns of seccomp filters (system.h).
 *
 * Of those that the program installs it sees the code. It notes them beside the spools, for programs that are started
 * under them. Those of csnake itself or of a whole container are taken to allow the runtime's calls. Under any other
 * filter a process records nothing, because no call is safe. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>

#include "internal.h"

static long installed; /* How many filters the kernel counts for this process. */

static void NameNote(char* name, const char* directory, long pid, long filters) {
  snprintf(name, CSNAKE_PATH_BYTES, "%s/" CSNAKE_FILTERS_FILE "-%ld-%ld", directory, pid, filters);
}

/* --- filters from before the start --- */

/* Whether `pid` has noted as many filters as this process has. They are obeyed then. */
static int ObeyNote(const char* directory, long pid) {
  char name[CSNAKE_PATH_BYTES];
  NameNote(name, directory, pid, installed);
  const int fd = csnake_open(name, O_RDONLY, 0);
  if (fd < 0) return 0;
  static struct sock_filter code[BPF_MAXINSNS];
  struct sock_filter head;
  int known = 0;
  for (long size = 0; (size = csnake_read(fd, &head, sizeof head)) != 0; known = 1) {
    const size_t bytes = size == sizeof head ? head.k * sizeof *code : 0;
    if (!bytes || bytes > sizeof code || csnake_read(fd, code, bytes) != (long)bytes) {
      known = 0;
      break;
    }
    csnake_obey(code, head.k);
  }
  csnake_close(fd);
  return known;
}

static int AreKnown(const char* directory, csnake_process process) {
  const char* choice = getenv(CSNAKE_ENV_SANDBOX);
  csnake_process first;
  if ((choice && strcmp(choice, "trust") == 0) || (csnake_look_at(1, &first) && first.filters >= installed)) return 1;
  for (int i = 0; i < CSNAKE_ANCESTORS_MAX; ++i) {
    if (process.is_supervisor) return process.filters >= installed;
    if (directory && ObeyNote(directory, process.pid)) return 1;
    if (!process.parent || !csnake_look_at(process.parent, &process)) break;
  }
  return 0;
}

int csnake_find_sandbox(const char* directory) {
  csnake_process self;
  if (!csnake_look_at(0, &self) || self.filters <= installed) return 1;
  installed = self.filters;
  if (AreKnown(directory, self)) return 1;
  if (directory) csnake_count_unrecorded(directory);
  csnake_obey(NULL, 0);
  return 0;
}

void csnake_count_unrecorded(const char* directory) {
  char name[CSNAKE_PATH_BYTES];
  snprintf(name, sizeof name, "%s/" CSNAKE_UNRECORDED_FILE, directory);
  const int fd = csnake_open(name, O_RDONLY | O_NONBLOCK, 0);
  if (fd < 0) return;
  char token = 0;
  csnake_read(fd, &token, 1);
  csnake_close(fd);
}

/* --- filters that the program installs --- */

typedef struct Restriction {
  int is_strict;
  int stops_counter; /* The processor's time stamp counter, which the clock reads. */
  const struct sock_fprog* filter;
  unsigned long flags;
} Restriction;

/* Libraries find out what the kernel can do by calls without a filter, or with flags for the strict mode. */
static Restriction RestrictionOf(long number, const long* a) {
  Restriction wanted = {0};
  const int by_prctl = number == SYS_prctl && (int)a[0] == PR_SET_SECCOMP;
  const int by_seccomp = number == SYS_seccomp;
  if (by_seccomp) wanted.flags = (unsigned)a[1];
  wanted.is_strict = (by_prctl && (int)a[1] == SECCOMP_MODE_STRICT) ||
                     (by_seccomp && (unsigned)a[0] == SECCOMP_SET_MODE_STRICT && !wanted.flags);
  wanted.stops_counter =
      wanted.is_strict || (number == SYS_prctl && (int)a[0] == PR_SET_TSC && (int)a[1] == PR_TSC_SIGSEGV);
  if ((by_prctl && (int)a[1] == SECCOMP_MODE_FILTER) || (by_seccomp && (unsigned)a[0] == SECCOMP_SET_MODE_FILTER))
    wanted.filter = (const struct sock_fprog*)a[2]; /* NOLINT(performance-no-int-to-ptr): so the kernel takes it. */
  return wanted;
}

/* Before the filter is installed, which may forbid files. If that fails, no process has the number in the name. */
static void WriteNote(const struct sock_fprog* filter) {
  size_t length = 0;
  const struct sock_filter* before = csnake_filters(&length);
  const char* directory = csnake_spool_directory();
  csnake_process self;
  if (!before || !directory || !csnake_look_at(0, &self)) return;
  char name[CSNAKE_PATH_BYTES];
  NameNote(name, directory, self.pid, CSNAKE_LOAD(installed) + 1);
  const int fd = csnake_open(name, O_WRONLY | O_CREAT | O_TRUNC, 0644);
  if (fd < 0) return;
  const struct sock_filter head = {.k = filter->len};
  if (csnake_write(fd, &head, sizeof head) || csnake_write(fd, filter->filter, filter->len * sizeof head) ||
      csnake_write(fd, before, length * sizeof head))
    csnake_unlink(name);
  csnake_close(fd);
}

long csnake_enter_sandbox(long number, const long* arguments, long (*forward)(long, const long*)) {
  const Restriction wanted = RestrictionOf(number, arguments);
  if (!wanted.stops_counter && !wanted.filter) return forward(number, arguments);
  const int error = errno;
  if (wanted.is_strict || wanted.filter) csnake_spool_reserve();
  if (wanted.filter) WriteNote(wanted.filter);
  errno = error;
  csnake_use_coarse_clock(1);
  csnake_hold_calls((wanted.flags & SECCOMP_FILTER_FLAG_TSYNC) != 0);
  const long result = forward(number, arguments);
  const int done = result == 0 || (result > 0 && wanted.flags & SECCOMP_FILTER_FLAG_NEW_LISTENER);
  if (done && wanted.is_strict) csnake_obey(NULL, 0);
  if (done && wanted.filter) {
    csnake_obey(wanted.filter->filter, wanted.filter->len);
    __atomic_fetch_add(&installed, 1, __ATOMIC_RELAXED);
  }
  csnake_release_calls();
  if (!done || (!wanted.stops_counter && csnake_may_ask_time())) csnake_use_coarse_clock(-1);
  return result;
}

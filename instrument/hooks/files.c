/* instrument/hooks/files.c — the recorder's own files and mappings, through system.h. Where a limit (RLIMIT_FSIZE) forbids that a
 * file grows, the call fails; the signal that the kernel sends with it is not for the target, which it would end. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#include "internal.h"

/* Of MemorySanitizer, when the target has it. It does not see what our own system calls write. */
void __msan_unpoison(const volatile void* data, size_t size) __attribute__((weak));

static long Filled(void* data, long size) {
  if (size > 0 && __msan_unpoison) __msan_unpoison(data, (size_t)size);
  return size;
}

int csnake_open(const char* name, int flags, int mode) {
  if (!CSNAKE_ALLOWS(SYS_close, STDERR_FILENO + 1)) return errno = EPERM, -1;
  return (int)CSNAKE_SYSTEM(SYS_openat, AT_FDCWD, (long)name, flags | O_CLOEXEC, mode);
}

void csnake_close(int fd) { CSNAKE_SYSTEM(SYS_close, fd); }

long csnake_read(int fd, void* data, size_t size) {
  return Filled(data, CSNAKE_SYSTEM(SYS_read, fd, (long)data, (long)size));
}

/* A filter knows the calls of the C library, which has an older and a newer one for these. */

long csnake_read_link(const char* name, char* text, size_t size) {
#ifdef SYS_readlink
  if (CSNAKE_ALLOWS(SYS_readlink, (long)name, (long)text, (long)size))
    return Filled(text, CSNAKE_SYSTEM(SYS_readlink, (long)name, (long)text, (long)size));
#endif
  return Filled(text, CSNAKE_SYSTEM(SYS_readlinkat, AT_FDCWD, (long)name, (long)text, (long)size));
}

int csnake_stat(int fd, struct stat* file) {
  if (CSNAKE_SYSTEM(SYS_newfstatat, fd, (long)"", (long)file, AT_EMPTY_PATH) == 0) return 0;
  return errno == EPERM ? (int)CSNAKE_SYSTEM(SYS_fstat, fd, (long)file) : -1;
}

int csnake_link(const char* from, const char* to) {
  return (int)CSNAKE_SYSTEM(SYS_linkat, AT_FDCWD, (long)from, AT_FDCWD, (long)to);
}

void csnake_unlink(const char* name) { CSNAKE_SYSTEM(SYS_unlinkat, AT_FDCWD, (long)name); }

/* These two go through the C library, because sanitizers must know of mappings. */

void* csnake_map(void* address, size_t bytes, int flags, int fd, uint64_t offset) {
  const long arguments[] = {(long)address, (long)bytes, PROT_READ | PROT_WRITE, flags, fd, (long)offset};
  if (!csnake_may_call(SYS_mmap, arguments)) return errno = EPERM, NULL;
  void* memory = mmap(address, bytes, PROT_READ | PROT_WRITE, flags, fd, (off_t)offset);
  csnake_call_made();
  return memory == MAP_FAILED ? NULL : memory;
}

void csnake_unmap(void* address, size_t bytes) {
  if (!csnake_may_call(SYS_munmap, (const long[CSNAKE_ARGUMENTS]){(long)address, (long)bytes})) return;
  munmap(address, bytes);
  csnake_call_made();
}

uint64_t csnake_whole_pages(uint64_t bytes) {
  const uint64_t page = (uint64_t)sysconf(_SC_PAGESIZE);
  return (bytes + page - 1) / page * page;
}

enum { kSignalBytes = _NSIG / 8 }; /* Of a set of signals in the kernel. */

typedef struct {
  sigset_t limit;
  sigset_t before;
  int blocks;
  int pending; /* One that the target has to see. */
} Quiet;

/* Returns 0 when the signal may come and cannot be kept from the target. */
static int Begin(Quiet* quiet) {
  sigset_t pending;
  sigemptyset(&pending);
  sigemptyset(&quiet->limit);
  sigaddset(&quiet->limit, SIGXFSZ);
  const long block[CSNAKE_ARGUMENTS] = {SIG_BLOCK, (long)&quiet->limit, (long)&quiet->before, kSignalBytes};
  quiet->blocks =
      CSNAKE_ALLOWS(SYS_rt_sigtimedwait, (long)&quiet->limit, 0, 1, kSignalBytes) &&
      CSNAKE_ALLOWS(SYS_rt_sigprocmask, SIG_SETMASK, (long)&quiet->before, 0, kSignalBytes) &&
      csnake_may_call(SYS_rt_sigprocmask, block); /* It runs until End, so that a new filter waits for the mask. */
  if (quiet->blocks) csnake_kernel(SYS_rt_sigprocmask, block);
  quiet->pending = CSNAKE_SYSTEM(SYS_rt_sigpending, (long)&pending, kSignalBytes) == 0 && sigismember(&pending, SIGXFSZ);
  struct rlimit size = {0, 0};
  return quiet->blocks ||
         (CSNAKE_SYSTEM(SYS_prlimit64, 0, RLIMIT_FSIZE, 0, (long)&size) == 0 && size.rlim_cur == RLIM_INFINITY);
}

static void End(const Quiet* quiet, int error) {
  if (!quiet->blocks) return;
  if (error == EFBIG && !quiet->pending) {
    const struct timespec now = {0, 0};
    while (CSNAKE_SYSTEM(SYS_rt_sigtimedwait, (long)&quiet->limit, 0, (long)&now, kSignalBytes) < 0 && errno == EINTR) {
    }
  }
  csnake_kernel(SYS_rt_sigprocmask, (const long[CSNAKE_ARGUMENTS]){SIG_SETMASK, (long)&quiet->before, 0, kSignalBytes});
  csnake_call_made();
}

/* For a file system without fallocate, and a filter without it. */
static int AppendZeros(int fd, uint64_t end) {
  static char zeros[1 << 14];
  struct stat file;
  if (csnake_stat(fd, &file) != 0) return errno;
  for (long at = file.st_size, size = 0; (uint64_t)at < end; at += size) {
    const long most = (long)(end - (uint64_t)at < sizeof zeros ? end - (uint64_t)at : sizeof zeros);
    size = CSNAKE_SYSTEM(SYS_write, fd, (long)zeros, most);
    if (size <= 0) return size < 0 ? errno : ENOSPC;
  }
  return 0;
}

int csnake_may_grow(void) {
  const long fd = STDERR_FILENO + 1, bytes = CSNAKE_SPOOL_HEADER_BYTES;
  Quiet quiet;
  if (!Begin(&quiet)) return 0;
  End(&quiet, 0);
  return CSNAKE_ALLOWS(SYS_mmap, 0, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, fd) &&
         (CSNAKE_ALLOWS(SYS_fallocate, fd, 0, 0, bytes) || CSNAKE_ALLOWS(SYS_write, fd, 1, bytes)) &&
         (CSNAKE_ALLOWS(SYS_newfstatat, fd, 1, 1, AT_EMPTY_PATH) || CSNAKE_ALLOWS(SYS_fstat, fd, 1));
}

int csnake_allocate(int fd, uint64_t offset, uint64_t bytes) {
  Quiet quiet;
  if (!Begin(&quiet)) return EPERM;
  int error = EINTR;
  while (error == EINTR) error = CSNAKE_SYSTEM(SYS_fallocate, fd, 0, (long)offset, (long)bytes) == 0 ? 0 : errno;
  if (error == EPERM || error == EOPNOTSUPP || error == ENOSYS) error = AppendZeros(fd, offset + bytes);
  End(&quiet, error);
  return error;
}

int csnake_write(int fd, const void* data, size_t size) {
  Quiet quiet;
  if (!Begin(&quiet)) return EPERM;
  const long written = CSNAKE_SYSTEM(SYS_write, fd, (long)data, (long)size);
  const int error = written == (long)size ? 0 : written < 0 ? errno : ENOSPC;
  End(&quiet, error);
  return error;
}

int csnake_is_restriction(int error) { return error == EPERM || error == EACCES || error == EROFS; }

/* csnake hands out a folder that can be used. A person may name a wrong one, and is told unless the process shows signs
 * of another user, or of another root directory, which hides /proc too. */
static int IsMeant(int error) {
  csnake_process self;
  if (!csnake_is_restriction(error) && error != ENOENT) return 0;
  if (error == EPERM || getenv("CSNAKE_OUTPUT")) return 1;
  return error == ENOENT ? !csnake_look_at(0, &self) : csnake_has_changed_user();
}

void csnake_complain(const char* what, const char* name, const char* so) {
  char text[2600];
  const int error = errno;
  if (IsMeant(error)) return;
  const int n = snprintf(text, sizeof text, "csnake: %s %.2000s: %s; %s.\n", what, name, strerror(error), so);
  if (n > 0) csnake_write(2, text, (size_t)n < sizeof text ? (size_t)n : sizeof text - 1);
}

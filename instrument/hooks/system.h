/* instrument/hooks/system.h — the runtime's way to the kernel. A program may forbid itself system calls with seccomp, and be
 * killed for one that only the runtime makes. So each call is first put to a copy of the program's filters.
 *
 *   the program's prctl and syscall (entries.c) => sandbox.c => the filters (system.c, filter.c)
 *   the runtime => files.c, CSNAKE_SYSTEM => the filters => the kernel, or EPERM
 *
 * No other part of the runtime may call a function of the C library that makes a system call. */
#ifndef CSNAKE_RUNTIME_SYSTEM_H_
#define CSNAKE_RUNTIME_SYSTEM_H_

#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { CSNAKE_ARGUMENTS = 6 };

/* One system call, and nothing else. Returns -1 and sets errno when it fails. */
static inline long csnake_kernel(long number, const long* a) {
#if defined(__x86_64__)
#define CSNAKE_HAS_OWN_SYSCALL
  register long fourth __asm__("r10") = a[3];
  register long fifth __asm__("r8") = a[4];
  register long sixth __asm__("r9") = a[5];
  long result = number;
  __asm__ volatile("syscall"
                   : "+a"(result)
                   : "D"(a[0]), "S"(a[1]), "d"(a[2]), "r"(fourth), "r"(fifth), "r"(sixth)
                   : "rcx", "r11", "memory");
#elif defined(__aarch64__)
#define CSNAKE_HAS_OWN_SYSCALL
  register long x8 __asm__("x8") = number;
  register long x0 __asm__("x0") = a[0];
  register long x1 __asm__("x1") = a[1];
  register long x2 __asm__("x2") = a[2];
  register long x3 __asm__("x3") = a[3];
  register long x4 __asm__("x4") = a[4];
  register long x5 __asm__("x5") = a[5];
  __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4), "r"(x5) : "memory");
  const long result = x0;
#else
  const long result = syscall(number, a[0], a[1], a[2], a[3], a[4], a[5]);
  if (result == -1) return result;
#endif
  enum { kErrorMax = 4095 };
  if (result >= 0 || result < -kErrorMax) return result;
  errno = (int)-result;
  return -1;
}

/* filter.c: whether a seccomp filter lets this call through. One that makes no sense lets nothing through. */
int csnake_filter_allows(const struct sock_filter* code, size_t length, const struct seccomp_data* call);

/* system.c */

/* Whether the call is allowed. After a yes csnake_call_made() must follow. */
int csnake_may_call(long number, const long* arguments);
void csnake_call_made(void);
/* As csnake_kernel. A call that is not allowed fails with EPERM. */
long csnake_system(long number, const long* arguments);
#define CSNAKE_SYSTEM(number, ...) csnake_system(number, (const long[CSNAKE_ARGUMENTS]){__VA_ARGS__})
/* Whether such a call would be made now. */
int csnake_allows(long number, const long* arguments);
#define CSNAKE_ALLOWS(number, ...) csnake_allows(number, (const long[CSNAKE_ARGUMENTS]){__VA_ARGS__})

/* No call begins between these two, so that none meets a filter which is not known yet. With `other_threads` the first
 * also waits for calls that have begun. */
void csnake_hold_calls(int other_threads);
void csnake_release_calls(void);
/* Further calls must pass this filter too. NULL: a filter that is not known, so none passes. */
void csnake_obey(const struct sock_filter* code, size_t length);
/* All filters so far, each behind an instruction whose `k` is its length. NULL when one is not known. */
const struct sock_filter* csnake_filters(size_t* length);
void csnake_system_after_fork(void);

/* A lock of one process, 0 when it is free. Where a thread may not sleep in the kernel, it spins. */
void csnake_lock(int* lock);
void csnake_unlock(int* lock);

/* sandbox.c */

/* Learns the filters under which the process was started. `directory`: that of the spools, or NULL. Returns 0 when one
 * of them is not known: the process then records nothing. */
int csnake_find_sandbox(const char* directory);
/* Makes the program's own call with `forward`, and takes note when it restricts the process. */
long csnake_enter_sandbox(long number, const long* arguments, long (*forward)(long, const long*));
/* entries.c: who reads it has that file linked. */
extern const char csnake_has_entries;

/* files.c: as the functions of the C library, but no points of cancellation. */
int csnake_open(const char* name, int flags, int mode); /* With O_CLOEXEC. */
void csnake_close(int fd);
long csnake_read(int fd, void* data, size_t size);
long csnake_read_link(const char* name, char* text, size_t size);
int csnake_stat(int fd, struct stat* file);
int csnake_link(const char* from, const char* to);
void csnake_unlink(const char* name);
/* Readable and writable. Returns NULL when it fails. */
void* csnake_map(void* address, size_t bytes, int flags, int fd, uint64_t offset);
void csnake_unmap(void* address, size_t bytes);
/* Rounds up to whole pages of this machine. */
uint64_t csnake_whole_pages(uint64_t bytes);
/* Whether the filters allow to make a file longer and to map it. */
int csnake_may_grow(void);
/* posix_fallocate of a file with O_APPEND, and write of all or nothing. Return 0 or errno. */
int csnake_allocate(int fd, uint64_t offset, uint64_t bytes);
int csnake_write(int fd, const void* data, size_t size);

/* processes.c: what /proc says, which takes only the calls that any program needs to be loaded. */

typedef struct csnake_process {
  long pid; /* As /proc names it. */
  long parent;
  long filters; /* How many seccomp filters it has. */
  int is_supervisor;
} csnake_process;

/* `pid` 0 is this process. Returns 0 when there is no such process, or no /proc. */
int csnake_look_at(long pid, csnake_process* process);
/* Of this process and of its parent; 0 when there is no way to know. */
long csnake_pid(void);
long csnake_parent(void);
/* Whether this process or its parent has become another user. */
int csnake_has_changed_user(void);

#endif

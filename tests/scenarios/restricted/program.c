/* A program that restricts itself in the way that its argument names, and then works. It prints the same however it is
 * built. With -DLIBSECCOMP it has one more way. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef LIBSECCOMP
#include <seccomp.h>
#endif

enum { kNobody = 65534, kRounds = 3000, kThreads = 4, kCallsMax = 64, kEnd = -1 };

static char** words;

static int Store(int value) {
  if (value % 7 == 0) return -1;
  return value;
}

static int Work(int rounds) {
  int refused = 0;
  for (int i = 0; i < rounds; ++i)
    if (Store(i) < 0) ++refused;
  return refused;
}

static void Say(const char* who) {
  char text[64];
  errno = 0;
  const int refused = Work(kRounds);
  const int length = snprintf(text, sizeof text, "%s: %d refused, errno %d\n", who, refused, errno);
  (void)!write(1, text, (size_t)length);
}

#define MUST(call) ((call) == 0 ? (void)0 : (perror(#call), abort()))

static void Drop(void) {
  MUST(setgroups(0, NULL));
  MUST(setgid(kNobody));
  MUST(setuid(kNobody));
}

/* Every other call kills. With `read_only` an open for writing does too. */
static void Allow(const int* calls, int read_only, unsigned flags) {
  struct sock_filter code[2 * kCallsMax];
  struct sock_filter* at = code;
  *at++ = (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr));
  if (read_only) {
    *at++ = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_openat, 0, 4);
    *at++ = (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[2]));
    *at++ = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, O_WRONLY | O_RDWR, 0, 1);
    *at++ = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS);
    *at++ = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
  }
  for (; *calls != kEnd; ++calls) {
    *at++ = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, (unsigned)*calls, 0, 1);
    *at++ = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
  }
  *at++ = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS);
  const struct sock_fprog filter = {(unsigned short)(at - code), code};
  MUST(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0));
  MUST(flags ? syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter)
             : prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter));
}

#define PRINTS SYS_write, SYS_exit, SYS_exit_group
#define FORKS SYS_clone, SYS_set_robust_list, SYS_wait4
#ifdef __x86_64__
#define OLD_CALLS SYS_access, SYS_arch_prctl, SYS_readlink,
#else
#define OLD_CALLS SYS_faccessat,
#endif
#define LOADS                                                                                                      \
  OLD_CALLS SYS_execve, SYS_brk, SYS_mmap, SYS_munmap, SYS_mprotect, SYS_openat, SYS_read, SYS_pread64, SYS_close, \
      SYS_newfstatat, SYS_fstat, SYS_set_tid_address, SYS_set_robust_list, SYS_rseq, SYS_prlimit64, SYS_getrandom, \
      SYS_readlinkat
#define CALLS(...) ((const int[]){__VA_ARGS__, kEnd})

/* Forks inside a loop, whose counters the child then shares. */
static void Fork(int children) {
  for (int i = 0; i < children; ++i) {
    const pid_t child = fork();
    int status = 0;
    if (child == 0) {
      Say("child");
      _exit(0);
    }
    MUST(waitpid(child, &status, 0) - child);
    MUST(status);
  }
}

static void Execute(char* program) { MUST(execv(program, (char*[]){program, "free", NULL})); }

static int go;
static int done;

static void* Worker(void* unused) {
  while (!__atomic_load_n(&go, __ATOMIC_ACQUIRE)) {
  }
  Work(kRounds);
  __atomic_fetch_add(&done, 1, __ATOMIC_RELEASE);
  for (;;) pause();
  return unused;
}

/* The threads begin to record while the filter comes to all of them. */
static void Threads(void) {
  pthread_t thread;
  for (int i = 0; i < kThreads; ++i) MUST(pthread_create(&thread, NULL, Worker, NULL));
  __atomic_store_n(&go, 1, __ATOMIC_RELEASE);
#ifdef SYS_pause
  const int waits = SYS_pause;
#else
  const int waits = SYS_ppoll;
#endif
  Allow(CALLS(PRINTS, waits, SYS_rseq, SYS_set_robust_list, SYS_rt_sigprocmask), 0, SECCOMP_FILTER_FLAG_TSYNC);
  while (__atomic_load_n(&done, __ATOMIC_ACQUIRE) < kThreads) {
  }
}

static void WriteTemporary(void) {
  char name[4096];
  const char* folder = getenv("TMPDIR");
  snprintf(name, sizeof name, "%s/restricted-XXXXXX", folder ? folder : "/tmp");
  MUST(close(mkstemp(name)));
  MUST(unlink(name));
}

static int Is(const char* way) { return strcmp(words[1], way) == 0; }

static void UseSeccomp(void) {
  if (Is("strict")) MUST(prctl(PR_SET_SECCOMP, SECCOMP_MODE_STRICT));
  if (Is("strict_by_syscall")) MUST(syscall(SYS_seccomp, SECCOMP_SET_MODE_STRICT, 0, NULL));
  if (Is("filter")) Allow(CALLS(PRINTS), 0, 0);
  if (Is("filter_threads")) Threads();
  if (Is("filter_fork")) Allow(CALLS(PRINTS, FORKS), 0, 0), Fork(2);
  if (Is("filter_fork_files")) Allow(CALLS(PRINTS, FORKS, LOADS), 0, 0), Fork(2);
  if (Is("filter_exec")) Allow(CALLS(PRINTS, LOADS), 0, 0), Execute(words[2] ? words[2] : words[0]);
  if (Is("filter_exec_read_only")) Allow(CALLS(PRINTS, LOADS), 1, 0), Execute(words[0]);
#ifdef LIBSECCOMP
  if (Is("libseccomp")) {
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_KILL_PROCESS);
    for (const int* call = CALLS(PRINTS); *call != kEnd; ++call)
      MUST(seccomp_rule_add(filter, SCMP_ACT_ALLOW, *call, 0));
    MUST(seccomp_load(filter));
  }
#endif
}

static void UsePrivileges(void) {
  const struct rlimit none = {0, 0};
  if (Is("user")) Drop(), WriteTemporary();
  if (Is("user_fork")) Drop(), Fork(2);
  if (Is("user_exec")) Drop(), Execute(words[0]);
  if (Is("user_close")) closefrom(3), Drop();
  if (Is("chroot_fork")) MUST(chroot("empty")), MUST(chdir("/")), Drop(), Fork(2);
  if (Is("chroot_close")) closefrom(3), MUST(chroot("empty"));
  if (Is("chroot_exec")) MUST(chroot("jail")), Drop(), Execute("/program");
  if (Is("limits_fork")) MUST(setrlimit(RLIMIT_NOFILE, &none)), MUST(setrlimit(RLIMIT_AS, &none)), Fork(2);
}

int main(int count, char** arguments) {
  if (count < 2) return 2;
  words = arguments;
  UsePrivileges();
  UseSeccomp();
  Say(words[1]);
  if (strncmp(words[1], "strict", strlen("strict")) == 0) syscall(SYS_exit, 0);
  _exit(0);
}

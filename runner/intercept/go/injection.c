/* runner/intercept/go/injection.c — see injection.h.
 *
 *   exec => the first word of the program becomes "mmap; trap" => the word is put back, and the image's entry is called
 *
 * The tracer is a copy of a process that may have had other threads, so it takes no lock. */
#include "runner/intercept/go/injection.h"

#include <elf.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/user.h>
#include <sys/wait.h>

#include "runner/intercept/clocks/internal.h"
#include "runner/intercept/go/image.h"
#include "runner/intercept/go/program.h"

enum { kEventShift = 16 };

static long Trace(int request, long thread, unsigned long address, unsigned long data) {
  return KERNEL(SYS_ptrace, request, thread, (long)address, (long)data);
}

static unsigned long WordAt(long thread, unsigned long address) {
  unsigned long word = 0;
  Trace(PTRACE_PEEKDATA, thread, address, (unsigned long)&word);
  return word;
}

/* Passes signals on until the thread stops with this event, or at a trap for 0. Returns its id, which an exec may have
 * changed, or -1 when it has ended. */
static long AwaitTrap(int event) {
  int status = 0;
  for (long thread = 0; (thread = KERNEL(SYS_wait4, -1, (long)&status, __WALL)) > 0 && WIFSTOPPED(status);) {
    if (WSTOPSIG(status) == SIGTRAP && status >> kEventShift == event) return thread;
    const int is_stopped = status >> kEventShift == PTRACE_EVENT_STOP && WSTOPSIG(status) != SIGTRAP;
    Trace(is_stopped ? PTRACE_LISTEN : PTRACE_CONT, thread, 0,
          status >> kEventShift == 0 ? (unsigned long)WSTOPSIG(status) : 0);
  }
  return -1;
}

static void StartImage(long thread, int image) {
  const unsigned long maps_and_traps = 0xcc050f00000000b8 | SYS_mmap << 8; /* mov $SYS_mmap, %eax; syscall; int3 */
  struct user_regs_struct start = {0};
  Trace(PTRACE_GETREGS, thread, 0, (unsigned long)&start);
  struct user_regs_struct call = start;
  call.rdi = call.r9 = 0;
  call.rsi = CSNAKE_VDSO_BYTES;
  call.rdx = PROT_READ | PROT_EXEC;
  call.r10 = MAP_PRIVATE;
  call.r8 = (unsigned long)image;
  const unsigned long first_word = WordAt(thread, start.rip);
  if (Trace(PTRACE_POKETEXT, thread, start.rip, maps_and_traps) != 0) return;
  Trace(PTRACE_SETREGS, thread, 0, (unsigned long)&call);
  Trace(PTRACE_CONT, thread, 0, 0);
  if (AwaitTrap(0) < 0) return;
  Trace(PTRACE_GETREGS, thread, 0, (unsigned long)&call);
  Trace(PTRACE_POKETEXT, thread, start.rip, first_word);
  if ((long)call.rax > 0) {
    start.rdi = start.rsp;
    start.rsi = (unsigned long)image;
    start.rsp -= sizeof start.rip;
    Trace(PTRACE_POKEDATA, thread, start.rsp, start.rip);
    start.rip = call.rax + WordAt(thread, call.rax + offsetof(Elf64_Ehdr, e_entry));
  }
  Trace(PTRACE_SETREGS, thread, 0, (unsigned long)&start);
}

/* The exec may fail, and a later one be of another program. */
static void Follow(long thread, int image, int told) {
  const int is_attached = Trace(PTRACE_SEIZE, thread, 0, PTRACE_O_TRACEEXEC) == 0;
  KERNEL(SYS_close, told);
  const long process = is_attached ? AwaitTrap(PTRACE_EVENT_EXEC) : -1;
  if (process < 0) return;
  char program[32];
  (void)snprintf(program, sizeof program, "/proc/%ld/exe", process);
  if (csnake_go_at(program) == CSNAKE_STATIC_GO) StartImage(process, image);
  Trace(PTRACE_DETACH, process, 0, 0);
}

/* The tracer must not be a child of the program, which would not expect one. But under Yama it has to descend from it
 * while it attaches. So a process in between ends at that moment, without a signal. */
void InjectAtExec(int image) {
  const long thread = KERNEL(SYS_gettid, 0);
  const uint64_t all = UINT64_MAX;
  uint64_t blocked = 0;
  KERNEL(SYS_prctl, PR_SET_PTRACER, KERNEL(SYS_getpid, 0));
  KERNEL(SYS_rt_sigprocmask, SIG_SETMASK, (long)&all, (long)&blocked, sizeof all);
  const long between = KERNEL(SYS_clone, 0);
  if (between == 0) {
    int ends[2] = {-1, -1};
    KERNEL(SYS_pipe2, (long)ends, 0);
    if (KERNEL(SYS_clone, SIGCHLD) == 0) {
      Follow(thread, image, ends[1]);
    } else {
      KERNEL(SYS_close, ends[1]);
      KERNEL(SYS_read, ends[0], (long)&ends[1], 1);
    }
    KERNEL(SYS_exit_group, 0);
  }
  if (between > 0) KERNEL(SYS_wait4, between, 0, __WALL);
  KERNEL(SYS_rt_sigprocmask, SIG_SETMASK, (long)&blocked, 0, sizeof blocked);
}

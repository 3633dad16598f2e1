/* runner/intercept/trace/processes.c — the start and the end of a process. One that a signal kills cannot note its own
 * end, so its parent does. */
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "runner/intercept/trace/descriptors.h"

static void NoteStart(void) {
  Started();
  struct csnake_note note = {.kind = CSNAKE_STEP_START};
  AddText(&note, program_invocation_short_name, strlen(program_invocation_short_name));
  Note(&note);
}

static void NoteExit(pid_t process, int status) {
  struct csnake_note note = {.kind = CSNAKE_STEP_EXIT, .process = process, .code = status};
  Note(&note);
}

static void InParent(void) { Forked(0); }
static void InChild(void) {
  Forked(1);
  NoteStart();
}

static void AtExit(int code, void* unused) {
  (void)unused;
  NoteExit(0, W_EXITCODE(code & 0xff, 0));
}

__attribute__((constructor)) static void Start(void) {
  const int error = errno;
  ResolveAll();
  OpenPage();
  if (IsTraced()) {
    pthread_atfork(NULL, InParent, InChild);
    on_exit(AtExit, NULL);
    NoteStart();
  }
  errno = error;
}

void _exit(int code) {
  AtExit(code, NULL);
  NEXT(_exit)(code);
  __builtin_unreachable();
}

pid_t wait4(pid_t child, int* status, int flags, struct rusage* used) {
  int own = 0;
  if (!status) status = &own;
  const pid_t ended = NEXT(wait4)(child, status, flags, used);
  if (ended > 0 && WIFSIGNALED(*status)) NoteExit(ended, *status);
  return ended;
}
pid_t waitpid(pid_t child, int* status, int flags) { return wait4(child, status, flags, NULL); }

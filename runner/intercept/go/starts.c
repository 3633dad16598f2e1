/* runner/intercept/go/starts.c — gives the vDSO to each Go program that a process with this library is, or starts. */
#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "runner/intercept/clocks/internal.h"
#include "runner/intercept/go/image.h"
#include "runner/intercept/go/injection.h"
#include "runner/intercept/go/program.h"
#include "runner/intercept/go/starts.h"

static char image_path[PATH_MAX]; /* Empty unless this library serves Go. */

static int OpenImage(void) { return (int)KERNEL(SYS_openat, AT_FDCWD, (long)image_path, O_RDONLY); }

void ServeGo(char** arguments) {
  const char* const path = getenv(CSNAKE_ENV_VDSO);
  if (!path || strlen(path) >= sizeof image_path) return;
  memcpy(image_path, path, strlen(path) + 1);
  const int image = csnake_go_at("/proc/self/exe") == CSNAKE_DYNAMIC_GO ? OpenImage() : -1;
  if (image < 0) return;
  char* const mapped = mmap(NULL, CSNAKE_VDSO_BYTES, PROT_READ | PROT_EXEC, MAP_PRIVATE, image, 0);
  if (mapped == MAP_FAILED)
    KERNEL(SYS_close, image);
  else
    ((csnake_vdso_start)(mapped + ((const Elf64_Ehdr*)mapped)->e_entry))((uint64_t*)arguments - 1, image);
}

static int NeedsInjection(const char* program, int searches) {
  return image_path[0] && program && (searches ? csnake_go_named : csnake_go_at)(program) == CSNAKE_STATIC_GO;
}

static int Execute(const char* program, int searches, char* const* arguments, char* const* variables) {
  const int image = NeedsInjection(program, searches) ? OpenImage() : -1;
  if (image >= 0) InjectAtExec(image);
  const int result = (searches ? NEXT(execvpe) : NEXT(execve))(program, arguments, variables);
  if (image >= 0) KERNEL(SYS_close, image);
  return result;
}

int execve(const char* path, char* const* arguments, char* const* variables) {
  return Execute(path, 0, arguments, variables);
}
int execvpe(const char* name, char* const* arguments, char* const* variables) {
  return Execute(name, 1, arguments, variables);
}
int execv(const char* path, char* const* arguments) { return Execute(path, 0, arguments, environ); }
int execvp(const char* name, char* const* arguments) { return Execute(name, 1, arguments, environ); }

/* The C library executes the program without a call that could be replaced, so a shell comes in between. */
static int Spawn(pid_t* child, const char* program, int searches, const posix_spawn_file_actions_t* actions,
                 const posix_spawnattr_t* attributes, char* const* arguments, char* const* variables) {
  __typeof__(posix_spawn)* const spawn = searches ? NEXT(posix_spawnp) : NEXT(posix_spawn);
  if (!NeedsInjection(program, searches) || !arguments[0])
    return spawn(child, program, actions, attributes, arguments, variables);
  enum { kOwnWords = 4 };
  size_t count = 1;
  while (arguments[count]) ++count;
  char* words[kOwnWords + count];
  memcpy((void*)words, (const void*)(const char*[kOwnWords]){"sh", "-c", CSNAKE_EXEC_SCRIPT, program},
         kOwnWords * sizeof *words);
  memcpy((void*)(words + kOwnWords), (const void*)(arguments + 1), count * sizeof *words);
  return spawn(child, "/bin/sh", actions, attributes, words, variables);
}

int posix_spawn(pid_t* child, const char* path, const posix_spawn_file_actions_t* actions,
                const posix_spawnattr_t* attributes, char* const* arguments, char* const* variables) {
  return Spawn(child, path, 0, actions, attributes, arguments, variables);
}

int posix_spawnp(pid_t* child, const char* name, const posix_spawn_file_actions_t* actions,
                 const posix_spawnattr_t* attributes, char* const* arguments, char* const* variables) {
  return Spawn(child, name, 1, actions, attributes, arguments, variables);
}

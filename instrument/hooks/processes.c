/* instrument/hooks/processes.c — this process and its ancestors, as /proc shows them. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "internal.h"

static void ReadNumber(const char* line, const char* label, long* number) {
  if (strncmp(line, label, strlen(label)) == 0) *number = strtol(line + strlen(label), NULL, 10);
}

static void ReadLine(const char* line, csnake_process* process) {
  ReadNumber(line, "Pid:", &process->pid);
  ReadNumber(line, "PPid:", &process->parent);
  /* Linux before 5.9 tells only whether there is any. The number comes later in the file. */
  if (strcmp(line, "Seccomp:\t2") == 0) process->filters = 1;
  ReadNumber(line, "Seccomp_filters:", &process->filters);
  if (strcmp(line, "Name:\tcsnake-supervis") == 0) process->is_supervisor = 1;
}

int csnake_look_at(long pid, csnake_process* process) {
  char line[64] = "/proc/self/status";
  if (pid) snprintf(line, sizeof line, "/proc/%ld/status", pid);
  *process = (csnake_process){0};
  const int fd = csnake_open(line, O_RDONLY, 0);
  if (fd < 0) return 0;
  char block[2048];
  size_t length = 0;
  for (long size = 0; (size = csnake_read(fd, block, sizeof block)) > 0;)
    for (long i = 0; i < size; ++i) {
      if (block[i] == '\n') {
        line[length] = 0;
        length = 0;
        ReadLine(line, process);
      } else if (length < sizeof line - 1) {
        line[length++] = block[i];
      }
    }
  csnake_close(fd);
  return process->pid != 0;
}

long csnake_pid(void) {
  csnake_process self;
  const long pid = CSNAKE_SYSTEM(SYS_getpid, 0);
  if (pid >= 0) return pid;
  return csnake_look_at(0, &self) ? self.pid : 0;
}

long csnake_parent(void) {
  csnake_process self;
  const long pid = CSNAKE_SYSTEM(SYS_getppid, 0);
  if (pid >= 0) return pid;
  return csnake_look_at(0, &self) ? self.parent : 0;
}

/* The environment of another user's process is closed, and so is that of one which has changed its user. */
int csnake_has_changed_user(void) {
  char name[64];
  snprintf(name, sizeof name, "/proc/%ld/environ", csnake_parent());
  const int fd = csnake_open(name, O_RDONLY, 0);
  if (fd >= 0) csnake_close(fd);
  return fd < 0;
}

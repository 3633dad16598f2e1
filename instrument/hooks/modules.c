/* instrument/hooks/modules.c — tells the readers of the spools which programs and libraries have hooks, plugins included. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "internal.h"

/* realpath, with calls that the sandbox sees. */
static int Resolve(const char* name, char* path) {
  const int fd = csnake_open(name, O_RDONLY | O_NONBLOCK, 0);
  if (fd < 0) return 0;
  char link[64];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  const long length = csnake_read_link(link, path, PATH_MAX - 1);
  csnake_close(fd);
  if (length > 0) return path[length] = 0, 1;
  return name[0] == '/' && snprintf(path, PATH_MAX, "%s", name) < PATH_MAX;
}

void csnake_note_module(const void* place) {
  const char* directory = csnake_spool_directory();
  char file[PATH_MAX + 16];
  char line[PATH_MAX + 1];
  Dl_info info;
  if (!directory) return;
  /* A program's own name is what its caller said it is: no path, maybe. */
  if (!dladdr(place, &info) || !info.dli_fname || !Resolve(info.dli_fname, line)) {
    const ssize_t length = csnake_read_link("/proc/self/exe", line, PATH_MAX - 1);
    if (length <= 0) return;
    line[length] = 0;
  }
  strcat(line, "\n");
  snprintf(file, sizeof file, "%s/" CSNAKE_MODULES_FILE, directory);
  const int out = csnake_open(file, O_WRONLY | O_CREAT | O_APPEND, 0644);
  if (out < 0) return;
  csnake_write(out, line, strlen(line)); /* One call: lines of several processes do not mix. The spool counts a full disk. */
  csnake_close(out);
}

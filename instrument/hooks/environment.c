/* instrument/hooks/environment.c — where to record, also for a process that was started with another environment (`env -i`,
 * su, a daemon that cleans up): then the nearest ancestor that was started with CSNAKE_SPOOL knows. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "internal.h"

enum { kEnvironmentMax = 1 << 20 };

/* Copies the variable from a list of texts that end with 0. Returns its length, or -1 when it is not there. */
static int Search(int fd, const char* name, char* value, int room) {
  char block[4096];
  const int name_length = (int)strlen(name);
  int at = 0; /* Characters of `name`, then '=' and the value, that were found; -1: this is another variable. */
  ssize_t size;
  for (int total = 0; total < kEnvironmentMax && (size = csnake_read(fd, block, sizeof block)) > 0; total += (int)size)
    for (ssize_t i = 0; i < size; ++i) {
      const char c = block[i];
      const int place = at - name_length - 1;
      if (at >= 0 && place >= 0) {
        if (place == room) return -1;
        value[place] = c;
        if (!c) return place;
        ++at;
      } else if (!c) {
        at = 0;
      } else if (at >= 0) {
        at = c == (at < name_length ? name[at] : '=') ? at + 1 : -1;
      }
    }
  return -1;
}

/* Not getppid: the process may have been started under a filter that kills for it. */
static long ParentOf(long pid) {
  csnake_process process;
  return csnake_look_at(pid, &process) ? process.parent : 0;
}

const char* csnake_find_directory(void) {
  static char found[CSNAKE_PATH_BYTES];
  const char* own = getenv(CSNAKE_ENV_SPOOL);
  if (own) return *own ? own : NULL;
  long pid = ParentOf(0);
  for (int i = 0; i < CSNAKE_ANCESTORS_MAX && pid > 1; ++i, pid = ParentOf(pid)) {
    char name[64];
    snprintf(name, sizeof name, "/proc/%ld/environ", pid);
    const int fd = csnake_open(name, O_RDONLY, 0);
    if (fd < 0) continue; /* Another user's, perhaps; its parent may be ours. */
    const int length = Search(fd, CSNAKE_ENV_SPOOL, found, sizeof found);
    csnake_close(fd);
    if (length >= 0) return length ? found : NULL;
  }
  return NULL;
}

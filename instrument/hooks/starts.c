/* instrument/hooks/starts.c — notes how the process was started, for the event `restart`. It does so before main(), which may
 * write a title over its arguments or change its directory. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "internal.h"

static long noted; /* The process whose note holds for this one: after a fork, its parent. */

static int PutLink(int out, const char* link) {
  char text[PATH_MAX];
  const ssize_t size = csnake_read_link(link, text, sizeof text - 1);
  if (size <= 0) return 0;
  text[size] = 0;
  return csnake_write(out, text, (size_t)size + 1) == 0;
}

static int PutFile(int out, const char* path) {
  char block[1024];
  const int in = csnake_open(path, O_RDONLY, 0);
  if (in < 0) return 0;
  ssize_t size = csnake_read(in, block, sizeof block);
  while (size > 0 && csnake_write(out, block, (size_t)size) == 0) size = csnake_read(in, block, sizeof block);
  csnake_close(in);
  return size == 0;
}

static void WriteNote(const char* name) {
  const int out = csnake_open(name, O_WRONLY | O_CREAT | O_EXCL, 0600);
  if (out < 0) return;
  if (PutLink(out, "/proc/self/exe") && PutLink(out, "/proc/self/cwd") && PutFile(out, "/proc/self/environ") &&
      csnake_write(out, "", 1) == 0 && PutFile(out, "/proc/self/cmdline"))
    noted = csnake_pid();
  else
    csnake_unlink(name);
  csnake_close(out);
}

static void NameNote(char* name, size_t room, const char* directory, long pid) {
  snprintf(name, room, "%s/" CSNAKE_STARTS_FOLDER "/%ld", directory, pid);
}

void csnake_note_start(const char* directory) {
  char name[CSNAKE_PATH_BYTES + 64];
  const int error = errno;
  NameNote(name, sizeof name, directory, csnake_pid());
  csnake_unlink(name); /* Of the program that this process ran before. */
  WriteNote(name);
  errno = error;
}

void csnake_note_fork(const char* directory) {
  if (!noted) return;
  char name[CSNAKE_PATH_BYTES + 64];
  char parents[CSNAKE_PATH_BYTES + 64];
  const int error = errno;
  NameNote(name, sizeof name, directory, csnake_pid());
  NameNote(parents, sizeof parents, directory, noted);
  csnake_unlink(name);
  noted = csnake_link(parents, name) == 0 ? csnake_pid() : 0;
  errno = error;
}

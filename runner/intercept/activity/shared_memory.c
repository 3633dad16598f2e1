/* runner/intercept/activity/shared_memory.c — notes the shared memory that a server makes (page.h). It outlives a server that
 * is killed, and csnake removes it (runner/process/shared_memory.h). */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <unistd.h>

#include "runner/intercept/activity/count.h"

static void SetNote(char letter, const char* name, int exists) {
  const int error = errno;
  char path[PATH_MAX];
  /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.DeprecatedOrUnsafeBufferHandling): its length is checked. */
  const int length = snprintf(path, sizeof path, "%s" CSNAKE_SHARED_FOLDER "/%c%s", Folder(), letter, name);
  if (Folder()[0] != '\0' && length < (int)sizeof path) {
    unlink(path);
    if (exists) mknod(path, S_IFREG | S_IRUSR, 0);
  }
  errno = error;
}

/* Without IPC_EXCL a key may lead to what another program has made. */
static int Noted(char letter, key_t key, int flags, int id) {
  enum { kDigitsMax = 16 };
  char digits[kDigitsMax];
  if (id < 0 || (key != IPC_PRIVATE && !(flags & IPC_CREAT && flags & IPC_EXCL))) return id;
  /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.DeprecatedOrUnsafeBufferHandling): any int fits. */
  snprintf(digits, sizeof digits, "%d", id);
  SetNote(letter, digits, 1);
  return id;
}

/* The first call tells whether this process makes it. */
#define GET(letter, function, key, size, flags)                                           \
  ({                                                                                      \
    const int first = (flags) & IPC_CREAT ? (flags) | IPC_EXCL : (flags);                 \
    const int id = Noted(letter, key, first, NEXT(function)(key, size, first));           \
    id < 0 && errno == EEXIST&& first != (flags) ? NEXT(function)(key, size, flags) : id; \
  })

int shmget(key_t key, size_t bytes, int flags) { return GET(CSNAKE_NOTE_SEGMENT, shmget, key, bytes, flags); }
int semget(key_t key, int count, int flags) { return GET(CSNAKE_NOTE_SEMAPHORES, semget, key, count, flags); }

int shm_open(const char* name, int flags, mode_t mode) {
  const int first = flags & O_CREAT ? flags | O_EXCL : flags;
  const int file = NEXT(shm_open)(name, first, mode);
  if (file >= 0 && flags & O_CREAT) SetNote(CSNAKE_NOTE_NAMED, name + strspn(name, "/"), 1);
  return file < 0 && errno == EEXIST && first != flags ? NEXT(shm_open)(name, flags, mode) : file;
}

int shm_unlink(const char* name) {
  const int result = NEXT(shm_unlink)(name);
  if (result == 0) SetNote(CSNAKE_NOTE_NAMED, name + strspn(name, "/"), 0);
  return result;
}

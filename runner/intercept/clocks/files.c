/* runner/intercept/clocks/files.c — the times of files. The kernel stamps them in real time, so a heartbeat or a lease in
 * a file would look ever older. */
#include <fcntl.h>
#include <sys/stat.h>

#include "wait.h"

/* A stamp after the file's last change is one that a program has set by its own clock. */
static struct timespec Simulated(struct timespec stamp, struct timespec changed) {
  csnake_simulated* const clock = Clock();
  if (!clock || !IsTime(&stamp) || !IsTime(&changed) || ToNs(stamp) < clock->first_tick_ns ||
      ToNs(stamp) > ToNs(changed) || ToNs(stamp) > RealNs(CLOCK_REALTIME))
    return stamp;
  const int64_t tick = (ToNs(stamp) - clock->first_tick_ns) / CSNAKE_TICK_NS;
  if (tick >= __atomic_load_n(&clock->ticks_room, __ATOMIC_SEQ_CST)) return FromNs(ToNs(stamp) + LeadNs());
  csnake_note_ticks(clock, tick + 1);
  return FromNs(__atomic_load_n(&clock->tick_ns[tick], __ATOMIC_SEQ_CST) + clock->wall_lead_ns);
}

static int Told(int result, struct stat* file) {
  if (result != 0) return result;
  file->st_mtim = Simulated(file->st_mtim, file->st_ctim);
  file->st_ctim = Simulated(file->st_ctim, file->st_ctim);
  return 0;
}

int stat(const char* path, struct stat* file) { return Told(NEXT(stat)(path, file), file); }
int lstat(const char* path, struct stat* file) { return Told(NEXT(lstat)(path, file), file); }
int fstat(int number, struct stat* file) { return Told(NEXT(fstat)(number, file), file); }
int fstatat(int folder, const char* path, struct stat* file, int flags) {
  return Told(NEXT(fstatat)(folder, path, file, flags), file);
}

_Static_assert(sizeof(struct stat) == sizeof(struct stat64), "only 64-bit programs follow the clock");
__typeof__(stat64) stat64 __attribute__((alias("stat")));
__typeof__(lstat64) lstat64 __attribute__((alias("lstat")));
__typeof__(fstat64) fstat64 __attribute__((alias("fstat")));
__typeof__(fstatat64) fstatat64 __attribute__((alias("fstatat")));

/* Programs that were built for a C library before 2.33 call these. */
#define OLD(name, call, ...)                                             \
  int name(int version __attribute__((unused)), __VA_ARGS__) { return call; } \
  __typeof__(name) name##64 __attribute__((alias(#name)))
OLD(__xstat, stat(path, file), const char* path, struct stat* file);
OLD(__lxstat, lstat(path, file), const char* path, struct stat* file);
OLD(__fxstat, fstat(number, file), int number, struct stat* file);
OLD(__fxstatat, fstatat(folder, path, file, flags), int folder, const char* path, struct stat* file, int flags);

static void Tell(struct statx_timestamp* stamp, struct statx_timestamp changed) {
  const struct timespec told =
      Simulated((struct timespec){stamp->tv_sec, stamp->tv_nsec}, (struct timespec){changed.tv_sec, changed.tv_nsec});
  *stamp = (struct statx_timestamp){.tv_sec = told.tv_sec, .tv_nsec = (uint32_t)told.tv_nsec};
}

int statx(int folder, const char* path, int flags, unsigned mask, struct statx* file) {
  if (NEXT(statx)(folder, path, flags, mask | STATX_CTIME, file) != 0) return -1;
  Tell(&file->stx_mtime, file->stx_ctime);
  Tell(&file->stx_ctime, file->stx_ctime);
  return 0;
}

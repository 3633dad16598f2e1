/* runner/intercept/go/vdso.c — the clocks of a Go program. It is mapped without a loader, so it has no C library, no
 * relocation and no thread-local variable. Its functions run on the small stacks of Go's runtime. */
#include <elf.h>
#include <fcntl.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>

#include "runner/intercept/go/image.h"
#include "runner/intercept/go/vdso.h"
#include "runner/intercept/skew/page.h"

#define EXPORTED __attribute__((visibility("default")))

enum { kPageBytes = 4096, kKnownThreads = 1024, kSlotBits = 16, kNsPerUs = 1000, kNsPerSecond = 1000000000 };

static struct {
  csnake_simulated* clock; /* NULL in real time. */
  csnake_skew* skew;       /* NULL unless the clock of this server may jump. */
  int64_t sockets_due_ns;
  uint64_t reader;     /* Who has asked the kernel last: the place of its stack above its slot, */
  uint64_t read_cycle; /* and when. */
  uint16_t slots[kKnownThreads]; /* By the lower bits of a thread's id: the slot that it probably has. */
} own;

extern const char csnake_image[] __attribute__((visibility("hidden")));
extern char csnake_image_data[] __attribute__((visibility("hidden")));

static int64_t KernelNs(clockid_t clock) {
  struct timespec now;
  now.tv_sec = now.tv_nsec = 0;
  Kernel(SYS_clock_gettime, clock, (long)&now, 0, 0, 0);
  return now.tv_sec * kNsPerSecond + now.tv_nsec;
}

static int SlotOf(int32_t thread) {
  uint16_t* const known = &own.slots[thread % kKnownThreads];
  int slot = __atomic_load_n(known, __ATOMIC_RELAXED);
  if (__atomic_load_n(&own.clock->slot[slot].thread, __ATOMIC_RELAXED) == thread) return slot;
  slot = csnake_find_slot(own.clock, thread);
  if (slot < 0) slot = csnake_take_slot(own.clock, thread);
  if (slot >= 0) __atomic_store_n(known, (uint16_t)slot, __ATOMIC_RELAXED);
  return slot;
}

/* Go reads the clock in bursts, and each question to the kernel is a system call. So a thread that is still active and has
 * just asked does not ask again, which only puts its charge off. The stacks of two threads are never as near. */
static int HasJustAsked(uint64_t stack) {
  const uint64_t near_bytes = 2048, soon_cycles = 60000;
  const uint64_t reader = __atomic_load_n(&own.reader, __ATOMIC_RELAXED);
  return stack + near_bytes - (reader >> kSlotBits) < 2 * near_bytes &&
         __builtin_ia32_rdtsc() - __atomic_load_n(&own.read_cycle, __ATOMIC_RELAXED) < soon_cycles &&
         csnake_has_bit(own.clock->active, (uint16_t)reader);
}

/* Go reads the clock before each wait with a timeout. So the reading tells the keeper to look at this thread, and from
 * when that timeout counts. */
static int64_t SimulatedNs(void) {
  csnake_simulated* const clock = own.clock;
  const uint64_t stack = (uint64_t)__builtin_frame_address(0);
  if (HasJustAsked(stack)) return csnake_advance(clock, 0);
  const int slot = SlotOf((int32_t)Kernel(SYS_gettid, 0, 0, 0, 0, 0));
  if (slot < 0) {
    RefuseInGo(clock, CSNAKE_HAS_TOO_MANY_WAITS, 0);
    return csnake_advance(clock, 0);
  }
  const int64_t now_ns = csnake_charge(clock, slot, KernelNs(CLOCK_THREAD_CPUTIME_ID));
  __atomic_store_n(&clock->slot[slot].go_read_ns, now_ns, __ATOMIC_SEQ_CST);
  if (!csnake_has_bit(clock->active, (uint32_t)slot)) csnake_set_bit(clock->active, (uint32_t)slot);
  __atomic_store_n(&own.reader, stack << kSlotBits | (uint16_t)slot, __ATOMIC_RELAXED);
  __atomic_store_n(&own.read_cycle, __builtin_ia32_rdtsc(), __ATOMIC_RELAXED);
  if (now_ns >= __atomic_load_n(&own.sockets_due_ns, __ATOMIC_RELAXED)) {
    __atomic_store_n(&own.sockets_due_ns, INT64_MAX, __ATOMIC_RELAXED);
    __atomic_store_n(&own.sockets_due_ns, now_ns + LookAtSockets(clock), __ATOMIC_RELAXED);
  }
  return now_ns;
}

static int64_t WallNs(void) {
  const int64_t true_ns = own.clock ? SimulatedNs() + own.clock->wall_lead_ns : KernelNs(CLOCK_REALTIME);
  return true_ns + (own.skew ? csnake_read_skew(own.skew) : 0);
}

EXPORTED int __vdso_clock_gettime(clockid_t clock, struct timespec* now) {
  const int is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  const int is_monotonic = clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE ||
                           clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_BOOTTIME;
  if (!is_wall && !(is_monotonic && own.clock)) return (int)Kernel(SYS_clock_gettime, clock, (long)now, 0, 0, 0);
  const int64_t now_ns = is_wall ? WallNs() : SimulatedNs();
  now->tv_sec = now_ns / kNsPerSecond;
  now->tv_nsec = now_ns % kNsPerSecond;
  return 0;
}

EXPORTED int __vdso_gettimeofday(struct timeval* now, void* zone) {
  if (zone) Kernel(SYS_gettimeofday, 0, (long)zone, 0, 0, 0);
  if (!now) return 0;
  const int64_t now_ns = WallNs();
  now->tv_sec = now_ns / kNsPerSecond;
  now->tv_usec = now_ns % kNsPerSecond / kNsPerUs;
  return 0;
}

EXPORTED time_t __vdso_time(time_t* copy) {
  const time_t now = WallNs() / kNsPerSecond;
  if (copy) *copy = now;
  return now;
}

/* Maps the file whose path `variable` holds, if it begins with `name`. Otherwise it returns `known`. */
static void* MapNamed(const char* variable, const char* name, size_t bytes, void* known) {
  for (; *name; ++name, ++variable)
    if (*variable != *name) return known;
  const long file = Kernel(SYS_openat, AT_FDCWD, (long)variable, O_RDWR | O_CLOEXEC, 0, 0);
  if (file < 0) return known;
  const union {
    long number;
    void* pointer;
  } mapped = {Kernel(SYS_mmap, 0, (long)bytes, PROT_READ | PROT_WRITE, MAP_SHARED, file)};
  Kernel(SYS_close, file, 0, 0, 0, 0);
  return mapped.number < 0 ? known : mapped.pointer;
}

/* The stack has the number of arguments, the arguments, the environment and the auxiliary vector, in which Go's runtime
 * will look for the vDSO. The keeper names a process that has not mapped the clock. */
csnake_zeros csnake_start(uint64_t* stack, int image) {
  const csnake_zeros zeros = {0, 0};
  Kernel(SYS_close, image, 0, 0, 0, 0);
  if (Kernel(SYS_mprotect, (long)csnake_image_data, kPageBytes, PROT_READ | PROT_WRITE, 0, 0) != 0) return zeros;
  const char** variable = (const char**)(stack + stack[0] + 2);
  for (; *variable; ++variable) {
    own.clock = MapNamed(*variable, CSNAKE_ENV_SIMULATED "=", sizeof *own.clock, own.clock);
    own.skew = MapNamed(*variable, CSNAKE_ENV_SKEW "=", sizeof *own.skew, own.skew);
  }
  if (own.clock) SimulatedNs();
  for (Elf64_auxv_t* entry = (Elf64_auxv_t*)(variable + 1); entry->a_type != AT_NULL; ++entry)
    if (entry->a_type == AT_SYSINFO_EHDR && (own.clock || own.skew)) entry->a_un.a_val = (uint64_t)csnake_image;
  return zeros;
}

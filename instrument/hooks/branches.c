/* instrument/hooks/branches.c — counts the outcomes of branches in branch_table.h, and stops a thread at one of them. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>

#include "branch_table.h"
#include "internal.h"

enum { kPlaceBits = 17, kProbes = 64, kOwnThread = 1 /* RUSAGE_THREAD */, kLookNs = 1000000 };

int csnake_counts_branches;

static struct csnake_branch_table* table;
static uint32_t places[1 << kPlaceBits]; /* 1 + the place of an entry. Those of a fork's parent count as free. */
static uint32_t process;
static uint64_t taken;

static void Join(void) {
  process = __atomic_fetch_add(&table->processes_used, 1, __ATOMIC_RELAXED);
  csnake_counts_branches = process < CSNAKE_BRANCH_PROCESSES;
  if (!csnake_counts_branches) return;
  struct csnake_branch_process* own = &table->processes[process];
  const char* slash = strrchr(csnake_program(), '/');
  const char* name = slash ? slash + 1 : csnake_program();
  memcpy(own->program, name, strnlen(name, sizeof own->program - 1));
  own->parent = (int32_t)csnake_parent();
  __atomic_store_n(&own->pid, (int32_t)csnake_pid(), __ATOMIC_RELEASE);
}

void csnake_branches_open(const char* directory) {
  char name[CSNAKE_PATH_BYTES];
  snprintf(name, sizeof name, "%s/" CSNAKE_BRANCHES_FILE, directory);
  const int fd = csnake_open(name, O_RDWR, 0);
  if (fd < 0) return;
  struct stat file;
  errno = EPROTO;
  if (csnake_stat(fd, &file) == 0 && (size_t)file.st_size == sizeof *table)
    table = csnake_map(NULL, sizeof *table, MAP_SHARED, fd, 0);
  if (table)
    Join();
  else
    csnake_complain("cannot map the table of branches in", directory, "this process counts no branches");
  csnake_close(fd);
}

void csnake_branches_after_fork(void) {
  if (table) Join();
}

static uint8_t StopAt(uint64_t function, unsigned outcome) {
  for (unsigned i = 0; i < CSNAKE_BRANCH_STOPS; ++i) {
    struct csnake_branch_stop* stop = &table->stops[i];
    if (stop->function == function && stop->outcome == outcome &&
        strncmp(stop->program, table->processes[process].program, sizeof stop->program) == 0 &&
        __atomic_add_fetch(&stop->ranks, 1, __ATOMIC_RELAXED) == stop->rank)
      return (uint8_t)(i + 1);
  }
  return 0;
}

static __attribute__((noinline)) struct csnake_branch_entry* Add(uint32_t* place, uint64_t function, unsigned outcome) {
  if (CSNAKE_LOAD(table->entries_used) > CSNAKE_BRANCH_ENTRIES) return NULL;
  const uint32_t number = __atomic_fetch_add(&table->entries_used, 1, __ATOMIC_RELAXED);
  if (number >= CSNAKE_BRANCH_ENTRIES) return NULL;
  struct csnake_branch_entry* entry = &table->entries[number];
  entry->process = (uint16_t)process;
  entry->outcome = (uint8_t)outcome;
  entry->stop = StopAt(function, outcome);
  __atomic_store_n(&entry->function, function, __ATOMIC_RELEASE);
  __atomic_store_n(place, number + 1, __ATOMIC_RELEASE);
  return entry;
}

/* NULL when the table is full. */
static inline struct csnake_branch_entry* EntryOf(uint64_t function, unsigned outcome) {
  const uint64_t first = ((function + outcome) * 0x9e3779b97f4a7c15U) >> (64 - kPlaceBits);
  for (unsigned probe = 0; probe < kProbes; ++probe) {
    uint32_t* place = &places[(first + probe) % (1 << kPlaceBits)];
    const uint32_t number = __atomic_load_n(place, __ATOMIC_ACQUIRE);
    if (number == 0 || table->entries[number - 1].process != process) return Add(place, function, outcome);
    struct csnake_branch_entry* entry = &table->entries[number - 1];
    if (entry->function == function && entry->outcome == outcome) return entry;
  }
  return NULL;
}

static __attribute__((noinline)) void Time(struct csnake_branch_entry* entry) {
  const int error = errno;
  CSNAKE_STORE(entry->is_timed, 1);
  struct rusage used = {0};
  CSNAKE_SYSTEM(SYS_getrusage, kOwnThread, (long)&used);
  /* The address tells the threads of a process apart. */
  const uint32_t thread = (uint32_t)(((uintptr_t)&csnake_this_thread * 0x9e3779b97f4a7c15U) >> 32);
  CSNAKE_STORE(entry->wake, thread + (uint32_t)used.ru_nvcsw);
  CSNAKE_STORE(entry->at_ns, csnake_clock());
  errno = error;
}

static __attribute__((noinline)) void Stop(struct csnake_branch_stop* stop, uint64_t hit) {
  if (hit != stop->hit || __atomic_load_n(&stop->state, __ATOMIC_ACQUIRE) != CSNAKE_STOP_ARMED) return;
  const int error = errno;
  CSNAKE_STORE(stop->pid, table->processes[process].pid);
  CSNAKE_STORE(stop->thread, (int32_t)CSNAKE_SYSTEM(SYS_gettid, 0));
  __atomic_store_n(&stop->state, CSNAKE_STOP_REACHED, __ATOMIC_RELEASE);
  while (__atomic_load_n(&stop->state, __ATOMIC_ACQUIRE) == CSNAKE_STOP_REACHED)
    csnake_sleep_until(csnake_clock() + kLookNs);
  while (csnake_sleep_until(CSNAKE_LOAD(stop->until_ns)) == EINTR) {
  }
  errno = error;
}

void csnake_branch_outlined(csnake_u64 function, csnake_u64 bit, int value) {
  struct csnake_branch_entry* entry = EntryOf(function, (2 * (unsigned)__builtin_ctzll(bit)) + (unsigned)(value & 1));
  if (!entry) return;
  const uint64_t hit = CSNAKE_LOAD(entry->count) + 1;
  CSNAKE_STORE(entry->count, hit);
  CSNAKE_STORE(taken, CSNAKE_LOAD(taken) + 1);
  CSNAKE_STORE(entry->last, CSNAKE_LOAD(taken));
  if (!CSNAKE_LOAD(entry->is_timed)) Time(entry);
  if (entry->stop) Stop(&table->stops[entry->stop - 1], hit);
}

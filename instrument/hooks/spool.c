/* instrument/hooks/spool.c — the memory-mapped spool: chunks, one table of slots per thread, growth, fork. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "internal.h"

enum { kFirstSlots = 64, kSlotsMax = 65536, kChunksMax = 4096, kHighDescriptor = 900 };
static const uint64_t kSpoolBytesMax = 1ull << 30;
/* For a process that may not map any more: some 3,000 slots of one thread, or the first chunks of 80 threads. */
enum { kReservedBytes = 2 << 20, kReservedTables = 80 };
/* For every program, so that a small one needs no call after its start, also under a filter that was not seen. */
enum { kFirstBytes = 256 << 10, kFirstTables = 8 };

/* A thread's table: chunks of doubling size, newest first. Reused by later threads, never freed. */
typedef struct Table {
  struct Table* next_free;
  struct Table* next; /* Of all tables. */
  csnake_memo memos[CSNAKE_MEMOS];
  csnake_spool_chunk* chunk[16];
  int chunks;
} Table;

static csnake_spool_header* header;
static union {
  csnake_spool_header header;
  char page[CSNAKE_SPOOL_HEADER_BYTES];
} scratch_page;
static int recording;
static int spool_fd = -1; /* -1 also when it was lost; what is mapped goes on. */
static char spool_directory[2048];
static char spool_name[CSNAKE_PATH_BYTES];
static dev_t spool_device;
static ino_t spool_inode;
static int lock; /* Free tables, file growth, list of mappings. */
static pthread_key_t thread_end;
static Table* free_tables;
static Table* all_tables;

/* Every chunk that is mapped, for fork: the child moves them to its own file at the same addresses. */
static struct {
  csnake_spool_chunk* address;
  uint64_t bytes;
} mapped[kChunksMax];
static int mapped_count;

static char* reserve; /* The file from `used_bytes` on, mapped ahead. */
static uint64_t reserve_bytes;
static Table* reserved_tables;
static int reserved_table_count;
static csnake_spool_header* forebear; /* In a fork without a spool: that of the nearest ancestor which has one. */

static __thread Table* table;
__thread int csnake_busy;
static __thread csnake_spool_slot scratch_slot;

int64_t csnake_now(void) {
  const int64_t now = csnake_clock() - csnake_spool()->start_ns;
  return now > 0 ? now : 1;
}

csnake_spool_header* csnake_spool(void) { return header ? header : &scratch_page.header; }

csnake_spool_header* csnake_injection_spool(void) { return forebear ? forebear : csnake_spool(); }

int csnake_recording(void) { return recording; }

const char* csnake_spool_directory(void) { return recording ? spool_directory : NULL; }

/* A fork is counted by its parent's spool. */
static void Complain(const char* what, const char* name) {
  const int error = errno;
  if (forebear) return;
  if (csnake_is_restriction(error)) csnake_count_unrecorded(spool_directory);
  errno = error;
  csnake_complain(what, name, "this process runs on without recording. Check that the directory in " CSNAKE_ENV_SPOOL
                              " exists, is writable and has space");
}

/* The target's descriptors keep the numbers that they have without a recorder. */
static int MoveHigh(int fd) {
  const int high = fd < 0 ? -1 : (int)CSNAKE_SYSTEM(SYS_fcntl, fd, F_DUPFD_CLOEXEC, kHighDescriptor);
  if (high < 0) return fd; /* Few are allowed. */
  csnake_close(fd);
  return high;
}

/* Whether spool_fd is this process's spool. A target that closes all descriptors may have given the number to a file of
 * its own, which must stay untouched. */
static int IsOurs(void) {
  struct stat file;
  return spool_fd >= 0 && csnake_stat(spool_fd, &file) == 0 && file.st_dev == spool_device && file.st_ino == spool_inode;
}

static int FindAgain(void) {
  errno = 0;
  if (IsOurs()) return 1;
  if (spool_fd >= 0 && errno == EPERM) return 0; /* It was not allowed to ask. */
  spool_fd = MoveHigh(csnake_open(spool_name, O_RDWR | O_APPEND, 0));
  if (IsOurs()) return 1;
  if (spool_fd >= 0) csnake_close(spool_fd);
  spool_fd = -1;
  errno = EACCES; /* As another user, below another root, or without descriptors. */
  return 0;
}

/* Creates <directory>/<pid>-<n>.spool with an empty header. */
static void CreateFile(void) {
  char* const name = spool_name;
  /* An empty file would count as a damaged spool. */
  if (!csnake_may_grow()) {
    errno = EPERM;
    Complain("cannot create", spool_directory);
    return;
  }
  for (int n = 0; n < 1000 && spool_fd < 0; ++n) {
    snprintf(spool_name, sizeof spool_name, "%s/%ld-%d.spool", spool_directory, csnake_pid(), n);
    spool_fd = MoveHigh(csnake_open(name, O_RDWR | O_APPEND | O_CREAT | O_EXCL, 0644));
    if (spool_fd < 0 && errno != EEXIST) break;
  }
  struct stat file;
  if (spool_fd >= 0 && csnake_stat(spool_fd, &file) == 0) {
    spool_device = file.st_dev;
    spool_inode = file.st_ino;
  }
  if (spool_fd < 0) {
    Complain("cannot create", name);
    return;
  }
  const uint64_t bytes = csnake_whole_pages(CSNAKE_SPOOL_HEADER_BYTES);
  errno = csnake_allocate(spool_fd, 0, bytes);
  void* page = errno ? NULL : csnake_map(NULL, CSNAKE_SPOOL_HEADER_BYTES, MAP_SHARED, spool_fd, 0);
  if (!page) {
    Complain("cannot allocate", name);
    csnake_close(spool_fd);
    spool_fd = -1;
    return;
  }
  csnake_spool_header* fresh = page;
  fresh->version = CSNAKE_SPOOL_VERSION;
  fresh->header_bytes = CSNAKE_SPOOL_HEADER_BYTES;
  fresh->pid = (uint32_t)csnake_pid();
  fresh->parent_pid = (uint32_t)csnake_parent();
  fresh->used_bytes = bytes;
  fresh->fault_site = scratch_page.header.fault_site;
  fresh->order = csnake_follows() ? csnake_order() : 0;
  fresh->knows_servers = 1;
  memcpy(fresh->program, csnake_program(), CSNAKE_PROGRAM_BYTES);
  fresh->start_ns = scratch_page.header.start_ns ? scratch_page.header.start_ns : csnake_clock();
  fresh->fault_known = scratch_page.header.fault_known;
  __atomic_store_n(&fresh->magic, CSNAKE_SPOOL_MAGIC, __ATOMIC_RELEASE);
  header = fresh;
  recording = 1;
}

/* Maps `bytes` from `used_bytes` on. Allocates file space, so that a full disk is an error here and not SIGBUS later. */
static void* Extend(uint64_t bytes) {
  const uint64_t offset = header->used_bytes;
  if (offset + bytes > kSpoolBytesMax) return errno = EFBIG, NULL;
  if (!FindAgain()) return NULL;
  errno = csnake_allocate(spool_fd, offset, bytes);
  return errno ? NULL : csnake_map(NULL, bytes, MAP_SHARED, spool_fd, offset);
}

static void DropReserve(void) {
  if (reserve_bytes) csnake_unmap(reserve, reserve_bytes);
  reserve_bytes = 0;
}

static void* TakeRoom(uint64_t bytes) {
  if (bytes <= reserve_bytes) {
    reserve += bytes;
    reserve_bytes -= bytes;
    return reserve - bytes;
  }
  void* room = Extend(bytes);
  if (room) DropReserve();
  return room;
}

static void* MapTables(size_t count) { return csnake_map(NULL, count * sizeof(Table), MAP_PRIVATE | MAP_ANONYMOUS, -1, 0); }

static void Reserve(uint64_t bytes, int tables) {
  if (!recording || csnake_busy) return;
  csnake_busy = 1;
  csnake_lock(&lock);
  char* room = reserve_bytes < bytes ? Extend(bytes) : NULL;
  if (room) {
    DropReserve();
    reserve = room;
    reserve_bytes = bytes;
  }
  Table* more = reserved_table_count < tables ? MapTables((size_t)tables) : NULL;
  if (more) {
    reserved_tables = more;
    reserved_table_count = tables;
  }
  csnake_unlock(&lock);
  csnake_busy = 0;
}

void csnake_spool_reserve(void) { Reserve(kReservedBytes, kReservedTables); }

static csnake_spool_chunk* NewChunk(uint32_t slots, uint32_t thread) {
  const uint32_t states = 2 * slots;
  const uint64_t bytes = csnake_whole_pages(sizeof(csnake_spool_chunk) + (uint64_t)slots * sizeof(csnake_spool_slot) +
                                            (uint64_t)states * sizeof(csnake_spool_state));
  csnake_lock(&lock);
  csnake_spool_chunk* chunk = mapped_count < kChunksMax ? TakeRoom(bytes) : NULL;
  if (chunk) {
    chunk->slots = slots;
    chunk->states = states;
    chunk->bytes = bytes;
    chunk->thread = thread ? thread : (uint32_t)mapped_count + 1;
    chunk->magic = CSNAKE_CHUNK_MAGIC;
    mapped[mapped_count].address = chunk;
    mapped[mapped_count++].bytes = bytes;
    __atomic_store_n(&header->used_bytes, header->used_bytes + bytes, __ATOMIC_RELEASE);
  }
  csnake_unlock(&lock);
  return chunk;
}

static void ReturnTable(void* mine) {
  Table* t = mine;
  table = NULL;
  csnake_this_thread.memos = NULL;
  csnake_lock(&lock);
  t->next_free = free_tables;
  free_tables = t;
  csnake_unlock(&lock);
}

static Table* TakeTable(void) {
  csnake_lock(&lock);
  Table* t = free_tables;
  if (t) free_tables = t->next_free;
  if (!t) {
    t = reserved_table_count ? &reserved_tables[--reserved_table_count] : MapTables(1);
    if (t) t->next = all_tables, all_tables = t;
  }
  csnake_unlock(&lock);
  if (!t) return NULL;
  pthread_setspecific(thread_end, t);
  csnake_this_thread.memos = t->memos;
  return t;
}

void csnake_forget_memos(void) {
  csnake_lock(&lock);
  for (Table* t = all_tables; t; t = t->next) memset(t->memos, 0, sizeof t->memos);
  csnake_unlock(&lock);
}

static csnake_spool_slot* Slots(csnake_spool_chunk* chunk) { return (csnake_spool_slot*)(chunk + 1); }

static csnake_spool_state* States(csnake_spool_chunk* chunk) {
  return (csnake_spool_state*)(Slots(chunk) + chunk->slots);
}

static uint64_t HashKey(uint64_t site, uint8_t value, uint64_t caller0, uint64_t caller1, uint64_t parent_loop) {
  uint64_t hash = site + value;
  hash = (hash ^ caller0) * 0x9e3779b97f4a7c15ull;
  hash = (hash ^ (hash >> 29) ^ caller1) * 0xbf58476d1ce4e5b9ull;
  hash = (hash ^ (hash >> 32) ^ parent_loop) * 0x94d049bb133111ebull;
  return hash ^ (hash >> 31);
}

/* The slot in this chunk, or the empty one where it belongs, or NULL when the chunk is three quarters full. */
static csnake_spool_slot* Probe(csnake_spool_chunk* chunk, uint64_t hash, uint64_t site, uint8_t value, uint64_t c0,
                                uint64_t c1, uint64_t parent) {
  csnake_spool_slot* slots = Slots(chunk);
  const uint64_t mask = chunk->slots - 1;
  for (uint64_t i = hash & mask;; i = (i + 1) & mask) {
    csnake_spool_slot* s = &slots[i];
    if (!s->ready) return chunk->slots_used < chunk->slots / 4 * 3 ? s : NULL;
    if (s->site == site && s->value == value && s->caller[0] == c0 && s->caller[1] == c1 && s->parent_loop == parent)
      return s;
  }
}

static csnake_spool_slot* Lose(int error) {
  csnake_spool_header* spool = csnake_spool();
  __atomic_fetch_add(csnake_is_restriction(error) ? &spool->lost_restricted : &spool->lost_slots, 1, __ATOMIC_RELAXED);
  scratch_slot.next_check = UINT64_MAX;
  return &scratch_slot;
}

static csnake_spool_slot* Grow(Table* t, uint64_t hash) {
  if (t->chunks == 16) return NULL;
  const uint32_t slots = t->chunks ? t->chunk[t->chunks - 1]->slots * 2 : kFirstSlots;
  csnake_spool_chunk* chunk = NewChunk(slots > kSlotsMax ? kSlotsMax : slots, t->chunks ? t->chunk[0]->thread : 0);
  if (!chunk) return NULL;
  t->chunk[t->chunks++] = chunk;
  return &Slots(chunk)[hash & (chunk->slots - 1)];
}

csnake_spool_slot* csnake_slot(csnake_u64 site, unsigned char value, csnake_u64 c0, csnake_u64 c1, csnake_u64 parent) {
  if (!csnake_recording()) {
    scratch_slot.next_check = UINT64_MAX;
    return &scratch_slot;
  }
  if (csnake_busy) return Lose(0);
  csnake_busy = 1;
  if (!table) {
    const int before = errno;
    table = TakeTable();
    const int error = errno;
    errno = before;
    if (!table) return csnake_busy = 0, Lose(error);
  }
  const uint64_t hash = HashKey(site, value, c0, c1, parent);
  csnake_spool_slot* slot = NULL;
  for (int i = table->chunks; i-- > 0;) {
    csnake_spool_slot* found = Probe(table->chunk[i], hash, site, value, c0, c1, parent);
    if (found && found->ready) return csnake_busy = 0, found;
    if (found && !slot) slot = found;
  }
  if (!slot) {
    const int before = errno; /* The target may be about to look at it. */
    errno = 0;
    slot = Grow(table, hash);
    const int error = errno;
    errno = before;
    if (!slot) return csnake_busy = 0, Lose(error);
  }
  slot->site = site;
  slot->value = value;
  slot->caller[0] = c0;
  slot->caller[1] = c1;
  slot->parent_loop = parent;
  slot->next_check = 1;
  slot->window_ms = 1;
  for (int i = table->chunks; i-- > 0;) {
    csnake_spool_chunk* chunk = table->chunk[i];
    if (slot >= Slots(chunk) && slot < Slots(chunk) + chunk->slots) ++chunk->slots_used;
  }
  __atomic_store_n(&slot->ready, 1, __ATOMIC_RELEASE);
  csnake_busy = 0;
  return slot;
}

static csnake_spool_chunk* ChunkOf(const csnake_spool_slot* slot) {
  for (int i = table ? table->chunks : 0; i-- > 0;) {
    csnake_spool_chunk* chunk = table->chunk[i];
    if (slot >= Slots(chunk) && slot < Slots(chunk) + chunk->slots) return chunk;
  }
  return NULL;
}

int csnake_slot_state(csnake_spool_slot* slot, const csnake_spool_state* state) {
  csnake_spool_chunk* chunk = ChunkOf(slot);
  if (!chunk || csnake_busy) return kCsnakeStateLost;
  const size_t key = offsetof(csnake_spool_state, next);
  for (uint32_t i = slot->state; i; i = States(chunk)[i - 1].next)
    if (memcmp(&States(chunk)[i - 1], state, key) == 0) return kCsnakeStateKept;
  if (slot->states == CSNAKE_STATES_PER_SLOT || chunk->states_used == chunk->states) {
    ++slot->states_dropped;
    if (slot->states == CSNAKE_STATES_PER_SLOT) return kCsnakeStateDropped;
    __atomic_fetch_add(&header->lost_states, 1, __ATOMIC_RELAXED);
    return kCsnakeStateLost;
  }
  csnake_busy = 1;
  const uint32_t index = chunk->states_used++;
  csnake_spool_state* kept = &States(chunk)[index];
  memcpy(kept, state, key);
  kept->next = slot->state;
  __atomic_store_n(&slot->state, index + 1, __ATOMIC_RELEASE);
  ++slot->states;
  csnake_busy = 0;
  return kCsnakeStateKept;
}

void csnake_slot_time(csnake_spool_slot* slot) {
  if (slot == &scratch_slot || !recording) return;
  const int64_t read = csnake_now();
  const int64_t now = read > slot->last_ns ? read : slot->last_ns; /* The coarse clock lags. */
  const int64_t since = slot->first_ns ? now - slot->last_ns : 0;
  const uint64_t events = slot->count - slot->checked;
  if (slot->first_ns && events && slot->checked_entry == slot->entries) {
    const int64_t each_ns = since / (int64_t)events;
    slot->timed += events;
    slot->timed_ns += since;
    if (since && (!slot->least_ns || each_ns < slot->least_ns)) slot->least_ns = each_ns ? each_ns : 1;
  }
  slot->checked_entry = slot->entries;
  if (!slot->first_ns) slot->first_ns = now;
  slot->last_ns = now;
  while ((uint64_t)now / 1000000 / slot->window_ms >= CSNAKE_WINDOWS) {
    for (unsigned i = 0; i < CSNAKE_WINDOWS; ++i)
      slot->windows[i] = i < CSNAKE_WINDOWS / 2 ? slot->windows[2 * i] + slot->windows[2 * i + 1] : 0;
    slot->window_ms *= 2;
  }
  slot->windows[(uint64_t)now / 1000000 / slot->window_ms] += (uint32_t)events;
  slot->checked = slot->count;
  /* Aim at one reading in 0.1 to 1 ms: rare events are timed each, hot loops every few thousand iterations. */
  uint64_t step = slot->next_check > events && events ? events : 1;
  if (since < 100000 && (since > 0 || slot->count > 1)) step *= 2;
  if (since > 1000000) step /= 2;
  slot->next_check = slot->count + (step ? step : 1);
}

/* A last iteration may leave before its work, so it does not count for `least_ns`. */
void csnake_slot_done(csnake_spool_slot* slot) {
  if (!recording || !slot->first_ns) return; /* The child of a fork did not see it begin. */
  const int64_t now = csnake_now();
  slot->timed += slot->count - slot->checked + 1;
  if (now > slot->last_ns) slot->timed_ns += now - slot->last_ns;
  slot->checked_entry = UINT64_MAX; /* In a recursion the execution around this one has the same slot. */
}

/* Makes `chunk`, which is the parent's, one of this process's file with the same keys and no counts. */
static int MoveChunk(csnake_spool_chunk* chunk, uint64_t bytes) {
  csnake_spool_chunk* copy = Extend(bytes);
  if (!copy) return 0;
  memcpy(copy, chunk, sizeof *chunk);
  copy->states_used = copy->slots_used = 0;
  for (uint32_t s = 0; s < chunk->slots; ++s) {
    const csnake_spool_slot* from = &Slots(chunk)[s];
    csnake_spool_slot* to = &Slots(copy)[s];
    if (!from->ready) continue;
    to->site = from->site;
    to->value = from->value;
    to->caller[0] = from->caller[0];
    to->caller[1] = from->caller[1];
    to->parent_loop = from->parent_loop;
    to->next_check = 1;
    to->window_ms = 1;
    to->ready = 1;
    ++copy->slots_used;
  }
  csnake_unmap(copy, bytes);
  if (!csnake_map(chunk, bytes, MAP_SHARED | MAP_FIXED, spool_fd, header->used_bytes)) return 0;
  header->used_bytes += bytes;
  return 1;
}

/* The parent's chunks are shared memory, and pointers into them stand in loops on this stack. So each is mapped at the
 * same address from the child's own file. A child that cannot do that records nothing. If it may not even map, the loops
 * that were running at the fork go on counting for its parent. */
static void RecordAfterFork(void) {
  if (IsOurs()) csnake_close(spool_fd);
  spool_fd = -1;
  recording = 0;
  DropReserve();
  memset(&scratch_page, 0, sizeof scratch_page);
  scratch_page.header.fault_site = header->fault_site;
  scratch_page.header.fault_known = header->fault_known;
  scratch_page.header.body_begin_ns = header->body_begin_ns;
  forebear = header;
  header = NULL;
  csnake_note_fork(spool_directory);
  CreateFile();
  if (header && scratch_page.header.body_begin_ns) header->body_begin_ns = 1;
  for (int i = 0; i < mapped_count; ++i) {
    if (recording) recording = MoveChunk(mapped[i].address, mapped[i].bytes);
    if (!recording) csnake_map(mapped[i].address, mapped[i].bytes, MAP_PRIVATE | MAP_FIXED | MAP_ANONYMOUS, -1, 0);
  }
  if (!recording) return;
  csnake_unmap(forebear, CSNAKE_SPOOL_HEADER_BYTES);
  forebear = NULL;
}

static void AfterForkInChild(void) {
  const int error = errno;
  lock = 0;
  csnake_system_after_fork();
  csnake_faults_after_fork();
  csnake_body_after_fork();
  csnake_page_join();
  csnake_branches_after_fork();
  csnake_busy = 0;
  csnake_forget_memos(); /* Slots lose their states. */
  if (csnake_recording()) RecordAfterFork();
  if (forebear) __atomic_fetch_add(&forebear->lost_children, 1, __ATOMIC_RELAXED);
  errno = error;
}

static void BeforeFork(void) { csnake_lock(&lock); }
static void AfterForkInParent(void) { csnake_unlock(&lock); }

static void Open(const char* directory) {
  if (strlen(directory) >= sizeof spool_directory) {
    errno = ENAMETOOLONG;
    Complain("cannot use", directory);
    return;
  }
  strcpy(spool_directory, directory);
  csnake_note_start(spool_directory);
  if (pthread_key_create(&thread_end, ReturnTable) == 0) CreateFile();
  Reserve(kFirstBytes, kFirstTables);
}

void csnake_spool_open(const char* directory) {
  scratch_page.header.start_ns = csnake_clock();
  scratch_page.header.fault_site = csnake_the_page()->fault[0].site;
  if (directory) Open(directory);
  if (csnake_turn[0]) pthread_atfork(BeforeFork, AfterForkInParent, AfterForkInChild);
}

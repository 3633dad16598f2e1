/* model/disturb/disk.h — a slow disk behind a page cache. The activity library and the relay both use this model.
 *
 *   a read        waits for the pages that are not cached
 *   a write       makes pages dirty, and waits only while more than the dirty limit is to be written back
 *   a sync        waits until the dirty pages of its file are written
 *   direct I/O    waits for all its bytes
 *
 * A disk that is a thousand times slower than in production stands for a thousand times the data. So the cache and the
 * dirty limit are sized by the time that the disk needs to fill them, and shrink with the data.
 *
 * All processes of a server share one csnake_disk, and any of them may be killed, so nothing is locked. A race can only
 * misjudge whether one page is cached or dirty. */
#ifndef CSNAKE_RUNTIME_ACTIVITY_DISK_H_
#define CSNAKE_RUNTIME_ACTIVITY_DISK_H_

#include <stdint.h>

/* On a disk of 100 MB/s these are 3 GB of cache, and the fifth of it that Linux lets become dirty. */
static const int64_t kCsnakeCacheNs = 30000000000, kCsnakeDirtyNs = 6000000000;
/* A shorter wait would mostly be the time to wake up, so such costs add up. */
static const int64_t kCsnakeLeastWaitNs = 500000;

enum { CSNAKE_DISK_COST_BYTES = 1024, CSNAKE_DISK_PAGE_BYTES = 4096 };
/* The model remembers 256 MiB of each server. Beyond that, pages displace each other. */
enum { CSNAKE_DISK_PAGES = 1 << 16, CSNAKE_DISK_FILES = 1 << 10 };

struct csnake_disk_page {
  uint32_t tag;
  uint32_t entered;  /* csnake_disk::entered when it came into the cache; 0: it never has. */
  uint32_t clean_ms; /* When it has been written back. */
  uint16_t dirty_bytes;
  uint16_t syncs; /* Of its file, when it became dirty. */
};

struct csnake_disk_file {
  int64_t dirty_ns; /* What the disk needs for its dirty pages, */
  int64_t clean_ns; /* and when it has written the last of them back. */
  uint16_t syncs;
};

struct csnake_disk {
  int64_t busy_ns;   /* Until then the disk has work, with all write-back. */
  int64_t urgent_ns; /* Until then it has work for which a call waits. That goes first. */
  uint32_t entered;  /* The pages that have come into the cache. */
  struct csnake_disk_file files[CSNAKE_DISK_FILES];
  struct csnake_disk_page pages[CSNAKE_DISK_PAGES];
};

/* A range of a file. */
struct csnake_disk_range {
  uint64_t file; /* Its inode. */
  int64_t offset;
  int64_t bytes;
  int64_t file_bytes;
  int is_direct;
};

#define CSNAKE_DISK_GET(field) __atomic_load_n(&(field), __ATOMIC_RELAXED)
#define CSNAKE_DISK_SET(field, value) __atomic_store_n(&(field), value, __ATOMIC_RELAXED)

static inline int64_t csnake_disk_least(int64_t one, int64_t other) { return one < other ? one : other; }

static inline int64_t csnake_disk_cost(int64_t bytes, int64_t each_ns) {
  return (bytes / CSNAKE_DISK_COST_BYTES * each_ns) +
         (bytes % CSNAKE_DISK_COST_BYTES * each_ns / CSNAKE_DISK_COST_BYTES);
}

static inline uint64_t csnake_disk_hash(uint64_t file) { return file * 0x9e3779b97f4a7c15 >> 32; }

static inline struct csnake_disk_file* csnake_disk_file_of(struct csnake_disk* disk, uint64_t file) {
  return &disk->files[csnake_disk_hash(file) % CSNAKE_DISK_FILES];
}

/* Adds work to a queue, and returns when it is done. */
/* NOLINTNEXTLINE(readability-non-const-parameter): the atomic exchange writes it. */
static inline int64_t csnake_disk_queue(int64_t* queue_ns, int64_t work_ns, int64_t now_ns) {
  int64_t free_ns = CSNAKE_DISK_GET(*queue_ns);
  for (;;) {
    const int64_t end_ns = (free_ns > now_ns - kCsnakeLeastWaitNs ? free_ns : now_ns - kCsnakeLeastWaitNs) + work_ns;
    if (__atomic_compare_exchange_n(queue_ns, &free_ns, end_ns, 1, __ATOMIC_RELAXED, __ATOMIC_RELAXED)) return end_ns;
  }
}

static inline int64_t csnake_disk_await(struct csnake_disk* disk, int64_t work_ns, int64_t now_ns) {
  const int64_t end_ns = work_ns > 0 ? csnake_disk_queue(&disk->urgent_ns, work_ns, now_ns) : now_ns;
  return end_ns - now_ns < kCsnakeLeastWaitNs ? now_ns : end_ns;
}

static inline int64_t csnake_disk_transfer(struct csnake_disk* disk, int64_t work_ns, int64_t now_ns) {
  if (work_ns > 0) csnake_disk_queue(&disk->busy_ns, work_ns, now_ns);
  return csnake_disk_await(disk, work_ns, now_ns);
}

/* Puts a page into the cache, and tells whether it was there. The cache holds the newest pages. One that is used in the
 * older half enters again, which keeps the pages in use as least-recently-used order would. */
static inline struct csnake_disk_page* csnake_disk_use(struct csnake_disk* disk, uint64_t file, int64_t number,
                                                       int64_t read_ns, int* was_cached) {
  const uint64_t place = csnake_disk_hash(file) + (uint64_t)number;
  struct csnake_disk_page* const page = &disk->pages[place % CSNAKE_DISK_PAGES];
  const uint32_t tag = (uint32_t)csnake_disk_hash((file << 20) + (place / CSNAKE_DISK_PAGES));
  const int64_t room = read_ns > 0 ? kCsnakeCacheNs / csnake_disk_cost(CSNAKE_DISK_PAGE_BYTES, read_ns) : INT64_MAX;
  const int is_known = CSNAKE_DISK_GET(page->tag) == tag && CSNAKE_DISK_GET(page->entered) != 0;
  const int64_t age = (uint32_t)(CSNAKE_DISK_GET(disk->entered) - CSNAKE_DISK_GET(page->entered));
  *was_cached = is_known && age < room;
  if (!is_known) {
    CSNAKE_DISK_SET(page->tag, tag);
    CSNAKE_DISK_SET(page->dirty_bytes, 0);
  }
  if (!is_known || age > room / 2)
    CSNAKE_DISK_SET(page->entered, __atomic_add_fetch(&disk->entered, 1, __ATOMIC_RELAXED));
  return page;
}

/* The next three return when the call is done. `read_ns` and `write_ns` are the times for CSNAKE_DISK_COST_BYTES. */

static inline int64_t csnake_disk_read(struct csnake_disk* disk, struct csnake_disk_range range, int64_t read_ns,
                                       int64_t now_ns) {
  int64_t missing = range.is_direct ? range.bytes : 0;
  for (int64_t at = range.offset - (range.offset % CSNAKE_DISK_PAGE_BYTES);
       !range.is_direct && at < csnake_disk_least(range.offset + range.bytes, range.file_bytes);
       at += CSNAKE_DISK_PAGE_BYTES) {
    int was_cached = 0;
    csnake_disk_use(disk, range.file, at / CSNAKE_DISK_PAGE_BYTES, read_ns, &was_cached);
    if (!was_cached) missing += csnake_disk_least(CSNAKE_DISK_PAGE_BYTES, range.file_bytes - at);
  }
  return csnake_disk_transfer(disk, csnake_disk_cost(missing, read_ns), now_ns);
}

/* A page that is still dirty is written back once, however often it changes. */
static inline int64_t csnake_disk_write(struct csnake_disk* disk, struct csnake_disk_range range, int64_t read_ns,
                                        int64_t write_ns, int64_t now_ns) {
  const int64_t ns_per_ms = 1000000, end = range.offset + range.bytes;
  if (range.is_direct) return csnake_disk_transfer(disk, csnake_disk_cost(range.bytes, write_ns), now_ns);
  struct csnake_disk_file* const file = csnake_disk_file_of(disk, range.file);
  const uint16_t syncs = CSNAKE_DISK_GET(file->syncs);
  const int64_t backlog_ns = CSNAKE_DISK_GET(disk->busy_ns) - now_ns;
  int64_t work_ns = 0, clean_ns = now_ns;
  for (int64_t at = range.offset, part = 0; at < end; at += part) {
    part = csnake_disk_least(end - at, CSNAKE_DISK_PAGE_BYTES - (at % CSNAKE_DISK_PAGE_BYTES));
    int was_cached = 0;
    struct csnake_disk_page* const page =
        csnake_disk_use(disk, range.file, at / CSNAKE_DISK_PAGE_BYTES, read_ns, &was_cached);
    const int64_t wait_ms = (int32_t)(CSNAKE_DISK_GET(page->clean_ms) - (uint32_t)(now_ns / ns_per_ms));
    const int is_dirty = CSNAKE_DISK_GET(page->syncs) == syncs && wait_ms > 0 && (wait_ms - 1) * ns_per_ms < backlog_ns;
    const int64_t dirty = is_dirty ? CSNAKE_DISK_GET(page->dirty_bytes) : 0;
    const int64_t more = csnake_disk_least(part, CSNAKE_DISK_PAGE_BYTES - dirty);
    if (more == 0 || write_ns == 0) continue;
    work_ns += csnake_disk_cost(more, write_ns);
    clean_ns = csnake_disk_queue(&disk->busy_ns, csnake_disk_cost(more, write_ns), now_ns);
    CSNAKE_DISK_SET(page->dirty_bytes, (uint16_t)(dirty + more));
    CSNAKE_DISK_SET(page->clean_ms, (uint32_t)(clean_ns / ns_per_ms));
    CSNAKE_DISK_SET(page->syncs, syncs);
  }
  if (work_ns == 0) return now_ns;
  const int64_t left_ns = csnake_disk_least(CSNAKE_DISK_GET(file->dirty_ns),
                                            csnake_disk_least(CSNAKE_DISK_GET(file->clean_ns) - now_ns, backlog_ns));
  CSNAKE_DISK_SET(file->dirty_ns, (left_ns > 0 ? left_ns : 0) + work_ns);
  CSNAKE_DISK_SET(file->clean_ns, clean_ns);
  return clean_ns - kCsnakeDirtyNs - now_ns < kCsnakeLeastWaitNs ? now_ns : clean_ns - kCsnakeDirtyNs;
}

/* The file 0 stands for all. The caller adds the latency of the sync itself, for which each call waits by itself. */
static inline int64_t csnake_disk_sync(struct csnake_disk* disk, uint64_t inode, int64_t now_ns) {
  const int64_t busy_ns = CSNAKE_DISK_GET(disk->busy_ns);
  if (busy_ns - now_ns < kCsnakeLeastWaitNs) return now_ns;
  if (inode == 0) return busy_ns;
  struct csnake_disk_file* const file = csnake_disk_file_of(disk, inode);
  const int64_t clean_ns = csnake_disk_least(CSNAKE_DISK_GET(file->clean_ns), busy_ns);
  const int64_t work_ns = csnake_disk_least(CSNAKE_DISK_GET(file->dirty_ns), clean_ns - now_ns);
  if (work_ns <= 0) return now_ns;
  const int64_t end_ns = csnake_disk_least(csnake_disk_await(disk, work_ns, now_ns), busy_ns);
  /* Another thread's sync of the same pages ends no sooner. */
  CSNAKE_DISK_SET(file->clean_ns, end_ns);
  __atomic_add_fetch(&file->syncs, 1, __ATOMIC_RELAXED);
  return end_ns;
}

/* After a change of the disk's speed, its queues no longer hold. */
static inline void csnake_disk_restart(struct csnake_disk* disk) {
  CSNAKE_DISK_SET(disk->busy_ns, 0);
  CSNAKE_DISK_SET(disk->urgent_ns, 0);
}

#endif

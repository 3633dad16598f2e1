/* instrument/hooks/page.c — this process's view of the page that all processes of a run share (page.h). */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "internal.h"

enum { kLargestPage = 65536 }; /* Of the 64-bit machines that Linux runs on. */

/* x86 has only small pages. There a larger alignment would split the program's data into two segments, and valgrind
 * would read none of its symbols. */
#if defined(__x86_64__) && !defined(CSNAKE_LARGE_PAGES)
enum { kAlignment = 4096 };
#else
enum { kAlignment = kLargestPage };
#endif

/* Memory of this process until the shared file is mapped over it: so hooks need no pointer. A mapping covers a whole
 * page of the machine, so nothing else may lie in that. */
static unsigned int room[kLargestPage / sizeof(unsigned int)] __attribute__((aligned(kAlignment), used));
extern unsigned int csnake_turn[1024] __attribute__((alias("room")));
_Static_assert(sizeof csnake_turn == CSNAKE_PAGE_BYTES && sizeof(csnake_page) <= CSNAKE_PAGE_BYTES, "one page");

static uint32_t order;
static int shared;
static char program[CSNAKE_PROGRAM_BYTES];

uint32_t csnake_order(void) { return order; }

int csnake_follows(void) { return shared; }

const char* csnake_program(void) { return program; }

static void FindProgram(void) {
  char path[4096];
  const ssize_t length = csnake_read_link("/proc/self/exe", path, sizeof path);
  if (length <= 0) return;
  const size_t kept = (size_t)length < sizeof program ? (size_t)length : sizeof program - 1;
  memcpy(program, path + (size_t)length - kept, kept);
}

/* Fills a page from CSNAKE_BODY and CSNAKE_FAULT. */
static void ReadEnvironment(csnake_page* page, int recorded) {
  const char* body = getenv(CSNAKE_ENV_BODY);
  const char* text = getenv(CSNAKE_ENV_FAULT);
  page->magic = CSNAKE_PAGE_MAGIC;
  page->body_hooks = body && strcmp(body, "hook") == 0;
  page->turn = recorded ? 1 : 0;
  if (!text || !*text) return;
  csnake_page_fault* fault = &page->fault[0];
  unsigned long long site, first, hits;
  long long delay, total;
  unsigned value;
  char rest;
  if (sscanf(text, "%llx:%u:%llu:%llu:%lld:%lld%c", &site, &value, &first, &hits, &delay, &total, &rest) != 6) {
    fprintf(stderr, "csnake: cannot read " CSNAKE_ENV_FAULT "=%s: want site:value:first_hit:hits:delay_ns:total_ns. "
            "No fault is armed and this process ends, because a run without its fault would be a false negative.\n", text);
    _exit(70);
  }
  fault->site = site;
  fault->value = value;
  fault->first_hit = first;
  fault->hits = hits;
  fault->delay_ns = delay;
  fault->total_ns = total;
  page->turn = 1;
  if (!(text = getenv(CSNAKE_ENV_SERVER)) || !*text) return;
  if (sscanf(text, "%llx:%u%c", &site, &value, &rest) != 2) {
    fprintf(stderr, "csnake: cannot read " CSNAKE_ENV_SERVER "=%s: want main_loop:number. This process ends.\n", text);
    _exit(70);
  }
  page->server.main_loop = site;
  page->server.number = value;
}

/* Makes the file whole or not at all: others may start at the same moment, and this process may be killed. */
static void MakeFile(const char* directory, const char* name, const csnake_page* page) {
  char own[CSNAKE_PATH_BYTES];
  snprintf(own, sizeof own, "%s/" CSNAKE_PAGE_FILE "-%ld", directory, csnake_pid());
  const int fd = csnake_open(own, O_RDWR | O_CREAT | O_TRUNC | O_APPEND, 0644);
  if (fd < 0) return;
  int error = csnake_write(fd, page, sizeof *page);
  if (!error) error = csnake_allocate(fd, 0, CSNAKE_PAGE_BYTES);
  csnake_close(fd);
  if (!error && csnake_link(own, name) != 0 && errno != EEXIST) error = errno;
  csnake_unlink(own);
  errno = error;
}

/* Returns 0 or errno. */
static int Share(const char* directory, const csnake_page* page) {
  char name[CSNAKE_PATH_BYTES];
  if (snprintf(name, sizeof name, "%s/" CSNAKE_PAGE_FILE, directory) >= (int)sizeof name) return ENAMETOOLONG;
  int fd = csnake_open(name, O_RDWR, 0);
  if (fd < 0 && errno == ENOENT) {
    MakeFile(directory, name, page);
    const int error = errno;
    fd = csnake_open(name, O_RDWR, 0);
    if (fd < 0 && error) errno = error;
  }
  if (fd < 0) return errno;
  struct stat file;
  csnake_page found;
  int error = 0;
  if (csnake_stat(fd, &file) != 0)
    error = errno;
  else if (file.st_size < (off_t)CSNAKE_PAGE_BYTES || csnake_read(fd, &found, sizeof found) != sizeof found ||
           found.magic != CSNAKE_PAGE_MAGIC)
    error = EPROTO;
  else if (csnake_whole_pages(CSNAKE_PAGE_BYTES) > sizeof room)
    error = ENOTSUP;
  else if (!csnake_map(csnake_turn, CSNAKE_PAGE_BYTES, MAP_SHARED | MAP_FIXED, fd, 0))
    error = errno;
  csnake_close(fd);
  return error;
}

void csnake_page_join(void) {
  csnake_page* page = csnake_the_page();
  order = __atomic_add_fetch(&page->processes, 1, __ATOMIC_RELAXED);
  /* The child of a fork has its sites as they were settled for its parent. */
  if (page->server.main_loop) __atomic_fetch_add(&page->turn, 1, __ATOMIC_RELEASE);
  for (unsigned i = 0; i < CSNAKE_PAGE_FAULTS; ++i)
    if (CSNAKE_LOAD(page->fault[i].site) && page->fault[i].process == order) __atomic_fetch_add(&page->turn, 1, __ATOMIC_RELEASE);
}

int csnake_page_open(const char* directory) {
  csnake_page page;
  memset(&page, 0, sizeof page);
  ReadEnvironment(&page, directory != NULL);
  if (directory) FindProgram();
  const int error = directory ? Share(directory, &page) : 0;
  shared = directory && !error;
  if (!shared && page.turn) memcpy(csnake_turn, &page, sizeof page);
  csnake_page_join();
  return error;
}

#include "runner/intercept/trace/note.h"

#include <dlfcn.h>
#include <errno.h>
#include <execinfo.h>
#include <fcntl.h>
#include <link.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { kOwnFrames = 4, kKnownModules = 64, kBudgets = 1024, kStacksEachSecond = 8 };

static struct csnake_trace* page;
static uint16_t node;
static char program[CSNAKE_TRACE_PATH];
static __thread int is_unwinding __attribute__((tls_model("initial-exec")));

void OpenPage(void) {
  const char* const variable = getenv(CSNAKE_ENV_TRACE);
  const char* const colon = variable && !IsSupervisor() ? strchr(variable, ':') : NULL;
  const long file = colon ? KERNEL(SYS_openat, AT_FDCWD, (long)(colon + 1), O_RDWR | O_CLOEXEC) : -1;
  if (file < 0) return;
  Argument mapped = {-1};
  if (KERNEL(SYS_lseek, file, 0, SEEK_END) == (long)sizeof *page)
    mapped.number = KERNEL(SYS_mmap, 0, sizeof *page, PROT_READ | PROT_WRITE, MAP_SHARED, file);
  KERNEL(SYS_close, file);
  if (mapped.number == -1) return;
  KERNEL(SYS_readlinkat, AT_FDCWD, (long)"/proc/self/exe", (long)program, sizeof program - 1);
  node = (uint16_t)strtol(variable, NULL, 10);
  /* The first call loads the unwinder, which must not happen inside malloc or a signal handler. */
  void* frame = NULL;
  backtrace(&frame, 1);
  page = mapped.pointer;
}

int IsTraced(void) { return page != NULL; }

int IsOfTest(void) { return page->is_of_test != 0; }

int64_t NowNs(void) {
  struct timespec now = {0, 0};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return ToNs(now);
}

void AddText(struct csnake_note* note, const char* text, size_t bytes) {
  const size_t used = strlen(note->text), room = sizeof note->text - 1 - used;
  memcpy(note->text + used, text, bytes < room ? bytes : room);
}

/* Two processes may add one path at once, and then it has two numbers. A full table gives CSNAKE_TRACE_MODULES. */
static uint32_t NumberOf(const struct link_map* module) {
  static uint32_t known[kKnownModules];
  const char* const path = module->l_name[0] ? module->l_name : program;
  uint32_t* const guess = &known[(uintptr_t)module / sizeof *module % kKnownModules];
  uint32_t number = *guess;
  if (strcmp(page->paths[number], path) == 0) return number;
  const uint32_t modules = __atomic_load_n(&page->modules, __ATOMIC_RELAXED);
  for (number = 0; number < modules && number < CSNAKE_TRACE_MODULES; ++number)
    if (strcmp(page->paths[number], path) == 0) return *guess = number;
  number = __atomic_fetch_add(&page->modules, 1, __ATOMIC_RELAXED);
  if (number >= CSNAKE_TRACE_MODULES) return CSNAKE_TRACE_MODULES;
  strncpy(page->paths[number], path, CSNAKE_TRACE_PATH - 1);
  return *guess = number;
}

/* Unwinding would slow a busy program. So steps that differ only in their numbers share a few stacks a second. */
static int MayUnwind(const struct csnake_note* note) {
  static struct {
    int64_t second;
    int stacks;
  } budgets[kBudgets];
  uint32_t hash = note->kind + (31U * (uint32_t)note->code) + (961U * note->server.port);
  for (const char* letter = note->text; *letter; ++letter)
    if (*letter < '0' || *letter > '9') hash = (hash * 33) + (unsigned char)*letter;
  __auto_type budget = &budgets[hash % kBudgets];
  const int64_t second = note->at_ns / kNsPerSecond;
  if (budget->second != second) {
    budget->second = second;
    budget->stacks = 0;
  }
  return budget->stacks++ < kStacksEachSecond;
}

static void AddStack(struct csnake_note* note) {
  void* addresses[CSNAKE_TRACE_FRAMES + kOwnFrames];
  const int depth = backtrace(addresses, CSNAKE_TRACE_FRAMES + kOwnFrames);
  struct dl_find_object own, found;
  if (_dl_find_object(program, &own) != 0) return;
  for (int i = 0; i < depth && note->depth < CSNAKE_TRACE_FRAMES && _dl_find_object(addresses[i], &found) == 0; ++i)
    if (found.dlfo_link_map != own.dlfo_link_map)
      note->frames[note->depth++] = (struct csnake_frame){
          NumberOf(found.dlfo_link_map), (uint32_t)((uintptr_t)addresses[i] - found.dlfo_link_map->l_addr)};
}

void Note(struct csnake_note* note) {
  if (!page || is_unwinding) return;
  const int error = errno;
  note->node = node;
  if (note->at_ns == 0) note->at_ns = NowNs();
  if (note->process == 0) note->process = getpid();
  is_unwinding = 1;
  if (!page->is_of_test && MayUnwind(note)) AddStack(note);
  is_unwinding = 0;
  const uint64_t before = __atomic_fetch_add(&page->begun, 1, __ATOMIC_RELAXED);
  struct csnake_note* const place = &page->notes[before % CSNAKE_TRACE_NOTES];
  __atomic_store_n(&place->number, 0, __ATOMIC_SEQ_CST);
  note->number = 0;
  *place = *note;
  __atomic_store_n(&place->number, before + 1, __ATOMIC_RELEASE);
  errno = error;
}

int IsFailure(int error) { return error != EAGAIN && error != EINTR && error != EINPROGRESS && error != EALREADY; }

void NoteFailure(long result, const char* call, const char* path) {
  /* Interpreters and loaders try hundreds of paths that do not exist. */
  if (result >= 0 || !page || !IsFailure(errno) || errno == EFAULT || (path && errno == ENOENT)) return;
  struct csnake_note note = {.kind = CSNAKE_STEP_ERROR, .code = errno};
  AddText(&note, call, strlen(call));
  if (path) {
    const char* const slash = strrchr(path, '/');
    const char* const name = slash ? slash + 1 : path;
    AddText(&note, " ", 1);
    AddText(&note, name, strlen(name));
  }
  Note(&note);
}

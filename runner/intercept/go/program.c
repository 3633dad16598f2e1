/* runner/intercept/go/program.c — see program.h. The file is mapped, because a read would count as the server's own. */
#include "runner/intercept/go/program.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

static int Fits(uint64_t at, uint64_t bytes, uint64_t size) { return at <= size && bytes <= size - at; }

static enum csnake_go KindOf(const char* file, uint64_t size) {
  static const char kSection[] = ".go.buildinfo";
  const Elf64_Ehdr* const head = (const Elf64_Ehdr*)file;
  if (size < sizeof *head || memcmp(file, ELFMAG, SELFMAG) != 0 || head->e_machine != EM_X86_64 ||
      head->e_shstrndx >= head->e_shnum || !Fits(head->e_shoff, head->e_shnum * sizeof(Elf64_Shdr), size) ||
      !Fits(head->e_phoff, head->e_phnum * sizeof(Elf64_Phdr), size))
    return CSNAKE_NO_GO;
  const Elf64_Shdr* const names = (const Elf64_Shdr*)(file + head->e_shoff) + head->e_shstrndx;
  if (!Fits(names->sh_offset, names->sh_size, size) ||
      !memmem(file + names->sh_offset, names->sh_size, kSection, sizeof kSection))
    return CSNAKE_NO_GO;
  for (int i = 0; i < head->e_phnum; ++i)
    if (((const Elf64_Phdr*)(file + head->e_phoff))[i].p_type == PT_INTERP) return CSNAKE_DYNAMIC_GO;
  return CSNAKE_STATIC_GO;
}

enum csnake_go csnake_go_at(const char* path) {
  const int error = errno;
  const int file = (int)syscall(SYS_openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  const off_t size = file < 0 ? 0 : lseek(file, 0, SEEK_END);
  void* const mapped = size > 0 ? mmap(NULL, (size_t)size, PROT_READ, MAP_PRIVATE, file, 0) : MAP_FAILED;
  const enum csnake_go kind = mapped == MAP_FAILED ? CSNAKE_NO_GO : KindOf(mapped, (uint64_t)size);
  if (mapped != MAP_FAILED) munmap(mapped, (size_t)size);
  if (file >= 0) syscall(SYS_close, file);
  errno = error;
  return kind;
}

enum csnake_go csnake_go_named(const char* name) {
  if (strchr(name, '/')) return csnake_go_at(name);
  const int error = errno;
  const char* const folders = getenv("PATH");
  const size_t name_bytes = strlen(name) + 1;
  char path[PATH_MAX];
  int is_found = 0;
  for (const char* at = folders ? folders : "/bin:/usr/bin"; at && !is_found;) {
    const size_t bytes = strcspn(at, ":");
    if (bytes + 1 + name_bytes <= sizeof path) {
      memcpy(mempcpy(mempcpy(path, at, bytes), "/", bytes > 0 ? 1 : 0), name, name_bytes);
      is_found = access(path, X_OK) == 0;
    }
    at = at[bytes] ? at + bytes + 1 : NULL;
  }
  errno = error;
  return is_found ? csnake_go_at(path) : CSNAKE_NO_GO;
}

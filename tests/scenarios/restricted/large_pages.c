/* Preloaded, it gives a program the mmap of a machine whose pages have 64 KiB. */
#define _GNU_SOURCE
#include <errno.h>
#include <stdint.h>
#include <sys/mman.h>
#include <unistd.h>

static const size_t kPage = 65536;

long __sysconf(int name);

long sysconf(int name) { return name == _SC_PAGESIZE ? (long)kPage : __sysconf(name); }

int getpagesize(void) { return (int)kPage; }

void* mmap(void* address, size_t bytes, int protection, int flags, int fd, off_t offset) {
  if ((size_t)offset % kPage || (flags & MAP_FIXED && (uintptr_t)address % kPage)) return errno = EINVAL, MAP_FAILED;
  bytes = (bytes + kPage - 1) / kPage * kPage;
  if (!(flags & MAP_FIXED)) {
    char* room = mmap64(NULL, bytes + kPage, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (room == MAP_FAILED) return room;
    address = room + (kPage - (uintptr_t)room % kPage) % kPage;
  }
  return mmap64(address, bytes, protection, flags | MAP_FIXED, fd, offset);
}

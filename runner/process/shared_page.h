// runner/process/shared_page.h — a new file that holds one struct, mapped, for the processes of a run to map too.
#pragma once

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include <cerrno>
#include <memory>
#include <string>
#include <system_error>

#include "model/status.h"
#include "runner/process/descriptor.h"

namespace csnake::runner {

// The folder keeps strangers out. Its space is taken now, since a full disk would end a process with SIGBUS later.
// The caller sees to what lies beyond `taken`. Errors: kUnavailable.
template <typename Page>
model::Result<std::shared_ptr<Page>> MakeSharedPage(const std::string& path, off_t taken = sizeof(Page)) {
  const Descriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, DEFFILEMODE));
  int error = file && fchmod(*file, DEFFILEMODE) == 0 && ftruncate(*file, sizeof(Page)) == 0
                  ? posix_fallocate(*file, 0, taken)
                  : errno;
  void* const memory =
      error != 0 ? MAP_FAILED : mmap(nullptr, sizeof(Page), PROT_READ | PROT_WRITE, MAP_SHARED, *file, 0);
  if (memory != MAP_FAILED)
    return std::shared_ptr<Page>(static_cast<Page*>(memory), [](Page* page) { munmap(page, sizeof *page); });
  if (error == 0) error = errno;
  return model::Fail(model::Code::kUnavailable, "cannot make " + path + ": " + std::generic_category().message(error));
}

}  // namespace csnake::runner

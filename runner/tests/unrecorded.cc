#include "runner/tests/unrecorded.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>

#include "instrument/hooks/spool.h"

namespace csnake::runner {

Unrecorded::Unrecorded(const std::string& spools) {
  const std::string path = spools + "/" CSNAKE_UNRECORDED_FILE;
  if (mkfifo(path.c_str(), S_IRUSR | S_IWUSR) != 0) return;
  file_ = Descriptor(open(path.c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC));
  if (!file_) return;
  fchmod(*file_, S_IRUSR | S_IWUSR | S_IRGRP | S_IROTH);
  static constexpr std::array<char, PIPE_BUF> kTokens{};
  filled_ = std::max(0, static_cast<int>(write(*file_, kTokens.data(), kTokens.size())));
}

uint64_t Unrecorded::Count() const {
  int left = 0;
  if (!file_ || ioctl(*file_, FIONREAD, &left) != 0) return 0;
  return static_cast<uint64_t>(std::max(0, filled_ - left));
}

}  // namespace csnake::runner

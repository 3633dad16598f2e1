#include "runner/process/process_stat.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstring>

#include "runner/process/descriptor.h"

namespace csnake::runner {

std::optional<ProcessStat> StatOf(pid_t id) {
  std::array<char, 64> path{};
  std::array<char, 1024> text{};
  std::snprintf(path.data(), path.size(), "/proc/%d/stat", id);
  const Descriptor file(open(path.data(), O_RDONLY | O_CLOEXEC));
  const ssize_t size = file ? read(*file, text.data(), text.size() - 1) : 0;
  const char* const name_end = size > 0 ? std::strrchr(text.data(), ')') : nullptr;  // A name may hold anything.
  char state = 0;
  int parent = 0;
  int threads = 0;
  long long start = 0;
  std::array<long long, 4> ticks{};
  if (name_end == nullptr ||
      // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the kernel prints them from these types.
      std::sscanf(name_end + 1, " %c %d %*d %*d %*d %*d %*u %*u %*u %*u %*u %lld %lld %lld %lld %*d %*d %d %*d %lld",
                  &state, &parent, &ticks[0], &ticks[1], &ticks[2], &ticks[3], &threads, &start) != 8)
    return std::nullopt;
  static const long long kTickNs = 1'000'000'000 / sysconf(_SC_CLK_TCK);
  return ProcessStat{.state = state,
                     .parent = parent,
                     .own_cpu_ns = (ticks[0] + ticks[1]) * kTickNs,
                     .cpu_ns = (ticks[0] + ticks[1] + ticks[2] + ticks[3]) * kTickNs,
                     .start = start,
                     .ended = (state == 'Z' || state == 'X') && threads <= 1};
}

}  // namespace csnake::runner

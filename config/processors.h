// config/processors.h — how many processors CSnake may use.
//
//   processor affinity, /proc/self/cgroup + /proc/self/mountinfo => cpu.max or cpu.cfs_quota_us => the least of them
//
// A container sees all processors of its host, but the kernel throttles it at its quota. Tests and soak systems that
// are throttled time out without any fault, so every default for parallel work starts from this number.
#pragma once

#include <functional>
#include <string>

namespace csnake::config {

struct Processors {
  double count = 1;  // Above 0. A quota can be a fraction.
  std::string
      source;  // What sets the limit, for people: "processor affinity", "cgroup quota in /sys/fs/cgroup/cpu.max".

  int Threads() const;  // `count`, rounded up.
};

// The limit of this process. The first call reads it, and later calls return the same value. Threads: any.
const Processors& UsableProcessors();

// Returns the text of the file at an absolute path, or an empty text when the file cannot be read.
using FileReader = std::function<std::string(const std::string& path)>;

// The least of `affinity` and of the quotas of the process's cgroup and all its visible ancestors, in cgroup v1 and v2.
// A file that is missing or holds no quota sets no limit.
Processors ProcessorsOf(int affinity, const FileReader& read);

}  // namespace csnake::config

// runner/system/soak_logs.h — what the processes of a soak write into their logs.
//
//   files that they append to, and their output => Take() => "replica # timed out": 12
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace csnake::runner {

struct LogCount {
  double times = 0;
  size_t order = 0;  // In which patterns were first read: one file after the other.
};
// Of each line, by its pattern.
using LogCounts = std::map<std::string, LogCount>;

// A line with its numbers, addresses and times as '#', so that lines which differ in nothing else are
// one. Of more than 200 bytes the middle is left out, except for a message field. Empty for what is no text.
std::string PatternOf(std::string_view line);

// Whether a descriptor of /proc/PID is a log: its output and errors, and files that are only ever appended to.
bool IsLog(const std::string& process, const std::string& number);

// Threads: one at a time.
class SoakLogs {
 public:
  // Lines that were completed since the last call in files that the processes append to or that are
  // their output. Of each file at most the newest MiB is read; the rest counts as if it were alike.
  // Cost: some 100 us a process, and reading.
  // `output` is read too: a file that gets their output through a terminal, so that none of them need have it open.
  LogCounts Take(std::span<const pid_t> processes, const std::string& output = "");

 private:
  using File = std::pair<dev_t, ino_t>;
  std::map<File, int64_t> read_to_;
};

}  // namespace csnake::runner

// runner/system/soak_logs.h — what the processes of a soak write into their logs.
//
//   files that they append to, and their output => Look(), Read() => "replica # timed out": 12
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "runner/process/descriptor.h"
#include "runner/system/log_tally.h"

namespace csnake::runner {

// A line with its numbers, addresses and times as '#', so that lines which differ in nothing else are
// one. Of more than 200 bytes the middle is left out, except for a message field. Empty for what is no text.
std::string PatternOf(std::string_view line);

// Whether a descriptor of /proc/PID is a log: its output and errors, and files that are only ever appended to.
bool IsLog(const std::string& process, const std::string& number);

// Of so many new bytes in one file, a look reads only the newest. It must not last long while real time goes on.
inline int64_t LogBytesEachLook(bool is_simulated) { return int64_t{is_simulated ? 64 : 4} << 20; }

// Of a log that grows faster than it may be read, the newest lines stand for all, and the tally says so.
// Threads: one at a time.
class SoakLogs {
 public:
  explicit SoakLogs(bool is_simulated = false) : most_(LogBytesEachLook(is_simulated)) {}

  // Counts the new lines in the file that gets a program's output. It frees those of the call before (output.h), so
  // each other reader of that file has to read between two calls.
  void Look(const std::string& output);
  // Counts the new lines in the files that the processes append to, and returns the tally of all.
  // Cost: some 100 us a process, and reading.
  LogTally& Read(std::span<const pid_t> processes);

 private:
  using File = std::pair<dev_t, ino_t>;
  struct Log {
    int64_t read_to = 0;
    bool is_output = false;
    bool is_text = true;   // A journal is appended to as well.
    Descriptor held = {};  // For as long as a process has it open, so that its last lines outlast a rotation.
    bool is_open = false;
  };

  void Count(const std::string& path, int64_t most, Log& log);
  void FindLogs(pid_t pid);

  int64_t most_;
  std::map<File, Log> logs_;
  LogTally tally_;
};

}  // namespace csnake::runner

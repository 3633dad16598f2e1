// runner/system/log_tally.h — how often each pattern of a log has occurred, in a bounded amount of memory.
//
// A log may have millions of lines that occur once, and among them the few that repeat in an outage. So the rarest
// patterns leave a full table, and only a fingerprint of each is remembered with its count. A pattern that comes again
// goes on from that count, unless about a million others have come in between.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

namespace csnake::runner {

struct LogCount {
  double times = 0;
  size_t order = 0;  // In which the patterns came into the table.
  bool tells_of_trouble = false;
};

// Threads: one at a time. Cost: at most about 7 MB.
class LogTally {
 public:
  static constexpr size_t kPatternsMax = 8192;

  void Add(const std::string& pattern, double times = 1);
  void NoteMissedLines() { lacks_lines_ = true; }
  // How many lines since the last call tell of trouble (model/trials/log_lines.h), whether they repeat or not.
  uint32_t TakeComplaints();

  const std::unordered_map<std::string, LogCount>& counts() const { return counts_; }
  bool lacks_lines() const { return lacks_lines_; }  // Some lines were not read, so the counts are estimates.

 private:
  struct Trace {
    uint32_t fingerprint : 24;
    uint32_t times : 8;
  };

  double Recall(const std::string& pattern);
  void ForgetRareHalf();

  std::unordered_map<std::string, LogCount> counts_;
  std::vector<Trace> traces_;  // It is empty until the table has been full.
  size_t added_ = 0;
  double complaints_ = 0;
  bool lacks_lines_ = false;
};

}  // namespace csnake::runner

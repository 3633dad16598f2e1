// runner/system/kept_logs.h — the output of each server and of the load, as it is stored with a trial.
//
//   files => Look(), Mark() => sections between the marks => Take() => "    +1.2 replica is in sync"
//
// A long section keeps its beginning, its end, and between them the first line of each pattern (soak_logs.h).
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/trials/trial_record.h"

namespace csnake::runner {

// Threads: one at a time. Cost of Look(): reads at most LogBytesEachLook() of each file.
class KeptLogs {
 public:
  explicit KeptLogs(bool is_simulated = false) : is_simulated_(is_simulated) {}

  void Add(std::string name, std::string file);
  // The lines that came since the last call get this time.
  void Look(int64_t now_ns);
  // Puts a line of CSnake's own into every log, and begins a section.
  void Mark(const std::string& text, int64_t now_ns);
  // What was kept since the last call. Times are seconds from the first mark, or without one from now.
  std::vector<model::ServerLog> Take(int64_t now_ns);

 private:
  struct Line {
    int64_t at_ns = 0;
    std::string text;
    int64_t gap = 0;  // The bytes that were left out before it.
  };
  struct Section {
    std::deque<Line> newest;
    size_t newest_bytes = 0;
    size_t kept_bytes = 0;
    std::set<std::string> patterns;
  };
  struct Log {
    std::string name;
    std::string file;
    int64_t read_to = 0;
    int64_t gap = 0;  // The bytes that were not read before the next line.
    std::vector<Line> kept = {};
    Section section = {};
  };

  void Append(Log& log, Line line) const;
  void EndSections(int64_t now_ns);

  bool is_simulated_;
  std::vector<Log> logs_;
  std::optional<int64_t> origin_ns_;
};

}  // namespace csnake::runner

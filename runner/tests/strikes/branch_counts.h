// runner/tests/strikes/branch_counts.h — csnake's side of instrument/hooks/branch_table.h.
//
// Threads: one at a time. Cost: a file of 21 MB.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/status.h"
#include "model/trials/held_watch.h"

struct csnake_branch_table;

namespace csnake::runner {

struct CountedProcess {
  pid_t pid = 0;
  pid_t parent = 0;
  std::string program = {};
};

class BranchCounts {
 public:
  struct Stopped {
    pid_t process = 0, thread = 0;
  };

  // A thread will stop at the point of each event in turn. Errors: kUnavailable  the file cannot be made.
  static model::Result<BranchCounts> Make(const std::string& spools, std::span<const model::StrikeEvent> events);

  std::optional<Stopped> StoppedAt(size_t event) const;
  // The thread goes on at `until_ns`, and the next event's point becomes active.
  void Release(size_t event, int64_t until_ns);

  // In the order of their starts. A process that has become another program is there twice.
  std::vector<CountedProcess> Processes() const;
  // Ends the span before the last event, or else a window.
  void EndSpan();
  // The ended spans of some processes. `places` leads from Processes() to BranchCount::process.
  std::vector<model::BranchCount> Read(const std::map<size_t, size_t>& places) const;
  bool IsFull() const;

 private:
  struct Spans {
    uint32_t wake = 0;
    uint64_t count = 0;
    std::vector<model::Hits> hits = {};  // It ends with the latest span that has any.
  };

  explicit BranchCounts(std::shared_ptr<csnake_branch_table> table) : table_(std::move(table)) {}
  size_t Entries() const;

  std::shared_ptr<csnake_branch_table> table_;
  std::vector<Spans> spans_;  // Of each entry.
  size_t ended_ = 0;
  std::map<size_t, uint64_t> taken_before_;  // The branches that each process took in the first span.
};

}  // namespace csnake::runner

// runner/system/memory_limit.h — the memory of one server, and a limit at which all its processes are killed.
//
// Only anonymous memory counts, since the kernel can take the page cache back. A peak between two looks goes unseen.
#pragma once

#include <cstdint>

#include "runner/process/process_tree.h"

namespace csnake::runner {

// Threads: one at a time.
class MemoryLimit {
 public:
  explicit MemoryLimit(ProcessTree& server) : server_(&server) {}

  void Set(int64_t bytes) { limit_bytes_ = bytes; }  // 0: none.
  void Look(int64_t now_ns);                         // On the system's clock.

  uint64_t byte_seconds() const { return static_cast<uint64_t>(byte_seconds_); }
  uint64_t limited_looks() const { return limited_looks_; }
  bool has_killed() const { return has_killed_; }

 private:
  ProcessTree* server_;
  int64_t limit_bytes_ = 0, bytes_ = 0;
  int64_t looked_ns_ = 0;
  int64_t due_real_ns_ = 0;  // Without a limit, it is measured only now and then.
  double byte_seconds_ = 0;
  uint64_t limited_looks_ = 0;
  bool has_killed_ = false;
};

}  // namespace csnake::runner

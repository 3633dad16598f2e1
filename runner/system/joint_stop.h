// runner/system/joint_stop.h — when the servers that stop together may start again.
//
// A shutdown can take longer than the fault. All starts then move by the same time, so that they keep their order, and no
// server meets a peer that has not stopped yet.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

namespace csnake::runner {

class JointStop {
 public:
  void Add(const std::string& server) { ending_.insert(server); }
  void NoteEnded(const std::string& server, int64_t now_ns) {
    if (ending_.erase(server) > 0) last_end_ns_ = now_ns;
  }
  void NoteStart(int64_t planned_ns) { first_start_ns_ = std::min(first_start_ns_, planned_ns); }
  bool IsDue(int64_t planned_ns, int64_t now_ns) const {
    return ending_.empty() && now_ns - std::max<int64_t>(0, last_end_ns_ - first_start_ns_) >= planned_ns;
  }

 private:
  std::set<std::string> ending_;
  int64_t last_end_ns_ = 0;
  int64_t first_start_ns_ = INT64_MAX;
};

}  // namespace csnake::runner

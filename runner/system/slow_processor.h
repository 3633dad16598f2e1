// runner/system/slow_processor.h — a slower processor for a server in any language, on both clocks.
//
// The server is stopped for a moment whenever it has computed a little, so one that waits loses no time. To charge its
// work several-fold in simulated time would slow all servers, because they share one clock and one core.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "runner/process/process_tree.h"

namespace csnake::runner {

class SimulatedClock;

// Threads: one at a time.
class SlowProcessor {
 public:
  explicit SlowProcessor(ProcessTree& server) : server_(&server) {}

  void SetCost(int64_t each_ns);  // Of model::kProcessorTickNs.
  bool is_slow() const { return each_ns_ > 0; }
  uint64_t stops() const { return stops_; }
  int64_t UsedNs();  // It misses a process that begins and ends between two calls.

  // As RestUntilOn(). Servers are stopped only during this call, and pay here for what they have computed elsewhere.
  static void RestUntil(std::span<SlowProcessor* const> all, SimulatedClock* clock, int64_t end_ns);

 private:
  struct Use {
    int64_t total_ns = 0;
    int64_t recent_ns = 0;  // It fades with each stop.
  };

  void Follow(const std::vector<pid_t>& processes);
  void Measure();
  int64_t Step(int64_t now_ns);  // Returns when the next is due.
  void Continue(int64_t now_ns);

  ProcessTree* server_;
  std::map<pid_t, Use> used_by_;
  std::vector<HeldProcess> stopped_;
  pid_t newest_ = 0;
  int64_t each_ns_ = 0;
  int64_t used_ns_ = 0;
  int64_t charged_ns_ = 0;  // So much of that has gone into the debt.
  int64_t debt_ns_ = 0;     // Below 0 after a stop that lasted too long.
  int64_t stopped_ns_ = 0;  // When the present stop began.
  uint64_t stops_ = 0;
};

}  // namespace csnake::runner

// soak/run/survey.h — where a trigger can be applied in a healthy system, and which of these places are alike.
//
//   the counts of each thread at two moments => LoopsReached() => Survey => search/stalls.h
//
// All loops of one thread are nearly the same stall, and so are those of threads that run the same loops. Such threads
// have one role. Pure.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "model/trials/obstacles.h"
#include "model/trials/soak.h"
#include "store/spool/live_counts.h"

namespace csnake::soak {

// A fault that a healthy system reaches.
struct Reached {
  model::Trigger trigger;       // Without a length. It names a process only where several reach the fault.
  uint64_t count = 0;           // Of a loop: its iterations in that process, while the system was surveyed.
  std::set<size_t> roles = {};  // Of a loop: the roles of the threads that run it there.
  uint32_t process = 0;         // Of a loop: by order of start.
  bool of_load = false;         // That process is the load of a soak with `servers`.
};

struct Survey {
  // The loops, the busiest first; then the errors. Then the activities (model/runs/activity.h) that can have a cost, and
  // kConnect for each server without hooks.
  std::vector<Reached> reached = {};
  std::vector<std::string> notes = {};  // What speaks against trials in this soak.
  model::Clock clock = model::Clock::kReal;
  double speed = 1;                  // Seconds on that clock in a real one, at rest.
  std::string needs_real_time = {};  // Why it is not simulated time, which was asked for.
  model::Obstacles obstacles = {};
};

using FaultOfMonitor = std::function<std::optional<model::Fault>(const store::Monitor&)>;

// The loops that turned between the two moments, the busiest first.
std::vector<Reached> LoopsReached(std::span<const store::LiveSlot> before, std::span<const store::LiveSlot> after,
                                  std::span<const store::LiveProcess> processes, const FaultOfMonitor& fault_of);

// An error in each living process that has reached its site.
std::vector<Reached> ErrorReached(const model::Fault& fault, const store::Counts& counts,
                                  std::span<const store::LiveProcess> processes);

}  // namespace csnake::soak

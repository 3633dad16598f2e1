// soak/survey.h — what one start of a healthy system has shown. run/survey.h takes it, and the search begins with it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "model/trials/obstacles.h"
#include "model/trials/soak.h"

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

}  // namespace csnake::soak

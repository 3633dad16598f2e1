// tests/search_bench/machine.h — the code and the devices of one member: what they count, and what is done to them.
#pragma once

#include <array>
#include <optional>
#include <utility>

#include "blueprint.h"

namespace csnake::search_bench {

inline constexpr size_t kActivities = std::to_underlying(model::Activity::kMemory) + 1;

// A site or an activity.
struct Meter {
  std::array<double, 2> counts = {};  // By outcome.
  double time_s = 0;
  double cost_s = 0;
  double steady = 0;  // Iterations a second that the load asks of a device.
  bool is_held = false;
  bool is_forced = false;
  std::optional<double> left_s = {};  // Of a time-out: the least since the last look.
};

// Each time is the age of the system at which that state ends.
struct Machine {
  std::array<Meter, kActivities> devices = {};
  std::array<std::array<Meter, kPoints>, kChores + 1> code = {};
  std::array<double, kChores + 1> stalled_s = {};
  double away_s = 0;
  double starting_s = 0;
  bool is_killed = false;

  Meter& operator[](model::Activity activity) { return devices[std::to_underlying(activity)]; }
};

}  // namespace csnake::search_bench

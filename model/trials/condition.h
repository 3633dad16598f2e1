// model/trials/condition.h — how a system differs from its soak as csnake.yml configures it, and how far from today that is.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/runs/run.h"

namespace csnake::model {

// It holds from the warm-up to the end of a system, in controls too. The default is the soak as configured.
struct Condition {
  int64_t rate = 0;                  // What {rate} stands for; 0: the soak's own `rate`.
  std::optional<Fault> slowed = {};  // A loop, handler or slow call that is slower
  std::string slowed_in = {};        // in this process (ShortNameOf() in process_name.h), or else in every one,
  int64_t cost_ns = 0;               // by so much in each iteration.
  // Of a slowed loop that runs only in a recovery: how long that takes at most. Trials are watched as
  // after a trigger of this length, or a slow recovery would pass for an endless one.
  int64_t recovery_ns = 0;
  std::map<std::string, int64_t> scales = {};  // Those of the soak's `scales` that have another value.

  bool IsNone() const { return *this == Condition(); }
  auto operator<=>(const Condition&) const = default;
};

// Why a search for the capacity ended. Numbers are frozen: they stand in stores.
enum class Bound : uint8_t {
  kSystem = 0,    // The system's health fell, failures began, or the slowed loop was saturated.
  kLoadTool = 1,  // The load did not follow {rate} any more, while the system showed no strain.
  kMachine = 2,   // All processors were busy.
  kNone = 3,      // The system bore the highest level that is tried.
};
std::string_view ToName(Bound bound);  // "system", "load tool", "machine", "none".

}  // namespace csnake::model

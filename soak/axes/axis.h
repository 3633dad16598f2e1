// soak/axes/axis.h — the one number of a scenario that a search turns: a length, rate, cost or scale.
//
//   scenario => Axis => climb.h goes up along it, and follow/shrink.h down
//
// Pure.
#pragma once

#include <cstdint>
#include <optional>

#include "soak/evidence/table.h"

namespace csnake::soak {

// It runs through one scenario, its `top`.
struct Axis {
  enum class Knob : uint8_t { kLength, kRate, kCost, kScale };  // A scale is the first that `top` has.

  Knob knob;
  Scenario top;
  int64_t today = 0;  // The soak's own rate or scale.

  // Absent: `scenario` differs from the top in more than this axis and the length of its trigger.
  std::optional<int64_t> LevelOf(const Scenario& scenario) const;
  Scenario At(int64_t level) const;
};

}  // namespace csnake::soak

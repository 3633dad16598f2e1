// soak/axes/climb.h — at which cost, rate or scale is a trigger tried next?
//
//   a probe tells the capacity => the rungs that follow from it => the lowest rung that the trigger has not survived
//
// A probe is brief, so the capacity is lowered whenever a longer trial turns out to be overloaded. Pure.
#pragma once

#include <functional>
#include <vector>

#include "soak/axes/axis.h"

namespace csnake::soak {

struct Rung {
  model::TrialPlan plan;
  int survived = 0;  // Rungs below it.
};

// `rungs_of` gives rising levels for a capacity. Absent: the trigger has led to an outage, or no rung is left.
std::optional<Rung> Climb(const Table& table, const Axis& axis, int64_t capacity,
                          const std::function<std::vector<int64_t>(double)>& rungs_of);

}  // namespace csnake::soak

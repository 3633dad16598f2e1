// soak/follow/shrink.h — how little does a confirmed outage take?
//
//   the trials along one axis => Compare() => axes/bisection.h => what is known of the edge, and the next trial
//
// Pure.
#pragma once

#include <optional>

#include "soak/axes/bisection.h"
#include "soak/axes/stress.h"

namespace csnake::soak {

struct Edge {
  Bisection levels;
  std::optional<Scenario> next = {};                       // Absent: no trial would tell more.
  std::optional<model::Vulnerability> vulnerability = {};  // Absent where MeasuredStress() is.
};

// `top` is the scenario that confirms the outage.
Edge ShrinkLength(const Table& table, const Scenario& top);
// It has no next trial if the outage has no cost or scale, and no trial has varied the rate.
Edge ShrinkStress(const Table& table, const Scenario& top);

}  // namespace csnake::soak

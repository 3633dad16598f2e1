// soak/descent.h — below which rate or cost does the system heal by itself?
//
//   a confirmed outage + its trigger at other levels => model::Vulnerability, and the levels that are missing
//
// The level is halved until the system recovers, and then bisected. Each level has one trial with a full watch. Pure.
#pragma once

#include <optional>
#include <vector>

#include "soak/family.h"

namespace csnake::soak {

struct Descent {
  model::Vulnerability vulnerability = {};
  std::vector<model::TrialPlan> missing = {};
};

// `trigger` has the length that confirms the outage. Absent: the outage has no cost, and no trial has varied the rate.
std::optional<Descent> Descend(const Family& family, const model::Condition& condition, const model::Trigger& trigger);

}  // namespace csnake::soak

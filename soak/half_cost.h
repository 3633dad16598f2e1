// soak/half_cost.h — does an outage that was seen near the capacity stay at half its cost, too?
//
// Near its capacity a system catches up so slowly that a knock-out does not bring it to rest within a watch, and a mere
// backlog may pass for an outage. So an outage is confirmed and explained at half the cost, if it stays there. Pure.
#pragma once

#include <span>
#include <vector>

#include "soak/conditional.h"
#include "soak/family.h"

namespace csnake::soak {

// The same trigger at half the cost, made or not. A long one comes at half its length too, which halves each later trial.
// Empty: the outage has no cost near a capacity, or its confirmation has begun.
std::vector<model::TrialPlan> TrialsAtHalfCost(const Family& family, const Conditioned& one);

// Whether one of `outages` at half the cost is followed in the place of `one`.
bool StaysAtHalfCost(const Conditioned& one, std::span<const Conditioned> outages);

model::Condition AtHalfCost(model::Condition condition);

}  // namespace csnake::soak

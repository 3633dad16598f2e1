// soak/capacity.h — which rate, and which speed of its clocks, does a soak bear without a trigger?
//
//   short trials with the role kCapacity, each in a fresh system => the next that is missing, or the answer
//
// An overloaded system may stay down, so no system is tried at two levels. Pure.
#pragma once

#include <cstdint>
#include <optional>

#include "soak/family.h"

namespace csnake::soak {

struct Capacity {
  std::optional<model::TrialPlan> missing = {};  // The other fields are not final while there is one.
  int64_t today = 0;                             // The soak's own rate; 0: no trial has told it yet.
  int64_t rate = 0;                              // The highest that it carries; 0: it fails as configured.
  model::Bound bound = model::Bound::kSystem;
};

// Multiplies the rate until the soak does not carry it, and then bisects.
Capacity CapacityOf(const Family& family);

struct Clocks {
  std::optional<model::TrialPlan> missing = {};
  int factor = 1;  // The largest of kClockFactors at which the soak stays healthy; 1: none.
};

// `rate`: the configured rate of a load in real time, which is to grow with the factor; 0: the rate stays.
Clocks ClocksOf(const Family& family, double rate = 0);
model::Condition AtClocks(int factor, double rate);

// The processors that a system with this rate will take, as far as trials tell. 0 for the configured rate.
double ProcessorsAt(const Family& family, const model::Condition& condition);

}  // namespace csnake::soak

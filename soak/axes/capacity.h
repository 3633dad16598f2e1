// soak/axes/capacity.h — which is the highest rate or scale that the soak carries without a trigger?
//
//   short trials with the role kCapacity, each in a fresh instance => bisection.h
//
// Only health tells the capacity. An overloaded system may stay down, so no instance is tried at two levels. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "soak/evidence/table.h"

namespace csnake::soak {

struct Capacity {
  std::optional<model::TrialPlan> missing = {};  // The other fields are not final while there is one.
  int64_t today = 0;                             // The soak's own rate; 0: no trial has told it yet.
  int64_t rate = 0;                              // The highest that it carries; 0: it fails as configured.
  model::Bound bound = model::Bound::kSystem;
  int64_t fails = 0;  // The lowest above `rate` that it does not carry; 0: none that was tried.
};

Capacity CapacityOf(const Table& table);  // Of the rate.
// Its `rate` is a value of that scale. It is empty before the first probe, which names today's value.
Capacity CapacityOf(const Table& table, const std::string& scale);

inline model::Condition AtScale(const std::string& scale, int64_t value) { return {.scales = {{scale, value}}}; }
// The values of `scale` at which nothing else differs from the soak as configured.
std::set<int64_t> ValuesIn(const Table::Rows& rows, const std::string& scale);

}  // namespace csnake::soak

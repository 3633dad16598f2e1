// soak/search/capacity.h — explores higher rates: which is the highest that the soak carries, and what happens near it?
//
//   short trials with the role kCapacity, each in a fresh system => bisection.h => triggers just below the answer
//
// Only health tells the capacity. An overloaded system may stay down, so no system is tried at two rates. Pure.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "soak/search/knob.h"
#include "soak/search/table.h"
#include "soak/search/wanted.h"

namespace csnake::soak {

struct Capacity {
  std::optional<model::TrialPlan> missing = {};  // The other fields are not final while there is one.
  int64_t today = 0;                             // The soak's own rate; 0: no trial has told it yet.
  int64_t rate = 0;                              // The highest that it carries; 0: it fails as configured.
  model::Bound bound = model::Bound::kSystem;
  int64_t fails = 0;  // The lowest above `rate` that it does not carry; 0: none that was tried.
};

Capacity CapacityOf(const Table& table);
// The same of the knob of `like`, from `today` up to so many `times` that. `bound_of` has no value for a probe that passed.
Capacity CapacityOf(const Table& table, const model::Condition& like, int64_t today, int64_t times,
                    const std::function<std::optional<model::Bound>(const model::Trial&)>& bound_of);

// Adds the next trial of that search, or those of `triggers` near the capacity that are not made yet.
void WantRates(const Subject& subject, const Table& table, std::span<const model::Trigger> triggers,
               std::vector<Wanted>& wanted);

// A load that reports after so many rounds of its own, and not by the clock, prints the full rate however late it is.
bool ReportsLate(const model::Borne& probe, const model::Borne& base);

}  // namespace csnake::soak

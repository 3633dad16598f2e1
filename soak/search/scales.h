// soak/search/scales.h — explores more data or more clients: a soak's `scales`, one at a time.
//
//   probes from today's value up, for as long as the system starts and is healthy (capacity.h)
//     => on each rung below that, the triggers which the rung before has survived
//
// The first probe names today's value, so the trials tell it without csnake.yml. Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/survival.h"
#include "soak/search/capacity.h"

namespace csnake::soak {

// Its `rate` is a value of that scale. It is empty before the first probe.
Capacity CapacityOf(const Table& table, const std::string& scale);

// Adds the next trials of each scale. The soak as configured has survived `triggers`; the longest of each is taken.
void WantScales(const Subject& subject, const Table& table, std::span<const model::Trigger> triggers,
                std::vector<Wanted>& wanted);

model::ScaleSurvival SurvivalAt(const Table& table, const std::string& scale, int64_t today);
// Why no trigger has a result at a higher value; empty: the search has not got that far.
std::string WhyNotRaised(const Table& table, const std::string& scale);

}  // namespace csnake::soak

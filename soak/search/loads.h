// soak/search/loads.h — explores a higher rate, more data or more clients.
//
//   probes from today's level up (axes/capacity.h) => the rate: triggers just below its capacity
//                                                  => a scale: on each rung, the triggers which the rung before has survived
//
// Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "soak/axes/capacity.h"
#include "soak/search/wanted.h"

namespace csnake::soak {

// Adds the next probe of the rate, or those of `triggers` near the capacity that are not made yet.
void WantRates(const Searched& soak, std::span<const model::Trigger> triggers, std::vector<Wanted>& wanted);

// Adds the next trials of each scale. The soak as configured has survived `triggers`; the longest of each is taken.
void WantScales(const Searched& soak, std::span<const model::Trigger> triggers, std::vector<Wanted>& wanted);

// Why no trigger has a result at a higher value; empty: the search has not got that far.
std::string WhyNotRaised(const Table& table, const std::string& scale);

}  // namespace csnake::soak

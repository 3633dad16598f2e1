// soak/search/costs.h — explores what happens when one loop or device is slower.
//
//   the extra work from each trigger and forced check => the loops, by that work => axes/climb.h
//
// A loop can sustain an outage only if a failure gives it more work. So the loop that has gained most goes first, and
// each trial that it survives moves it back. Pure.
#pragma once

#include "soak/search/stalls.h"

namespace csnake::soak {

// Adds the next trial of each loop and device. `first`: FirstLoops().
void WantCosts(const Searched& soak, std::span<const Reached* const> first, std::vector<Wanted>& wanted);

}  // namespace csnake::soak

// soak/vulnerable.h — which trials are missing in the search for a state in which the soak does not recover?
//
//   what it bears (borne.h, capacity.h) => a trigger at 80 % of that => conditional.h => what its outages ask for
//
// As in stages.h, all follows from the trials. Pure.
#pragma once

#include <vector>

#include "model/site.h"
#include "soak/family.h"
#include "soak/stages.h"

namespace csnake::soak {

bool Searches(const Subject& subject, const SweepOptions& options);  // For a vulnerable state.

// It needs the first stall of each role, whose margins give the lengths. Sorted by stage.
std::vector<Wanted> MissingUnderConditions(const model::Catalogue& catalogue, const Subject& subject,
                                           const Family& family, const SweepOptions& options);

}  // namespace csnake::soak

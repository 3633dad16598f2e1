// soak/headroom_summary.h — the margins of all trials together: which limits are nearest, and what was never reached.
//
//   Trial::margins, Sweep::reached => SummariseHeadroom() => report/text/headroom.h
//
// Pure.
#pragma once

#include <span>

#include "model/code/site.h"
#include "model/trials/headroom_summary.h"
#include "store/campaign/sweeps.h"

namespace csnake::soak {

// Trials under a condition do not count, because their margins are those of a system that nobody runs.
// Each list is ordered by threshold (thresholds.h) first; the orders that HeadroomSummary names hold within one threshold.
model::HeadroomSummary SummariseHeadroom(const model::Catalogue& catalogue, std::span<const model::Trial> trials,
                                         std::span<const store::Sweep> sweeps);

}  // namespace csnake::soak

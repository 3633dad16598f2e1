// soak/follow/ablations.h — which condition is necessary to a confirmed outage?
//
//   the trials that confirm it => suspects.h => alone or in groups => a group that prevents it is narrowed
//
// The search has its answer with the first rank that has a necessary suspect which keeps firing. A bad order costs time,
// not truth. Pure.
#pragma once

#include <span>
#include <vector>

#include "model/code/site.h"
#include "soak/evidence/confirm.h"

namespace csnake::soak {

struct Search {
  std::vector<model::TrialPlan> missing = {};        // Empty: the search is over.
  std::vector<model::Prevention> prevented_by = {};  // The line to repair comes first.
  int trials = 0;
  bool is_hopeful = true;  // False: it stays down even without all time-outs and limits, or needs many of them.
  // Every suspect that keeps firing was ablated with a result, and none of them is necessary.
  bool nothing_sustains = false;
};

// `series` is confirmed. Its `amplifiers`, the strongest first, go before all ranks.
Search Ablate(const model::Catalogue& catalogue, const Series& series, const Trials& trials,
              std::span<const model::Fault> amplifiers, model::Clock clock);

}  // namespace csnake::soak

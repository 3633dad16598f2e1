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
  // These can wait. They try time-outs and limits that bring no work.
  std::vector<model::TrialPlan> again = {};
  // A line is known. These try the other time-outs and limits, which may belong to the same loop.
  std::vector<model::TrialPlan> others = {};
  int trials = 0;
  bool is_hopeful = true;  // False: it stays down even without all time-outs and limits, or needs many of them.
  // Every suspect that keeps firing was ablated with a result, and none of them is necessary.
  bool nothing_sustains = false;
};

// Suspects that go before others of their rank. They change only the order in which trials are asked for.
struct Leads {
  std::vector<model::Fault> stitched = {};    // The faults of stitched cycles.
  std::vector<model::Fault> amplifiers = {};  // Of this outage, the strongest first. They go before all ranks.
};

// `series` is confirmed.
Search Ablate(const model::Catalogue& catalogue, const Series& series, const Trials& trials, const Leads& leads,
              model::Clock clock);

}  // namespace csnake::soak

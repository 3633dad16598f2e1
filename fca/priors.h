// fca/priors.h — what the whole campaign says about noise and flakiness.
//
//   the profile of each workload => Fits => merged in the order of the workloads => Priors => occurrences.h
//
// Population of the fits: every (workload, effect, context) that any run reached. Those that only injection runs showed
// were seen in none of the profile runs; those reached without an occurrence count as well.
#pragma once

#include <span>

#include "fca/growth.h"

namespace csnake::fca {

struct Priors {
  BetaPrior errors_present;  // Probability that a run shows a unit at all: errors are flakier than loops.
  BetaPrior loops_present;
  GrowthPrior growth;  // Of whatever most profile runs show, loops and errors.
};

class Fits {
 public:
  // One unit, with its amount in each profile run.
  void Add(model::Kind kind, std::span<const double> amounts);
  void Merge(const Fits& other);
  Priors Fit() const { return {errors_.Fit(), loops_.Fit(), growth_.Fit()}; }

 private:
  BetaFit errors_;
  BetaFit loops_;
  GrowthFit growth_;
};

// An injection run takes part if the injection fired; how it ended does not matter as long as it started.
bool TakesPart(const model::Run& run);

}  // namespace csnake::fca

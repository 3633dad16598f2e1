// campaign/tests/test_strategy.h — which experiments with the tests come next, and how many runs each gets.
//
//   Known (analysis.h) => Next() => run, analysed => Known => Next() => ...
//
//   repeat     a second run of each edge of a finding that has only one, whatever run.repeat says
//   explore    one run of what promises most (explorer.h), and the repeats that confirm what was found newly
//   complete   run.repeat.min runs of all that showed something, when the budget is good for all of them
//   settle     twice as many runs each time, up to run.repeat.max, of what findings rest on or would rest on
//
// A finding counts when each of its experiments has run.repeat.min runs: IsFirm().
// Pure and deterministic: same plan, seed and answers, same steps. Threads: one at a time.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "campaign/analysis.h"
#include "campaign/tests/explorer.h"
#include "campaign/tests/plan.h"
#include "runner/tests/session.h"

namespace csnake::campaign {

// Runs with a fault: made in this call, and what its budget is still good for.
struct Means {
  int64_t spent = 0;
  int64_t left = 0;
};

struct Step {
  runner::Phase phase = runner::Phase::kInjection;
  std::vector<runner::Wanted> wanted = {};  // None: nothing is left to do.
  size_t later = 0;                         // Further runs of this phase, about.
};

class TestStrategy {
 public:
  TestStrategy(const ExperimentPlan& plan, const config::Config& config, uint64_t seed,
               Explorer::Order order = Explorer::Order::kPromise);

  // One of the plan's experiments has so many runs from earlier calls. Once for each.
  void Has(const model::Experiment& experiment, int runs);
  Step Next(const Known& known, Means means);

  // Whether each experiment that the finding rests on has run.repeat.min runs.
  bool IsFirm(const model::Findings& findings, const model::Cluster& cluster) const;
  size_t left() const { return explorer_.left(); }  // Possible experiments that nobody has made.

 private:
  using Wanted = std::vector<runner::Wanted>;
  Wanted Explore(const Known& known, Means means, int64_t most);
  void Repeat(const Known& known, int64_t most, Wanted& wanted) const;
  void Confirm(const Known& known, int64_t most, Wanted& wanted);
  Wanted Complete(const Known& known) const;
  Wanted Settle(const Known& known);

  // As much of it as `most` runs are enough for.
  Step Take(runner::Phase phase, Wanted wanted, int64_t most);
  int RunsOf(const model::Experiment& experiment) const;
  int64_t CostOf(const runner::Wanted& wanted) const;

  Explorer explorer_;
  const int repeat_min_, repeat_max_;
  const size_t possible_;
  std::map<model::Experiment, int> runs_;  // That were asked for.
  int64_t confirming_ = 0;                 // Runs that were asked for to confirm what was new.
  int settlings_ = 0;                      // Since something was explored.
};

}  // namespace csnake::campaign

// campaign/tests/explorer.h — which of the experiments that nobody has made yet promise most
// (fca/method.md#allocation-of-a-budget).
//
//   possible experiments (plan.h) => Next() => run, analysed => Known (analysis.h) => Next() => ...
//
// What keeps occurring in an outage that no cycle explains comes first, in the shortest tests, and is repeated
// at once (Wanted::always).
// Up to half of each round goes to graded doses of growing work (growing_work.h), and half of the rest to leads.h.
// In the rest, every fault comes once before any comes again: first time-outs and errors, then delays, above all in work that
// those have brought, in tests that have had a small part of their own experiments. After that, what promises most new
// effects: an effect that many faults have in a test is likely for one more, but less so for a fault that has had few
// of those that were expected of it. A test that takes twice as long as most must promise twice as much.
// Errors many times in a row come last, unless something has caused the error.
// Pure and deterministic: same possible experiments, seed and answers, same experiments, whatever runs them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "campaign/analysis.h"
#include "campaign/tests/plan.h"
#include "runner/tests/session.h"

namespace csnake::campaign {

class Explorer {
 public:
  enum class Order { kPromise, kRandom };  // kRandom: something to compare with.
  Explorer(const ExperimentPlan& plan, uint64_t seed, Order order = Order::kPromise);

  // Somebody has made this one of the possible experiments. Once for each.
  void Has(const model::Experiment& experiment);
  // So many experiments, or all that are left, each with the reason. `known`: by all that was made so far.
  // Cost: possible experiments x effects that a test has shown.
  std::vector<runner::Wanted> Next(const Known& known, size_t most);
  size_t left() const { return left_.size() - taken_.size(); }

 private:
  struct Record {
    size_t at_first = 0;  // Effects that the fault's first experiment showed.
    double expected = 0;  // New ones, of its further experiments.
  };

  void TakeSuspects(size_t most, std::vector<runner::Wanted>& next);
  void TakeLeads(const Known& known, size_t most, std::vector<runner::Wanted>& next);
  void TakeGrowing(size_t most, std::vector<runner::Wanted>& next);
  void TakeUntried(const Known& known, size_t most, std::vector<runner::Wanted>& next);
  void TakePromising(const Known& known, size_t most, std::vector<runner::Wanted>& next);
  void TakeAtRandom(size_t most, std::vector<runner::Wanted>& next);
  void Take(const model::Experiment& experiment, std::string why, std::vector<runner::Wanted>& next);
  void DropTaken();
  uint64_t Draw(const model::Experiment& experiment) const;  // Uniform over all 64-bit numbers.

  std::vector<model::Experiment> left_;
  std::set<model::SiteId> suspects_;
  std::set<model::Fault> alarms_, timeouts_;
  std::vector<std::pair<model::Experiment, double>> graded_;
  std::map<std::string, int64_t> length_ns_;       // Of each test.
  std::set<model::Experiment> taken_;              // Still in left_.
  std::map<std::string, size_t> possible_, made_;  // Experiments of each test.
  std::map<std::string, double> slow_;     // How many times as long as most others a test takes; 1 for all that do not.
  std::map<model::Fault, Record> record_;  // Of faults that were tried.
  std::set<model::Fault> fresh_;           // Tried for the first time since Next() was called last.
  size_t each_ = 1;                        // Experiments of a fault in a round.
  uint64_t seed_;
  Order order_;
};

}  // namespace csnake::campaign

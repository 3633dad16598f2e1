// fca/workload_pass.h — reads the runs of one workload, and keeps of each experiment what may matter.
//
//   runs in the reader's order => WorkloadPass => Gathered => workload_tests.h
//
// It holds the profile and one experiment at a time. What it keeps of an experiment depends on the profile alone, so a
// pass can go on from an earlier one with the same profile: it then needs only the experiments that have new runs.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "fca/gain.h"
#include "fca/headroom.h"
#include "fca/profile.h"
#include "fca/structure.h"

namespace csnake::fca {

struct TestedExperiment {
  model::Fault fault;
  model::Dose dose;
  int runs = 0;         // That took part.
  double injected = 0;  // Over all runs: seconds slept, or errors made.
  std::vector<ContextId> cause_states;
  std::vector<Within> holds_more;  // BatchShape::HoldsMore().

  static void Fields(auto& self, auto& image) {
    image(self.fault, self.dose, self.runs, self.injected, self.cause_states, self.holds_more);
  }
};

// A unit that an experiment may have more of than the profile.
struct Excess {
  UnitId unit = 0;
  bool may_be_effect = false;  // Otherwise it is only a control for other experiments, and what follows is not set.
  bool goes_on = false;        // In most of the injection runs.
  ContextId states = 0;        // Of the injection runs; only those that the profile does not have, when there are any.
  int64_t first_ns = 0;        // Median of the injection runs that show it.
};

struct GatheredExperiment {
  TestedExperiment tested;
  std::vector<Excess> excesses;  // Sorted by what their units are.
  std::vector<Count> counts;     // Of each excess, one per run.
  std::vector<UnitStretch> stretches;
  std::vector<LoopTime> times;
  HeadroomRuns headroom;

  static void Fields(auto& self, auto& image) {
    image(self.tested, self.excesses, self.counts, self.stretches, self.times, self.headroom);
  }
};

// All but the experiments are unions over runs: to read a run again changes nothing.
struct Gathered {
  Tables tables;
  std::vector<uint8_t> occurred;  // By unit: in some run.
  std::vector<Nest> nests;
  std::set<std::string> unstable_terms;
  std::vector<GatheredExperiment> experiments;  // Sorted by fault and dose.

  static void Fields(auto& self, auto& image) {
    image(self.tables, self.occurred, self.nests, self.unstable_terms, self.experiments);
  }
};

class WorkloadPass {
 public:
  // `gathered` is empty, or of the same profile runs. It is referred to, and is whole after Finish().
  // `has_driver`: polling.h.
  WorkloadPass(const model::Catalogue& catalogue, Gathered& gathered, bool has_driver);

  // All profile runs first. Of an experiment all runs or none: it replaces what was gathered of it.
  void Add(const model::Run& run);
  // Errors: kCorrupt when a run names an unknown site or runs came out of the reader's order.
  model::Result<void> Finish();

  Profile& profile() { return profile_; }
  const Numbers& numbers() const { return numbers_; }
  const LoopTimes& times() const { return times_; }                  // Of all experiments, after Finish().
  const std::vector<HeadroomLine>& lines() const { return lines_; }  // After Finish(), too,
  size_t headroom_tests() const { return headroom_tests_; }          // among so many hypotheses.

 private:
  model::Result<void> AddPlain(const model::Run& run);
  model::Result<void> AddInjection(const model::Run& run);
  model::Result<void> Summarize(const model::Run& run, RunSummary& summary, BatchShape& shape);
  void CloseExperiment(GatheredExperiment open);
  void TryUnit(UnitId unit, GatheredExperiment& open);
  void DropPolling(GatheredExperiment& open);
  Excess EffectAt(UnitId unit);
  void FindLines();
  std::vector<ContextId> StatesBefore(const model::Fault& check);
  bool IsSameStatement(const model::Fault& cause, const model::Fault& effect);
  std::span<const RunSummary> group() const { return std::span(group_).first(group_runs_); }

  Gathered& gathered_;
  const bool has_driver_;
  Numbers numbers_;
  Summarizer summarizer_;
  Profile profile_;
  Nesting nesting_;
  LoopTimes times_;
  HeadroomPass headroom_{summarizer_};
  std::vector<HeadroomLine> lines_;
  size_t headroom_tests_ = 0;
  BatchShape plain_shape_;
  std::optional<GatheredExperiment> open_;  // The experiment whose runs are coming, and what belongs to it:
  std::vector<RunSummary> group_;           // the first `group_runs_` of these,
  size_t group_runs_ = 0;
  BatchShape shape_;
  std::map<Callers, StateSet> cause_states_;
  std::optional<model::Error> error_;
};

}  // namespace csnake::fca

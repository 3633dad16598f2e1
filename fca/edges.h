// fca/edges.h — fault-causality analysis: which fault caused which, and how sure is that?
//
//   store::Reader => FindEdges() => EdgeReport => stitcher/
//     read_workload.h   each experiment against its workload's profile; only new runs are read
//     priors.h          noise and flakiness of the whole campaign
//     edges.cc          p per (effect, context), and the false discovery rate over all of them
//     effects.h         contexts of one effect become one edge
//     headroom.h        delays that use up the headroom of a check, although it does not fire
//     mediators.h       what had to happen between a cause and its effect
//     structure.h       edges from loop nesting
//     refuted.h         what a test says against nesting that another showed
//
// An edge says: with `cause` injected in `workload`, `effect` occurred more than the profile explains. The decision
// rules stand with their reasons in occurrences.h (errors; anything new) and growth.h (loops; anything more frequent).
// Not here: whether two edges can be linked (stitcher/, solver/), what to run next (campaign/).
//
// Threads: no shared state; it uses all cores. Cost: one read of the runs that are new, linear in observations; memory
// for the profile and one experiment of one workload on each core, plus the edges.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "model/findings/outcomes.h"
#include "store/campaign/reader.h"

namespace csnake::fca {

struct EdgeReport {
  std::vector<model::Experiment> tried;
  std::vector<model::Edge> edges;         // What was shown, and structural edges.
  std::vector<model::Edge> inconclusive;  // p <= fdr but q > fdr; more runs, of the profile too, decide.
  uint64_t runs = 0;                      // With a fault that fired.
  std::set<std::string> unstable_terms;   // Stable by declaration, but with two values within one run.
  size_t tests = 0;
  double fdr = 0;
};

// Finds all edges of the campaign.
//
// Tests: (experiment, effect, context) for every unit that occurred in any run of the workload that takes part. A unit
// that no run of the workload ever showed is no test. One that showed only in other experiments is one with p = 1:
// leaving it out would count a flaky error only where it struck.
// Runs that take part: profile runs, and injection runs in which the fault fired, of workloads that are not excluded;
// crashed and timed-out ones too, as what they recorded is valid, but not kNotStarted. An experiment without such runs
// is not reported; a workload without profile runs has no edges.
// Same campaign, same report, whatever the order of repeats.
// `fdr`: false discovery rate over all tests of the campaign.
// Errors: kInvalidArgument  fdr is not between 0 and 1;
//         kCorrupt          a profile run names a site that the catalogue lacks, or the reader broke its order;
//         those of the reader.
model::Result<EdgeReport> FindEdges(const store::Reader& reader, double fdr = 0.05);
// For who has read the catalogue already.
model::Result<EdgeReport> FindEdges(const store::Reader& reader, const model::Catalogue& catalogue, double fdr);

model::Outcomes OutcomesOf(const EdgeReport& report);

}  // namespace csnake::fca

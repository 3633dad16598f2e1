// fca/headroom.h — which delays use up the headroom of a timeout or limit in proportion to their dose?
//
//   the runs of one workload => HeadroomPass => HeadroomLine => edges.cc (false discovery rate, edges)
//
// A test has too little data for most limits to fire. But where each second of delay costs the same headroom, the line
// through these points tells at which delay the check would fire. The dose is the time added to one execution of the loop.
// A line needs two doses that each cost more headroom than the baseline runs differ by, and about as much for each second.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "fca/summary.h"
#include "model/findings/cycle.h"

namespace csnake::fca {

// What one experiment with a delay says about headroom.
struct HeadroomRuns {
  // A comparison that came nearer to firing than in any baseline run. All others count as unchanged.
  struct Approach {
    uint32_t comparison = 0;  // Its number in the HeadroomPass.
    uint32_t run = 0;
    float headroom = 0;
  };

  std::vector<double> dose_seconds;  // One for each run that measured headroom.
  std::vector<Approach> approaches;  // Sorted by run and comparison.

  static void Fields(auto& self, auto& image) { image(self.dose_seconds, self.approaches); }
};

struct HeadroomLine {
  uint32_t experiment = 0;  // With the dose of `tipping`, as an index into those of the workload.
  model::Fault check;
  model::Tipping tipping;
  int runs = 0;    // Of all doses,
  int nearer = 0;  // and those that came nearer to firing than any baseline run.
  double p = 1;
  std::vector<ContextId> states;  // In which the baseline runs made the check.

  static void Fields(auto& self, auto& image) {
    image(self.experiment, self.check, self.tipping, self.runs, self.nearer, self.p, self.states);
  }
};

// The experiments of one loop in one server, which differ in their dose.
struct DoseSeries {
  std::vector<uint32_t> experiments;
  std::vector<const HeadroomRuns*> runs;
};

// All baseline runs are added first. The same baseline runs give the comparisons the same numbers.
class HeadroomPass {
 public:
  explicit HeadroomPass(Summarizer& summarizer) : summarizer_(summarizer) {}

  void AddBaseline(const model::Run& run);
  void AddDelayed(const model::Run& run, HeadroomRuns& experiment);
  // At most one line for each check, without its states. Adds the number of hypotheses to `tests`.
  std::vector<HeadroomLine> LinesOf(const DoseSeries& series, size_t& tests) const;

  struct MeasuredComparison {
    model::Headroom key;  // Its `least` is that of all baseline runs.
    model::Fault check;
    std::vector<double> usual = {};  // One for each baseline run that made the comparison.

    bool HasHeadroom() const { return key.least > 0 && std::ssize(usual) >= model::kTellingRuns; }
  };

 private:
  std::vector<MeasuredComparison>::iterator PlaceOf(const model::Headroom& headroom);

  Summarizer& summarizer_;
  std::vector<MeasuredComparison> comparisons_;  // Sorted by site, comparison and outcome.
};

}  // namespace csnake::fca

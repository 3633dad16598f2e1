// fca/workload_tests.h — every experiment of one workload against its profile, as far as that needs no other workload.
//
//   Gathered (workload_pass.h) => TestsOf() => WorkloadTests => edges.cc (priors, p, false discovery rate)
#pragma once

#include <set>
#include <string>
#include <vector>

#include "fca/occurrences.h"
#include "fca/workload_pass.h"

namespace csnake::fca {

// A test that is worth its p: it may become part of an edge, depending on all other tests.
struct Candidate {
  uint32_t experiment = 0;  // Index into WorkloadTests::experiments.
  uint32_t marks = 0;       // Index into WorkloadTests::marks: one for each injection run, then for each profile run.
  Excess excess;
  bool undecided = false;  // Whether its outcome is unusual, the other workloads decide.
  Comparison comparison;
  double injected_mean = 0;
  double plain_mean = 0;
  Increase increase;
};

// Whether a run showed it. For growth: injection runs above every profile run, profile runs that reach the least of them.
inline constexpr uint8_t kShowedPresence = 1, kShowedGrowth = 2;

struct SiteOutcomes {
  model::SiteId site;
  std::array<uint64_t, 2> counts;
};

struct LoopSeconds {
  model::SiteId loop;
  Increase seconds;  // LoopTimes::SecondsOf().
};

struct WorkloadTests {
  Tables tables;
  std::vector<TestedExperiment> experiments;
  std::vector<Candidate> candidates;  // Sorted by experiment, effect and callers.
  std::vector<uint8_t> marks;
  int plain_runs = 0;
  // Each experiment is a test of each unit that occurred in any run of the workload; most have p = 1.
  size_t units = 0;
  std::vector<model::Fault> undecided;  // One for each further unit, as in Candidate.
  std::vector<SiteOutcomes> outcomes;   // Of the profile.
  Fits fits;
  std::vector<LoopSeconds> seconds;  // Of the candidates, sorted.
  std::vector<Nest> nests;
  std::set<std::string> unstable_terms;
  std::vector<HeadroomLine> lines;
  size_t headroom_tests = 0;

  static void Fields(auto& self, auto& image) {
    image(self.tables, self.experiments, self.candidates, self.marks, self.plain_runs, self.units, self.undecided,
          self.outcomes, self.fits, self.seconds, self.nests, self.unstable_terms, self.lines, self.headroom_tests);
  }
};

// `pass` has finished `gathered`.
WorkloadTests TestsOf(const Gathered& gathered, WorkloadPass& pass);

}  // namespace csnake::fca

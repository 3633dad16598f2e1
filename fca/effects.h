// fca/effects.h — what the experiments of one workload showed, once the whole campaign has judged its tests.
//
//   WorkloadTests, with the q of each finding => EffectsOf() => Effects => mediators.h, refuted.h => edges
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "fca/workload_tests.h"
#include "model/findings/cycle.h"

namespace csnake::fca {

// A candidate with p <= fdr.
struct Finding {
  uint32_t candidate = 0;  // Index into WorkloadTests::candidates.
  bool growth = false;     // As in Verdict.
  double p = 1;
  double q = 1;
};

// What an experiment shows beyond runs without a fault, or may show.
struct Effect {
  model::Edge edge;      // Names experiment and effect, with their statistics.
  bool shown = true;     // Otherwise it is inconclusive.
  int64_t first_ns = 0;  // Since the process began: when it first occurred, median of the runs that show it.
};

// Of experiments with delays and model::kTellingRuns runs: what the delays of a run lasted, mean, in seconds.
using Slept = std::map<std::pair<model::Fault, model::Dose>, double>;

struct Effects {
  std::vector<Effect> effects;  // Sorted by cause, dose and effect.
  std::vector<model::Edge> structural;
  Slept slept;
  std::vector<Within> nested;  // Which loops it runs within which. Sorted.
};

// The contexts in which one experiment showed one effect become one edge. `findings` are in the order of the candidates.
Effects EffectsOf(const std::string& workload, const WorkloadTests& tests, std::span<const Finding> findings,
                  const model::Catalogue& catalogue, const std::set<model::SiteId>& helpers, double fdr,
                  StatesPool& pool);

}  // namespace csnake::fca

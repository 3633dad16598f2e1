#include "stitcher/single_run.h"

#include <set>

#include "stitcher/no_check.h"
#include "stitcher/strength.h"

namespace csnake::stitcher {

bool RestsOnOneRun(const model::Edge& edge) { return !model::IsStructural(edge.type) && edge.injected_runs == 1; }

std::string SingleRunDoubt(const std::vector<model::Edge>& edges, const model::Cycle& cycle) {
  std::set<std::string> tests;
  int count = 0;
  for (const size_t index : cycle.edges) {
    if (!RestsOnOneRun(edges[index])) continue;
    ++count;
    tests.insert(edges[index].workload);
  }
  if (count == 0) return "";
  std::string names;
  for (const std::string& test : tests) names += (names.empty() ? "" : ", ") + test;
  return count == 1
             ? "an edge rests on a single run (of " + names + "); `csnake run` repeats it"
             : std::to_string(count) + " edges rest on a single run each (of " + names + "); `csnake run` repeats them";
}

Doubt DoubtAbout(const std::vector<model::Edge>& edges, const model::Cycle& cycle) {
  if (cycle.doubt.empty()) return Doubt::kNone;
  if (cycle.doubt == kNegligibleDoubt) return Doubt::kNegligible;
  if (cycle.doubt == kNoCheckDoubt) return Doubt::kNoCheck;
  return cycle.doubt == SingleRunDoubt(edges, cycle) ? Doubt::kSingleRun : Doubt::kLink;
}

}  // namespace csnake::stitcher

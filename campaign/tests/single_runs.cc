#include "campaign/tests/single_runs.h"

#include <set>

#include "stitcher/single_run.h"

namespace csnake::campaign {

std::vector<model::Experiment> SingleRuns(const Known& known) {
  std::vector<model::Experiment> experiments;
  std::set<model::Experiment> seen;
  for (const size_t cycle : known.stories)
    for (const size_t index : known.findings.cycles[cycle].edges)
      if (const model::Edge& edge = known.findings.edges[index];
          stitcher::RestsOnOneRun(edge) && seen.insert(model::ExperimentOf(edge)).second)
        experiments.push_back(model::ExperimentOf(edge));
  return experiments;
}

}  // namespace csnake::campaign

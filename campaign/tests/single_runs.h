// campaign/tests/single_runs.h — the experiments on whose single run a finding rests (stitcher/single_run.h). Pure.
#pragma once

#include <vector>

#include "campaign/analysis.h"

namespace csnake::campaign {

// In the order of the findings, each experiment once.
std::vector<model::Experiment> SingleRuns(const Known& known);

}  // namespace csnake::campaign

// campaign/tests/replay.h — a recorded campaign as if less had been run: what would have been found?
//
//   TestStrategy <=> runs out of the store instead of processes => AnalyzeSome()
//
// It compares ways to spend a budget on the same runs. `random` stands for none at all.
#pragma once

#include <optional>

#include "campaign/analysis.h"
#include "campaign/tests/explorer.h"

namespace csnake::campaign {

struct ReplayOptions {
  Explorer::Order order = Explorer::Order::kPromise;
  double share = 0.25;                // Of the stored runs with a fault; 1: all of them.
  std::optional<uint64_t> seed = {};  // Absent: the campaign's.
};

// Errors: those of PreviewTests() and of the analysis.
model::Result<Analysis> Replay(const config::Config& config, const ReplayOptions& replay,
                               const AnalysisOptions& options);

}  // namespace csnake::campaign

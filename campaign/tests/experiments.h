// campaign/tests/experiments.h — makes experiments that somebody names, such as those on which a finding rests.
//
//   ExperimentsOf(finding) (analysis.h) => RunAgain() => store => Analyze() => is it still there?
//
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <span>

#include "config/config.h"
#include "runner/tests/session.h"
#include "store/campaign/campaign.h"

namespace csnake::campaign {

// Runs of the experiment that are stored, without a gap.
model::Result<int> StoredRuns(const store::Campaign& campaign, const model::Experiment& experiment);

// Gives each experiment `more` runs beyond those that are stored. Their tests must have a
// profile (`csnake run` makes it).
// Errors: kMismatch  a program was built anew since the stored runs; those of the store. An interruption
//                    is none: Summary::interrupted.
model::Result<runner::Summary> RunAgain(const config::Config& config, std::span<const model::Experiment> experiments,
                                        int more, store::Campaign& campaign, runner::ProgressSink& sink,
                                        const std::atomic<int>& stop, const runner::RunOptions& options = {});

}  // namespace csnake::campaign

// campaign/gating/retry.h — a finding fails a build only if it happens again.
#pragma once

#include <atomic>

#include "campaign/gating/assess.h"
#include "campaign/slurm/cluster.h"
#include "config/config.h"
#include "runner/progress.h"
#include "store/campaign/campaign.h"

namespace csnake::campaign {

// With what the gate makes runs and trials.
struct Workplace {
  const config::Config& config;
  store::Campaign& campaign;
  runner::ProgressSink& sink;
  slurm::Cluster* cluster;  // Null: this machine.
  const std::atomic<int>& stop;
  const gate::Wording& wording;
};

// Tries each fatal finding again, and stores what came of it. `has_made_trials`: this gate has confirmed its outages
// itself, so they have just happened. Errors: kInterrupted; those of the store.
model::Result<void> RetryFatal(const Workplace& place, Assessment& assessment, bool has_made_trials);

// Runs nothing: takes what the last gate stored. Where that says nothing, the stored trials stand.
// Errors: those of the store.
model::Result<void> RecallRetries(const store::Campaign& campaign, Assessment& assessment);

// Makes and stores the repeats that the judgement asks for (gate/rules/times.h), and assesses the campaign again, until no cell is
// undecided or the build fails anyway. Errors: kInterrupted; those of the soaks and of Assess().
model::Result<void> RepeatSlowCells(const Workplace& place, const gate::Known& known, const model::Shard& shard,
                                    Assessment& assessment);

}  // namespace csnake::campaign

// cli/retry.h — a finding fails a build only if it happens again. This connects gate/, which says what is fatal, with
// campaign/, which runs it.
#pragma once

#include "campaign/slurm/cluster.h"
#include "cli/assess.h"
#include "config/config.h"
#include "runner/progress.h"
#include "store/campaign/campaign.h"

namespace csnake::cli {

// With what the gate makes runs and trials.
struct Workplace {
  const config::Config& config;
  store::Campaign& campaign;
  runner::ProgressSink& sink;
  slurm::Cluster* cluster;  // Null: this machine.
};

// Tries each fatal finding again, and stores what came of it. `has_made_trials`: this gate has confirmed its outages
// itself, so they have just happened. Errors: kInterrupted; those of the store.
model::Result<void> RetryFatal(const Workplace& place, Assessment& assessment, bool has_made_trials);

// Runs nothing: takes what the last gate stored. Where that says nothing, the stored trials stand.
// Errors: those of the store.
model::Result<void> RecallRetries(const store::Campaign& campaign, Assessment& assessment);

// Makes and stores the repeats that the judgement asks for (gate/times.h), and assesses the campaign again, until no cell is
// undecided or the build fails anyway. Errors: kInterrupted; those of the soaks and of Assess().
model::Result<void> RepeatSlowCells(const Workplace& place, const gate::Known& known, const model::Shard& shard,
                                    Assessment& assessment);

}  // namespace csnake::cli

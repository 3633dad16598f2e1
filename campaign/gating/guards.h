// campaign/gating/guards.h — the guards of a project within the gate. One whose outage is back fails the build.
//
//   Assessment::guards => soak::Ask() => violations and gaps of the judgement, and store/campaign/retries.h for `csnake report`
#pragma once

#include <vector>

#include "campaign/gating/retry.h"
#include "store/campaign/retries.h"

namespace csnake::campaign {

struct GuardOptions {
  bool all = false;  // Otherwise only those run whose trigger kept the system down in a stored trial.
  model::Shard shard = {};
  std::vector<store::Retry> earlier = {};  // Answers about the same campaign.
};

// It follows RetryFatal(), which replaces the stored answers. Errors: kInterrupted; those of the store.
model::Result<void> RunGuards(const Workplace& place, const GuardOptions& options, Assessment& assessment);

// Runs nothing: takes what the last gate stored, and names the guards without an answer. Errors: those of the store.
model::Result<void> RecallGuards(const store::Campaign& campaign, Assessment& assessment);

}  // namespace csnake::campaign

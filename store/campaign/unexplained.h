// store/campaign/unexplained.h — the scenarios of outages without a line to repair. They outlive the trials that a rebuild makes
// worthless, because a rebuild with hooks is how such an outage gets its line.
#pragma once

#include <span>
#include <vector>

#include "model/trials/soak.h"
#include "store/campaign/campaign.h"

namespace csnake::store {

// Errors of both: those of the store.
model::Result<std::vector<model::TrialPlan>> ReadUnexplained(const Campaign& campaign);
// Replaces those that are stored.
model::Result<void> WriteUnexplained(std::span<const model::TrialPlan> scenarios, Campaign& campaign);

}  // namespace csnake::store

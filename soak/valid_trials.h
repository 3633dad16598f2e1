// soak/valid_trials.h — the stored trials that count as evidence.
#pragma once

#include <vector>

#include "config/config.h"
#include "model/trials/soak.h"
#include "store/campaign/campaign.h"

namespace csnake::soak {

// All but the simulated trials of a soak that has a clock of its own (search/clock_check.h).
// Errors: those of the store.
model::Result<std::vector<model::Trial>> ValidTrials(const config::Config& config, const store::Campaign& campaign);

}  // namespace csnake::soak

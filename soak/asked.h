// soak/asked.h — which stored trials are of a kind that csnake.yml names now. `conditions` may have changed since they
// were made.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/obstacles.h"
#include "model/soak.h"
#include "store/campaign.h"

namespace csnake::soak {

// A control counts as the event that it is compared with. `obstacles` are those of the soak's survey.
bool IsUnasked(const config::Config& config, const model::TrialPlan& plan, const model::Obstacles& obstacles);

// All stored trials, with Trial::unasked brought up to date. Errors: those of the store.
model::Result<std::vector<model::Trial>> ReadTrials(const config::Config& config, const store::Campaign& campaign);

}  // namespace csnake::soak

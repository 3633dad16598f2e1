// campaign/gating/anew.h — a gate with a budget trusts no stored trial.
//
// Even the same programs in the same work tree may run under other variables, or on another machine.
#pragma once

#include <vector>

#include "config/config.h"
#include "model/shard.h"
#include "model/trials/soak.h"
#include "store/campaign/campaign.h"

namespace csnake::campaign {

// The stored triggers without their lengths, the most dangerous first. Errors: those of the store.
model::Result<std::vector<model::Trigger>> OrderOf(const store::Campaign& campaign);

// Forgets every trial that could decide the verdict. The campaign must be of this build by now, so an outage that it
// has seen is evidence against the build: its trigger joins the required set of `shard`.
// Errors: those of the store.
model::Result<void> BeginAnew(const config::Config& config, const model::Shard& shard, store::Campaign& campaign);

}  // namespace csnake::campaign

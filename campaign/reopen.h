// campaign/reopen.h — lets a gate close the gaps of a stored campaign.
//
// A cached campaign goes from build to build, and a gate tries only what a change concerns. Without this step, one
// taken port or one busy night would leave every later gate inconclusive.
#pragma once

#include "config/config.h"
#include "runner/progress.h"
#include "soak/stages.h"
#include "store/campaign.h"

namespace csnake::campaign {

// Forgets trials that say nothing because systems without a trigger failed too, and adds to `sweep` what each soak
// with a gap needs. Errors: those of the store.
model::Result<void> ReopenSoaks(const config::Config& config, soak::SweepOptions& sweep, store::Campaign& campaign,
                                runner::ProgressSink& sink);

}  // namespace csnake::campaign

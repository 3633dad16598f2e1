// campaign/gating/previous.h — the times of the previous build, measured in the gate's own job.
//
// Machines differ twofold, which is also the threshold for a slower recovery. So times from this machine are the better baseline.
#pragma once

#include <cstdint>

#include "campaign/gating/retry.h"

namespace csnake::campaign {

// Makes the required trials of each soak that has `builds` with its previous build, in a campaign of its own. A budget of 0
// is no limit.
// Errors: kInvalidArgument  no soak has `builds`; kUnavailable  some trials have no result; kInterrupted; those of RunSoaks().
model::Result<void> MeasurePreviousBuild(const Workplace& place, int64_t budget_ns, const model::Shard& shard);

// `known` with the times of that campaign instead of its own, if there is one. Errors: those of the store.
model::Result<gate::Known> WithPreviousTimes(const config::Config& config, const gate::Wording& wording,
                                             gate::Known known);

model::Result<void> ForgetPreviousBuild(const config::Config& config);  // Errors: kUnavailable.

}  // namespace csnake::campaign

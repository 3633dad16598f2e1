// campaign/soaks/put_to_test.h — what became of the stitched findings that have no outage.
//
//   findings + trials + sweeps => "recovers", with what was tried; or a trial that stayed down, or unreached code
//
// Pure.
#pragma once

#include <span>

#include "model/findings/cycle.h"
#include "model/trials/soak.h"
#include "store/campaign/sweeps.h"

namespace csnake::campaign {

// A plausible finding recovers when each of its loops has had a cost and a trigger, and the system came back each time.
// Until one of its loops has had a cost, trials without one decide if they had all of its errors.
void AddRecoveries(std::span<const model::Trial> trials, std::span<const store::Sweep> sweeps,
                   model::Findings& findings);

// Says why a finding is still plausible. Call it on the findings as they are shown, after they are joined.
void AddWhyPlausible(std::span<const model::Trial> trials, std::span<const store::Sweep> sweeps,
                     model::Findings& findings);

}  // namespace csnake::campaign

// soak/run/stopped_load.h — is the system down, or has its load stopped offering requests?
//
//   an outage in which the load's offers fell as far as the health => a second copy of the load => is it served?
//
// A load that waits for a silent server offers as little as one whose clients have died, and only a fresh copy tells
// them apart. The first load goes on meanwhile, so an outage that it sustains stays.
#pragma once

#include <span>

#include "model/status.h"
#include "model/trials/trial_record.h"
#include "soak/run/start.h"

namespace csnake::soak {

// Spoils a record that has its verdict, if the load is to blame for its outage. `samples` are those of its looks since
// the trigger began. The system serves no further trial after an outage. Errors: those of System::Look().
model::Result<void> CheckLoad(Started& started, std::span<const Sample> samples, model::TrialRecord& record);

}  // namespace csnake::soak

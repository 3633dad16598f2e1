// cli/kinds.h — what it means to the gate that csnake.yml names a kind of trigger or stress, or does not.
#pragma once

#include <string>
#include <vector>

#include "config/config.h"
#include "model/findings/basis.h"

namespace csnake::cli {

// One for each named stress that needs the relay, where the kernel that ran the soak has refused that.
std::vector<std::string> StressGaps(const config::Config& config, const model::Basis& basis);

// soak::WellBeyondEdge(), unless csnake.yml fixes the length of the event.
model::Trigger TriggerToRepeat(const config::Config& config, const model::Confirmation& outage);

}  // namespace csnake::cli

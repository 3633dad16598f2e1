// model/disturb/triggers/rollback.h — the victim restarts with the previous build, and with the data that the current one wrote.
#pragma once

#include "model/disturb/trigger.h"
#include "model/disturb/triggers/upgrade.h"

namespace csnake::disturb {

inline constexpr Trigger kRollback{
    .name = "rollback",
    .noun = "rollback",
    .fate = Fate::kRestarts,
    .scope = Scope::kAllInTurn,
    .needs = Needs::kOtherBuild,
    .is_rare = true,
    .apply = ApplyUpgrade,
};

}  // namespace csnake::disturb

// model/disturb/triggers/upgrade.h — the instance begins with the previous build, and the victim restarts with the current one.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyUpgrade(Cluster& cluster, const Target& target, bool /*begins*/) {
  cluster.SwitchBuild(target.victim);
  return cluster.Start(target.victim, Folder::kKept);
}

inline constexpr Trigger kUpgrade{
    .name = "upgrade",
    .noun = "upgrade",
    .fate = Fate::kRestarts,
    .automatic = Automatic::kRequiredOnce,
    .scope = Scope::kAllInTurn,
    .needs = Needs::kOldBuild,
    .is_rare = true,
    .apply = ApplyUpgrade,
};

}  // namespace csnake::disturb

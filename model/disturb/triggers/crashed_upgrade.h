// model/disturb/triggers/crashed_upgrade.h — an upgrade in which the previous build crashes, and so does the first start of the current one.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyCrashedUpgrade(Cluster& cluster, const Target& target, bool begins) {
  auto down = cluster.TakeDown(target.victim, Ending::kSudden);
  if (begins && !down) return down;
  if (begins) cluster.SwitchBuild(target.victim);
  return cluster.Start(target.victim, Folder::kKept);
}

inline constexpr Trigger kCrashedUpgrade{
    .name = "crashed_upgrade",
    .noun = "crashed upgrade",
    .fate = Fate::kRestarts,
    .scope = Scope::kAllInTurn,
    .needs = Needs::kOldBuild,
    .is_rare = true,
    .length = std::chrono::milliseconds(600),
    .has_one_length = true,
    .apply = ApplyCrashedUpgrade,
};

}  // namespace csnake::disturb

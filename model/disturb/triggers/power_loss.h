// model/disturb/triggers/power_loss.h — the victim ends without a word to its peers, and returns with what it had synced.
#pragma once

#include "model/disturb/trigger.h"
#include "model/trials/node.h"

namespace csnake::disturb {

inline model::Result<void> ApplyPowerLoss(Cluster& cluster, const Target& target, bool begins) {
  cluster.Set(Defect::kNoPower, target.victim, {}, begins);
  cluster.Supervise(target.victim);
  if (!begins) return cluster.Start(target.victim, Folder::kKept);
  // The load's tools often have no timeout, so they learn of the end when the power returns.
  for (const Member& other : target.others)
    if (other != model::kLoadNode) cluster.Forget(target.victim, other, Connections::kAll);
  auto down = cluster.TakeDown(target.victim, Ending::kSudden);
  if (!down) cluster.Set(Defect::kNoPower, target.victim, {}, false);
  return down;
}

inline constexpr Trigger kPowerLoss{
    .name = "power_loss",
    .noun = "power loss",
    .fate = Fate::kRestarts,
    .automatic = Automatic::kRequiredOnce,
    .scope = Scope::kAllOrOne,
    .needs = Needs::kFolder,
    .is_rare = true,
    .length = kBrief,
    .has_one_length = true,
    .needs_links = true,
    .touches_disk = true,
    .loses_unsynced = true,
    .apply = ApplyPowerLoss,
};

}  // namespace csnake::disturb

// model/disturb/triggers/full_restart.h — the victims are shut down together, and start together, whatever their `after` says.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyFullRestart(Cluster& cluster, const Target& target, bool begins) {
  if (!begins) return cluster.Start(target.victim, Folder::kKept);
  cluster.Supervise(target.victim);
  return cluster.StopTogether(target.victim);
}

inline constexpr Trigger kFullRestart{
    .name = "full_restart",
    .noun = "full restart",
    .fate = Fate::kRestarts,
    .scope = Scope::kAll,
    .needs = Needs::kPeers,
    .is_rare = true,
    .length = kBrief,
    .has_one_length = true,
    .apply = ApplyFullRestart,
};

}  // namespace csnake::disturb

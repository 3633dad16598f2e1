// model/disturb/triggers/reverse_restart.h — the victims are shut down together, and start one by one, from the last to the first.
#pragma once

#include <algorithm>

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyReverseRestart(Cluster& cluster, const Target& target, bool begins) {
  const int64_t count = std::ssize(target.victims);
  const int64_t place = std::ranges::find(target.victims, target.victim) - target.victims.begin();
  if (!begins) return place == 0 ? cluster.Start(target.victim, Folder::kKept) : model::Result<void>();
  if (auto down = cluster.StopTogether(target.victim); !down) return down;
  cluster.HideName(target.victim);
  cluster.Supervise(target.victim);
  return place == 0 ? model::Result<void>()
                    : cluster.StartLater(target.victim, target.length_ns / count * (count - place));
}

inline constexpr Trigger kReverseRestart{
    .name = "reverse_restart",
    .noun = "restart in reverse order",
    .fate = Fate::kRestarts,
    .scope = Scope::kAll,
    .needs = Needs::kPeers,
    .is_rare = true,
    .length = 3 * kBrief,
    .apply = ApplyReverseRestart,
};

}  // namespace csnake::disturb

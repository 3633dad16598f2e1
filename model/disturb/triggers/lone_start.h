// model/disturb/triggers/lone_start.h — all servers are shut down, and the victim starts while the others are still away.
//
// Their shutdown has the first third of the length.
#pragma once

#include "model/disturb/trigger.h"
#include "model/trials/node.h"

namespace csnake::disturb {

inline model::Result<void> ApplyLoneStart(Cluster& cluster, const Target& target, bool begins) {
  std::vector<Member> others = target.victim == target.victims.front() ? target.others : std::vector<Member>();
  std::erase(others, model::kLoadNode);
  if (!begins) {
    for (const Member& other : others)
      if (auto started = cluster.Start(other, Folder::kKept); !started) return started;
    return {};
  }
  others.push_back(target.victim);
  for (const Member& server : others) {
    if (auto down = cluster.StopTogether(server); !down) return down;
    cluster.HideName(server);
    cluster.Supervise(server);
  }
  return cluster.StartLater(target.victim, target.length_ns / 3);
}

inline constexpr Trigger kLoneStart{
    .name = "lone_start",
    .noun = "lone start",
    .fate = Fate::kRestarts,
    .needs = Needs::kPeers,
    .is_rare = true,
    .length = 3 * kBrief,
    .apply = ApplyLoneStart,
};

}  // namespace csnake::disturb

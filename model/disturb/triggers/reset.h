// model/disturb/triggers/reset.h — the victim's connections are reset, and so is each new one, as when a proxy restarts.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyReset(Cluster& cluster, const Target& target, bool begins) {
  for (const Member& other : target.others) cluster.Set(Defect::kReset, target.victim, other, begins);
  return {};
}

inline constexpr Trigger kReset{
    .name = "reset",
    .noun = "time of resets",
    .takes = Takes::kMembers,
    .length = kBrief,
    .needs_links = true,
    .apply = ApplyReset,
    .count = CountOf<Defect::kReset>,
    .no_effect = "there was no TCP connection to reset",
};

}  // namespace csnake::disturb

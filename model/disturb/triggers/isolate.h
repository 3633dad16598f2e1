// model/disturb/triggers/isolate.h — nothing passes between the victims and the others. The victims still reach each other.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyIsolate(Cluster& cluster, const Target& target, bool begins) {
  for (const Member& other : target.others) {
    cluster.Set(Defect::kCut, target.victim, other, begins);
    cluster.Set(Defect::kCut, other, target.victim, begins);
  }
  return {};
}

inline constexpr Trigger kIsolate{
    .name = "isolate",
    .noun = "isolation",
    .takes = Takes::kMembers,
    .automatic = Automatic::kRequired,
    .is_absence = true,
    .length = kBrief,
    .needs_links = true,
    .apply = ApplyIsolate,
    .count = CountOf<Defect::kCut>,
    .no_effect = "nothing was sent over these links",
};

}  // namespace csnake::disturb

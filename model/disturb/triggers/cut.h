// model/disturb/triggers/cut.h — the victim still hears the others, and they do not hear it.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyCut(Cluster& cluster, const Target& target, bool begins) {
  for (const Member& other : target.others) cluster.Set(Defect::kCut, target.victim, other, begins);
  return {};
}

inline constexpr Trigger kCut{
    .name = "cut",
    .noun = "one-way cut",
    .takes = Takes::kMembers,
    .length = kBrief,
    .needs_links = true,
    .apply = ApplyCut,
    .count = CountOf<Defect::kCut>,
    .no_effect = "nothing was sent in this direction",
};

}  // namespace csnake::disturb

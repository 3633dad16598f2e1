// model/disturb/triggers/slow.h — a stress that ends: one device of the victim is slow for a while.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplySlow(Cluster& cluster, const Target& target, bool begins) {
  cluster.Set(Defect::kSlow, target.victim, {}, begins);
  return {};
}

inline constexpr Trigger kSlow{
    .name = "slow",
    .noun = "slowdown",
    .automatic = Automatic::kNever,
    .length = kBrief,
    .takes_stress = true,
    .apply = ApplySlow,
    .count = CountOf<Defect::kSlow>,
    .no_effect = "no use of the slowed device was seen",
};

}  // namespace csnake::disturb

// model/disturb/triggers/spike.h — the load runs so many times at once, which multiplies both requests and clients.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplySpike(Cluster& cluster, const Target& target, bool begins) {
  return cluster.SetAddedLoads(begins ? target.level - 1 : 0);
}

inline constexpr Trigger kSpike{
    .name = "spike",
    .noun = "spike",
    .takes = Takes::kLevel,
    .length = kBrief,
    .levels = {.least = 2, .usual = 3, .most = 32},
    .apply = ApplySpike,
    .count = [](const Cluster& cluster, const Target& /*target*/) { return cluster.WorkingLoads(); },
    .no_effect = "no further copy of the load got to work",
};

}  // namespace csnake::disturb

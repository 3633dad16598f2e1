// model/disturb/triggers/stall_disk.h — all the victim's calls on files wait. Its output and its links go on.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyStallDisk(Cluster& cluster, const Target& target, bool begins) {
  cluster.StallDisk(target.victim, begins);
  return {};
}

inline constexpr Trigger kStallDisk{
    .name = "stall_disk",
    .noun = "stall of the disk",
    .length = kBrief,
    .touches_disk = true,
    .apply = ApplyStallDisk,
    .count = [](const Cluster& cluster, const Target& target) { return cluster.Stalled(target.victim); },
    .no_effect = "no file was read, written or synced",
};

}  // namespace csnake::disturb

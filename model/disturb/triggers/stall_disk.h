// model/disturb/triggers/stall_disk.h — all the victim's calls on files wait. Its output and its links go on.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyStallDisk(Cluster& cluster, const Target& target, bool begins) {
  cluster.Set(Defect::kStalledDisk, target.victim, {}, begins);
  return {};
}

inline constexpr Trigger kStallDisk{
    .name = "stall_disk",
    .noun = "stall of the disk",
    .length = kBrief,
    .touches_disk = true,
    .apply = ApplyStallDisk,
    .count = CountOf<Defect::kStalledDisk>,
    .no_effect = "no file was read, written or synced",
};

}  // namespace csnake::disturb

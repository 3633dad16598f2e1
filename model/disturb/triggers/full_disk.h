// model/disturb/triggers/full_disk.h — the victim's files cannot grow. It may exit meanwhile, and is then restarted.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyFullDisk(Cluster& cluster, const Target& target, bool begins) {
  cluster.Supervise(target.victim);
  cluster.Set(Defect::kFullDisk, target.victim, {}, begins);
  return {};
}

inline constexpr Trigger kFullDisk{
    .name = "full_disk",
    .noun = "full disk",
    .needs = Needs::kFolder,
    .is_rare = true,
    .length = kBrief,
    .touches_disk = true,
    .apply = ApplyFullDisk,
    .count = CountOf<Defect::kFullDisk>,
    .no_effect = "no file in its {dir} needed more room",
};

}  // namespace csnake::disturb

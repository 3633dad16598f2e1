// model/disturb/triggers/stop.h — the victim is shut down, and stays away for minutes, as in maintenance.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyStop(Cluster& cluster, const Target& target, bool begins) {
  return begins ? cluster.TakeDown(target.victim, Ending::kGentle) : cluster.Start(target.victim, Folder::kKept);
}

inline constexpr Trigger kStop{
    .name = "stop",
    .noun = "absence",
    .fate = Fate::kRestarts,
    .is_absence = true,
    .length = std::chrono::minutes(3),
    .apply = ApplyStop,
};

}  // namespace csnake::disturb

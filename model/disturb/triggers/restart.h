// model/disturb/triggers/restart.h — the victim ends, and starts again at once.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyRestart(Cluster& cluster, const Target& target, bool /*begins*/) {
  return cluster.Start(target.victim, Folder::kKept);
}

inline constexpr Trigger kRestart{
    .name = "restart",
    .noun = "restart",
    .takes = Takes::kServersOrProgram,
    .fate = Fate::kRestarts,
    .automatic = Automatic::kRequired,
    .apply = ApplyRestart,
};

}  // namespace csnake::disturb

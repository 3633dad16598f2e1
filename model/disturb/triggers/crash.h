// model/disturb/triggers/crash.h — the victim ends without warning, and returns with what it had written.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyCrash(Cluster& cluster, const Target& target, bool begins) {
  return begins ? cluster.TakeDown(target.victim, Ending::kSudden) : cluster.Start(target.victim, Folder::kKept);
}

inline constexpr Trigger kCrash{
    .name = "crash",
    .noun = "crash",
    .fate = Fate::kRestarts,
    .automatic = Automatic::kRequired,
    .length = kBrief,
    .apply = ApplyCrash,
};

}  // namespace csnake::disturb

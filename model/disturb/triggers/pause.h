// model/disturb/triggers/pause.h — all processes of the victim stand still, as in a long garbage collection.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyPause(Cluster& cluster, const Target& target, bool begins) {
  return cluster.Send(target.victim, begins ? Signal::kStop : Signal::kContinue);
}

inline constexpr Trigger kPause{
    .name = "pause",
    .noun = "pause",
    .takes = Takes::kServersOrProgram,
    .fate = Fate::kStandsStill,
    .automatic = Automatic::kRequired,
    .length = kBrief,
    .apply = ApplyPause,
};

}  // namespace csnake::disturb

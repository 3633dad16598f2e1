// model/disturb/triggers/kill.h — the victim is gone for good.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyKill(Cluster& cluster, const Target& target, bool /*begins*/) {
  return cluster.Send(target.victim, Signal::kKill);
}

inline constexpr Trigger kKill{
    .name = "kill",
    .noun = "kill",
    .takes = Takes::kServersOrProgram,
    .fate = Fate::kStaysAway,
    .apply = ApplyKill,
};

}  // namespace csnake::disturb

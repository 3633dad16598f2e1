// model/disturb/triggers/join.h — a new machine replaces the victim, and has to get all its data.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyJoin(Cluster& cluster, const Target& target, bool /*begins*/) {
  return cluster.Start(target.victim, Folder::kEmpty);
}

inline constexpr Trigger kJoin{
    .name = "join",
    .noun = "join",
    .fate = Fate::kLosesData,
    .automatic = Automatic::kRequired,
    .apply = ApplyJoin,
};

}  // namespace csnake::disturb

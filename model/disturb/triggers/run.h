// model/disturb/triggers/run.h — a command of the user's.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyRun(Cluster& cluster, const Target& /*target*/, bool /*begins*/) {
  return cluster.RunCommand();
}

inline constexpr Trigger kRun{
    .name = "run",
    .noun = "command",
    .takes = Takes::kCommand,
    .automatic = Automatic::kNever,
    .apply = ApplyRun,
};

}  // namespace csnake::disturb

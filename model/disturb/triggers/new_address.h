// model/disturb/triggers/new_address.h — the victim is rescheduled: it ends, its name is unknown, and it returns at another address.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyNewAddress(Cluster& cluster, const Target& target, bool begins) {
  if (!begins) return cluster.Start(target.victim, Folder::kKept);
  if (auto down = cluster.TakeDown(target.victim, Ending::kGentle); !down) return down;
  cluster.HideName(target.victim);
  cluster.ChangeAddress(target.victim);
  cluster.Supervise(target.victim);
  return {};
}

inline constexpr Trigger kNewAddress{
    .name = "new_address",
    .noun = "change of address",
    .fate = Fate::kRestarts,
    .automatic = Automatic::kRequiredOnce,
    .needs = Needs::kName,
    .is_rare = true,
    .length = kBrief,
    .needs_links = true,
    .apply = ApplyNewAddress,
};

}  // namespace csnake::disturb

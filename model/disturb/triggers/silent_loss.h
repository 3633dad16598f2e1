// model/disturb/triggers/silent_loss.h — the victim forgets its connections, and the other ends are never told. New connections work.
//
// Between two victims, the one that has accepted a connection forgets it. The load is no part of the system, and its tools often
// have no timeout. So it is the end that forgets, unless `to` names it.
#pragma once

#include "model/disturb/trigger.h"
#include "model/trials/node.h"

namespace csnake::disturb {

inline model::Result<void> ApplySilentLoss(Cluster& cluster, const Target& target, bool /*begins*/) {
  for (const Member& other : target.others)
    if (other == model::kLoadNode && !target.names_others)
      cluster.Forget(other, target.victim, Connections::kAll);
    else
      cluster.Forget(target.victim, other, Connections::kAll);
  for (const Member& other : target.victims)
    if (other != target.victim && !target.names_others) cluster.Forget(target.victim, other, Connections::kAccepted);
  return {};
}

inline constexpr Trigger kSilentLoss{
    .name = "silent_loss",
    .noun = "silent loss",
    .takes = Takes::kMembers,
    .automatic = Automatic::kRequiredOnce,
    .scope = Scope::kAllOrOne,
    .is_rare = true,
    .needs_links = true,
    .apply = ApplySilentLoss,
    .count = [](const Cluster& cluster, const Target& target) { return cluster.Forgotten(target.victim); },
    .no_effect = "there was no TCP connection to lose",
};

}  // namespace csnake::disturb

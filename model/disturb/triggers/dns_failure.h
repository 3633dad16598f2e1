// model/disturb/triggers/dns_failure.h — look-ups of the victim's name fail. Its connections are reset once, so that there are some.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline model::Result<void> ApplyDnsFailure(Cluster& cluster, const Target& target, bool begins) {
  cluster.Set(Defect::kFailingName, target.victim, {}, begins);
  if (!begins) return {};
  for (const Member& other : target.others)
    for (const bool is_on : {true, false}) cluster.Set(Defect::kReset, target.victim, other, is_on);
  return {};
}

inline constexpr Trigger kDnsFailure{
    .name = "dns_failure",
    .noun = "DNS failure",
    .needs = Needs::kName,
    .is_rare = true,
    .length = kBrief,
    .needs_links = true,
    .apply = ApplyDnsFailure,
    .count = CountOf<Defect::kFailingName>,
    .no_effect = "nobody looked its name up",
};

}  // namespace csnake::disturb

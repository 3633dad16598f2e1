// model/disturb/triggers/clock_jump.h — the victim's wall clock jumps, and is later corrected. Its monotonic clock goes on as before.
#pragma once

#include "model/disturb/trigger.h"

namespace csnake::disturb {

inline constexpr std::chrono::hours kUsualJump{1};  // As after a wrong time zone. It outlasts most leases.

inline model::Result<void> ApplyClockJump(Cluster& cluster, const Target& target, bool begins) {
  cluster.Set(Defect::kWrongClock, target.victim, {}, begins);
  return {};
}

inline constexpr Trigger kClockJump{
    .name = "clock_jump",
    .noun = "clock jump",
    .is_rare = true,
    .length = kBrief,
    .moves_clock = true,
    .apply = ApplyClockJump,
    .count = CountOf<Defect::kWrongClock>,
    .no_effect = "it did not read its wall clock, or is linked statically",
};

}  // namespace csnake::disturb

// soak/clock_choice.h — on which clock a trial is made, in a soak that can follow simulated time. Pure.
//
// Real time has the last word on an outage of the soak as configured. Trials that are compared with each other have one
// clock, so that it cannot pass for the effect of a trigger or of a knock-out.
#pragma once

#include <cstdint>
#include <span>

#include "soak/family.h"
#include "soak/stages.h"

namespace csnake::soak {

// `scenarios`: those of guards and of the baseline, each with the clock on which its outage was seen.
model::Clock ClockFor(const Wanted& wanted, const Family& family, std::span<const model::TrialPlan> scenarios);

// The clock on which an outage is tried again that was seen on `seen`.
inline model::Clock ClockToRepeat(const config::Config& config, model::Clock seen) {
  return config.clock == "real" ? model::Clock::kReal : seen;
}

// The clock that a soak tries first.
inline model::Clock FirstClock(const config::Config& config) { return ClockToRepeat(config, model::Clock::kSimulated); }

}  // namespace csnake::soak

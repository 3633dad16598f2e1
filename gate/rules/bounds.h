// gate/rules/bounds.h — did an event disturb the system for longer than csnake.yml allows?
//
//   a bound + the trials => CheckBound() => a violation, a gap, or nothing
//
// No baseline and no decision excuses a violation. Pure.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "gate/rules/verdict.h"

namespace csnake::gate {

struct Bound {
  enum class Kind : uint8_t { kUnavailable, kBack };

  model::SoakSetup setup = {};
  std::string event = {};
  Kind kind = Kind::kUnavailable;
  int64_t most_ns = 0;  // 0: there is no bound.
};

void CheckBound(const Bound& bound, std::span<const model::Trial> trials, const Rules& rules, Judgement& judgement);

// One for each length of the event at which a trial exceeded the bound.
Overruns OverrunsOf(const Bound& bound, std::span<const model::Trial> trials);

}  // namespace csnake::gate

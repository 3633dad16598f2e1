#include "soak/clock_choice.h"

#include <algorithm>

namespace csnake::soak {

using model::Clock;
using model::Trial;
using model::TrialRole;

Clock ClockFor(const Wanted& wanted, const Family& family, std::span<const model::TrialPlan> scenarios) {
  const model::TrialPlan& plan = wanted.plan;
  const model::Condition& condition = plan.setup.condition;
  if (condition.clock_factor > 1) return Clock::kReal;
  for (const model::TrialPlan& scenario : scenarios)
    if (scenario.setup == plan.setup && scenario.trigger == plan.trigger && scenario.role == plan.role)
      return scenario.clock;
  const Trials& trials = family.Under(condition);
  if (plan.role == TrialRole::kCapacity) return Clock::kSimulated;
  if (!condition.IsNone())
    return std::ranges::count(trials, Clock::kReal, &Trial::clock) > 0 ? Clock::kReal : Clock::kSimulated;
  if (plan.role == TrialRole::kSweep || wanted.stage == Stage::kChores) return Clock::kSimulated;
  if (plan.role == TrialRole::kConfirm || plan.role == TrialRole::kControl) return Clock::kReal;
  const bool is_seen = std::ranges::any_of(trials, [&](const Trial* trial) {
    return trial->clock == Clock::kSimulated && trial->role == TrialRole::kSweep &&
           trial->outcome == model::Outcome::kStayed && SameTrigger(trial->trigger, plan.trigger);
  });
  return is_seen ? Clock::kSimulated : Clock::kReal;
}

}  // namespace csnake::soak

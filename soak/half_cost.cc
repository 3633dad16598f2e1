#include "soak/half_cost.h"

#include <algorithm>

#include "soak/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Condition;
using model::Trial;
using model::TrialRole;

// A recovery and a batch at a light load have the cost that they need to outlast a time-out.
bool IsNearCapacity(const Family& family, const Condition& condition) {
  return condition.slowed && condition.recovery_ns == 0 && condition.rate == 0 &&
         std::ranges::none_of(family.under(), [&](const auto& other) {
           return other.first != condition && AtHalfCost(other.first) == condition &&
                  std::ranges::count(other.second, TrialRole::kSweep, &Trial::role) > 0;
         });
}

}  // namespace

Condition AtHalfCost(Condition condition) {
  if (condition.slowed) condition.cost_ns = RoundLevel(static_cast<double>(condition.cost_ns) / 2);
  return condition;
}

std::vector<model::TrialPlan> TrialsAtHalfCost(const Family& family, const Conditioned& one) {
  if (!IsNearCapacity(family, one.condition) ||
      std::ranges::count(family.Under(one.condition), TrialRole::kConfirm, &Trial::role) > 0)
    return {};
  const model::SoakSetup setup = family.With(AtHalfCost(one.condition));
  const model::Trigger& trigger = one.outage.seen.front()->trigger;
  std::vector<model::TrialPlan> plans;
  if (trigger.length_ns >= 2 * kStallNs[1]) plans.push_back({setup, WithLength(trigger, trigger.length_ns / 2)});
  plans.push_back({setup, trigger});
  return plans;
}

bool StaysAtHalfCost(const Conditioned& one, std::span<const Conditioned> outages) {
  const Condition half = AtHalfCost(one.condition);
  return half != one.condition && std::ranges::any_of(outages, [&](const Conditioned& other) {
           return other.condition == half && IsLive(other.outage) && IsPromising(other) && !other.same_loop &&
                  !other.second_chance && (LosesHealth(other) || !LosesHealth(one));
         });
}

}  // namespace csnake::soak

#include "soak/axes/axis.h"

#include <algorithm>

#include "soak/axes/capacity.h"

namespace csnake::soak {

std::unique_ptr<Axis> StressAxis(const Table& table, const Scenario& top) {
  const model::Condition& condition = top.condition;
  if (condition.slowed) return condition.recovery_ns > 0 ? RecoveryAxis(table, top) : CostAxis(table, top);
  if (!condition.scales.empty()) return ScaleAxis(table, top, CapacityOf(table, condition.scales.begin()->first).today);
  return RateAxis(table, top, CapacityOf(table).today);
}

std::optional<int64_t> RecoveryBelowNs(const Axis& axis, const model::Trial& trial) {
  if (!SameTrigger(trial.trigger, axis.top().trigger) || !trial.knocked_out.empty() ||
      axis.table().Shows(axis.table().OutageOf(axis.top()), trial) != Match::kGone)
    return std::nullopt;
  return trial.outcome == model::Outcome::kRecovered || HealedNs(trial) > 0 ? std::optional(HealedNs(trial))
                                                                            : std::nullopt;
}

int64_t HealedNs(const model::Trial& trial) {
  if (trial.outcome == model::Outcome::kRecovered) return trial.recovery_ns;
  return std::max(trial.back_ns.value_or(0), trial.unavailable_ns.value_or(0)) - trial.trigger.length_ns;
}

}  // namespace csnake::soak

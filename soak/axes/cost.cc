// The cost in a loop or a device that works in health too.
#include "soak/axes/cost.h"

#include <algorithm>

#include "model/disturb/stress.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Condition;
using model::Outcome;
using model::Trial;
using model::Vulnerability;

class SteadyCost final : public Cost {
 public:
  using Cost::Cost;

  // A ramp is brief, and health may fall long after the loop has run out of time. So longer trials bound its capacity.
  std::optional<Vulnerability> Measured() const override {
    const Condition& condition = top().condition;
    Vulnerability cost = Today();
    int64_t overloads_ns = INT64_MAX, borne_ns = condition.cost_ns;
    for (const auto& [key, row] : table().Slowing(condition)) {
      const bool falls_behind = std::ranges::any_of(row, [](const Trial* one) {
        return one->knocked_out.empty() && HasLostHealth(*one) && ShareOfItsWork(*one).value_or(1) < 1;
      });
      if (key.first.cost_ns > condition.cost_ns && (falls_behind || table().IsOverloaded(key.first)))
        overloads_ns = std::min(overloads_ns, key.first.cost_ns);
      if (key.second.IsNothing() && std::ranges::count(row, Outcome::kRecovered, &Trial::outcome) == std::ssize(row))
        borne_ns = std::max(borne_ns, key.first.cost_ns);
    }
    for (const Trial* ramp : table().Probes({.rate = condition.rate}, {.fault = condition.slowed})) {
      if (!ramp->borne) continue;
      cost.today = static_cast<double>(ramp->borne->today_ns);
      // The system has borne the cost of its outage and of its healthy controls, whatever the ramp said.
      cost.capacity =
          cost.today + static_cast<double>(std::min(std::max(ramp->borne->cost_ns, borne_ns), overloads_ns));
      cost.bound = overloads_ns < ramp->borne->cost_ns ? model::Bound::kSystem : ramp->borne->bound;
    }
    return cost;
  }

  // The capacity bounds the backlog of a stall. But a loop without a capacity, a restart or a join may have work of any size,
  // and so may a pause that sets off a recovery.
  std::optional<int64_t> BacklogNs() const override {
    const Vulnerability cost = Measured().value_or(Vulnerability());
    const bool bears_any_cost = cost.capacity > 0 && cost.bound == model::Bound::kNone;
    const int64_t length_ns = top().trigger.length_ns, catch_up_ns = CatchUpNs();
    const bool brings_recovery = !top().trigger.fault && 3 * catch_up_ns > 2 * DrainNs(length_ns);
    return length_ns == 0 || bears_any_cost || brings_recovery ? std::optional(catch_up_ns) : std::nullopt;
  }
};

}  // namespace

std::optional<int64_t> Cost::LevelOf(const Scenario& scenario) const {
  const Condition& own = top().condition;
  if (scenario.condition == Condition{.rate = own.rate}) return 0;
  const int64_t level = scenario.condition.cost_ns;
  return At(level).condition == scenario.condition ? std::optional(level) : std::nullopt;
}

Scenario Cost::At(int64_t level) const {
  Scenario scenario = top();
  scenario.condition.cost_ns = level;
  return scenario;
}

int64_t Cost::Least() const { return top().condition.cost_ns / kDeepest; }

Vulnerability Cost::Today() const {
  const auto& [condition, trigger] = top();
  Vulnerability cost{.knob = Vulnerability::Knob::kCost, .bound = model::Bound::kNone};
  if (const disturb::Stress* stress = disturb::StressOf(condition.slowed.value_or(model::Fault()).site)) {
    cost.activity = condition.slowed;
    cost.is_bandwidth = stress->unit == disturb::Stress::Unit::kSpeed;
  }
  for (const Trial* trial : table().Row({}, trigger))
    if (const auto loop = std::ranges::find(trial->extra, condition.slowed, &model::ExtraWork::fault);
        loop != trial->extra.end() && cost.today == 0)
      cost.today = static_cast<double>(loop->each_ns);
  return cost;
}

// A pause before the next attempt does not grow with the cost, so the recovery without any cost is set apart.
int64_t Cost::CatchUpNs() const {
  const Condition& condition = top().condition;
  const Trials& plain = table().Row({}, top().trigger);
  std::optional<int64_t> fixed_ns;
  for (const Trial* trial : plain)
    if (trial->outcome == Outcome::kRecovered) fixed_ns = std::min(fixed_ns.value_or(INT64_MAX), trial->recovery_ns);
  double iterations = 0;
  for (const auto& [key, row] : table().Slowing(condition))
    for (const Trial* trial : key.first.cost_ns < condition.cost_ns ? row : Trials())
      if (const auto healed_ns = RecoveryBelowNs(*this, *trial))
        iterations = static_cast<double>(std::max<int64_t>(0, *healed_ns - fixed_ns.value_or(0))) /
                     static_cast<double>(key.first.cost_ns);
  for (const Trial* trial : plain)
    for (const model::ExtraWork& work : trial->extra)
      if (work.fault == condition.slowed) iterations = std::max(iterations, work.iterations);
  return fixed_ns.value_or(0) + static_cast<int64_t>(iterations * static_cast<double>(condition.cost_ns));
}

std::unique_ptr<Axis> CostAxis(const Table& table, const Scenario& top) {
  return std::make_unique<SteadyCost>(table, top);
}

}  // namespace csnake::soak

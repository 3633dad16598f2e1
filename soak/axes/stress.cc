#include "soak/axes/stress.h"

#include <algorithm>
#include <set>

#include "model/disturb/stress.h"
#include "model/trials/times.h"
#include "soak/axes/capacity.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Condition;
using model::Outcome;
using model::Trial;
using model::Vulnerability;

// What trials without the cost have shown of the slowed work.
Vulnerability CostToday(const Table& table, const Scenario& top) {
  const auto& [condition, trigger] = top;
  Vulnerability cost{.knob = Vulnerability::Knob::kCost, .bound = model::Bound::kNone};
  if (const disturb::Stress* stress = disturb::StressOf(disturb::SlowedSite(condition, {}))) {
    cost.activity = condition.slowed;
    cost.is_bandwidth = stress->IsWorseWhenLower();
  }
  for (const Trial* trial : table.Row({}, trigger))
    if (const model::ExtraWork* loop = FindExtra(*trial, condition.slowed); loop != nullptr && cost.today == 0)
      cost.today = static_cast<double>(loop->each_ns);
  return cost;
}

// A ramp is brief, and health may fall long after the loop has run out of time. So longer trials bound its capacity.
Vulnerability MeasuredCost(const Table& table, const Scenario& top) {
  const Condition& condition = top.condition;
  Vulnerability cost = CostToday(table, top);
  int64_t overloads_ns = INT64_MAX, capacity_ns = condition.cost_ns;
  for (const auto& [key, row] : table.Slowing(condition)) {
    const bool falls_behind = std::ranges::any_of(row, [](const Trial* one) {
      return one->knocked_out.empty() && HasLostHealth(*one) && ShareOfItsWork(*one).value_or(1) < 1;
    });
    if (key.first.cost_ns > condition.cost_ns && (falls_behind || table.IsOverloaded(key.first)))
      overloads_ns = std::min(overloads_ns, key.first.cost_ns);
    if (key.second.IsNothing() && std::ranges::count(row, Outcome::kRecovered, &Trial::outcome) == std::ssize(row))
      capacity_ns = std::max(capacity_ns, key.first.cost_ns);
  }
  for (const Trial* ramp : table.Probes({.rate = condition.rate}, {.fault = condition.slowed})) {
    if (!ramp->borne) continue;
    cost.today = static_cast<double>(ramp->borne->today_ns);
    // The system has borne the cost of its outage and of its healthy controls, whatever the ramp said.
    cost.capacity =
        cost.today + static_cast<double>(std::min(std::max(ramp->borne->cost_ns, capacity_ns), overloads_ns));
    cost.bound = overloads_ns < ramp->borne->cost_ns ? model::Bound::kSystem : ramp->borne->bound;
  }
  return cost;
}

// A longer absence leaves more to recover, so only a trigger of the same length tells the size of the recovery.
Vulnerability MeasuredRecovery(const Table& table, const Scenario& top) {
  Vulnerability cost = CostToday(table, top);
  for (const Trial* trial : table.Row({.scales = top.condition.scales}, top.trigger))
    if (const model::ExtraWork* work = FindExtra(*trial, top.condition.slowed);
        work != nullptr && trial->trigger == top.trigger && cost.iterations == 0)
      cost.iterations = work->iterations;
  return cost;
}

// For how long `trial` was down, if it has the trigger of `top` and lacks its outage.
std::optional<int64_t> RecoveryBelowNs(const Table& table, const Scenario& top, const Trial& trial) {
  if (!SameTrigger(trial.trigger, top.trigger) || !trial.knocked_out.empty() ||
      table.Shows(table.OutageOf(top), trial) != Match::kGone)
    return std::nullopt;
  return trial.outcome == Outcome::kRecovered || HealedNs(trial) > 0 ? std::optional(HealedNs(trial)) : std::nullopt;
}

// The longer of two times: that of the extra work which the trigger brings without the cost, and the recovery at the
// next lower cost, in proportion. A pause before the next attempt does not grow with the cost, so the recovery without any cost is set apart.
int64_t CatchUpNs(const Table& table, const Scenario& top) {
  const Condition& condition = top.condition;
  const Trials& plain = table.Row({}, top.trigger);
  std::optional<int64_t> fixed_ns;
  for (const Trial* trial : plain)
    if (trial->outcome == Outcome::kRecovered) fixed_ns = std::min(fixed_ns.value_or(INT64_MAX), trial->recovery_ns);
  double iterations = 0;
  for (const auto& [key, row] : table.Slowing(condition))
    for (const Trial* trial : key.first.cost_ns < condition.cost_ns ? row : Trials())
      if (const auto healed_ns = RecoveryBelowNs(table, top, *trial))
        iterations = static_cast<double>(std::max<int64_t>(0, *healed_ns - fixed_ns.value_or(0))) /
                     static_cast<double>(key.first.cost_ns);
  for (const Trial* trial : plain)
    if (const model::ExtraWork* work = FindExtra(*trial, condition.slowed))
      iterations = std::max(iterations, work->iterations);
  return fixed_ns.value_or(0) + static_cast<int64_t>(iterations * static_cast<double>(condition.cost_ns));
}

// The capacity bounds the backlog of a stall. But a loop without a capacity, a restart or a join may have work of any size,
// and so may a pause that sets off a recovery.
bool OutlastsSteadyCost(const Table& table, const Scenario& top) {
  const Vulnerability cost = MeasuredCost(table, top);
  const bool bears_any_cost = cost.capacity > 0 && cost.bound == model::Bound::kNone;
  return !bears_any_cost && (top.trigger.fault || 3 * CatchUpNs(table, top) <= 2 * DrainNs(top.trigger.length_ns));
}

// A full window has twelve lengths of the recovery of a stall, but fewer where a device is slowed (judge/window.cc).
bool OutlastsRecovery(const Table& table, const Scenario& top) {
  const auto is_long = [&](const Trial* one) {
    return one->trigger == top.trigger && model::Repeats(one->role) &&
           one->watched_ns >= DrainNs(std::max(top.trigger.length_ns, top.condition.recovery_ns));
  };
  return !SlowsRecovery(top.condition) || std::ranges::any_of(table.Row(top.condition, top.trigger), is_long);
}

// A recovery may grow in proportion to the scale. A part of it does not, such as an election, so each lower value gives
// an upper bound, and the least counts.
int64_t BacklogOfScaleNs(const Table& table, const Scenario& top) {
  const Axis axis = StressAxis(table, top);
  const int64_t highest = top.condition.scales.begin()->second;
  std::set<double> bounds;
  for (const auto& [key, row] : table.rows()) {
    const int64_t level = axis.LevelOf({key.first}).value_or(0);
    int64_t slowest_ns = 0;
    for (const Trial* one : level > 0 && level < highest ? row : Trials())
      if (const auto healed_ns = RecoveryBelowNs(table, top, *one))
        slowest_ns = std::max({slowest_ns, kSecond, *healed_ns, one->back_ns.value_or(0) - one->trigger.length_ns});
    if (slowest_ns > 0) bounds.insert(static_cast<double>(slowest_ns) / static_cast<double>(level));
  }
  return bounds.empty() ? 0 : static_cast<int64_t>(*bounds.begin() * static_cast<double>(highest));
}

}  // namespace

Axis StressAxis(const Table& table, const Scenario& top) {
  const Condition& condition = top.condition;
  if (condition.slowed) return {Axis::Knob::kCost, top};
  if (condition.scales.empty()) return {Axis::Knob::kRate, top, CapacityOf(table).today};
  return {Axis::Knob::kScale, top, CapacityOf(table, condition.scales.begin()->first).today};
}

std::optional<Vulnerability> MeasuredStress(const Table& table, const Scenario& top) {
  const Condition& condition = top.condition;
  if (condition.slowed) return (condition.recovery_ns > 0 ? MeasuredRecovery : MeasuredCost)(table, top);
  const bool is_rate = condition.scales.empty();
  const Capacity capacity = is_rate ? CapacityOf(table) : CapacityOf(table, condition.scales.begin()->first);
  if (condition.IsNone() && capacity.rate == 0) return std::nullopt;
  return Vulnerability{.knob = is_rate ? Vulnerability::Knob::kRate : Vulnerability::Knob::kScale,
                       .today = static_cast<double>(capacity.today),
                       .capacity = static_cast<double>(capacity.rate),
                       .bound = capacity.bound,
                       .rough = is_rate && capacity.missing};
}

std::optional<model::TrialPlan> ProbeOfStress(const Table& table, const Scenario& top) {
  const auto& [condition, trigger] = top;
  if (!condition.slowed) return condition.scales.empty() ? CapacityOf(table).missing : std::nullopt;
  const Condition plain{.scales = condition.scales};
  if (condition.recovery_ns == 0 || SweepIn(table.Row(plain, trigger), trigger.length_ns) != nullptr)
    return std::nullopt;
  return model::TrialPlan{table.With(plain), trigger};
}

std::optional<int64_t> BacklogNs(const Table& table, const Scenario& top) {
  const Condition& condition = top.condition;
  if (!condition.slowed) return condition.scales.empty() ? std::nullopt : std::optional(BacklogOfScaleNs(table, top));
  if (top.trigger.length_ns > 0 && (condition.recovery_ns > 0 ? OutlastsRecovery : OutlastsSteadyCost)(table, top))
    return std::nullopt;
  return CatchUpNs(table, top);
}

}  // namespace csnake::soak

#include "soak/search/shrink.h"

#include <algorithm>
#include <map>
#include <set>

#include "disturb/stress.h"
#include "soak/search/scales.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Condition;
using model::Outcome;
using model::Trial;
using model::Vulnerability;

// Whether each system that this trigger kept down has lost its health, even in a short watch.
bool AlwaysCollapses(const Trials& row, const model::Trigger& trigger) {
  return std::ranges::all_of(row, [&](const Trial* one) {
    return one->trigger != trigger || one->outcome != Outcome::kStayed || !one->knocked_out.empty() ||
           HasLostHealth(*one);
  });
}

// Absent: it has no verdict on an outage.
std::optional<bool> StayedDown(const Table& table, const Trial& trial, bool is_collapse) {
  if (trial.outcome != Outcome::kStayed && trial.outcome != Outcome::kRecovered) return std::nullopt;
  // A failure in good health is not the outage whose edge is sought, unless that is one of wasted work alone.
  const bool is_harmless = !trial.earlier && trial.health && trial.health->back && (is_collapse || !MayWork(trial));
  return !is_harmless && Stays(trial, table.Ordinary(trial.setup.condition));
}

// Whether `other`, a trial with less stress, tells how long a recovery takes.
bool HasHealed(const Table& table, const Condition& condition, const model::Trigger& trigger, const Trial& other) {
  return other.knocked_out.empty() && HasOutageOf(table, condition, trigger, other) == false &&
         (other.outcome == Outcome::kRecovered || HealedNs(other) > 0);
}

// For how long a mere recovery may take at the scale of `condition`, if it grows in proportion. 0: no lower one tells.
// A part of each recovery does not grow, such as an election. So each value gives an upper bound, and the least counts.
int64_t ScaledRecoveryNs(const Table& table, const Condition& condition, const model::Trigger& trigger) {
  const Knob knob(condition, CapacityOf(table, ScaleOf(condition)).today);
  std::set<double> bounds;
  for (const auto& [key, row] : table.rows()) {
    const int64_t value = knob.Of(key.first);
    if (!SameTrigger(key.second, trigger) || !knob.Reaches(key.first) || value == 0 || value >= knob.Of(condition))
      continue;
    int64_t slowest_ns = 0;
    for (const Trial* one : row)
      if (HasHealed(table, condition, trigger, *one))
        slowest_ns = std::max({slowest_ns, kSecond, HealedNs(*one), one->back_ns.value_or(0) - one->trigger.length_ns});
    if (slowest_ns > 0) bounds.insert(static_cast<double>(slowest_ns) / static_cast<double>(value));
  }
  return bounds.empty() ? 0 : static_cast<int64_t>(*bounds.begin() * static_cast<double>(knob.Of(condition)));
}

// A stored outage that was repeated in real time has only the ramp that faster clocks showed.
const Trials& RampsOf(const Table& table, const Condition& condition) {
  const Trials& own =
      table.Probes({.rate = condition.rate, .clock_factor = condition.clock_factor}, {.fault = condition.slowed});
  if (!own.empty()) return own;
  const auto other = std::ranges::find_if(table.probes(), [&](const auto& row) {
    return row.first.first.rate == condition.rate && row.first.second.fault == condition.slowed;
  });
  return other == table.probes().end() ? own : other->second;
}

// A longer absence leaves more to recover, so the measured trigger of the nearest length tells.
double IterationsOf(const Table& table, const Condition& condition, const model::Trigger& trigger) {
  std::map<int64_t, double> by_distance;
  for (const Trial* trial : table.Row({.clock_factor = condition.clock_factor, .scales = condition.scales}, trigger))
    for (const model::ExtraWork& work : trial->extra)
      if (work.fault == condition.slowed)
        by_distance.emplace(std::abs(trial->trigger.length_ns - trigger.length_ns), work.iterations);
  return by_distance.empty() ? 0 : by_distance.begin()->second;
}

// What trials without this cost have shown of the slowed loop. One that runs only in a recovery has no capacity.
Vulnerability OfCost(const Table& table, const Condition& condition, const model::Trigger& trigger) {
  Vulnerability cost{.knob = Vulnerability::Knob::kCost, .bound = model::Bound::kNone};
  if (const disturb::Stress* stress = disturb::StressOf(condition.slowed.value_or(model::Fault()).site)) {
    cost.activity = condition.slowed;
    cost.is_bandwidth = stress->unit == disturb::Stress::Unit::kSpeed;
  }
  for (const Trial* trial : table.Row({.clock_factor = condition.clock_factor}, trigger))
    if (const auto loop = std::ranges::find(trial->extra, condition.slowed, &model::ExtraWork::fault);
        loop != trial->extra.end() && cost.today == 0)
      cost.today = static_cast<double>(loop->each_ns);
  if (condition.recovery_ns > 0) {
    cost.iterations = IterationsOf(table, condition, trigger);
    return cost;
  }
  // A ramp is brief, and health may fall long after the loop has run out of time.
  int64_t overloads_ns = INT64_MAX, borne_ns = condition.cost_ns;
  for (const auto& [key, row] : table.Slowing(condition)) {
    const bool falls_behind = std::ranges::any_of(row, [](const Trial* one) {
      return one->knocked_out.empty() && HasLostHealth(*one) && ShareOfItsWork(*one).value_or(1) < 1;
    });
    if (key.first.cost_ns > condition.cost_ns && (falls_behind || table.IsOverloaded(key.first)))
      overloads_ns = std::min(overloads_ns, key.first.cost_ns);
    if (key.second.IsNothing() && std::ranges::count(row, Outcome::kRecovered, &Trial::outcome) == std::ssize(row))
      borne_ns = std::max(borne_ns, key.first.cost_ns);
  }
  for (const Trial* ramp : RampsOf(table, condition)) {
    if (!ramp->borne) continue;
    cost.today = static_cast<double>(ramp->borne->today_ns);
    // The system has borne the cost of its outage and of its healthy controls, whatever the ramp said.
    cost.capacity = cost.today + static_cast<double>(std::min(std::max(ramp->borne->cost_ns, borne_ns), overloads_ns));
    cost.bound = overloads_ns < ramp->borne->cost_ns ? model::Bound::kSystem : ramp->borne->bound;
  }
  return cost;
}

}  // namespace

Bisection LengthsOf(const Table& table, const Condition& condition, const model::Trigger& trigger) {
  const Trials& row = table.Row(condition, trigger);
  Bisection lengths(std::ranges::any_of(row, &Trial::fixed_length) ? trigger.length_ns : kShortestNs, trigger.length_ns,
                    kTippingRatio);
  const bool is_collapse = AlwaysCollapses(row, trigger);
  for (const Trial* trial : row)
    if (trial->knocked_out.empty() && trigger.length_ns > 0)
      lengths.Add(trial->trigger.length_ns, StayedDown(table, *trial, is_collapse));
  return lengths;
}

std::optional<bool> HasOutageOf(const Table& table, const Condition& condition, const model::Trigger& trigger,
                                const Trial& other) {
  return StayedDown(table, other, AlwaysCollapses(table.Row(condition, trigger), trigger));
}

int64_t HealedNs(const Trial& trial) {
  if (trial.outcome == Outcome::kRecovered) return trial.recovery_ns;
  return std::max(trial.back_ns.value_or(0), trial.unavailable_ns.value_or(0)) - trial.trigger.length_ns;
}

int64_t CatchUpNs(const Table& table, const Condition& condition, const model::Trigger& trigger) {
  if (!condition.slowed) return ScaledRecoveryNs(table, condition, trigger);
  double iterations = 0;
  int64_t fixed_ns = INT64_MAX;  // A pause before the next attempt does not grow with the cost.
  for (const Trial* trial : table.Row({}, trigger))
    if (trial->outcome == Outcome::kRecovered) fixed_ns = std::min(fixed_ns, trial->recovery_ns);
  if (fixed_ns == INT64_MAX) fixed_ns = 0;
  for (const auto& [key, row] : table.Slowing(condition)) {
    if (!SameTrigger(key.second, trigger) || key.first.cost_ns >= condition.cost_ns) continue;
    for (const Trial* trial : row)
      if (HasHealed(table, condition, trigger, *trial))
        iterations = static_cast<double>(std::max<int64_t>(0, HealedNs(*trial) - fixed_ns)) /
                     static_cast<double>(key.first.cost_ns);
  }
  for (const Trial* trial : table.Row({}, trigger))
    for (const model::ExtraWork& work : trial->extra)
      if (work.fault == condition.slowed) iterations = std::max(iterations, work.iterations);
  return fixed_ns + static_cast<int64_t>(iterations * static_cast<double>(condition.cost_ns));
}

std::optional<Levels> LevelsOf(const Table& table, const Condition& condition, const model::Trigger& trigger) {
  const std::string scale = ScaleOf(condition);
  const Capacity capacity = condition.slowed ? Capacity()
                            : scale.empty()  ? CapacityOf(table)
                                             : CapacityOf(table, scale);
  if (!condition.slowed && scale.empty() && condition.rate == 0 && (capacity.rate == 0 || condition.clock_factor > 1))
    return std::nullopt;
  Vulnerability found = condition.slowed ? OfCost(table, condition, trigger)
                                         : Vulnerability{.today = static_cast<double>(capacity.today),
                                                         .capacity = static_cast<double>(capacity.rate),
                                                         .bound = capacity.bound};
  if (!scale.empty()) found.knob = Vulnerability::Knob::kScale;
  const double offset = condition.slowed ? found.today : 0;
  const Knob knob(condition, capacity.today);
  const int64_t top = knob.Of(condition);
  Bisection levels(std::max<int64_t>({1, top / kDeepest, scale.empty() ? 0 : capacity.today}), top, kTippingRatio);
  std::map<std::pair<int64_t, int64_t>, model::TriedPoint> points;
  const bool is_collapse = AlwaysCollapses(table.Row(condition, trigger), trigger);
  const auto add = [&](int64_t value, const Trials& row) {
    for (const Trial* trial : row) {
      const std::optional<bool> stayed = StayedDown(table, *trial, is_collapse);
      // A sweep as configured is watched too briefly to tell an outage from a backlog.
      if (!trial->knocked_out.empty() ||
          (stayed == true && trial->setup.condition.IsNone() && trial->role == model::TrialRole::kSweep))
        continue;
      if (value > 0 && trial->trigger == trigger) levels.Add(value, stayed);
      if (!stayed) continue;
      model::TriedPoint& point = points[{value, trial->trigger.length_ns}];
      point.level = offset + static_cast<double>(value);
      point.length_ns = trial->trigger.length_ns * condition.clock_factor;
      ++(*stayed ? point.stayed : point.recovered);
    }
  };
  if (condition.slowed) add(0, table.Row({.rate = condition.rate, .clock_factor = condition.clock_factor}, trigger));
  for (const auto& [key, row] : condition.slowed ? table.Slowing(condition) : Table::Range(table.rows()))
    if (SameTrigger(key.second, trigger) && knob.Reaches(key.first)) add(knob.Of(key.first), row);
  for (const auto& [place, point] : points) found.points.push_back(point);
  found.stays_from = offset + static_cast<double>(levels.fails() > 0 ? levels.fails() : top);
  if (levels.holds() > 0 && levels.holds() < top) found.heals_below = offset + static_cast<double>(levels.holds());
  found.rough = levels.IsRough() || (scale.empty() && capacity.missing);
  const auto next = levels.Next();
  return Levels{std::move(found), next ? std::optional(knob.At(*next)) : std::nullopt};
}

}  // namespace csnake::soak

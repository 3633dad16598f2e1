#include "soak/descent.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "soak/capacity.h"
#include "soak/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Condition;
using model::Trial;
using model::TrialRole;
using model::Vulnerability;

// One way of changing a soak. Its value is the rate, or the cost that is added.
class Knob {
 public:
  Knob(const Condition& top, int64_t rate_today) : top_(top), today_(top.slowed ? 0 : rate_today) {}

  int64_t today() const { return today_; }
  int64_t top() const { return top_.slowed ? top_.cost_ns : top_.rate > 0 ? top_.rate : today_; }
  Condition At(int64_t value) const {
    if (value == today_) return {.rate = top_.slowed ? top_.rate : 0, .clock_factor = top_.clock_factor};
    Condition condition = top_;
    (top_.slowed ? condition.cost_ns : condition.rate) = value;
    return condition;
  }
  // Absent: the condition differs in more than this knob.
  std::optional<int64_t> ValueOf(const Condition& condition) const {
    for (const int64_t value : {today_, top_.slowed ? condition.cost_ns : condition.rate})
      if (At(value) == condition) return value;
    return std::nullopt;
  }

 private:
  Condition top_;
  int64_t today_;
};

// What trials without a trigger have shown of the slowed loop. One that runs only in a recovery has had none.
Vulnerability OfCost(const Family& family, const Condition& condition) {
  Vulnerability cost{.knob = Vulnerability::Knob::kCost, .bound = model::Bound::kNone};
  for (const Trial* trial : family.Under({.clock_factor = condition.clock_factor}))
    if (const auto loop = std::ranges::find(trial->extra, condition.slowed, &model::ExtraWork::fault);
        loop != trial->extra.end() && cost.today == 0)
      cost.today = static_cast<double>(loop->each_ns);
  for (const Trial* ramp : family.capacity()) {
    if (ramp->trigger.fault != condition.slowed || ramp->setup.condition.rate != condition.rate || !ramp->borne ||
        condition.recovery_ns > 0)
      continue;
    // An outage that was repeated in real time has only the capacity that faster clocks showed.
    if (cost.capacity > 0 && ramp->setup.condition.clock_factor != condition.clock_factor) continue;
    cost.today = static_cast<double>(ramp->borne->today_ns);
    cost.capacity = cost.today + static_cast<double>(ramp->borne->cost_ns);
    cost.bound = ramp->borne->bound;
  }
  return cost;
}

struct Tried {
  std::set<int64_t> values = {};                 // With the very trigger, whatever came of it.
  std::map<int64_t, model::TriedPoint> at = {};  // Those with a result.
  std::vector<model::TriedPoint> points = {};    // At any length.
};

Tried TriedWith(const Family& family, const Knob& knob, const model::Trigger& trigger, double offset) {
  Tried tried;
  std::map<std::pair<int64_t, int64_t>, model::TriedPoint> points;
  for (const auto& [condition, trials] : family.under()) {
    const auto value = knob.ValueOf(condition);
    if (!value) continue;
    const std::set<model::Fault> ordinary = OrdinaryFailures(trials);
    for (const Trial* trial : trials) {
      if (trial->role == TrialRole::kKnockOut || !SameTrigger(trial->trigger, trigger)) continue;
      const bool stayed = Stays(*trial, ordinary);
      // A sweep is watched too briefly to tell an outage from a backlog.
      if (stayed && trial->role == TrialRole::kSweep) continue;
      if (trial->trigger == trigger) tried.values.insert(*value);
      if (trial->outcome != model::Outcome::kStayed && trial->outcome != model::Outcome::kRecovered) continue;
      model::TriedPoint& point = points[{*value, trial->trigger.length_ns}];
      point.level = offset + static_cast<double>(*value);
      point.length_ns = trial->trigger.length_ns * condition.clock_factor;
      ++(stayed ? point.stayed : point.recovered);
      if (trial->trigger == trigger) tried.at[*value] = point;
    }
  }
  for (const auto& [place, point] : points) tried.points.push_back(point);
  return tried;
}

// `heals`: 0 when it has recovered at no value above 0.
std::set<int64_t> NextValues(const Knob& knob, int64_t stays, int64_t heals) {
  std::set<int64_t> values;
  const auto high = static_cast<double>(stays), low = static_cast<double>(heals);
  if (knob.today() < stays) values.insert(knob.today());
  if (heals > 0 && high > kTippingRatio * low) values.insert(RoundLevel(std::sqrt(high * low)));
  for (int halves = 1; heals == 0 && halves <= kHalvesAtOnce; ++halves)
    if (const double value = std::ldexp(high, -halves); value * kDeepest >= static_cast<double>(knob.top()))
      values.insert(RoundLevel(value));
  return values;
}

}  // namespace

std::optional<Descent> Descend(const Family& family, const Condition& condition, const model::Trigger& trigger) {
  const Capacity capacity = CapacityOf(family);
  if (!condition.slowed && condition.rate == 0 && (capacity.rate == 0 || condition.clock_factor > 1))
    return std::nullopt;
  Descent descent{condition.slowed ? OfCost(family, condition)
                                   : Vulnerability{.today = static_cast<double>(capacity.today),
                                                   .capacity = static_cast<double>(capacity.rate),
                                                   .bound = capacity.bound}};
  Vulnerability& found = descent.vulnerability;
  const Knob knob(condition, capacity.today);
  const double offset = condition.slowed ? found.today : 0;
  Tried tried = TriedWith(family, knob, trigger, offset);
  int64_t stays = knob.top(), heals = 0;
  // A single trial may stay down by chance, so none counts below a level that has recovered.
  for (const auto& [value, point] : tried.at)
    if (point.stayed <= point.recovered && value < stays) heals = value, found.heals_below = point.level;
  for (const auto& [value, point] : tried.at)
    if (point.stayed > point.recovered && value > heals) stays = std::min(stays, value);
  for (const int64_t value : NextValues(knob, stays, heals))
    if (!tried.values.contains(value) && value < stays)
      descent.missing.push_back({family.With(knob.At(value)), trigger, TrialRole::kBisect});
  found.stays_from = offset + static_cast<double>(stays);
  found.rough = !descent.missing.empty() || (!condition.slowed && capacity.missing);
  found.points = std::move(tried.points);
  return descent;
}

}  // namespace csnake::soak

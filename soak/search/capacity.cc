#include "soak/search/capacity.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "model/activity.h"
#include "soak/judge/levels.h"
#include "soak/search/bisection.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Bound;
using model::Condition;
using model::Trial;

// Whether some busy loop has followed the rate. Then the requests were made, and the system did not serve them.
bool WasOffered(const Trial& probe, double factor) {
  return std::ranges::any_of(probe.extra, [&](const model::ExtraWork& loop) {
    const double usual = loop.usual * static_cast<double>(probe.watched_ns) / kSecond;
    return usual >= kTellingIterations && usual + loop.iterations >= kKeepsUp * factor * usual;
  });
}

// A full server reads no more than it can do, so no count follows the rate. But it also works off the backlog of a
// pause at just that pace, and never faster.
bool CatchesUpAt(const Table& table, double load, double usual) {
  const double least = std::max(kKeepsUp * load, kCatchesUp * usual);
  bool has_level = false;
  for (const auto& [key, row] : table.rows())
    for (const Trial* trial : row) {
      const std::vector<model::RateLine>& rates = trial->course.rates;
      if (!key.first.IsNone() || key.second.IsNothing() || rates.empty() || rates.front().fault) continue;
      const std::vector<double>& health = rates.front().per_second;
      if (std::ranges::any_of(health, [&](double value) { return value > kMoreWork * load; })) return false;
      const int64_t windows = 1 + kQuietNs / std::max(kLookNs, trial->course.window_ns);
      has_level = has_level || !std::ranges::search_n(health, windows, least, std::greater_equal()).empty();
    }
  return has_level;
}

// Absent: the soak carries the rate of `probe`. `half` is the health at half of the configured rate.
std::optional<Bound> BoundOf(const Table& table, const Trial& probe, const model::Borne& base, double half) {
  const double factor = static_cast<double>(probe.setup.condition.rate) / base.rate_today;
  const bool follows = half < kHealthBack * base.load;  // Health is a throughput, and no share.
  // Requests may come at random, so the lower of two samples tells what to expect.
  const double expected = follows ? factor * std::min(base.load, 2 * half) : base.load;
  const bool runs = probe.outcome == model::Outcome::kRecovered && probe.borne;
  if (runs && probe.borne->load >= kKeepsUp * expected && !ReportsLate(*probe.borne, base)) return std::nullopt;
  if (probe.borne && probe.borne->bound == Bound::kMachine) return Bound::kMachine;
  if (!runs || !follows || WasOffered(probe, factor)) return Bound::kSystem;
  // In simulated time the servers and the load share one core.
  const bool is_full = probe.clock == model::Clock::kSimulated && probe.borne->processors > kStarvedBusy;
  if (is_full) return Bound::kMachine;
  return CatchesUpAt(table, probe.borne->load, base.load) ? Bound::kSystem : Bound::kLoadTool;
}

model::TrialPlan Probe(const Table& table, const Condition& condition) {
  return table.Next({table.With(condition), {}, model::TrialRole::kCapacity});
}

}  // namespace

bool ReportsLate(const model::Borne& probe, const model::Borne& base) {
  constexpr double kLate = 1.5;  // A probe has few reports, so one more or less means nothing.
  return probe.reports > 0 && kLate * probe.reports < base.reports;
}

Capacity CapacityOf(const Table& table) {
  const Trials& bases = table.Probes({});
  if (bases.empty()) return {.missing = Probe(table, {})};
  const model::Borne base = bases.front()->borne.value_or(model::Borne());
  Capacity capacity{.today = std::llround(base.rate_today)};
  if (bases.front()->outcome != model::Outcome::kRecovered || capacity.today < 2) return capacity;
  const Condition half{.rate = capacity.today / 2};
  if (table.Probes(half).empty()) return {Probe(table, half), capacity.today};
  const double half_load = table.Probes(half).front()->borne.value_or(model::Borne()).load;
  return CapacityOf(table, {}, capacity.today, kMostRate,
                    [&](const Trial& probe) { return BoundOf(table, probe, base, half_load); });
}

Capacity CapacityOf(const Table& table, const Condition& like, int64_t today, int64_t times,
                    const std::function<std::optional<Bound>(const Trial&)>& bound_of) {
  const Knob knob(like, today);
  Bisection levels(today, times * today, kCapacityRatio);
  std::map<int64_t, Bound> bounds{{0, Bound::kNone}};
  levels.Add(today, false);
  for (const auto& [key, probes] : table.probes()) {
    const int64_t level = knob.Of(key.first);
    if (level <= today || key != Table::Key{knob.At(level), {}}) continue;
    for (const Trial* probe : probes) {
      const auto bound = bound_of(*probe);
      levels.Add(level, bound.has_value());
      if (bound) bounds[level] = *bound;
    }
  }
  Capacity capacity{
      .today = today, .rate = levels.holds(), .bound = bounds.at(levels.fails()), .fails = levels.fails()};
  // Only a probe that failed may be chance.
  if (const auto level = levels.IsRough() ? levels.Next() : std::optional(levels.fails());
      level > 0 && table.Probes(knob.At(*level)).size() < kFewFresh)
    capacity.missing = Probe(table, knob.At(*level));
  return capacity;
}

void WantRates(const Subject& subject, const Table& table, std::span<const model::Trigger> triggers,
               std::vector<Wanted>& wanted) {
  // Without hooks there are few other trials, and the capacity is much of what can be told.
  const bool is_blind = std::ranges::all_of(subject.survey.reached, [](const Reached& one) {
    return one.trigger.fault && model::IsActivity(*one.trigger.fault);
  });
  const auto want = [&](model::TrialPlan plan, double speed = 1) {
    const double promise = speed * (is_blind && plan.role == model::TrialRole::kCapacity ? kLetDown : kUnlikely);
    plan.clock = subject.survey.clock;
    wanted.push_back({.plan = std::move(plan), .promise = promise, .is_conditional = true});
  };
  const Capacity capacity = CapacityOf(table);
  if (capacity.missing) return want(*capacity.missing);
  Condition near{.rate = capacity.rate};
  for (int rung = 0; rung < kRungs && (rung == 0 || table.IsOverloaded(near)); ++rung)
    near.rate = RoundDown(kStrain * static_cast<double>(near.rate));
  if (near.rate <= capacity.today || table.IsOverloaded(near)) return;
  double speed = 1;
  for (const model::Trigger& trigger : triggers)
    for (const Trial* made : table.InAnyProcess(near, trigger)) speed = std::min(speed, subject.SpeedOf(*made));
  for (const model::Trigger& trigger : triggers)
    if (table.InAnyProcess(near, trigger).empty()) want({table.With(near), trigger}, speed);
}

}  // namespace csnake::soak

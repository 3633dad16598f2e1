#include "soak/axes/capacity.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>

#include "soak/axes/axis.h"
#include "soak/axes/bisection.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Bound;
using model::Condition;
using model::Outcome;
using model::Trial;

// Of today's value. It leaves the room of kStrain above three rungs. Much more could take all the machine's memory.
constexpr int64_t kMostScale = 80;

// A load that reports after so many rounds of its own, and not by the clock, prints the full rate however late it is.
bool ReportsLate(const model::Borne& probe, const model::Borne& base) {
  constexpr double kLate = 1.5;  // A probe has few reports, so one more or less means nothing.
  return probe.reports > 0 && kLate * probe.reports < base.reports;
}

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

model::TrialPlan ProbeAt(const Table& table, const Condition& condition) {
  return table.Next({table.With(condition), {}, model::TrialRole::kCapacity});
}

// From today's level up to so many `times` that. `bound_of` has no value for a probe that passed.
Capacity CapacityAlong(const Table& table, const Axis& axis, int64_t times,
                       const std::function<std::optional<model::Bound>(const model::Trial&)>& bound_of) {
  const int64_t today = axis.today;
  Bisection levels(today, times * today, kCapacityRatio);
  std::map<int64_t, model::Bound> bounds{{0, model::Bound::kNone}};
  levels.Add(today, false);
  for (const auto& [key, probes] : table.probes()) {
    const int64_t level = axis.LevelOf({key.first}).value_or(0);
    if (level <= today || !key.second.IsNothing()) continue;
    for (const model::Trial* probe : probes) {
      const auto bound = bound_of(*probe);
      levels.Add(level, bound.has_value());
      if (bound) bounds[level] = *bound;
    }
  }
  Capacity capacity{
      .today = today, .rate = levels.holds(), .bound = bounds.at(levels.fails()), .fails = levels.fails()};
  // Only a probe that failed may be chance.
  const int64_t level = levels.IsRough() ? levels.Next().value_or(0) : levels.fails();
  if (const model::Condition next = axis.At(level).condition; level > 0 && table.Probes(next).size() < kFewFresh)
    capacity.missing = ProbeAt(table, next);
  return capacity;
}

}  // namespace

Capacity CapacityOf(const Table& table) {
  const Trials& bases = table.Probes({});
  if (bases.empty()) return {.missing = ProbeAt(table, {})};
  const model::Borne base = bases.front()->borne.value_or(model::Borne());
  Capacity capacity{.today = std::llround(base.rate_today)};
  if (bases.front()->outcome != model::Outcome::kRecovered || capacity.today < 2) return capacity;
  const Condition half{.rate = capacity.today / 2};
  if (table.Probes(half).empty()) return {ProbeAt(table, half), capacity.today};
  const double half_load = table.Probes(half).front()->borne.value_or(model::Borne()).load;
  return CapacityAlong(table, {Axis::Knob::kRate, {}, capacity.today}, kMostRate,
                       [&](const Trial& probe) { return BoundOf(table, probe, base, half_load); });
}

std::set<int64_t> ValuesIn(const Table::Rows& rows, const std::string& scale) {
  std::set<int64_t> values;
  for (const auto& [key, row] : rows)
    if (const auto& scales = key.first.scales; scales.contains(scale) && key.first == AtScale(scale, scales.at(scale)))
      values.insert(scales.at(scale));
  return values;
}

Capacity CapacityOf(const Table& table, const std::string& scale) {
  const std::set<int64_t> values = ValuesIn(table.probes(), scale);
  if (values.empty()) return {};
  const int64_t today = *values.begin();
  const Trials& bases = table.Probes(AtScale(scale, today));
  const auto load = [](const Trial& probe) {
    return probe.outcome == Outcome::kRecovered && probe.borne ? probe.borne->load : 0;
  };
  if (bases.empty() || load(*bases.front()) == 0) return {.today = today};
  // Nothing says whether health follows this scale, so it only must not fall.
  return CapacityAlong(
      table, {Axis::Knob::kScale, {AtScale(scale, today)}, today}, kMostScale,
      [&](const Trial& probe) -> std::optional<Bound> {
        const std::optional<model::Borne>& base = bases.front()->borne;
        if (base && probe.borne && load(probe) >= kHealthBack * base->load && !ReportsLate(*probe.borne, *base))
          return std::nullopt;
        return probe.borne && probe.borne->bound == Bound::kMachine ? Bound::kMachine : Bound::kSystem;
      });
}

}  // namespace csnake::soak

#include "soak/axes/capacity.h"

#include <map>

#include "soak/axes/bisection.h"
#include "soak/tuning.h"

namespace csnake::soak {

bool ReportsLate(const model::Borne& probe, const model::Borne& base) {
  constexpr double kLate = 1.5;  // A probe has few reports, so one more or less means nothing.
  return probe.reports > 0 && kLate * probe.reports < base.reports;
}

Capacity CapacityAlong(const Axis& axis, int64_t today, int64_t times,
                       const std::function<std::optional<model::Bound>(const model::Trial&)>& bound_of) {
  const Table& table = axis.table();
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
    capacity.missing = table.Next({table.With(next), {}, model::TrialRole::kCapacity});
  return capacity;
}

}  // namespace csnake::soak

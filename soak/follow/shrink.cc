#include "soak/follow/shrink.h"

#include <algorithm>
#include <map>

#include "soak/invariant.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Trial;

// A level of a cost counts with what an iteration takes today.
void AddEdge(const Bisection& levels, int64_t top, std::map<std::pair<int64_t, int64_t>, model::TriedPoint> points,
             model::Vulnerability& found) {
  const double offset = found.knob == model::Vulnerability::Knob::kCost ? found.today : 0;
  for (auto& [place, point] : points) {
    point.level = offset + static_cast<double>(place.first);
    point.length_ns = place.second;
    found.points.push_back(point);
  }
  found.stays_from = offset + static_cast<double>(levels.fails() > 0 ? levels.fails() : top);
  if (levels.holds() > 0 && levels.holds() < top) found.heals_below = offset + static_cast<double>(levels.holds());
  found.rough = found.rough || levels.IsRough();
}

// No bisection goes below `least`.
Edge Shrink(const Table& table, const Axis& axis, int64_t least, std::optional<model::Vulnerability> measured) {
  const std::optional<int64_t> top = axis.LevelOf(axis.top);
  Edge edge{.levels = {std::max<int64_t>(1, least), top.value_or(0), kTippingRatio},
            .vulnerability = std::move(measured)};
  const Signature outage = table.OutageOf(axis.top);
  std::map<std::pair<int64_t, int64_t>, model::TriedPoint> points;  // By level and length.
  for (const auto& [key, row] : table.rows()) {
    if (!SameTrigger(key.second, axis.top.trigger)) continue;
    for (const Trial* trial : row) {
      const Scenario scenario{key.first, trial->trigger};
      const std::optional<int64_t> level = axis.LevelOf(scenario);
      if (!level || !trial->knocked_out.empty()) continue;
      const Match match = table.Shows(outage, *trial);
      // An outage of the soak as configured has to be confirmed by itself, so its first trial moves no stress.
      if (edge.vulnerability && match == Match::kSame && key.first.IsNone() && trial->role == model::TrialRole::kSweep)
        continue;
      const std::optional<bool> stayed = match <= Match::kGone ? std::optional(match == Match::kSame) : std::nullopt;
      if (*level > 0 && scenario == axis.At(*level)) edge.levels.Add(*level, stayed);
      if (!stayed) continue;
      model::TriedPoint& point = points[{*level, trial->trigger.length_ns}];
      ++(*stayed ? point.stayed : point.recovered);
    }
  }
  if (edge.vulnerability) AddEdge(edge.levels, top.value_or(0), std::move(points), *edge.vulnerability);
  if (const std::optional<int64_t> next = edge.levels.Next()) {
    Invariant(next <= top, "shrinking never asks for more than the confirmed level");
    edge.next = axis.At(*next);
  }
  return edge;
}

}  // namespace

Edge ShrinkLength(const Table& table, const Scenario& top) {
  const bool is_fixed = std::ranges::any_of(table.Row(top.condition, top.trigger), &Trial::fixed_length);
  return Shrink(table, {Axis::Knob::kLength, top}, is_fixed ? top.trigger.length_ns : kShortestNs, std::nullopt);
}

Edge ShrinkStress(const Table& table, const Scenario& top) {
  const Axis axis = StressAxis(table, top);
  const int64_t least =
      std::max(axis.knob == Axis::Knob::kScale ? axis.today : 0, axis.LevelOf(top).value_or(0) / kDeepest);
  Edge edge = Shrink(table, axis, least, MeasuredStress(table, top));
  if (!edge.vulnerability) edge.next.reset();
  return edge;
}

}  // namespace csnake::soak

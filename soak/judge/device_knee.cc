#include "soak/judge/device_knee.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "model/disturb/stress.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Series;
using Steps = std::span<const RampStep>;

Span SpanOf(Steps steps) { return {steps.front().span.begin, steps.back().span.end}; }
bool KeepsRate(const RampStep& step) { return kCatchesUp * step.turns >= 1; }

// The threads of a saturated server share their time between the cost and their own work. At the full rate that work
// grows, and the cost can have only the rest.
double RoomNs(const RampStep& step) {
  if (step.busy <= 0) return 0;
  const double threads = std::max(step.busy, std::ceil(kKeepsUp * step.busy));
  const double own = threads - step.busy;
  return step.cost_ns * (threads * step.turns - own) / step.busy;
}

// Health has fallen in the last step.
double HealthyNs(const Measures& measures, Steps steps) {
  if (KeepsRate(steps.back())) return steps.back().cost_ns / kCostStep;
  double capacity_ns = steps.front().cost_ns / kLacks;
  for (const RampStep& step : steps.first(steps.size() - 1))
    if (const Span late = step.span.Part(1, 2);
        kCatchesUp * (measures.Health(late) + measures.HealthNoise(late) / kDeviations) >= measures.usual_health())
      capacity_ns = step.cost_ns;
  return std::max(capacity_ns, RoomNs(steps.back()));
}

// All threads share one disk, which has to move what the server needs. Absent: it still has time left.
std::optional<double> FullDiskNs(const Measures& measures, const Series& disk, Steps steps) {
  double owed = 0;  // Seconds. Bytes count when they are asked for, and may keep the disk busy in later steps.
  for (const RampStep& step : steps.first(steps.size() - 1))
    owed = std::max(0.0, owed + (step.busy - 1) * measures.Seconds(step.span));
  const RampStep& last = steps.back();
  const double full_ns = kSecond / SteadyRate(measures, disk);
  if (last.cost_ns < kMoreWork * full_ns || last.busy + owed / measures.Seconds(last.span) < kSaturated)
    return std::nullopt;
  if (last.cost_ns < kCostStep * kMoreWork * full_ns) return full_ns;
  // The disk had time left where it should have been full, so the ramp tells the need better than the time at rest.
  return std::min(last.cost_ns, kSecond / measures.Rate(disk, SpanOf(steps)));
}

}  // namespace

double MostCostNs(const model::Fault& work) {
  const disturb::Stress* stress = disturb::StressOf(work.site);
  return static_cast<double>(stress != nullptr ? std::min(kMostCostNs, stress->most_ns) : kMostCostNs);
}

double SteadyRate(const Measures& measures, const Series& activity) {
  std::vector<double> rates;
  for (auto second = measures.Last(kSecond, measures.before()); second;
       second = measures.Last(kSecond, {0, second->begin}))
    rates.push_back(measures.Rate(activity, *second));
  std::ranges::sort(rates);
  const double median = rates.empty() ? 0 : rates[rates.size() / 2], mean = measures.AtRest(activity);
  return median > 0 && mean > kMoved * median ? median : mean;
}

std::optional<Knee> KneeOfDevice(const Measures& measures, const Series& activity, Steps steps) {
  const RampStep& step = steps.back();
  std::optional<double> full_ns =
      disturb::StressOf(activity.fault.site)->is_shared ? FullDiskNs(measures, activity, steps) : std::nullopt;
  // The count of reads includes those that the page cache serves, so only health shows that they fill the disk.
  if (const auto is_within_capacity =
          [&](const RampStep& one) { return KeepsRate(one) && measures.IsHealthBack(one.span.Part(1, 2)); };
      full_ns && model::ActivityOf(activity.fault.site) == model::Activity::kRead &&
      std::ranges::any_of(
          steps, [&](const RampStep& one) { return one.cost_ns >= kMoreWork * *full_ns && is_within_capacity(one); }))
    full_ns.reset();
  if (measures.record().looks[step.span.end - 1].missing > 0 ||
      std::ranges::any_of(measures.Looks(step.span), &model::TrialLook::server_restarts))
    return Knee{step.cost_ns / kCostStep};
  if (full_ns && KeepsRate(step)) return Knee{*full_ns};  // It has a thread for each request, and they pile up.
  if (!measures.IsHealthBack(step.span.Part(1, 2)))
    return Knee{std::min(HealthyNs(measures, steps), full_ns.value_or(step.cost_ns))};
  if (full_ns) return Knee{*full_ns};
  if (step.cost_ns * kCostStep > MostCostNs(activity.fault) || (step.turns < 1 / kLacks && step.busy >= kSaturated))
    return Knee{step.cost_ns, model::Bound::kNone};
  return std::nullopt;
}

std::optional<Knee> KneeOfBacklog(const Measures& measures, const Series& activity, Steps steps) {
  const Span ramp = SpanOf(steps), watch = measures.watch();
  const Span after{watch.begin, std::min(watch.end, watch.begin + ramp.end - ramp.begin)};
  const auto extra = [&](Span span) {
    return Measures::Count(activity, span) - SteadyRate(measures, activity) * measures.Seconds(span);
  };
  const auto full = std::ranges::find_if(steps, [](const RampStep& step) { return step.turns < kSaturated; });
  // Far more than was left undone is a burst.
  if (full == steps.end() || steps.back().busy < kSaturated || !measures.IsAbove(activity, after, kMoreWork) ||
      extra(after) < -kMadeUp * extra(ramp) || extra(after) > -kMoved * extra(ramp))
    return std::nullopt;
  double capacity_ns = steps.front().cost_ns / kLacks;
  for (const RampStep& step : steps)
    if (KeepsRate(step)) capacity_ns = step.cost_ns;
  return Knee{std::max(capacity_ns, RoomNs(*full))};
}

}  // namespace csnake::soak

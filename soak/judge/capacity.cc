#include "soak/judge/capacity.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <span>

#include "model/disturb/stress.h"
#include "model/runs/activity.h"
#include "soak/judge/device_knee.h"
#include "soak/judge/levels.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Bound;
using model::Series;
using Step = RampStep;

double UsualRate(const Measures& measures, const Series& loop) {
  return model::IsActivity(loop.fault) ? SteadyRate(measures, loop) : measures.AtRest(loop);
}

const Series* LoopOf(const Measures& measures) {
  const model::TrialRecord& record = measures.record();
  const auto loop = std::ranges::find(record.series, record.plan.trigger.fault, &Series::fault);
  return loop == record.series.end() || !IsWork(loop->fault) ? nullptr : &*loop;
}

std::vector<Step> StepsOf(const Measures& measures, const Series& loop) {
  const std::vector<model::TrialLook>& looks = measures.record().looks;
  std::vector<Step> steps;
  for (size_t look = measures.record().trigger_begin; look < looks.size() && looks[look].cost_ns > 0; ++look) {
    if (steps.empty() || looks[look].cost_ns != looks[look - 1].cost_ns)
      steps.push_back({{look, look}, static_cast<double>(looks[look].cost_ns)});
    ++steps.back().span.end;
  }
  const double usual = UsualRate(measures, loop);
  for (Step& step : steps) {
    // A step is planned for kTellingIterations, and may end a look earlier.
    if (2 * usual * measures.Seconds(step.span) >= kTellingIterations)
      step.turns = measures.Rate(loop, step.span) / usual;
    step.busy = measures.Rate(loop, step.span) * step.cost_ns / kSecond;
  }
  return steps;
}

// A loop that serves requests keeps its rate until it has no time left, and then loses it at once. One that pauses
// after each round loses it gradually, which harms nobody. One that works in bursts loses it while it has time to spare.
bool IsSaturated(std::span<const Step> steps) {
  const auto turns = [&](size_t back) { return back < steps.size() ? steps[steps.size() - 1 - back].turns : 1.0; };
  const double steady = std::clamp(steps.front().turns, kStrain, 1.0);  // Bursts raise the mean at rest above it.
  return turns(0) < kSaturated * steady && steps.back().busy >= kSaturated &&
         std::max(turns(1), turns(2)) >= kKeepsUp * steady;
}

bool IsHeld(const Measures& measures, const Step& step) {
  return 2 * measures.Length(step.span) > 3 * StepNs(measures);
}

// Absent: the system bears the last of `steps`, and more may be tried. A saturated system shows what it can do: the cost
// times the share of its work that it still does.
std::optional<Knee> KneeOf(const Measures& measures, const Series& loop, std::span<const Step> steps) {
  if (model::IsActivity(loop.fault)) return KneeOfDevice(measures, loop, steps);
  const Step& step = steps.back();
  const Span late = step.span.Part(1, 2);
  if (IsSaturated(steps)) return Knee{step.cost_ns * std::max(step.turns, 1 / (kCostStep * kCostStep))};
  // Health may collapse when time-outs begin to fire, while the loop goes on as fast as it can.
  const double share = step.turns < 1 ? step.turns : measures.Health(late) / measures.usual_health();
  if (!measures.IsHealthBack(late)) return Knee{step.cost_ns * std::max(share, 1 / kCostStep)};
  if (measures.record().looks[late.end - 1].missing > 0) return Knee{step.cost_ns / kCostStep};
  if (step.cost_ns * kCostStep > kMostCostNs || step.turns < 1 / kLacks) return Knee{step.cost_ns, Bound::kNone};
  return std::nullopt;
}

// A loop in which threads spend most of their time waits there for work, and that is no cost.
int64_t EachNs(const Measures& measures, const Series& loop, Span span) {
  const double rate = measures.Rate(loop, span), occupancy = measures.Occupancy(loop, span);
  return rate > 0 && occupancy < kMostlyWaits ? std::llround(occupancy / rate * kSecond) : 0;
}

// A loop that works off a backlog after the ramp serves a queue, and health may have shown that late or never. Its
// capacity is the time that its threads had, shared among all the iterations that were asked for.
std::optional<Knee> KneeOfQueue(const Measures& measures, const Series& loop, std::span<const Step> steps) {
  if (model::IsActivity(loop.fault)) return KneeOfBacklog(measures, loop, steps);
  const double asked = measures.Rate(loop, {steps.front().span.begin, measures.watch().end});
  if (!measures.IsAbove(loop, measures.watch(), kMoved) || measures.Rate(loop, steps.back().span) >= kSaturated * asked)
    return std::nullopt;
  const double busy = std::ranges::max(steps, {}, &Step::busy).busy;
  return Knee{std::max(steps.front().cost_ns, busy * kSecond / std::min(asked, measures.AtRest(loop)))};
}

void AddRamp(const Measures& measures, const Series& loop, model::Borne& borne) {
  const std::vector<Step> steps = StepsOf(measures, loop);
  if (steps.empty()) return;
  // A system that ended in the middle of a step did not bear it.
  Knee knee = KneeOf(measures, loop, steps).value_or(Knee{steps.back().cost_ns / kCostStep});
  if (const auto queue = KneeOfQueue(measures, loop, steps); queue && queue->cost_ns < knee.cost_ns) knee = *queue;
  borne.cost_ns = RoundLevel(knee.cost_ns);
  borne.today_ns = EachNs(measures, loop, measures.before());
  borne.bound = knee.bound;
}

}  // namespace

int64_t StepNs(const Measures& measures) {
  const Series* loop = LoopOf(measures);
  const double rate = loop == nullptr ? 0 : UsualRate(measures, *loop);
  const auto telling_ns = rate > 0 ? std::min<double>(kSweepWindowNs, kTellingIterations * kSecond / rate) : 0;
  return std::max({kQuietNs, 2 * measures.health_gap_ns(), static_cast<int64_t>(telling_ns)});
}

std::optional<int64_t> NextCostNs(const Measures& measures) {
  const Series* loop = LoopOf(measures);
  if (loop == nullptr || measures.AtRest(*loop) == 0) return std::nullopt;
  const std::vector<Step> steps = StepsOf(measures, *loop);
  if (steps.empty())
    return RoundLevel(std::min<double>(MostCostNs(loop->fault), kSecond / kMoved / UsualRate(measures, *loop)));
  const auto knee = KneeOf(measures, *loop, steps);
  if (!knee) return RoundLevel(steps.back().cost_ns * kCostStep + 1);
  // Work that comes in bursts, or a hiccup of the machine, shows strain for a moment. So the cost stays for a second step.
  if (knee->bound == Bound::kNone || IsHeld(measures, steps.back())) return std::nullopt;
  return std::llround(steps.back().cost_ns);
}

model::Borne MeasuredCapacity(const Measures& measures) {
  const model::TrialRecord& record = measures.record();
  const Span span = IsRamp(record.plan) ? measures.before() : Span{0, record.looks.size()};
  model::Borne borne{.load = measures.Health(span), .bound = Bound::kNone, .rate_today = record.rate_today};
  if (measures.Length(span) == 0) return borne;
  for (const Series& series : record.series)
    if (IsWork(series.fault) && !disturb::IsGauge(series.fault.site) && measures.health_gap_ns() == 0)
      borne.load += measures.Rate(series, span);
  double busy = 0;
  for (const model::TrialLook& look : std::span(record.looks).first(span.end)) {
    borne.processors += static_cast<double>(look.cpu_ns) / static_cast<double>(measures.Length(span));
    borne.reports += look.reports / measures.Seconds(span);
    busy += static_cast<double>(look.machine_busy_ns) / static_cast<double>(measures.Length(span));
  }
  if (busy > kStarvedBusy * record.processors) borne.bound = Bound::kMachine;
  if (const Series* loop = LoopOf(measures)) AddRamp(measures, *loop, borne);
  return borne;
}

bool Bears(const Measures& measures) {
  const Span late = measures.before().Part(1, 2);
  const double usual = measures.record().healthy_health.value_or(0);
  // A trial that looks for an outage chooses the cost. Those that repeat it must not fail by chance.
  const model::TrialPlan& plan = measures.record().plan;
  const double share =
      plan.role == model::TrialRole::kSweep && plan.setup.condition.recovery_ns == 0 ? kKeepsUp : kHealthBack;
  return measures.IsHealthBack(late) &&
         measures.Health(late) >= std::clamp(usual - measures.HealthNoise(late), kHealthLost * usual, share * usual);
}

std::vector<model::ExtraWork> ExtraWorkIn(const Measures& measures, Span span) {
  std::vector<model::ExtraWork> extra;
  for (const Series& loop : measures.record().series) {
    if (!IsWork(loop.fault) || !measures.IsAbove(loop, span, 1)) continue;
    const double usual = measures.AtRest(loop);
    extra.push_back({loop.fault, Measures::Count(loop, span) - usual * measures.Seconds(span), usual,
                     EachNs(measures, loop, span)});
  }
  std::ranges::stable_sort(extra, std::greater(), &model::ExtraWork::iterations);
  return extra;
}

}  // namespace csnake::soak

#include "soak/judge/suspicion.h"

#include <algorithm>

#include "model/disturb/stress.h"
#include "model/runs/activity.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Activity;
using model::Series;

// Such work follows the requests. A disk also serves logs and checkpoints, and a new loop may only call a lost peer.
bool IsService(const Measures& measures, const Series& series) {
  if (disturb::IsGauge(series.fault.site)) return false;
  const auto activity = model::ActivityOf(series.fault.site);
  return activity ? activity == Activity::kMessage : IsWork(series.fault) && measures.AtRest(series) > 0;
}

bool AnyService(const Measures& measures, const auto& test) {
  return std::ranges::any_of(measures.record().series,
                             [&](const Series& series) { return IsService(measures, series) && test(series); });
}

// A Go or static server has no hooks and no messages. Simulated time needs the C library, so there one is only idle.
bool HasUnseenServer(const Measures& measures) {
  const model::TrialRecord& record = measures.record();
  return record.plan.clock == model::Clock::kReal && std::ranges::any_of(record.series, [&](const Series& mark) {
           if (model::ActivityOf(mark.fault.site) != Activity::kConnect ||
               mark.fault == model::FaultOf(Activity::kConnect, record.taken_away))
             return false;
           return !AnyService(measures, [&](const Series& one) {
             return one.fault == model::SiblingOf(mark.fault.site, Activity::kMessage) &&
                    Measures::Count(one, {0, record.looks.size()}) > 0;
           });
         });
}

double CoresIn(const Measures& measures, Span span) {
  double cpu_ns = 0;
  for (const model::TrialLook& look : measures.Looks(span)) cpu_ns += static_cast<double>(look.cpu_ns);
  return cpu_ns / static_cast<double>(std::max<int64_t>(1, measures.Length(span)));
}

// Whether any part may do more than it did itself, however little: a saturated one cannot show much.
bool MayStruggle(const Measures& measures, Span span) {
  return HasUnseenServer(measures) || CoresIn(measures, span) > CoresIn(measures, measures.before()) + kMostlyWaits ||
         AnyService(measures, [&](const Series& one) {
           return Measures::Count(one, span) >= kTellingIterations &&
                  (model::IsActivity(one.fault) ? measures.Rate(one, span) > kCatchesUp * measures.AtRest(one)
                                                : measures.IsAbove(one, span, kCatchesUp));
         });
}

}  // namespace

// The failures have to span a sixth of the watch, since a single burst may fall into two thirds.
bool KeepsFailing(const Measures& measures, Span watch) {
  const Span middle = watch.Part(1, 3), last = watch.Part(2, 3);
  return std::ranges::any_of(measures.record().series, [&](const Series& one) {
    return measures.IsFailure(one, last) && measures.IsFailure(one, middle) &&
           2 * Measures::Count(one, last) >= Measures::Count(one, middle) &&
           Measures::Count(one, watch.Part(2, 6)) + Measures::Count(one, watch.Part(5, 6)) > 0;
  });
}

// A slowed loop that is saturated cannot show more work, and a slowed device or recovery holds back the work that would.
bool StartsOver(const Measures& measures, Span span) {
  const model::Condition& condition = measures.record().plan.setup.condition;
  const Series* loop = SlowedAtRest(measures.record());
  if (loop != nullptr && !model::IsActivity(loop->fault))
    return measures.HasMoreWork(span, kMoved) || IsStrained(measures, span) == true ||
           measures.Rate(*loop, span) * static_cast<double>(condition.cost_ns) >= kKeepsUp * kSecond;
  return condition.slowed || measures.HasMoreWork(span, kMoreWork) ||
         std::ranges::any_of(measures.record().series,
                             [&](const Series& one) { return BeginsWork(one.fault) && measures.IsFailure(one, span); });
}

// Among a thousand rates some are always out of range for a moment, so a rate must be so in both halves. A server's
// activities follow its role, so without a cost they say nothing by themselves.
bool RatesMoved(const Measures& measures, Span span) {
  const Span first = span.Part(0, 2), second = span.Part(1, 2);
  return std::ranges::any_of(measures.record().series, [&](const Series& series) {
    if (!measures.Tells(series) || (model::IsActivity(series.fault) && !measures.record().plan.setup.condition.slowed))
      return false;
    return (measures.IsAbove(series, first, kMoved) && measures.IsAbove(series, second, kMoved)) ||
           (measures.IsBelow(series, first, kMoved) && measures.IsBelow(series, second, kMoved));
  });
}

const Series* SlowedAtRest(const model::TrialRecord& record) {
  const model::Condition& condition = record.plan.setup.condition;
  const auto loop = std::ranges::find(record.series, condition.slowed, &Series::fault);
  return loop == record.series.end() || condition.recovery_ns > 0 ? nullptr : &*loop;
}

std::optional<bool> IsStrained(const Measures& measures, Span span) {
  const Series* loop = SlowedAtRest(measures.record());
  if (loop == nullptr) return std::nullopt;
  return kCatchesUp * measures.AtRest(*loop) < measures.Rate(*loop, span);
}

bool HidesWork(const Measures& measures, Span span) {
  if (HasUnseenServer(measures)) return true;
  if (std::ranges::all_of(measures.Looks(span), &model::TrialLook::unready)) return false;
  if (measures.Serves(span))
    return std::ranges::any_of(measures.record().series, [&](const Series& one) {
      return BeginsWork(one.fault) && measures.IsFailure(one, span.Part(0, 2)) &&
             measures.IsFailure(one, span.Part(1, 2));
    });
  return MayStruggle(measures, span) || !AnyService(measures, [&](const Series& one) {
           return Measures::Count(one, span) == 0 && measures.IsBelow(one, span, kMoved);
         });
}

}  // namespace csnake::soak

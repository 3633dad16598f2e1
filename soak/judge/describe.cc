#include "soak/judge/describe.h"

#include <algorithm>
#include <limits>
#include <numeric>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "model/disturb/stress.h"
#include "soak/judge/capacity.h"
#include "soak/judge/growth.h"
#include "soak/judge/headroom.h"
#include "soak/judge/load_check.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Series;
using model::TrialRecord;
using Some = std::vector<const Series*>;

constexpr size_t kDrawn = 2;  // Of the errors, and of the loops.
constexpr size_t kLooksDrawnBefore = 20;

// The callers with which the fault gained most.
std::vector<model::FunctionId> CallersOf(const Measures& measures, const model::Fault& fault) {
  const TrialRecord& record = measures.record();
  const double share = static_cast<double>(measures.Length({record.trigger_begin, record.looks.size()})) /
                       static_cast<double>(std::max<int64_t>(1, record.before_ns));
  std::vector<model::FunctionId> callers;
  double most = -std::numeric_limits<double>::infinity();
  for (const model::CallCount& call : record.calls) {
    const double gain = static_cast<double>(call.after) - share * static_cast<double>(call.before);
    if (call.fault != fault || call.after == 0 || gain <= most) continue;
    most = gain;
    callers.assign(call.callers.begin(), std::ranges::find(call.callers, model::FunctionId{}));
  }
  return callers;
}

bool HasGrown(const Measures& measures, const Series& loop, Span span) {
  return measures.Rate(loop, span) > std::midpoint(1.0, kMoreWork) * measures.Usual(loop);
}

// A loop with a cost that takes kStrain of its time cannot do much more. It is not one among thousands, so its extra work
// need not stand out from all chance.
bool HasMoreWork(const Measures& measures, const Series& loop, Span span) {
  if (loop.fault != measures.record().plan.setup.condition.slowed || measures.Usual(loop) == 0)
    return measures.IsAbove(loop, span, kMoreWork);
  return HasGrown(measures, loop, span);
}

// Time in a loop may be work or waiting. Where an iteration has become long, as in a client that waits for its time-out,
// the extra iterations count with what one took in health.
double ExtraTime(const Measures& measures, const Series& loop, Span late) {
  if (const model::Condition& condition = measures.record().plan.setup.condition; loop.fault == condition.slowed)
    return std::max(0.0, measures.Rate(loop, late) - measures.Usual(loop)) * static_cast<double>(condition.cost_ns) /
           kSecond;
  const double usual = measures.Rate(loop, measures.before()), before = measures.Occupancy(loop, measures.before());
  const double more = std::max(0.0, measures.Occupancy(loop, late) - before);
  const double rate = measures.Rate(loop, late), each = rate > 0 ? measures.Occupancy(loop, late) / rate : 0;
  // A thread that accepts connections spends its whole life in a few long iterations.
  if (before >= kMostlyWaits && before * kSecond >= usual * kLookNs) return 0;
  if (usual > 0) return std::clamp((rate - usual) * (each < kWaitingSeconds ? each : before / usual), 0.0, more);
  // An iteration is timed when it ends. One that outlasted all the looks at rest shows a thread that waited for work.
  const auto since = std::span(loop.time_us).subspan(std::min(loop.time_us.size(), measures.before().end));
  const auto first = std::ranges::find_if(since, [](uint64_t time_us) { return time_us > 0; });
  return first != since.end() && std::cmp_greater(*first, measures.Length(measures.before()) / 1000) ? 0 : more;
}

model::Rate RateOf(const Measures& measures, const Series& series, Span late) {
  return {.fault = series.fault,
          .per_second = measures.Rate(series, late),
          .usual = measures.Usual(series),
          .more_time = IsWork(series.fault) ? ExtraTime(measures, series, late) : 0,
          .callers = CallersOf(measures, series.fault),
          .reversed = measures.IsReversed(series)};
}

// In the order of their first occurrence since the trigger began, which is the order of cause and effect.
Some Risen(const Measures& measures) {
  const TrialRecord& record = measures.record();
  const Span all{record.trigger_begin, record.looks.size()};
  Some risen;
  for (const Series& series : record.series) {
    if (!measures.Tells(series)) continue;
    const auto rose = [&](Span span) {
      return IsWork(series.fault) ? HasMoreWork(measures, series, span) : measures.IsNew(series, span);
    };
    if (ReadsBacklog(measures, series) || rose(all) || rose(measures.watch().Part(0, 2)) ||
        rose(measures.watch().Part(1, 2)))
      risen.push_back(&series);
  }
  std::ranges::stable_sort(risen, {}, [&](const Series* series) {
    const auto counts = std::span(series->counts).subspan(all.begin);
    const auto first = std::ranges::find_if(counts, [](uint64_t count) { return count > 0; }) - counts.begin();
    return std::pair(IsWork(series->fault), first);
  });
  return risen;
}

// What is still there in the second half of the watch, in the order of model::Trial::persists.
Some Persisting(const Measures& measures, Some risen, Span late) {
  std::erase_if(risen, [&](const Series* series) {
    return IsWork(series->fault) ? !HasMoreWork(measures, *series, late) : !measures.IsNew(*series, late);
  });
  std::ranges::stable_sort(risen, {}, [&](const Series* series) {
    if (IsWork(series->fault)) {
      if (const double time = ExtraTime(measures, *series, late); time >= kLeastTime) return std::tuple(4, -time);
      // Where time does not tell, the loop that grew least comes first: it is saturated, and the retries are not.
      return std::tuple(5, -measures.Usual(*series) / measures.Rate(*series, late));
    }
    if (!measures.IsFailure(*series, late)) return std::tuple(3, measures.IsReversed(*series) ? 0.0 : 1.0);
    const bool in_new_code = model::HasOutcomes(series->fault.kind) && !measures.IsReversed(*series);
    return std::tuple(in_new_code ? 2 : ChecksTime(series->role) ? 0 : 1, 0.0);
  });
  return risen;
}

// Requests may also become dearer instead of more frequent, for example if each scans the backlog. Only the processor time of a
// server shows that work.
void AddBusyServers(const Measures& measures, Span late, Some& persisting) {
  constexpr double kLeastCores = 0.1;  // Logging the errors of a hang takes less.
  if (std::ranges::any_of(persisting, [](const Series* series) { return IsWork(series->fault); })) return;
  for (const Series& series : measures.record().series)
    if (model::ActivityOf(series.fault.site) == model::Activity::kProcessor &&
        !disturb::IsOfAllServers(series.fault.site) && measures.IsAbove(series, late, kMoved) &&
        (measures.Rate(series, late) - measures.Usual(series)) * model::kProcessorTickNs > kLeastCores * kSecond)
      persisting.push_back(&series);
}

template <typename Value>
model::RateLine LineOf(std::optional<model::Fault> fault, Span shown, size_t trigger_begin, const Value& value) {
  model::RateLine line{.fault = fault, .per_second = {}};
  for (size_t look = shown.begin; look < shown.end; ++look) line.per_second.push_back(value(Span{look, look + 1}));
  if (const auto before = std::span(line.per_second).first(trigger_begin - shown.begin); !before.empty()) {
    line.usual_low = std::ranges::min(before);
    line.usual_high = std::ranges::max(before);
  }
  return line;
}

model::Course CourseOf(const Measures& measures, const Some& some) {
  const TrialRecord& record = measures.record();
  const Span shown{record.trigger_begin - std::min(record.trigger_begin, kLooksDrawnBefore), record.looks.size()};
  model::Course course{.window_ns = kLookNs,
                       .trigger_begin = static_cast<int>(record.trigger_begin - shown.begin),
                       .trigger_end = static_cast<int>(record.trigger_end - shown.begin),
                       .rates = {}};
  if (measures.health_gap_ns() > 0)
    course.rates.push_back(LineOf({}, shown, record.trigger_begin, [&](Span look) { return measures.Health(look); }));
  size_t errors = 0, loops = 0;
  for (const Series* series : some)
    if ((IsWork(series->fault) ? loops++ : errors++) < kDrawn)
      course.rates.push_back(
          LineOf(series->fault, shown, record.trigger_begin, [&](Span look) { return measures.Rate(*series, look); }));
  return course;
}

// A server that CSnake has removed is silent too, and is not stuck.
bool HasFallenSilent(const Measures& measures, const Series& series, Span late) {
  return model::ActivityOf(series.fault.site) == model::Activity::kMessage && measures.record().taken_away.empty() &&
         measures.IsBelow(series, late, kLacks);
}

void AddPersisting(const Measures& measures, const Some& persisting, Span late, model::Trial& trial) {
  for (const Series* series : persisting) {
    trial.persists.push_back(series->fault);
    trial.rates.push_back(RateOf(measures, *series, late));
    // What controls have is taken for a chore, and one hiccup of the machine may hit several of them.
    const bool lasts =
        trial.role != model::TrialRole::kControl || (measures.IsFailure(*series, measures.watch().Part(1, 3)) &&
                                                     measures.IsFailure(*series, measures.watch().Part(2, 3)));
    if (lasts && measures.IsFailure(*series, late)) trial.failures.push_back(series->fault);
  }
  for (const Series& series : measures.record().series) {
    if (disturb::IsGauge(series.fault.site) && !measures.Tells(series)) continue;
    const bool runs = Measures::Count(series, late) > 0;
    if (trial.outcome == Outcome::kDown && IsWork(series.fault) && !runs && measures.IsBelow(series, late, kMoved))
      trial.stopped.push_back(series.fault);
    if (trial.outcome == Outcome::kStayed && HasFallenSilent(measures, series, late))
      trial.stopped.push_back(series.fault);

    const std::optional<model::Fault>& slowed = trial.setup.condition.slowed;
    if (!model::Persists(trial.outcome) || !runs || !slowed || std::ranges::count(persisting, &series) > 0) continue;
    // A loop with a cost may have no time to do more, while all that it does is done in vain. It also holds back the loops
    // around and inside it, and only the catalogue tells which those are.
    if (series.fault == slowed ||
        (model::Repeats(trial.role) && IsWork(series.fault) && HasGrown(measures, series, late)))
      trial.rates.push_back(RateOf(measures, series, late));
  }
}

// A trial without a trigger is compared as a whole with the soak as configured.
void AddCapacity(const Measures& measures, model::Trial& trial) {
  const TrialRecord& record = measures.record();
  trial.borne = MeasuredCapacity(measures);
  if (IsRamp(record.plan)) return;
  const Span all{0, record.looks.size()};
  trial.watched_ns = measures.Length(all);
  for (const Series& series : record.series) {
    const double count = Measures::Count(series, all), usual = measures.Usual(series);
    if (IsWork(series.fault) && !disturb::IsGauge(series.fault.site) && usual > 0 &&
        count > kMoreWork * usual * measures.Seconds(all))
      trial.extra.push_back({series.fault, count - usual * measures.Seconds(all), usual});
  }
}

// What background.h needs of a control.
std::vector<model::ExtraWork> AllIn(const Measures& measures) {
  const Span all{measures.record().trigger_begin, measures.record().looks.size()};
  std::vector<model::ExtraWork> counts;
  for (const Series& series : measures.record().series)
    if (const double count = Measures::Count(series, all); count > 0) counts.push_back({series.fault, count});
  return counts;
}

// What a recovery has moved through each device. A node that was away gets no more than it has missed, but all of it at
// once. What a new leader keeps doing to the end is its steady load.
void AddDevices(const Measures& measures, std::vector<model::ExtraWork>& extra) {
  const Span watch = measures.watch(), last = watch.Part(2, 3);
  for (const Series& device : measures.record().series) {
    if (!model::IsActivity(device.fault) || !IsWork(device.fault)) continue;
    const double after = std::min(measures.Rate(device, last.Part(0, 2)), measures.Rate(device, last.Part(1, 2)));
    model::ExtraWork work{device.fault, 0, std::max(measures.AtRest(device), after)};
    for (const Span span : {Span{measures.record().trigger_begin, watch.end}, watch})
      if (measures.IsAbove(device, span, 1))
        work.iterations =
            std::max(work.iterations, Measures::Count(device, span) - (work.usual * measures.Seconds(span)));
    if (work.iterations > 0) extra.push_back(work);
  }
}

// Later controls may show that a system which seemed to stay down has recovered, so its extra work is kept too.
std::vector<model::ExtraWork> ExtraIn(const Measures& measures, Outcome outcome) {
  const TrialRecord& record = measures.record();
  const model::TrialPlan& plan = record.plan;
  if (plan.role == model::TrialRole::kControl) return AllIn(measures);
  if ((outcome != Outcome::kRecovered && !model::Persists(outcome)) ||
      (plan.role != model::TrialRole::kSweep && plan.role != model::TrialRole::kLarger && !model::Repeats(plan.role)))
    return {};
  std::vector<model::ExtraWork> extra = ExtraWorkIn(measures, {record.trigger_begin, record.looks.size()});
  if (const auto& slowed = plan.setup.condition.slowed)
    std::erase_if(extra, [&](const model::ExtraWork& work) { return work.fault != *slowed; });
  if (!plan.setup.condition.IsNone()) return extra;
  std::erase_if(extra, [](const model::ExtraWork& work) { return model::IsActivity(work.fault); });
  AddDevices(measures, extra);
  return extra;
}

// As model::Trial::stress. The cost of a delay holds up no other piece of data, so its share may exceed the whole.
double StressIn(const Measures& measures) {
  const TrialRecord& record = measures.record();
  const model::Condition& condition = record.plan.setup.condition;
  const auto slowed = std::ranges::find(record.series, condition.slowed, &Series::fault);
  double most = 0;
  for (auto span = measures.Last(kSweepWindowNs, {0, record.looks.size()}); span && slowed != record.series.end();
       span = measures.Last(kSweepWindowNs, {0, span->begin}))
    most = std::max(most, measures.Rate(*slowed, *span) * static_cast<double>(condition.cost_ns) / kSecond);
  return std::min(1.0, most);
}

}  // namespace

model::Trial Describe(const Measures& measures, Outcome outcome) {
  const TrialRecord& record = measures.record();
  model::Trial trial{.setup = record.plan.setup,
                     .trigger = record.plan.trigger,
                     .repeat = record.plan.repeat,
                     .fresh = record.fresh,
                     .outcome = outcome,
                     .watched_ns = measures.Length({record.trigger_end, record.looks.size()}),
                     .log = record.log,
                     .role = record.plan.role,
                     .knocked_out = record.plan.knocked_out,
                     .made_ns = record.made_ns,
                     .output = record.output,
                     .clock = record.plan.clock,
                     .struck = record.struck,
                     .effect = record.effect,
                     .fixed_length = record.fixed_length,
                     .stress = StressIn(measures),
                     .grows = !record.plan.trigger.event.empty() && GrowsDuringTrigger(measures),
                     .unready = outcome == Outcome::kStayed ? record.unready : "",
                     .has_page_cache = record.has_page_cache,
                     .verified = record.verified};
  const int64_t length_ns = measures.Length({record.trigger_begin, record.looks.size()});
  trial.simulated_ns = trial.clock == model::Clock::kSimulated ? length_ns : 0;
  trial.real_ns = trial.clock == model::Clock::kSimulated ? record.real_ns : length_ns;
  const Span late = measures.watch().Part(1, 2), last = measures.watch().Part(2, 3);
  if (measures.health_gap_ns() > 0 && last.begin < last.end)
    trial.health = {measures.usual_health(), measures.Health(last),
                    outcome == Outcome::kRecovered || measures.IsHealthBack(last)};
  if (record.plan.role == model::TrialRole::kCapacity) {
    trial.course = CourseOf(measures, {});
    AddCapacity(measures, trial);
    return trial;
  }
  if (record.plan.role == model::TrialRole::kForce) {
    if (outcome != Outcome::kNotMade) trial.extra = ExtraWorkIn(measures, {record.trigger_begin, record.looks.size()});
    std::erase_if(trial.extra, [](const model::ExtraWork& work) { return disturb::IsGauge(work.fault.site); });
    trial.course = CourseOf(measures, {});
    return trial;
  }
  if (outcome == Outcome::kNotMade && record.plan.setup.condition.slowed && !record.looks.empty() && !Bears(measures))
    trial.borne = model::Borne{.load = measures.Health(measures.before())};
  trial.extra = ExtraIn(measures, outcome);
  const Some risen = outcome == Outcome::kNotMade ? Some() : Risen(measures);
  for (const Series* series : risen) trial.rose.push_back(series->fault);
  Some persisting = outcome == Outcome::kRecovered ? Some() : Persisting(measures, risen, late);
  if (outcome == Outcome::kStayed && !trial.trigger.IsNothing() && !trial.setup.condition.slowed)
    AddBusyServers(measures, late, persisting);
  AddPersisting(measures, persisting, late, trial);
  trial.course = CourseOf(measures, persisting.empty() ? risen : persisting);
  if (outcome != Outcome::kNotMade) trial.margins = MeasuredHeadroom(measures);
  return trial;
}

}  // namespace csnake::soak

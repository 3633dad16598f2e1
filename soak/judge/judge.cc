#include "soak/judge/judge.h"

#include <algorithm>
#include <span>
#include <utility>

#include "model/activity.h"
#include "soak/judge/borne.h"
#include "soak/judge/convergence.h"
#include "soak/judge/describe.h"
#include "soak/judge/effort.h"
#include "soak/judge/margins.h"
#include "soak/judge/measures.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Series;
using model::TrialLook;
using model::TrialRecord;
using model::TrialRole;

template <typename Test>
bool AnySeries(const Measures& measures, const Test& test) {
  return std::ranges::any_of(measures.record().series, test);
}

bool LacksProcess(const Measures& measures, Span span) {
  return std::ranges::all_of(measures.Looks(span), [](const TrialLook& look) { return look.missing > 0; });
}

// The second half is asked by itself, because a system that catches up can hide that it collapses next.
bool IsHealthyToTheEnd(const Measures& measures, std::optional<Span> span) {
  return span && measures.IsHealthBack(*span) && measures.IsHealthBack(span->Part(1, 2));
}

bool AllRun(const Measures& measures, Span span) {
  return !measures.IsFrozen(span) && std::ranges::none_of(measures.Looks(span), [](const TrialLook& look) {
    return look.missing > 0 || look.unready;
  });
}

bool IsAsItWas(const Measures& measures, Span span) {
  return IsHealthyToTheEnd(measures, span) && !measures.Fails(span) && AllRun(measures, span);
}

// Among a thousand rates some are always out of range for a moment, so a rate must be so in both halves. A server's
// activities follow its role, so without a cost they say nothing by themselves.
bool RatesMoved(const Measures& measures, Span span) {
  return AnySeries(measures, [&](const Series& series) {
    if (!measures.Tells(series) || (model::IsActivity(series.fault) && !measures.record().plan.setup.condition.slowed))
      return false;
    const Span first = span.Part(0, 2), second = span.Part(1, 2);
    return (measures.IsAbove(series, first, kMoved) && measures.IsAbove(series, second, kMoved)) ||
           (measures.IsBelow(series, first, kMoved) && measures.IsBelow(series, second, kMoved));
  });
}

bool ReportsHealth(const Measures& measures, Span span) {
  return measures.health_gap_ns() == 0 ||
         std::ranges::any_of(measures.Looks(span), [](const TrialLook& look) { return look.health.has_value(); });
}

// The first report of each source tells partly of the time before the trigger, and a source that has fallen silent
// shows only in the round after that.
bool HasAllReports(const Measures& measures) {
  const auto counted = [](const TrialLook& look) { return look.reports > 0; };
  if (std::ranges::none_of(measures.Looks(measures.before()), counted)) return true;
  const Span watch = measures.watch();
  size_t reports = 0;
  for (const TrialLook& look : measures.Looks(watch)) reports += look.reports;
  return reports >= 2 * measures.sources().round &&
         (!measures.sources().lacks_reports ||
          measures.Health({watch.end - 1, watch.end}) >= kHealthBack * measures.usual_health());
}

// A restart has no length in its plan, and leaves a backlog all the same.
int64_t TriggerNs(const Measures& measures) {
  const TrialRecord& record = measures.record();
  const int64_t planned_ns = record.plan.trigger.length_ns;
  return PaceNs(record.plan, planned_ns > 0 ? planned_ns : measures.Length({record.trigger_begin, record.trigger_end}));
}

// The end of `watch` that must be as before. Some outages pause between their rounds, so it grows with the
// disturbance, and a time-out that the trigger has tripped gets the time to fire again.
std::optional<Span> QuietSpan(const Measures& measures, Span watch) {
  const model::TrialPlan& plan = measures.record().plan;
  const Span disturbed{measures.record().trigger_begin, watch.end};
  const int64_t triggers = !measures.Fails(disturbed) ? 0 : plan.role == TrialRole::kSweep ? 1 : 2;
  return measures.Last(std::max({kQuietNs, 2 * measures.health_gap_ns(), measures.Length(disturbed) / 3,
                                 triggers * std::max(TriggerNs(measures), plan.setup.condition.recovery_ns)}),
                       watch);
}

// Each third of it has two values of health at least. A knock-out has been watched in full before its release.
int64_t WatchNs(const Measures& measures) {
  const model::TrialPlan& plan = measures.record().plan;
  const int64_t length_ns = TriggerNs(measures);
  int64_t watch_ns = FullWatchNs(length_ns);
  if (plan.role == TrialRole::kSweep || plan.role == TrialRole::kKnockOut)
    watch_ns = std::max(kSweepWatchNs, kSweepWatchTriggers * length_ns);
  // A slow recovery, too, may take several of its lengths: it has several steps that each pay the cost.
  const model::Condition& condition = plan.setup.condition;
  if ((condition.slowed || condition.rate > 0 || !condition.scales.empty()) &&
      (plan.role == TrialRole::kSweep || plan.role == TrialRole::kBisect))
    watch_ns = std::max(kFullWatchNs, kStrainedWatchTriggers * length_ns);
  if (plan.role == TrialRole::kLongWatch)
    watch_ns = std::max(LongWatchNs(length_ns, plan.clock), 2 * LongestBackOffNs(measures));
  if (plan.role == TrialRole::kConfirm && plan.clock == model::Clock::kReal && condition.IsNone())
    watch_ns = RoundsNs(length_ns);
  // In real time a first suspicion may come sooner, since its repeats get the whole watch side by side.
  if (plan.clock == model::Clock::kSimulated || (plan.role == TrialRole::kLongWatch && !plan.trigger.fault))
    watch_ns = std::max(watch_ns, measures.record().least_watch_ns);
  return std::max(6 * measures.health_gap_ns(), watch_ns);
}

// Null without a cost, and for a loop that runs only in a recovery.
const Series* SlowedAtRest(const TrialRecord& record) {
  const model::Condition& condition = record.plan.setup.condition;
  const auto loop = std::ranges::find(record.series, condition.slowed, &Series::fault);
  return loop == record.series.end() || condition.recovery_ns > 0 ? nullptr : &*loop;
}

// Whether that loop has more to do than at rest; absent without one.
std::optional<bool> IsStrained(const Measures& measures, Span span) {
  const Series* loop = SlowedAtRest(measures.record());
  if (loop == nullptr) return std::nullopt;
  return kCatchesUp * measures.AtRest(*loop) < measures.Rate(*loop, span);
}

// A backlog is gone within the full watch, so a health that is higher for longer has settled there.
bool HasConverged(const Measures& measures) {
  const Span watch = measures.watch();
  const int64_t least_ns = measures.record().least_watch_ns, watched_ns = measures.Length(watch);
  if (least_ns == 0) return true;
  if (watched_ns < least_ns || watched_ns + DriftsOutInNs(measures).value_or(kLongestStallNs) < kLongestStallNs)
    return false;
  // A server that has ended by itself gets the time to do so again.
  if (std::ranges::any_of(measures.Looks({watch.Part(1, 3).begin, watch.end}), &TrialLook::server_restarts) &&
      watched_ns < kLongestStallNs)
    return false;
  const Span end = measures.Last(std::max(kQuietNs, watched_ns / 3), watch).value_or(watch);
  // A transfer that still runs may be about to time out, and begin again.
  if (watched_ns < kRounds * least_ns && measures.HasMoreWork(end, kMoved) &&
      AnySeries(measures, [&](const Series& one) { return BeginsWork(one.fault) && measures.IsFailure(one, watch); }))
    return false;
  const bool sinks = measures.record().taken_away.empty() && !IsHealthyToTheEnd(measures, end);
  return !(sinks || CatchesUp(measures, end)) || watched_ns >= least_ns + FullWatchNs(TriggerNs(measures));
}

// Rates that moved may be the pause of an outage or a backlog, so they are given time to lead to a failure or to end.
std::optional<Verdict> Recovered(const Measures& measures) {
  const Span watch = measures.watch();
  const auto quiet = QuietSpan(measures, watch);
  if (!quiet || !IsAsItWas(measures, *quiet) || !ReportsHealth(measures, *quiet) || !HasAllReports(measures))
    return std::nullopt;
  if (!RatesMoved(measures, *quiet)) return Verdict{.outcome = Outcome::kRecovered};
  // Under a cost, pollers and batches seldom return to their rates. The slowed loop tells whether a backlog is left.
  const bool is_over = IsStrained(measures, *quiet) == false;
  const int watches = (is_over ? 0 : 1) + (measures.Fails(watch) ? 1 : 0);
  if (measures.Length(watch) < watches * WatchNs(measures)) return std::nullopt;
  return Verdict{.outcome = Outcome::kRecovered, .note = "it settled in another state", .settled = true};
}

// The first third is the trigger's wake. What halves from the second to the last is on its way out.
bool LacksHealth(const Measures& measures) {
  const Span middle = measures.watch().Part(1, 3), last = measures.watch().Part(2, 3);
  const auto deficit = [&](Span span) { return measures.usual_health() - measures.Health(span); };
  return !measures.IsHealthBack(middle) && !measures.IsHealthBack(last) && 2 * deficit(last) >= deficit(middle);
}

// Health that swings in an outage is back for a moment now and then, but not in both halves of kFullWatchNs.
bool HasJustHealed(const Measures& measures) {
  const Span late = measures.watch().Part(1, 2);
  const auto now = measures.Last(kFullWatchNs, late);
  return now && !measures.IsHealthBack(late) && measures.IsHealthBack(now->Part(0, 2)) &&
         measures.IsHealthBack(now->Part(1, 2));
}

// Each start of a server is work that is begun again, whatever the others serve meanwhile.
bool IsInCrashLoop(const Measures& measures) {
  const auto restarts = [&](size_t third) {
    return std::ranges::any_of(measures.Looks(measures.watch().Part(third, 3)), &TrialLook::server_restarts);
  };
  return restarts(1) && restarts(2);
}

std::optional<Verdict> Down(const Measures& measures) {
  if (IsInCrashLoop(measures)) return Verdict{Outcome::kStayed, "a server ends and is restarted again and again"};
  const Span middle = measures.watch().Part(1, 3), last = measures.watch().Part(2, 3);
  if (LacksProcess(measures, last))
    return Verdict{Outcome::kDown, measures.record().missing + " ended and was not started again"};
  if (measures.IsFrozen(last)) return Verdict{Outcome::kDown, "the system stands still: it reaches no fault point"};
  // The end of a slow recovery may fall into both thirds, so a long watch goes on until the outage has just shown again.
  const bool is_long = measures.record().plan.role == TrialRole::kLongWatch;
  const Span end = is_long ? last.Part(1, 2) : last;
  if (!measures.IsHealthBack(last) && measures.IsHealthBack(end)) return std::nullopt;
  if (is_long && HasJustHealed(measures)) return std::nullopt;
  // The noise of a full health must not pass for a recovery that is under way.
  if (measures.Serves(last) && !measures.KeepsBounds(middle) && !measures.KeepsBounds(last))
    return Verdict{Outcome::kStayed, "a signal stays out of its bounds"};
  if (LacksHealth(measures))
    return Verdict{Outcome::kStayed,
                   measures.sources().lacks_reports
                       ? "health is not back: it is reported less often, as when one of several sources is silent"
                       : "health is not back"};
  if (std::ranges::all_of(measures.Looks(last), &TrialLook::unready))
    return Verdict{Outcome::kStayed, "a server that was started again runs, and does not get ready"};
  if (AnySeries(measures, [&](const Series& series) {
        return measures.IsFailure(series, last) && measures.IsFailure(series, middle) &&
               Measures::Count(series, end) > 0 && 2 * Measures::Count(series, last) >= Measures::Count(series, middle);
      }))
    return Verdict{Outcome::kStayed, "failures keep occurring"};
  return std::nullopt;
}

// Its result is what it measures. The verdict tells only whether the system can serve another trial, which is not
// worth a long watch.
std::optional<Verdict> AfterProbe(const Measures& measures) {
  const Span watch = measures.watch();
  const auto quiet = measures.Last(StepNs(measures), watch);
  if (!quiet) return std::nullopt;
  if (LacksProcess(measures, *quiet))
    return Verdict{Outcome::kDown, measures.record().missing + " ended and was not started again"};
  if (measures.record().plan.trigger.IsNothing() || (IsAsItWas(measures, *quiet) && !RatesMoved(measures, *quiet)))
    return Verdict{.outcome = Outcome::kRecovered};
  if (measures.Length(watch) < kSweepWatchNs) return std::nullopt;
  return Verdict{Outcome::kUndecided, "it was not observed to the end of its recovery"};
}

// Under a cost a system has little room, and its health is back long before its backlog is gone. One that collapses again
// without the knock-out has shown its effect.
bool Relapsed(const Measures& measures) {
  const TrialRecord& record = measures.record();
  if (!record.released || !record.plan.setup.condition.slowed || measures.IsHealthBack(measures.watch().Part(2, 3)))
    return false;
  // Health that swings in an outage is near the usual one now and then.
  const auto held = QuietSpan(measures, {record.trigger_end, *record.released});
  return held && IsHealthyToTheEnd(measures, held) && kCatchesUp * measures.Health(*held) >= measures.usual_health();
}

// At full health an outage is work that keeps being begun again. A cost also makes background tasks fail, and a server
// connects or logs in some checkpoint. A control keeps such failures, because they tell what is ordinary.
bool WastesNothing(const Measures& measures) {
  const TrialRecord& record = measures.record();
  const model::Condition& condition = record.plan.setup.condition;
  const Span late = measures.watch().Part(1, 2);
  if (record.plan.role == TrialRole::kControl || measures.health_gap_ns() == 0 || !IsHealthyToTheEnd(measures, late) ||
      !AllRun(measures, late))
    return false;
  if (!condition.slowed)
    return measures.Length(measures.watch()) >= kRounds * record.least_watch_ns && !Down(measures) &&
           !AnySeries(
               measures,
               [&](const Series& one) { return !model::IsActivity(one.fault) && measures.IsFailure(one, late); }) &&
           AnySeries(measures,
                     [](const Series& one) { return model::ActivityOf(one.fault.site) == model::Activity::kConnect; });
  const Series* loop = SlowedAtRest(record);
  return loop != nullptr && !model::IsActivity(loop->fault) && !measures.HasMoreWork(late, kMoved) &&
         IsStrained(measures, late) == false &&
         measures.Rate(*loop, late) * static_cast<double>(condition.cost_ns) < kKeepsUp * kSecond;
}

// After its whole watch the system is not as it was, and yet has no outage.
std::optional<Verdict> Settled(const Measures& measures) {
  const auto settled = [](std::string note) { return Verdict{Outcome::kRecovered, std::move(note), true}; };
  if (Relapsed(measures)) return settled(std::string(kFellBack));
  if (AbsenceExplains(measures, measures.watch().Part(2, 3)))
    return settled("the absence of " + measures.record().taken_away + " explains what it has lost");
  if (WastesNothing(measures)) return settled("failures go on, and bring no extra work");
  return std::nullopt;
}

// A cost that overloads the system needs no long control. Work that comes in bursts passes within kFullWatchNs.
bool IsOverloaded(const Measures& measures) {
  const auto late = measures.Last(2 * kFullWatchNs, {measures.record().trigger_begin, measures.record().looks.size()});
  return measures.record().plan.setup.condition.slowed && late && !measures.IsHealthBack(late->Part(0, 2)) &&
         !measures.IsHealthBack(late->Part(1, 2)) && !measures.IsHealthBack(measures.watch().Part(2, 3));
}

std::optional<Verdict> Watched(const Measures& measures) {
  const TrialRecord& record = measures.record();
  if (!record.ending.empty()) return Verdict{Outcome::kDown, record.ending};
  if (model::IsProbe(record.plan.role)) return AfterProbe(measures);
  if (!record.plan.knocked_out.empty() && !record.released) return std::nullopt;
  const int64_t watched_ns = measures.Length(measures.watch());
  const bool early = watched_ns < WatchNs(measures);
  if (early && record.plan.role == TrialRole::kControl)
    return IsOverloaded(measures) ? std::optional(Verdict{Outcome::kStayed, "health is not back"}) : std::nullopt;
  if (auto verdict = Recovered(measures).or_else([&] { return early ? std::nullopt : Settled(measures); })) {
    if (record.unfinished.empty()) return HasConverged(measures) ? verdict : std::nullopt;
    // The command may still act, or fail.
    return early ? std::nullopt : std::optional(Verdict{Outcome::kNotMade, record.unfinished});
  }
  if (early) return std::nullopt;
  if (auto verdict = Down(measures)) return verdict;
  // What has begun late gets the time to last.
  const bool is_late = record.least_watch_ns > 0 && IsAsItWas(measures, measures.watch().Part(1, 3)) &&
                       !measures.IsHealthBack(measures.watch().Part(2, 3).Part(1, 2));
  if (is_late || watched_ns < kPatience * std::max(WatchNs(measures), record.least_watch_ns)) return std::nullopt;
  if (std::ranges::any_of(measures.Looks(measures.watch().Part(2, 3)), &TrialLook::missing))
    return Verdict{Outcome::kDown, "a process ends again and again"};
  return Verdict{Outcome::kUndecided, "the service is neither as before nor down for good"};
}

Verdict Void(std::string why) { return {.outcome = Outcome::kNotMade, .note = std::move(why), .is_void = true}; }

bool WasHeld(std::span<const TrialLook> looks) {
  return std::ranges::any_of(looks, [](const TrialLook& look) { return look.held > 0; });
}

// Whether neither health nor the usual work of the slowed loop came back while the knock-out lasted.
bool ShedsLoad(const Measures& measures, Outcome outcome) {
  const TrialRecord& record = measures.record();
  const Series* loop = SlowedAtRest(record);
  if (loop == nullptr || !record.released) return false;
  const Span late = Span{record.trigger_end, *record.released}.Part(2, 3);
  // Without health an undecided trial can count as a cure too, so the loop alone has to tell.
  const bool may_lack_health = outcome == Outcome::kRecovered
                                   ? !measures.IsHealthBack(late)
                                   : outcome == Outcome::kUndecided && measures.health_gap_ns() == 0;
  return may_lack_health && measures.IsBelow(*loop, late, kMoved);
}

// Without a trigger, or with a knock-out, no recovery need come in which the loop runs.
bool LacksCost(const TrialRecord& record) {
  const model::TrialPlan& plan = record.plan;
  const bool needs =
      IsRamp(plan) || (plan.setup.condition.slowed && !plan.trigger.IsNothing() && plan.knocked_out.empty());
  return needs && std::ranges::none_of(record.looks, [](const TrialLook& look) { return look.paid > 0; });
}

void AddRemarks(const Measures& measures, model::Trial& trial) {
  if (trial.outcome == Outcome::kNotMade) return;
  trial.remarks = measures.record().remarks;
  if (const std::string& why = measures.record().needs_real_time; !why.empty())
    trial.remarks.push_back("it was made in real time: " + why);
  if (trial.outcome == Outcome::kRecovered && measures.record().least_watch_ns > 0 && DriftsOutInNs(measures))
    trial.remarks.emplace_back(kDrifts);
  if (measures.sources().ambiguous)
    trial.remarks.emplace_back(
        "several lines report health at no steady pace, so a source that falls silent would go unseen: let each "
        "print every second, or print one sum");
  for (const std::string& remark : trial.remarks) trial.note += (trial.note.empty() ? "" : "; ") + remark;
}

// Goes back second by second for as long as the service was as before. A long watch has some second with little health
// by chance, so the values before that must lack it too. Under a cost the recovery includes its backlog.
int64_t RecoveryNs(const Measures& measures, bool settled) {
  const Span watch = measures.watch();
  const bool has_cost = measures.record().plan.setup.condition.slowed.has_value();
  const size_t quiet = QuietSpan(measures, watch).value_or(watch).begin;
  const auto up_to = [&](size_t end, int64_t length_ns) {
    return measures.Last(length_ns, {watch.begin, end}).value_or(Span{watch.begin, end});
  };
  size_t since = has_cost ? quiet : watch.end;
  for (; since > watch.begin; since = up_to(since, kSecond).begin) {
    const Span second = up_to(since, kSecond),
               longer = up_to(since, std::max(kSecond, kTellingValues * measures.health_gap_ns()));
    const auto fails = [&](const Series& one) {
      return !model::IsActivity(one.fault) && measures.IsFailure(one, second);
    };
    if (has_cost
            ? !IsAsItWas(measures, second) || (!settled && RatesMoved(measures, second))
            : !AllRun(measures, second) || !measures.KeepsBounds(second) ||
                  (since <= quiet && AnySeries(measures, fails)) ||
                  (measures.Health(second) < (1 - kLeastLoss) * measures.usual_health() && !measures.Serves(longer)))
      break;
  }
  return measures.Length({watch.begin, since});
}

}  // namespace

int64_t LeastWatchNs(const model::TrialPlan& plan, int64_t timeout_ns) {
  // These only explore or explain, and they are many.
  const bool explores = plan.trigger.fault && !plan.setup.condition.IsNone() && plan.role != TrialRole::kConfirm;
  if (explores || plan.trigger.IsNothing() || model::IsProbe(plan.role) || !plan.knocked_out.empty()) return 0;
  if (plan.clock == model::Clock::kSimulated) return std::max(kUsualTimeoutNs, timeout_ns);
  // Hooks show the timers that a stall has set off.
  if (plan.trigger.fault && plan.role != TrialRole::kLongWatch) return kQuietNs;
  if (timeout_ns == 0) timeout_ns = kUsualTimeoutNs;
  // A long watch may overrule simulated time, and not all that comes late waits for a time-out.
  return (plan.role == TrialRole::kLongWatch ? std::max(kFullWatchNs, timeout_ns) : timeout_ns / kRounds) /
         plan.setup.condition.clock_factor;
}

// Watches allow for the backlog of a system near its capacity. A device that slows a recovery is half free, and its
// trigger was survived without it. So the full watch has eight lengths of that recovery, or kRounds of a long absence.
// A guard keeps all twelve, since no trial with less stress backs its verdict.
int64_t PaceNs(const model::TrialPlan& plan, int64_t trigger_ns) {
  const model::Condition& condition = plan.setup.condition;
  const int64_t longer_ns = std::max(condition.recovery_ns, trigger_ns);
  if (!SlowsRecovery(condition) || longer_ns <= kPatientNs || plan.role == TrialRole::kConfirm) return longer_ns;
  return std::max({kPatientNs, 2 * condition.recovery_ns / 3,
                   plan.trigger.IsNothing() ? trigger_ns : kRounds * trigger_ns / kFullWatchTriggers});
}

bool SlowsRecovery(const model::Condition& condition) {
  return condition.recovery_ns > 0 && condition.slowed && model::IsActivity(*condition.slowed);
}

int64_t RoundsNs(int64_t trigger_ns) { return std::max(kFullWatchNs, kRounds * trigger_ns); }

int64_t FullWatchNs(int64_t trigger_ns) { return std::max(kFullWatchNs, kFullWatchTriggers * trigger_ns); }

int64_t LongWatchNs(int64_t trigger_ns, model::Clock clock) {
  return std::max(FullWatchNs(trigger_ns), clock == model::Clock::kSimulated ? kLongWatchNs : 0);
}

std::optional<Verdict> Decide(const TrialRecord& record) {
  const Measures measures(record);
  const Span all{record.trigger_begin, record.looks.size()};
  if (!record.spoiled.empty()) return Void(record.spoiled);
  if (!record.shared.empty()) return Void(record.shared);
  if (record.plan.clock == model::Clock::kSimulated && !record.needs_real_time.empty())
    return Void(record.needs_real_time);
  if (record.ended_well) return Void(record.ending);
  if (!record.not_made.empty())
    return measures.Length(all) >= kQuietNs && measures.IsFrozen(all.Part(1, 2))
               ? Void("the soak stood still without a trigger: it ran, but reached no fault point any more")
               : Verdict{Outcome::kNotMade, record.not_made};
  auto verdict = Watched(measures);
  if (!verdict) return verdict;
  if (measures.IsStarved(all)) return Void("other processes took the processors that the system asked for");
  if (!record.plan.knocked_out.empty() && !WasHeld(record.looks))
    return Verdict{Outcome::kNotMade, std::string(kNotHeld)};
  if (ShedsLoad(measures, verdict->outcome))
    return Verdict{Outcome::kNotMade, "the ablation stopped the service, which ends any overload"};
  if (LacksCost(record)) return Verdict{Outcome::kNotMade, std::string(kCostNotPaid)};
  return verdict;
}

model::Trial Judge(const TrialRecord& record) {
  const Verdict verdict =
      Decide(record).value_or(Verdict{.note = "its record ends before there is a verdict", .is_void = true});
  const Measures measures(record);
  model::Trial trial = Describe(measures, verdict.outcome);
  trial.note = verdict.note;
  trial.struck = record.struck;
  trial.effect = record.effect;
  trial.unasked = record.unasked;
  trial.fixed_length = record.fixed_length;
  trial.settled = verdict.settled;
  trial.is_void = verdict.is_void;
  AddRemarks(measures, trial);
  if (verdict.outcome == Outcome::kNotMade || model::IsProbe(record.plan.role) || record.plan.trigger.IsNothing())
    return trial;
  trial.unavailable_ns = UnavailableNs(measures);
  trial.back_ns = BackNs(measures);
  trial.hides_work = verdict.outcome == Outcome::kStayed &&
                     (IsInCrashLoop(measures) || HidesWork(measures, measures.watch().Part(1, 2)));
  if (verdict.outcome == Outcome::kRecovered) trial.recovery_ns = RecoveryNs(measures, verdict.settled);
  return trial;
}

bool IsAtRest(const TrialRecord& record) {
  const Measures measures(record);
  // Under a cost health may stay for some time-outs before it falls. A collapse after so early a release would pass for
  // the knock-out's effect.
  if (SlowedAtRest(record) != nullptr &&
      measures.Length(measures.watch()) < kFullWatchNs + kSweepWatchTriggers * TriggerNs(measures))
    return false;
  const auto quiet = QuietSpan(measures, measures.watch());
  // Under a cost soft time-outs fire at rest too, so only the backlog tells.
  if (quiet && measures.health_gap_ns() > 0)
    if (const auto strained = IsStrained(measures, *quiet))
      return !*strained && IsHealthyToTheEnd(measures, quiet) && measures.Length(*quiet) >= TriggerNs(measures);
  if (!quiet || WasHeld(measures.Looks(*quiet)) || !IsAsItWas(measures, *quiet)) return false;
  // Rates also move with a system's age, and then they never come back.
  return !RatesMoved(measures, *quiet) || 2 * measures.Length(measures.watch()) >= FullWatchNs(TriggerNs(measures));
}

bool OutlastsKnockOut(const TrialRecord& record) {
  const Measures measures(record);
  const Span watch = measures.watch();
  return record.plan.setup.condition.slowed &&
         measures.Length(watch) >= kFullWatchNs + kStrainedWatchTriggers * TriggerNs(measures) && LacksHealth(measures);
}

bool StartsHealthy(const TrialRecord& record) {
  if (record.healthy_ns == 0) return true;
  const Measures measures(record);
  const Span before = measures.before();
  return measures.Health(before) >= kHealthLost * measures.usual_health() &&
         !AnySeries(measures, [&](const Series& series) {
           return measures.IsFailure(series, before.Part(0, 2)) && measures.IsFailure(series, before.Part(1, 2));
         });
}

}  // namespace csnake::soak

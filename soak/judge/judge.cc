#include "soak/judge/judge.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "model/runs/activity.h"
#include "soak/judge/capacity.h"
#include "soak/judge/describe.h"
#include "soak/judge/headroom.h"
#include "soak/judge/service_level.h"
#include "soak/judge/signs.h"
#include "soak/judge/suspicion.h"
#include "soak/judge/window.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Caveat;
using model::Outcome;
using model::Series;
using model::TrialLook;
using model::TrialRecord;
using model::TrialRole;

// A restart has no length in its plan, and leaves a backlog all the same.
int64_t TriggerNs(const Measures& measures) {
  const TrialRecord& record = measures.record();
  const int64_t planned_ns = record.plan.trigger.length_ns;
  return std::max(record.plan.setup.condition.recovery_ns,
                  planned_ns > 0 ? planned_ns : measures.Length({record.trigger_begin, record.trigger_end}));
}

// A back-off whose timer is seen to run is an improvement, so a full window waits for twice its length.
model::Window WindowIn(const Measures& measures) {
  model::Window window = measures.record().window;
  const int64_t watched_ns = measures.Length(measures.watch());
  if (!window.is_brief && watched_ns >= window.patience_ns && window.patience_ns < window.horizon_ns)
    window.patience_ns = std::clamp(2 * LongestBackOffNs(measures), window.patience_ns, window.horizon_ns);
  return window;
}

// One record under its window.
class Observation {
 public:
  explicit Observation(const Measures& measures)
      : measures_(measures),
        record_(measures.record()),
        watch_(measures.watch()),
        window_(WindowIn(measures)),
        level_(measures, watch_, window_.calm_ns) {}

  std::optional<TrialOutcome> Decide() const {
    if (model::IsProbe(record_.plan.role)) return OfProbe();
    if (record_.plan.role == TrialRole::kControl) return OfControl();
    if (level_.IsCalm()) return OfActivity();
    // A good spell that has begun by the horizon may finish, so the horizon is held against the last lack.
    const Span down = level_.down();
    if (measures_.Length(down) < window_.horizon_ns) {
      const auto late = measures_.Last(window_.patience_ns, down);
      if (!late || level_.Improves(*late)) return std::nullopt;
      return Outage();
    }
    if (const auto trend_ns = window_.is_brief ? std::nullopt : level_.TrendNs())
      return TrialOutcome{
          .outcome = Outcome::kRecovered,
          .note = "it was still improving when the observation ended, so its recovery time is extrapolated",
          .trend_ns = *trend_ns};
    return Outage();
  }

  bool MayRelease() const {
    const int64_t watched_ns = measures_.Length(watch_), trigger_ns = TriggerNs(measures_);
    if (!level_.IsCalm())
      return record_.plan.setup.condition.slowed &&
             watched_ns >= kLeastDrainNs + (kStrainedWindowTriggers * trigger_ns) &&
             !measures_.IsHealthBack(watch_.Part(1, 3)) && !measures_.IsHealthBack(watch_.Part(2, 3)) &&
             !level_.Improves(watch_);
    // Under a cost health may stay for some time-outs before it falls, and a collapse after an early release would pass
    // for the ablation's effect. Soft time-outs fire at rest too then, so only the backlog tells.
    const auto quiet = Quiet(watch_);
    const auto strained = quiet ? IsStrained(measures_, *quiet) : std::nullopt;
    if (!quiet || quiet->begin < level_.back().begin ||
        (strained && watched_ns < kLeastDrainNs + (kSweepWindowTriggers * trigger_ns)))
      return false;
    if (strained && measures_.health_gap_ns() > 0) return !*strained && measures_.Length(*quiet) >= trigger_ns;
    if (std::ranges::any_of(measures_.Looks(*quiet), &TrialLook::held) || measures_.Fails(*quiet)) return false;
    // Rates also move with a system's age, and then they never come back.
    return !RatesMoved(measures_, *quiet) || 2 * watched_ns >= DrainNs(trigger_ns);
  }

  // Under a cost a system has little room, and its health is back long before its backlog is gone. A collapse after the
  // release then shows the effect of the ablation.
  bool FellBack() const {
    if (!record_.released || !record_.plan.setup.condition.slowed || measures_.IsHealthBack(watch_.Part(2, 3)))
      return false;
    const auto held = Quiet({record_.trigger_end, *record_.released});
    return held && measures_.IsHealthBack(held->Part(1, 2)) && measures_.KeepsBounds(*held) &&
           kCatchesUp * measures_.Health(*held) >= measures_.usual_health();
  }

  void AddTimes(const TrialOutcome& verdict, model::Trial& trial) const {
    // Dips that controls have too are no part of the recovery.
    size_t end = watch_.end;
    if (level_.IsCalm())
      for (end = level_.back().begin;
           end < watch_.end && measures_.Length({level_.back().begin, end}) < kSweepWindowNs;)
        ++end;
    trial.unavailable_ns = UnavailableNs(measures_, end);
    trial.back_ns = BackNs(measures_, end);
    if (!model::IsBack(verdict.outcome)) return;
    trial.recovery_ns = verdict.trend_ns > 0 ? measures_.Length(watch_) + verdict.trend_ns : RecoveryNs(verdict);
    trial.is_slow = record_.plan.setup.condition.IsNone() && record_.plan.knocked_out.empty() &&
                    window_.calm_ns > kQuietNs && trial.recovery_ns > window_.calm_ns;
  }

  // Later controls can excuse only health and signals.
  std::optional<model::Dips> Dips(Outcome outcome) const {
    if (record_.plan.role == TrialRole::kControl) return level_.DipsIn({record_.trigger_begin, watch_.end});
    const Span late = watch_.Part(1, 2);
    if (outcome != Outcome::kStayed || level_.IsCalm() || level_.lack() > Lack::kSignal || !AllRun(late))
      return std::nullopt;
    return level_.DipsIn(late);
  }

  bool IsCalm() const { return level_.IsCalm(); }
  const model::Window& window() const { return window_; }

  // Each start of a server is work that is begun again, whatever the others serve meanwhile.
  bool IsInCrashLoop() const {
    return std::ranges::any_of(measures_.Looks(watch_.Part(1, 3)), &TrialLook::server_restarts) &&
           std::ranges::any_of(measures_.Looks(watch_.Part(2, 3)), &TrialLook::server_restarts);
  }

 private:
  bool AllRun(Span span) const {
    return !measures_.IsFrozen(span) && std::ranges::none_of(measures_.Looks(span), [](const TrialLook& look) {
      return look.missing > 0 || look.unready || look.server_restarts > 0;
    });
  }

  // The end of `span` that must be free of failures. Some outages pause between their rounds, so after a failure it grows
  // with the observation. It also outlasts a round, except where `longest_timeout` says how long one can be: a stress
  // stretches a recovery beyond that. Trials that refute an outage wait for two rounds.
  std::optional<Span> Quiet(Span span) const {
    if (!measures_.Fails({record_.trigger_begin, span.end})) return measures_.Last(window_.calm_ns, span);
    const int64_t recovery_ns = record_.plan.setup.condition.recovery_ns;
    const int64_t round_ns =
        std::max(recovery_ns, window_.is_brief ? std::min(kUsualTimeoutNs, TriggerNs(measures_)) : 0);
    const int64_t rounds = !window_.is_brief || record_.plan.role == TrialRole::kKnockOut ? 2 : 1;
    return measures_.Last(std::max({window_.calm_ns, measures_.Length(span) / 3, rounds * round_ns}), span);
  }

  // Whether a recovery that began with a failure still runs. It may be about to time out, and begin again.
  bool IsUnderWay(Span quiet) const {
    if (record_.plan.setup.condition.slowed && IsStrained(measures_, quiet) != false && RatesMoved(measures_, quiet))
      return true;
    const Span since{record_.trigger_begin, watch_.end};
    return measures_.HasMoreWork(quiet.Part(2, 3), kMoved) &&
           std::ranges::any_of(record_.series, [&](const Series& one) {
             return (BeginsWork(one.fault) || !model::IsActivity(one.fault)) &&
                    measures_.IsFailure(one, model::IsActivity(one.fault) ? since : watch_);
           });
  }

  // The steady load takes at most half of a device that slows a recovery. So while the device is busy the recovery has
  // not ended, however long its rounds are.
  bool KeepsDeviceBusy(Span span) const {
    const model::Condition& condition = record_.plan.setup.condition;
    const auto device = std::ranges::find(record_.series, condition.slowed, &Series::fault);
    return SlowsRecovery(condition) && device != record_.series.end() &&
           measures_.Rate(*device, span) * static_cast<double>(condition.cost_ns) >= kStrain * kSecond &&
           measures_.IsAbove(*device, span, kMoreWork);
  }

  // The service level is back. A first trial ends with its suspicion soon, because a control mostly explains it.
  std::optional<TrialOutcome> OfActivity() const {
    const int64_t watched_ns = measures_.Length(watch_);
    const bool is_first = record_.plan.role == TrialRole::kSweep && !window_.is_brief;
    const int64_t doubt_ns =
        is_first ? std::min(window_.patience_ns, std::max(window_.calm_ns, kSweepWindowTriggers * TriggerNs(measures_)))
                 : window_.patience_ns;
    const int64_t end_ns = window_.is_brief ? window_.horizon_ns : window_.patience_ns;
    const auto quiet = Quiet(watch_);
    if (quiet && !measures_.Fails(*quiet)) {
      const int64_t work_ns =
          window_.is_brief ? std::max(window_.patience_ns, kRounds * window_.calm_ns) : kRounds * window_.calm_ns;
      if ((watched_ns < std::min(work_ns, end_ns) && IsUnderWay(*quiet)) ||
          (watched_ns < window_.horizon_ns &&
           (KeepsDeviceBusy(quiet->Part(2, 3)) || (window_.calm_ns > kLeastDrainNs && level_.CatchesUp()))))
        return std::nullopt;
      if (!RatesMoved(measures_, *quiet)) return TrialOutcome{Outcome::kRecovered};
      // Rates that have moved may be the beginning of a storm, which health shows only some values later.
      return watched_ns < std::min(kSweepWindowNs, end_ns) ? std::nullopt
                                                           : std::optional(Settled("it settled in another state"));
    }
    if (watched_ns < doubt_ns) return std::nullopt;
    if (KeepsFailing(measures_, watch_)) {
      // Without health, failures are all that a soak can show. So it is with a health far above the usual: it counts wasted work.
      if (measures_.health_gap_ns() == 0 || measures_.Health(watch_.Part(2, 3)) > kWastes * measures_.usual_health())
        return TrialOutcome{Outcome::kStayed, "failures keep occurring"};
      return StartsOver(measures_, watch_.Part(1, 2)) ? TrialOutcome{Outcome::kSuspected, "failures keep occurring"}
                                                      : Settled("failures go on, and bring no extra work");
    }
    if (watched_ns < end_ns) return std::nullopt;
    return quiet ? Settled("a few failures occur, and do not repeat") : TrialOutcome{Outcome::kRecovered};
  }

  // A control's dips are the yardstick, so it fails only if it is not back at any time in its last calm time. It finishes
  // a bad spell that has begun by its end. The failures that it keeps having tell what is ordinary.
  std::optional<TrialOutcome> OfControl() const {
    const int64_t step_ns = std::max(kQuietNs, 2 * measures_.health_gap_ns());
    Span bad{watch_.end, watch_.end};
    for (auto step = measures_.Last(step_ns, watch_); step && !(measures_.IsHealthBack(*step) && AllRun(*step));
         step = measures_.Last(step_ns, {record_.trigger_begin, step->begin}))
      bad.begin = step->begin;
    const bool is_over = measures_.Length(watch_) >= window_.horizon_ns;
    if (measures_.Length(bad) >= (is_over ? window_.calm_ns : window_.patience_ns) || (is_over && IsInCrashLoop()))
      return Outage();
    if (!is_over || bad.begin < bad.end) return std::nullopt;
    if (!KeepsFailing(measures_, watch_)) return TrialOutcome{Outcome::kRecovered};
    return TrialOutcome{measures_.health_gap_ns() == 0 ? Outcome::kStayed : Outcome::kSuspected,
                        "failures keep occurring"};
  }

  // Its result is what it measures. The verdict tells only whether the system can serve another trial.
  std::optional<TrialOutcome> OfProbe() const {
    const auto step = measures_.Last(StepNs(measures_), watch_);
    if (!step) return std::nullopt;
    if (std::ranges::all_of(measures_.Looks(*step), &TrialLook::missing)) return Outage();
    if (record_.plan.trigger.IsNothing() ||
        (measures_.IsHealthBack(*step) && measures_.IsHealthBack(step->Part(1, 2)) && AllRun(*step) &&
         !measures_.Fails(*step) && !RatesMoved(measures_, *step)))
      return TrialOutcome{Outcome::kRecovered};
    if (measures_.Length(watch_) < kSweepWindowNs) return std::nullopt;
    return TrialOutcome{Outcome::kUndecided, "it was not observed to the end of its recovery"};
  }

  static TrialOutcome Settled(std::string note) { return {Outcome::kRecovered, std::move(note), true}; }

  TrialOutcome Outage() const {
    const Span last = watch_.Part(2, 3);
    if (IsInCrashLoop()) return {Outcome::kStayed, "a server ends and is restarted again and again"};
    if (level_.lack() == Lack::kFrozen && !record_.looks.back().missing)
      return {Outcome::kDown, "the system stands still: it reaches no site"};
    if (!record_.missing.empty()) return {Outcome::kDown, record_.missing + " ended and was not started again"};
    if (level_.lack() == Lack::kProcess) return {Outcome::kDown, "a process ends again and again"};
    if (level_.lack() == Lack::kDrift) return {Outcome::kStayed, "a signal keeps drifting out of its bounds"};
    if (level_.lack() == Lack::kSignal && measures_.Serves(last))
      return {Outcome::kStayed, "a signal stays out of its bounds"};
    if (level_.lack() >= Lack::kUnready && measures_.Serves(last))
      return {Outcome::kStayed, "a server that was started again runs, and does not get ready"};
    if (measures_.sources().lacks_reports)
      return {Outcome::kStayed,
              "health is not back: it is reported less often, as when one of several sources is silent"};
    return {Outcome::kStayed, "health is not back"};
  }

  // Under a cost the recovery includes its backlog, and without health it includes the failures.
  int64_t RecoveryNs(const TrialOutcome& verdict) const {
    const bool has_cost = record_.plan.setup.condition.slowed.has_value();
    size_t since = level_.back().begin;
    if (verdict.outcome == Outcome::kRecovered && (has_cost || measures_.health_gap_ns() == 0))
      for (auto second = measures_.Last(kSecond, {since, std::max(since, Quiet(watch_).value_or(watch_).begin)});
           second && second->begin >= since; second = measures_.Last(kSecond, {since, std::max(since, second->begin)}))
        if (measures_.Fails(*second) || (has_cost && !verdict.settled && RatesMoved(measures_, *second)))
          since = second->end;
    return measures_.Length({watch_.begin, since});
  }

  const Measures& measures_;
  const TrialRecord& record_;
  Span watch_;
  model::Window window_;
  ServiceLevel level_;
};

TrialOutcome Void(std::string why) { return {.outcome = Outcome::kNotMade, .note = std::move(why), .is_void = true}; }

// Whether neither health nor the usual work of the slowed loop came back while the ablation lasted.
bool ShedsLoad(const Measures& measures) {
  const TrialRecord& record = measures.record();
  const Series* loop = SlowedAtRest(record);
  if (loop == nullptr || !record.released) return false;
  const Span late = Span{record.trigger_end, *record.released}.Part(2, 3);
  return (measures.health_gap_ns() == 0 ? measures.Fails(measures.watch()) : !measures.IsHealthBack(late)) &&
         measures.IsBelow(*loop, late, kMoved);
}

// Without a trigger, or with an ablation, no recovery need come in which the loop runs.
bool LacksCost(const TrialRecord& record) {
  const model::TrialPlan& plan = record.plan;
  const bool needs =
      IsRamp(plan) || (plan.setup.condition.slowed && !plan.trigger.IsNothing() && plan.knocked_out.empty());
  return needs && std::ranges::none_of(record.looks, &TrialLook::paid);
}

// The verdict on a trial that could not show anything; absent: the observation decides.
std::optional<TrialOutcome> Spoiled(const Measures& measures) {
  const TrialRecord& record = measures.record();
  const Span all{record.trigger_begin, record.looks.size()};
  if (!record.spoiled.empty()) return Void(record.spoiled);
  if (!record.shared.empty()) return Void(record.shared);
  if (record.plan.clock == model::Clock::kSimulated && !record.needs_real_time.empty())
    return Void(record.needs_real_time);
  if (record.ended_well) return Void(record.ending);
  if (record.not_made.empty()) return std::nullopt;
  if (measures.Length(all) >= kQuietNs && measures.IsFrozen(all.Part(1, 2)))
    return Void("the soak stood still without a trigger: it ran, but reached no site any more");
  if (record.lacks_process)
    return TrialOutcome{.outcome = Outcome::kNotMade, .note = record.not_made, .caveat = Caveat::kNoSuchProcess};
  const bool is_idle = IsRamp(record.plan) && model::IsActivity(*record.plan.trigger.fault) && LacksCost(record);
  return TrialOutcome{
      .outcome = Outcome::kNotMade, .note = record.not_made, .caveat = is_idle ? Caveat::kIdleStress : Caveat::kNone};
}

// A system that served next to nothing before its trigger has nothing to come back to. Its health is held against that of
// the instances before it, and against the soak's rate. Empty: it served enough.
std::string WhyNothingServed(const Measures& measures) {
  constexpr double kNextToNothing =
      0.05;  // A request may count for less than one unit of health, but hardly for so little.
  const TrialRecord& record = measures.record();
  if (measures.health_gap_ns() == 0 || model::IsProbe(record.plan.role)) return "";
  const auto chosen = static_cast<double>(record.plan.setup.condition.rate);
  const double rate = chosen > 0 ? std::min(chosen, record.rate_today) : record.rate_today;
  const double own = measures.Health(measures.before()), others = record.healthy_health.value_or(0);
  const std::string why =
      fmt::format("the system served next to nothing before any trigger: its health was {:.3g}", own);
  if (own * static_cast<double>(measures.sources().round) < kNextToNothing * rate)
    return fmt::format("{}, at a `rate` of {:g}", why, rate);
  if (own < kNextToNothing * others) return fmt::format("{}, and that of other instances {:.3g}", why, others);
  return own > 0 ? "" : why;
}

// What the trial's own actions make of the verdict of its observation.
std::optional<TrialOutcome> Qualified(const Measures& measures, const Observation& observation, TrialOutcome verdict) {
  const TrialRecord& record = measures.record();
  const auto not_made = [](std::string_view note, Caveat caveat = Caveat::kNone) {
    return TrialOutcome{.outcome = Outcome::kNotMade, .note = std::string(note), .caveat = caveat};
  };
  if (!model::IsBack(verdict.outcome) && record.ending.empty() && observation.FellBack())
    verdict = {Outcome::kRecovered, "it fell back when the ablation ended", true, false, Caveat::kFellBack};
  // The event's command may still act, or fail.
  if (verdict.outcome == Outcome::kRecovered && !record.unfinished.empty()) {
    if (measures.Length(measures.watch()) < observation.window().calm_ns + kSweepWindowNs) return std::nullopt;
    verdict = not_made(record.unfinished);
  }
  if (measures.IsStarved({record.trigger_begin, record.looks.size()}))
    return Void("other processes took the processors that the system asked for");
  // Nor is the trigger to blame if such a system stays down. A control that does so shows the fault of the soak or its stress.
  if (model::IsBack(verdict.outcome) || (!record.plan.trigger.IsNothing() && record.plan.setup.condition.IsNone()))
    if (std::string why = WhyNothingServed(measures); !why.empty()) return Void(std::move(why));
  if (!record.plan.knocked_out.empty() && std::ranges::none_of(record.looks, &TrialLook::held))
    return not_made(
        "the ablation changed nothing: its conditions did not arise "
        "(if an older csnake-cc built the program, rebuild it)",
        Caveat::kIdleAblation);
  if (verdict.outcome == Outcome::kRecovered && ShedsLoad(measures))
    return not_made("the ablation stopped the service, which ends any overload");
  return LacksCost(record) ? not_made(kCostNotPaid, Caveat::kIdleStress) : verdict;
}

std::optional<TrialOutcome> VerdictOn(const Measures& measures, const Observation& observation) {
  const TrialRecord& record = measures.record();
  if (auto spoiled = Spoiled(measures)) return spoiled;
  if (!record.ending.empty()) return Qualified(measures, observation, {Outcome::kDown, record.ending});
  if (!record.plan.knocked_out.empty() && !record.released) return std::nullopt;
  return observation.Decide().and_then(
      [&](TrialOutcome verdict) { return Qualified(measures, observation, std::move(verdict)); });
}

void AddRemarks(const Measures& measures, model::Trial& trial) {
  if (trial.outcome == Outcome::kNotMade) return;
  trial.remarks = measures.record().remarks;
  trial.own_clocks = measures.record().own_clocks;
  if (const std::string& why = measures.record().needs_real_time; !why.empty())
    trial.remarks.push_back("it was made in real time: " + why);
  if (model::IsBack(trial.outcome) && !IsBrief(trial) && !trial.trigger.IsNothing() &&
      DriftsOutInNs(measures, measures.watch()))
    trial.remarks.emplace_back(kDrifts);
  if (measures.sources().ambiguous)
    trial.remarks.emplace_back(
        "several lines report health at no steady pace, so a source that falls silent would go unseen: let each "
        "print every second, or print one sum");
  for (const std::string& remark : trial.remarks) trial.note += (trial.note.empty() ? "" : "; ") + remark;
}

}  // namespace

std::optional<TrialOutcome> Decide(const TrialRecord& record) {
  const Measures measures(record);
  return VerdictOn(measures, Observation(measures));
}

model::Trial Judge(const TrialRecord& record) {
  const Measures measures(record);
  const Observation observation(measures);
  const TrialOutcome verdict =
      VerdictOn(measures, observation)
          .value_or(TrialOutcome{.note = "its record ends before there is a verdict", .is_void = true});
  model::Trial trial = Describe(measures, verdict.outcome);
  trial.note = verdict.note;
  trial.settled = verdict.settled;
  trial.is_void = verdict.is_void;
  trial.caveat = verdict.caveat;
  trial.window = record.window;
  const bool is_control = record.plan.role == TrialRole::kControl;
  // A first trial does not follow its suspicion to the horizon.
  if (record.plan.role == TrialRole::kSweep && model::Persists(trial.outcome) && observation.IsCalm())
    trial.window.is_brief = true;
  if (trial.health && !model::IsProbe(trial.role) && verdict.outcome != Outcome::kNotMade)
    trial.health->back =
        model::IsBack(verdict.outcome) || (verdict.outcome == Outcome::kStayed && !is_control && observation.IsCalm());
  AddRemarks(measures, trial);
  if (verdict.outcome == Outcome::kNotMade || model::IsProbe(record.plan.role)) return trial;
  trial.dips = observation.Dips(verdict.outcome);
  if (is_control || record.plan.trigger.IsNothing()) return trial;
  observation.AddTimes(verdict, trial);
  trial.hides_work = model::Persists(verdict.outcome) &&
                     (observation.IsInCrashLoop() || HidesWork(measures, measures.watch().Part(1, 2)));
  return trial;
}

std::optional<model::Trial> OutageSoFar(const TrialRecord& record) {
  const Measures measures(record);
  const int64_t down_ns = measures.Length(measures.watch()) - kQuietNs;
  if (down_ns < std::max(kLeastDrainNs, record.window.calm_ns) + record.plan.setup.condition.recovery_ns)
    return std::nullopt;
  TrialRecord cut = record;
  cut.window.patience_ns = down_ns;
  cut.window.is_brief = true;
  model::Trial trial = Judge(cut);
  return trial.outcome == Outcome::kStayed && trial.health && !trial.health->back ? std::optional(std::move(trial))
                                                                                  : std::nullopt;
}

bool MayRelease(const TrialRecord& record) {
  const Measures measures(record);
  return Observation(measures).MayRelease();
}

bool StartsHealthy(const TrialRecord& record) {
  if (record.healthy_ns == 0) return true;
  const Measures measures(record);
  const Span before = measures.before();
  return measures.Health(before) >= kHealthLost * measures.usual_health() &&
         std::ranges::none_of(record.series, [&](const Series& series) {
           return measures.IsFailure(series, before.Part(0, 2)) && measures.IsFailure(series, before.Part(1, 2));
         });
}

}  // namespace csnake::soak

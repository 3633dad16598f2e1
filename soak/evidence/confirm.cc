#include "soak/evidence/confirm.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <utility>

#include "soak/evidence/vote.h"
#include "soak/invariant.h"

namespace csnake::soak {
namespace {

using model::Clock;
using model::Outcome;
using model::Trial;
using model::TrialRole;

// More than the longest series on both clocks. Trials that count for nothing must not keep a guard running.
constexpr size_t kAskedMax = size_t{6} * kRepeatsMax;

// A clock does not tell two plans apart, and both clocks work side by side. So real time numbers its trials from beyond
// the longest simulated series.
constexpr int kFirstReproduction = 100;

std::string Told(const Trial& trial) {
  return std::string(model::ToName(trial.outcome)) + (trial.note.empty() ? "" : ": " + trial.note);
}

// Of the soak as configured, only real time has a say.
bool HasSay(const Trial& trial) { return trial.clock == model::Clock::kReal || !trial.setup.condition.IsNone(); }

// A window reads its counts at growing intervals, and so ends a little late. The good spell that it finishes after its
// horizon is only a further chance for the instance, so a control need not outlast that.
bool LastsAsLong(int64_t lasted_ns, const Trial& stayed) {
  const int64_t beyond_ns =
      std::clamp<int64_t>(stayed.watched_ns - stayed.window.patience_ns, 0, stayed.window.calm_ns);
  return lasted_ns + kControlSlackNs + beyond_ns + (LastedNs(stayed) / int64_t{kCountsEachAge}) >= LastedNs(stayed);
}

// Whether a control with this length in its plan will last as long as `stayed`.
bool Covers(int64_t length_ns, const Trial& stayed) { return LastsAsLong(length_ns + DrainNs(length_ns), stayed); }

// The test on one clock.
class Test {
 public:
  Test(const model::SoakSetup& setup, const model::Trigger& trigger, const Trials& trials, const Rule& rule)
      : plan_{setup, trigger, TrialRole::kConfirm, {}, 0, rule.clock.value_or(Clock::kReal)},
        trials_(trials),
        rule_(rule),
        background_(BackgroundOf(trials)),
        has_collapse_(rule.has_collapsed),
        has_old_control_(rule.has_old_control) {
    for (const Trial* trial : trials)
      if (trial->trigger == trigger && (model::Repeats(trial->role) || trial->role == TrialRole::kSweep))
        own_.push_back(trial);
  }

  Series Run() {
    for (const Trial* trial : own_)
      if (IsOnClock(*trial)) CountTriggered(*trial);
    // One control has to reach the age of the oldest repeat. The others are compared with the brief repeats.
    const Trial next = Foreseen();
    Trials alike = series_.stayed;
    std::erase_if(alike, [&](const Trial* one) { return next.role == TrialRole::kConfirm && !IsBrief(*one); });
    if (alike.empty() || rule_.has_old_control) alike = {&next};
    for (const Trial* trial : trials_)
      if (IsOnClock(*trial) && trial->role == TrialRole::kControl) CountControl(*trial, alike);
    if (series_.answer == Answer::kOpen) series_.answer = Decide();
    if (series_.answer == Answer::kOpen) Plan(ControlNs(ControlNs(0, {&next}), alike));
    if (series_.answer != Answer::kUnclear && series_.answer != Answer::kLost) series_.why.clear();
    Invariant((series_.answer == Answer::kOpen) != series_.missing.empty(),
              "a series asks for trials exactly while it is open");
    Invariant(series_.answer != Answer::kConfirmed || (!series_.stayed.empty() && !series_.controls.empty()),
              "a confirmed outage has a repeat and a control");
    return std::move(series_);
  }

 private:
  bool IsOnClock(const Trial& trial) const { return trial.clock == rule_.clock.value_or(trial.clock); }

  // A brief window says nothing if another instance got over the outage only in its last third, or later.
  bool MayBeSlow(const Trial& stayed) const {
    return IsBrief(stayed) && std::ranges::any_of(own_, [&](const Trial* one) {
             const int64_t lasted_ns = one->outcome == Outcome::kRecovered ? one->recovery_ns
                                       : IsBrief(*one)                     ? 0
                                                                           : one->watched_ns;
             return 3 * lasted_ns > 2 * stayed.watched_ns && Compare(rule_.outage, *one, background_) == Match::kGone;
           });
  }

  void CountTriggered(const Trial& trial) {
    const bool is_repeat = model::Repeats(trial.role);
    const Match match = Compare(rule_.outage, trial, background_);
    if (!is_repeat && match == Match::kOther) return;
    if (match == Match::kUnknown || match == Match::kOther) series_.why = Told(trial);
    if (match == Match::kUnknown) {
      // Chance decides which of equal nodes serves a recovery, so the trials may miss the slowed one a few times.
      const bool is_excused = trial.caveat == model::Caveat::kIdleStress && ++missed_ <= kFresh;
      unknown_ += is_repeat && !is_excused ? 1 : 0;
      return;
    }
    if (is_repeat) series_.with.push_back(&trial);
    if (match == Match::kOther) {
      series_.answer = Answer::kLost;
      return;
    }
    const bool is_down = match == Match::kSame, has_crashed = trial.outcome == Outcome::kDown;
    const bool is_collapse = is_down && (has_crashed || !trial.health || !trial.health->back);
    if (is_down && !has_crashed && MayBeSlow(trial)) {
      may_be_slow_ = may_be_slow_ || is_repeat;
      // Any failover outlasts a window of seconds, so a slow recovery says little against a collapse after an event.
      has_collapse_ = has_collapse_ || (is_collapse && !trial.trigger.fault && trial.watched_ns < kUsualTimeoutNs);
      return;
    }
    has_collapse_ = has_collapse_ || is_collapse;
    series_.triggered = {series_.triggered.down + (is_down ? 1 : 0), series_.triggered.of + 1};
    if (is_repeat) repeats_ = {repeats_.down + (is_down ? 1 : 0), repeats_.of + 1};
    if (is_repeat && is_down) series_.stayed.push_back(&trial);
  }

  // A control that fails counts at any age and length. A healthy one has to last as long as `alike`, and in real time it
  // must not be older than the outage, because the machine may have become busy since. A cost matters far more than that.
  void CountControl(const Trial& control, const Trials& alike) {
    if (own_.empty()) return;
    const bool is_stale =
        control.made_ns < own_.front()->made_ns && control.clock == Clock::kReal && !control.setup.condition.slowed;
    if (is_stale && !IsUnhealthy(control)) return;
    if (control.outcome == Outcome::kNotMade || control.outcome == Outcome::kUndecided) {
      ++unknown_controls_;
      series_.why = "systems without the trigger give no verdict (" + Told(control) + ")";
      return;
    }
    const bool fails = series_.stayed.empty() ? IsUnhealthy(control) : ShowsToo(control, *series_.stayed.front());
    const auto is_covered = [&](const Trial* one) {
      return Covers(control.trigger.length_ns, *one) || LastsAsLong(LastedNs(control), *one);
    };
    const bool is_as_old = !series_.stayed.empty() && std::ranges::all_of(series_.stayed, is_covered);
    if (!fails && !is_as_old && !std::ranges::all_of(alike, is_covered)) return;
    has_old_control_ = has_old_control_ || (is_as_old && !fails);
    series_.controls.push_back(&control);
    ++series_.untriggered.of;
    if (!fails) return;
    ++series_.untriggered.down;
    series_.why = control.setup.condition.IsNone() ? "the system gets into trouble without the trigger, too (" +
                                                         Told(control) + "): is this machine too busy for its load?"
                                                   : "under this stress setting a control shows the outage too";
  }

  // How many more recoveries would refute the outage. A collapse that has happened twice is no accident. Without one there
  // is only a suspicion, or a trial that was too brief, and most instances decide.
  int RecoveriesLeft() const {
    const auto [down, of] = series_.triggered;
    if (!has_collapse_) return std::max(kFewFresh, down + 1) - (of - down);
    return down > 1 ? 1 : kRecoveries - (of - down);
  }

  bool HasRecovery() const { return series_.triggered.down < series_.triggered.of; }
  bool MayStopEarly() const {
    return rule_.is_backed || (rule_.is_quick && 2 * series_.triggered.down > series_.triggered.of);
  }

  // The instance that first showed the outage was picked for it, so it is no evidence against chance.
  bool IsBeyondChance() const {
    constexpr double kEvenChance = 0.5;
    const Tally &with = series_.triggered, &without = series_.untriggered;
    if (!has_old_control_ || with.down < rule_.stays || without.of - without.down < rule_.controls) return false;
    if (MayStopEarly()) return without.down == 0 && FixedChance(with, without) <= kEvenChance;
    return SequentialChance(repeats_, without) <= kErrorRate;
  }

  // Whether further healthy controls could confirm it. They tell more than repeats until there are twice as many.
  bool NeedsControl() const {
    const Tally &with = series_.triggered, &without = series_.untriggered;
    if (MayStopEarly()) return with.down >= rule_.stays && without.of < with.of;
    const int most = (2 * repeats_.of) + (kFresh * without.down);
    return without.of < most && SequentialChance(repeats_, {without.down, most}) <= kErrorRate;
  }

  Answer Decide() {
    const Tally &with = series_.triggered, &without = series_.untriggered;
    if (RecoveriesLeft() <= 0) return Answer::kRefuted;
    if (IsBeyondChance()) return Answer::kConfirmed;
    // A busy machine may fell a control, and further ones outweigh it. That is not tried where a third of them fail.
    const int excused = rule_.is_backed || rule_.is_quick ? 0 : std::max(1, without.of / kFresh);
    const bool is_spoilt = !series_.stayed.empty() && without.down > excused;
    if (is_spoilt || std::max(unknown_, unknown_controls_) >= Votes::kUnknownMax) return Answer::kUnclear;
    if (with.of < kRepeatsMax || NeedsControl()) return Answer::kOpen;
    series_.why = "it stayed down in " + HowOften(with, without) + ", which is too seldom to tell from chance";
    return Answer::kUnclear;
  }

  // One full window backs the brief ones. Repeats that begin before it has ended are full too.
  TrialRole NextRole() const {
    const bool is_backed = !SlowsRecovery(plan_.setup.condition) &&
                           !std::ranges::all_of(series_.stayed, [](const Trial* one) { return IsBrief(*one); });
    return may_be_slow_ || (rule_.needs_horizon && !is_backed) ? TrialRole::kLongWatch : TrialRole::kConfirm;
  }

  // The next repeat, as long as it will be if it stays down.
  Trial Foreseen() const {
    Trial next{.setup = plan_.setup, .trigger = plan_.trigger, .role = NextRole(), .clock = plan_.clock};
    int64_t& length_ns = next.trigger.length_ns;
    if (length_ns == 0 && !own_.empty())
      length_ns = std::max<int64_t>(0, LastedNs(*own_.front()) - own_.front()->watched_ns);
    next.watched_ns = WindowOf(model::PlanOf(next), length_ns, rule_.allowance).patience_ns;
    if (!own_.empty() && !IsBrief(*own_.front()) && IsOnClock(*own_.front()) && next.role == TrialRole::kLongWatch)
      next.watched_ns = std::max(next.watched_ns, own_.front()->watched_ns);
    return next;
  }

  // The further repeats and controls that would confirm the outage, if it keeps coming as often as so far.
  std::pair<int, int> Lacking() const {
    const Tally &with = series_.triggered, &without = series_.untriggered;
    for (int more = 0;; ++more) {
      const Tally repeats{repeats_.down + (more * with.down / with.of), repeats_.of + more};
      for (int controls = without.of; controls <= 2 * repeats.of; ++controls)
        if (SequentialChance(repeats, {without.down, controls}) <= kErrorRate) return {more, controls - without.of};
      if (with.of + more >= kRepeatsMax) return {more, 0};
    }
  }

  void Add(const model::Trigger& trigger, TrialRole role, int number, std::vector<model::TrialPlan>& plans) const {
    AddPlans({plan_.setup, trigger, role, {}, rule_.first_repeat, plan_.clock}, number, trials_, plans);
  }

  // Most suspicions end with their first repeat, so that goes alone. Only real time is too dear for that.
  void Plan(int64_t control_ns) {
    const Tally &with = series_.triggered, &without = series_.untriggered;
    const bool counts_first = MayStopEarly() || !plan_.setup.condition.IsNone();
    int repeats = std::max(series_.stayed.empty() ? 1 : 0, rule_.stays - (counts_first ? with : repeats_).down);
    int controls = std::max(0, rule_.controls + without.down - without.of);
    const int64_t oldest_ns = ControlNs(control_ns, series_.stayed);
    const int old = !has_old_control_ && !series_.stayed.empty() && (oldest_ns > control_ns || controls == 0) ? 1 : 0;
    if (repeats + controls + old == 0) ++(NeedsControl() ? controls : repeats);
    const bool is_long = plan_.clock == Clock::kReal &&
                         (plan_.setup.condition.IsNone() ? has_collapse_ || rule_.is_backed
                                                         : with.down > 0 && SlowsRecovery(plan_.setup.condition));
    if (series_.stayed.empty() && (with.of > with.down || !is_long)) {
      repeats = with.of > with.down ? RecoveriesLeft() : 1;
      controls = 0;
    }
    Add(plan_.trigger, NextRole(), repeats, series_.missing);
    Add({.length_ns = oldest_ns}, TrialRole::kControl, old, series_.missing);
    Add({.length_ns = control_ns}, TrialRole::kControl, controls - old, series_.missing);
    // The first repeat leads, and then they take turns with the controls.
    if (repeats > 1 && controls > 0) std::swap(series_.missing[1], series_.missing[static_cast<size_t>(repeats)]);
    if (plan_.clock == Clock::kReal && has_collapse_ && HasRecovery() && !series_.stayed.empty() && !MayStopEarly())
      PlanAhead(control_ns);
  }

  // An outage of only some instances takes dozens of trials, and real time has room for them only side by side.
  void PlanAhead(int64_t control_ns) {
    const auto [repeats, controls] = Lacking();
    std::vector<model::TrialPlan> ahead;
    Add(plan_.trigger, NextRole(), repeats, ahead);
    Add({.length_ns = control_ns}, TrialRole::kControl, controls, ahead);
    for (const model::TrialPlan& plan : ahead)
      if (std::ranges::count(series_.missing, plan) == 0) series_.missing.push_back(plan);
  }

  model::TrialPlan plan_;
  const Trials& trials_;
  const Rule& rule_;
  Background background_;
  Trials own_;  // With the trigger, on any clock.
  Series series_;
  Tally repeats_;  // Series::triggered without the first trial.
  bool has_collapse_;
  bool has_old_control_;      // It is healthy, and has lasted as long as each repeat that stayed down.
  bool may_be_slow_ = false;  // A repeat was too brief to count, so the next ones are full.
  int missed_ = 0;
  int unknown_ = 0;
  int unknown_controls_ = 0;
};

// What real time has to add to an outage that simulated time confirms.
Rule AfterSimulatedTime(Rule rule) {
  rule.stays = std::max(1, rule.stays - 1);
  rule.controls = 1;
  rule.is_backed = rule.has_old_control = true;
  rule.needs_horizon = false;
  rule.first_repeat = kFirstReproduction;
  return rule;
}

// An outage that real time has shown is gone only if real time says so, and so that has had the first trial of `real`.
// Where it recovered, the further recoveries may come from simulated time, unless this very build has had the outage.
Series AfterFirst(const model::SoakSetup& setup, const model::Trigger& trigger, const Trials& trials, const Rule& rule,
                  Clock fastest, Series real) {
  // A system that may only be slow is in no tally, and needs a full window.
  const bool has_recovered = real.triggered.down == 0 && real.triggered.of >= std::ssize(real.with);
  if (has_recovered && (fastest == Clock::kReal || rule.is_backed)) return real;
  Series both = ConfirmOnBothClocks(setup, trigger, trials, rule, fastest);
  if (!both.with.empty() && both.with.front()->clock == Clock::kSimulated)
    both.triggered = {both.triggered.down + real.triggered.down, both.triggered.of + real.triggered.of};
  return both;
}

}  // namespace

// It changes only when a later trial needs more, so that the controls which are being made stay wanted.
int64_t ControlNs(int64_t length_ns, const Trials& stayed) {
  for (const Trial* trial : stayed) {
    if (Covers(length_ns, *trial)) continue;
    length_ns = ControlLasting(static_cast<int64_t>(kControlRoom * static_cast<double>(LastedNs(*trial))));
  }
  return length_ns;
}

std::string HowOften(Tally triggered, Tally untriggered) {
  return fmt::format("{} of {} instances with the trigger, and {} of {} without it", triggered.down, triggered.of,
                     untriggered.down, untriggered.of);
}

Series Confirm(const model::SoakSetup& setup, const model::Trigger& trigger, const Trials& trials, const Rule& rule) {
  return Test(setup, trigger, trials, rule).Run();
}

Series ConfirmOnBothClocks(const model::SoakSetup& setup, const model::Trigger& trigger, const Trials& trials,
                           Rule rule, Clock fastest) {
  rule.needs_horizon = true;
  rule.clock = Clock::kSimulated;
  Series simulated = Confirm(setup, trigger, trials, rule);
  rule.clock = Clock::kReal;
  rule.has_collapsed =
      rule.has_collapsed || std::ranges::any_of(simulated.stayed, [](const Trial* one) { return HasLostHealth(*one); });
  Series real = Confirm(setup, trigger, trials, rule);
  const auto reproduce = [&] { return Confirm(setup, trigger, trials, AfterSimulatedTime(rule)); };
  // Real time takes longer than all that simulated time still lacks, so it begins with the first repeat that stays down.
  if (simulated.answer == Answer::kOpen && !simulated.stayed.empty() && !MostRecovered(simulated) &&
      real.untriggered.down == 0 && trigger.length_ns <= kSimulatedPatientNs)
    simulated.missing.append_range(reproduce().missing);
  if (simulated.answer == Answer::kConfirmed && real.untriggered.down == 0) {
    real = reproduce();
    real.awaits_real_time = real.answer == Answer::kOpen;
  } else if (real.answer != Answer::kConfirmed) {
    // Only a slow recovery in simulated time says something against what was seen in real time.
    int64_t slowest_ns = 0;
    for (const Trial* one : simulated.with) slowest_ns = std::max(slowest_ns, one->recovery_ns);
    const bool is_seen = std::ranges::any_of(trials, [&](const Trial* one) {
      return one->clock == Clock::kReal && SameTrigger(one->trigger, trigger) && one->outcome != Outcome::kRecovered &&
             one->outcome != Outcome::kNotMade && 2 * slowest_ns <= one->watched_ns;
    });
    const bool is_rare = simulated.answer == Answer::kUnclear && simulated.triggered.of >= kRepeatsMax;
    if (is_rare || (simulated.answer == Answer::kRefuted && !is_seen) ||
        (simulated.answer == Answer::kOpen && fastest == Clock::kSimulated && real.answer == Answer::kOpen))
      return simulated;
  }
  for (const auto tally : {&Series::triggered, &Series::untriggered})
    real.*tally = {(real.*tally).down + (simulated.*tally).down, (real.*tally).of + (simulated.*tally).of};
  return real;
}

bool FailsByItself(const Trials& trials) {
  Votes unhealthy;
  for (const Trial* trial : trials)
    if (trial->role == TrialRole::kControl && HasSay(*trial) && trial->outcome != Outcome::kNotMade)
      ++(IsUnhealthy(*trial) ? unhealthy.yes : unhealthy.no);
  return unhealthy.yes >= kFewFresh && unhealthy.yes >= unhealthy.no;
}

model::Result<Asked> Ask(const model::SoakSetup& setup, const model::Trigger& trigger, const Rule& rule,
                         const MakeTrial& make) {
  std::deque<Trial> made;
  Trials trials;
  Asked asked;
  Clock fastest = Clock::kSimulated;
  Rule now = rule;
  now.needs_horizon = !setup.condition.IsNone();
  for (;;) {
    // A series begins anew when its soak has turned out to need real time.
    if (setup.condition.IsNone() || (!made.empty() && made.back().clock == model::Clock::kReal))
      now.clock = model::Clock::kReal;
    Series series = Confirm(setup, trigger, trials, now);
    if (setup.condition.IsNone() && !series.with.empty())
      series = AfterFirst(setup, trigger, trials, rule, fastest, std::move(series));
    if (series.answer != Answer::kOpen)
      return Asked{series.answer, std::move(series.why), std::move(asked.last), series.triggered};
    if (made.size() == kAskedMax)
      return Asked{Answer::kUnclear, fmt::format("{} trials gave no verdict", kAskedMax), asked.last, series.triggered};
    if (series.missing.front().trigger.IsNothing()) series.missing.front().control_of = trigger.event;
    series.missing.front().is_required = true;
    auto trial = make(series.missing.front());
    if (!trial) return std::unexpected(trial.error());
    if (trial->clock != series.missing.front().clock) fastest = trial->clock;
    trial->made_ns = static_cast<int64_t>(made.size());
    if (model::Repeats(trial->role)) asked.last = *trial;
    trials.push_back(&made.emplace_back(*std::move(trial)));
  }
}

}  // namespace csnake::soak

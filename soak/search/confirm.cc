#include "soak/search/confirm.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "soak/judge/judge.h"
#include "soak/search/vote.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;
using model::TrialRole;

std::string Told(const Trial& trial) {
  return std::string(model::ToName(trial.outcome)) + (trial.note.empty() ? "" : ": " + trial.note);
}

// Of the soak as configured, only real time has a say.
bool HasSay(const Trial& trial) { return trial.clock == model::Clock::kReal || !trial.setup.condition.IsNone(); }

// Whether the outage of `stayed` comes without the trigger too. A control is watched for longer than any system before its
// trigger, so it may show background tasks that are no part of the outage.
bool FailsToo(const Trial& control, const Trial& stayed, const std::vector<model::Fault>& failures) {
  if (IsUnhealthy(control) || HasMostOfItsWork(control, stayed)) return true;
  if (failures.empty()) return false;
  const auto among = [&](const std::vector<model::Fault>& some) {
    return std::ranges::count_if(failures, [&](const model::Fault& one) { return std::ranges::count(some, one) > 0; });
  };
  const bool is_down = control.outcome == Outcome::kStayed || control.outcome == Outcome::kDown;
  if (is_down && 2 * among(control.failures) >= std::ssize(failures)) return true;
  // A condition makes background tasks fail, and they may come too seldom to fall into the end of each watch.
  return !control.setup.condition.IsNone() && !HasLostHealth(stayed) && among(control.rose) == std::ssize(failures);
}

// Returns how many more systems with the trigger are wanted now.
int CountWith(const model::Trigger& trigger, const Trials& trials, const Rule& rule, Series& series) {
  const std::set<model::Fault> ordinary = OrdinaryFailures(trials);
  Votes stays;
  for (const Trial* trial : trials) {
    if (!model::Repeats(trial->role) || trial->trigger != trigger) continue;
    const bool lost = trial->outcome == Outcome::kDown;
    if (trial->outcome == Outcome::kNotMade || trial->outcome == Outcome::kUndecided) {
      series.why = Told(*trial);
      ++stays.unknown;
      continue;
    }
    series.with.push_back(trial);
    if (lost && !rule.lost_stays) {
      series.answer = Answer::kLost;
      series.why = Told(*trial);
      return 0;
    }
    const bool stayed = lost || Stays(*trial, ordinary);
    ++(stayed ? stays.yes : stays.no);
    if (stayed) series.stayed.push_back(trial);
  }
  const int more = stays.yes > 0 && stays.no > 0 ? rule.chances : 0;
  const Votes::Result result = stays.By({rule.stays + more, rule.recoveries + more});
  if (result == Votes::Result::kNo) series.answer = Answer::kRefuted;
  if (result == Votes::Result::kUnknown) series.answer = Answer::kUnclear;
  // The first system goes alone: most of what stayed by chance or as a slow backlog ends there.
  return stays.yes == 0 ? 1 : std::max(0, rule.stays + more - stays.yes);
}

// From the beginning of the trigger to the end of the watch. Only the course tells how long a restart or a command took.
int64_t LastedNs(const Trial& trial) {
  if (trial.earlier) return 0;  // Those releases watched each role by another rule.
  const int64_t length_ns = trial.trigger.length_ns;
  const model::Course& course = trial.course;
  return trial.watched_ns +
         (length_ns > 0 ? length_ns : (course.trigger_end - course.trigger_begin) * course.window_ns);
}

// Whether a control of this length will last as long as `stayed`. It is watched as after a trigger of its length.
bool Covers(int64_t length_ns, const Trial& stayed) {
  return length_ns + FullWatchNs(std::max(length_ns, stayed.setup.condition.recovery_ns)) + kControlSlackNs >=
         LastedNs(stayed);
}

bool IsAsLong(const Trial& control, const Trials& stayed) {
  return std::ranges::all_of(stayed, [&](const Trial* one) {
    return Covers(control.trigger.length_ns, *one) || LastedNs(control) + kControlSlackNs >= LastedNs(*one);
  });
}

// Returns how many more controls are wanted.
int CountControls(const model::Trigger& trigger, const Trials& trials, const Rule& rule, Series& series) {
  std::vector<model::Fault> failures = InMost(series.stayed, &Trial::failures);
  std::erase_if(failures, [ordinary = OrdinaryFailures(trials)](const auto& one) { return ordinary.contains(one); });
  Votes healthy;
  for (const Trial* trial : trials) {
    if (trial->role != TrialRole::kControl || trial->trigger.length_ns < trigger.length_ns ||
        (trial->made_ns < series.with.front()->made_ns && !trial->setup.condition.slowed))
      continue;
    if (trial->outcome == Outcome::kNotMade || (trial->outcome == Outcome::kUndecided && !trial->earlier)) {
      ++healthy.unknown;
      series.why = "systems without the trigger give no verdict (" + Told(*trial) + ")";
      continue;
    }
    // A short control can show that the system fails by itself, but not that it does not.
    const bool fails = FailsToo(*trial, *series.stayed.front(), failures);
    if (fails || IsAsLong(*trial, series.stayed)) series.controls.push_back(trial);
    if (!fails) continue;
    ++series.failed_controls;
    series.why = trial->setup.condition.IsNone() ? "the system gets into trouble without the trigger, too (" +
                                                       Told(*trial) + "): is this machine too busy for its load?"
                                                 : "under this stress setting a control shows the outage too";
  }
  healthy.no = series.failed_controls;
  healthy.yes = static_cast<int>(series.controls.size()) - healthy.no;
  const Quorum quorum = healthy.no == 0 ? Quorum{rule.controls} : Quorum{rule.controls + 2, 1 + rule.excused};
  const Votes::Result result = healthy.By(quorum);
  if (result == Votes::Result::kNo || result == Votes::Result::kUnknown) series.answer = Answer::kUnclear;
  return std::max(0, quorum.yes - healthy.yes);
}

}  // namespace

// It changes only when a later trial needs more, so that the controls which are being made stay wanted.
int64_t ControlNs(int64_t length_ns, const Trials& stayed) {
  for (const Trial* trial : stayed) {
    if (Covers(length_ns, *trial)) continue;
    const auto needed_ns = static_cast<int64_t>(kControlRoom * static_cast<double>(LastedNs(*trial)));
    length_ns = ((needed_ns / (1 + kFullWatchTriggers) / kLookNs) + 1) * kLookNs;
  }
  return length_ns;
}

Series Confirm(const model::SoakSetup& setup, const model::Trigger& trigger, const Trials& trials, const Rule& rule) {
  Series series;
  Trials alike = trials;
  std::erase_if(alike, [&](const Trial* one) { return one->clock != rule.clock.value_or(one->clock); });
  const int with = CountWith(trigger, alike, rule, series);
  if (series.answer != Answer::kOpen) return series;
  const int controls = series.stayed.empty() ? 0 : CountControls(trigger, alike, rule, series);
  if (series.answer != Answer::kOpen) return series;
  series.why.clear();
  const model::Clock clock = rule.clock.value_or(model::Clock::kReal);
  const TrialRole role = rule.watches_long && series.stayed.empty() ? TrialRole::kLongWatch : TrialRole::kConfirm;
  AddPlans({setup, trigger, role, {}, 0, clock}, with, trials, series.missing);
  AddPlans({setup, {.length_ns = ControlNs(trigger.length_ns, series.stayed)}, TrialRole::kControl, {}, 0, clock},
           controls, trials, series.missing);
  // With and without the trigger in turn.
  std::ranges::stable_sort(series.missing, {}, &model::TrialPlan::repeat);
  if (series.missing.empty()) series.answer = Answer::kConfirmed;
  return series;
}

bool HasMostOfItsWork(const Trial& control, const Trial& stayed) {
  return FeedsSlowedLoop(control) && ExtraOfSlowed(stayed) > 0 &&
         kMoved * ExtraOfSlowed(control) > ExtraOfSlowed(stayed);
}

bool OutgrowsControls(const Series& series, const model::Fault& fault) {
  const Trial& stayed = *series.stayed.front();
  return stayed.setup.condition.slowed && HasLostHealth(stayed) &&
         HighestRate(series.stayed, fault) > kLacks * HighestRate(series.controls, fault);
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
  for (Rule now = rule;;) {
    // A series begins anew when its soak has turned out to need real time.
    if (setup.condition.IsNone() || (!made.empty() && made.back().clock == model::Clock::kReal))
      now.clock = model::Clock::kReal;
    Series series = Confirm(setup, trigger, trials, now);
    if (series.answer != Answer::kOpen) return Asked{series.answer, std::move(series.why), std::move(asked.last)};
    // One system at a time: a control is worth its time only when the others have stayed down.
    const auto with = std::ranges::find(series.missing, TrialRole::kConfirm, &model::TrialPlan::role);
    auto trial = make(with != series.missing.end() ? *with : series.missing.front());
    if (!trial) return std::unexpected(trial.error());
    trial->made_ns = static_cast<int64_t>(made.size());
    if (model::Repeats(trial->role)) asked.last = *trial;
    trials.push_back(&made.emplace_back(*std::move(trial)));
  }
}

}  // namespace csnake::soak

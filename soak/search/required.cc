#include "soak/search/required.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "model/runs/process_name.h"
#include "soak/judge/levels.h"
#include "soak/search/clock_check.h"
#include "soak/search/stalls.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::Trigger;
using Status = Required::State;

// An outage that was seen in real time is not gone because simulated time does not show it.
bool Answers(const Trial* trial, const TrialPlan& scenario) {
  return trial == nullptr || trial->clock == model::Clock::kReal || scenario.clock == model::Clock::kSimulated ||
         trial->outcome != Outcome::kRecovered;
}

// A recovery counts only with the whole calm time: `longest_timeout` may have grown, or the trial only explored.
bool IsTooShort(const Trial& trial, const Demands& demands) {
  return trial.outcome == Outcome::kRecovered && trial.role == model::TrialRole::kSweep &&
         trial.setup.condition.IsNone() && trial.trigger.IsFromOutside() &&
         trial.window.calm_ns < LongestTimeoutNs(demands.longest_timeout_ns);
}

// A scenario asks whether an outage is there, so any length after which the system stayed down answers it.
Required Look(const TrialPlan& plan, bool is_scenario, const Demands& demands, const Table& table) {
  Required one{.plan = plan, .is_scenario = is_scenario};
  for (const Trial* trial : table.InAnyProcess(plan.setup.condition, plan.trigger)) {
    if (trial->role == model::TrialRole::kKnockOut || !IsSameButLength(trial->trigger, plan.trigger)) continue;
    const bool same = trial->role == plan.role && trial->trigger.length_ns == plan.trigger.length_ns;
    if (!same && !(is_scenario && model::Repeats(trial->role) && model::Persists(trial->outcome))) continue;
    if (is_scenario ? !Answers(trial, plan) : IsTooShort(*trial, demands)) {
      one.plan.repeat = std::max(one.plan.repeat, trial->repeat + 1);
      continue;
    }
    one.trial = trial;
    if (trial->outcome != Outcome::kNotMade) {
      one.state = Status::kDone;
      break;
    }
    if (is_scenario && !trial->is_void && plan.trigger.fault) one.state = Status::kImpossible;
  }
  return one;
}

int64_t LengthNs(const TrialPlan& plan) {
  const int64_t length_ns = plan.trigger.length_ns > 0 ? plan.trigger.length_ns : kStallNs.front();
  return std::max(length_ns, plan.setup.condition.recovery_ns);
}

int64_t TookNs(const Trial& trial) {
  return trial.clock == model::Clock::kSimulated ? trial.real_ns : LengthNs(model::PlanOf(trial)) + trial.watched_ns;
}

}  // namespace

std::vector<Required> RequiredOf(const Demands& demands, const Table& table) {
  const model::SoakSetup setup = table.With({});
  const SweepOptions share{.shard = demands.shard};
  std::vector<Trigger> first;
  for (const config::SoakEvent& event : demands.events)
    if (IsChosen(FirstTrigger(event), share)) first.push_back(FirstTrigger(event));
  for (const config::SoakEvent& event : demands.events)
    if (IsChosen(FirstTrigger(event), share) && demands.longest_timeout_ns > 0)
      first.push_back(LongTrigger(event, demands.longest_timeout_ns));
  first.insert(first.end(), demands.stalls.begin(), demands.stalls.end());
  std::vector<Required> required;
  const auto add = [&](const TrialPlan& plan, bool is_scenario) {
    const auto same = std::ranges::find(required, plan, &Required::plan);
    if (same == required.end() || (is_scenario && !Answers(same->trial, plan)))
      required.push_back(Look(plan, is_scenario, demands, table));
  };
  for (const Trigger& trigger : first) add({setup, trigger}, false);
  for (Required& one : required) {
    if (one.trial == nullptr || one.trial->is_void || one.trial->effect != 0U) continue;
    const auto event = std::ranges::find(demands.events, one.plan.trigger.event, &config::SoakEvent::name);
    const auto has_effect = [](const Trial* other) { return other->effect > 0U; };
    if ((event != demands.events.end() && event->automatic) ||
        std::ranges::any_of(table.Row({}, one.plan.trigger), has_effect))
      one.state = Status::kImpossible;
  }
  for (const Required& one : std::vector(required))
    if (one.state == Status::kDone && table.Shows({}, *one.trial) == Match::kGone && one.plan.trigger.length_ns > 0 &&
        !one.trial->fixed_length)
      if (const int64_t length_ns = OutlastingAll(NotFired(*one.trial), one.trial->clock); length_ns > 0)
        add({setup, WithLength(one.plan.trigger, length_ns)}, false);
  if (const auto plan = PlanForBothClocks(demands, required)) {
    add(*plan, false);
    if (std::ranges::find(required, *plan, &Required::plan)->state == Status::kDone) add(*plan, true);
  }
  for (const TrialPlan& plan : demands.scenarios)
    if (AsConfigured(plan.setup) == setup && IsChosen(SubjectOf(plan), share)) add(plan, true);
  return required;
}

// A trigger of minutes is too dear for real time, wherever it was seen.
std::vector<TrialPlan> PlansToTryAgain(const store::Sweep& sweep) {
  std::vector<TrialPlan> plans;
  for (const auto list : {&store::Sweep::again, &store::Sweep::again_simulated})
    for (const Trigger& trigger : sweep.*list) {
      const bool is_real = list == &store::Sweep::again && trigger.length_ns <= kPatientNs;
      plans.push_back({.setup = sweep.setup,
                       .trigger = trigger,
                       .clock = is_real ? model::Clock::kReal : model::Clock::kSimulated});
    }
  return plans;
}

// A baseline file names a program without its folder, and shards may run in other folders.
bool IsSameButLength(const Trigger& a, const Trigger& b) {
  return a.fault == b.fault && a.event == b.event &&
         model::ShortNameOf(a.program, a.instance) == model::ShortNameOf(b.program, b.instance);
}

size_t BeyondReach(std::span<const Required> required) {
  std::set<model::Fault> beyond;
  for (const Required& one : required)
    if (one.state == Status::kDone && one.trial->outcome == Outcome::kRecovered && one.plan.setup.condition.IsNone())
      for (const model::Margin& margin : NotFired(*one.trial))
        if (Outlasting(margin.fires_after_ns) > PatientNs(one.trial->clock)) beyond.insert(margin.fault);
  return beyond.size();
}

// A first trial mostly recovers, after a few lengths of its trigger. A repeat mostly stays down.
int64_t ExpectedNs(const TrialPlan& plan, const Allowance& allowance) {
  const model::Window window =
      WindowOf(plan, plan.trigger.length_ns > 0 ? plan.trigger.length_ns : kStallNs.front(), allowance);
  if (plan.role == model::TrialRole::kControl) return plan.trigger.length_ns + window.horizon_ns;
  if (model::Repeats(plan.role)) return LengthNs(plan) + window.patience_ns;
  const int64_t busy_ns = std::min(2 * window.patience_ns, std::max(2 * kSweepWindowNs, kRounds * LengthNs(plan)));
  return LengthNs(plan) + (window.is_brief ? std::max(window.calm_ns, busy_ns)
                                           : std::max(window.calm_ns, LengthNs(plan)) + kSweepWindowNs);
}

bool IsLongInRealTime(const TrialPlan& plan) {
  return plan.clock == model::Clock::kReal && LengthNs(plan) > kPatientNs;
}

int64_t EnoughNs(std::span<const Required> required, std::span<const Trial> unconfirmed, int64_t start_ns, int systems,
                 const Allowance& allowance) {
  const auto expected = [&](TrialPlan plan) {
    plan.is_required = true;
    return ExpectedNs(plan, allowance);
  };
  int64_t sum_ns = 0, longest_ns = 0;
  const auto add = [&](int64_t each_ns, int trials, int in_a_row) {
    sum_ns += trials * (start_ns + each_ns);
    longest_ns = std::max(longest_ns, in_a_row * (start_ns + each_ns));
  };
  // The trials that were made tell how much of a watch this system needs, and how fast its clock runs.
  double took_ns = 0, expected_ns = 0;
  for (const Required& one : required)
    if (one.state == Status::kDone)
      took_ns += static_cast<double>(TookNs(*one.trial)), expected_ns += static_cast<double>(expected(one.plan));
  const auto at_pace = [&](int64_t length_ns) {
    return took_ns > 0 && took_ns < expected_ns ? std::llround(static_cast<double>(length_ns) * took_ns / expected_ns)
                                                : length_ns;
  };
  for (const Required& one : required)
    add(one.state == Status::kDone ? TookNs(*one.trial)
        : one.is_scenario          ? expected(one.plan)
                                   : at_pace(expected(one.plan)),
        1, 1);
  // Nobody knows yet whether an open stall calls for a longer one. The set gets room for one of them on each system.
  if (std::ranges::count(required, Status::kOpen, &Required::state) > 0)
    add(at_pace(expected({{}, {.length_ns = kPatientNs}})), systems, 1);
  // A short trigger is doubled.
  for (const Trial& trial : unconfirmed) {
    const int64_t length_ns = std::max(LengthNs(model::PlanOf(trial)), 2 * kStallNs[1]);
    const TrialPlan repeat{trial.setup, WithLength(trial.trigger, length_ns), model::TrialRole::kLongWatch, {}, 0,
                           trial.clock};
    const int64_t long_ns = std::max(expected(repeat), LastedNs(trial));
    add(trial.simulated_ns > 0 ? std::llround(static_cast<double>(long_ns) * static_cast<double>(trial.real_ns) /
                                              static_cast<double>(trial.simulated_ns))
                               : long_ns,
        2 * kFresh, 1);
    if (trial.simulated_ns > 0) add(expected({trial.setup, repeat.trigger, model::TrialRole::kConfirm}), kFresh, 1);
  }
  return start_ns + sum_ns / systems + (systems > 1 ? longest_ns : 0);
}

}  // namespace csnake::soak

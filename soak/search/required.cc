#include "soak/search/required.h"

#include <algorithm>
#include <set>

#include "model/process_name.h"
#include "soak/judge/levels.h"
#include "soak/search/stalls.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::Trigger;
using Status = Required::State;

// A baseline file names a program without its folder, and shards may run in other folders.
bool IsSameButLength(const Trigger& a, const Trigger& b) {
  return a.fault == b.fault && a.event == b.event &&
         model::ShortNameOf(a.program, a.instance) == model::ShortNameOf(b.program, b.instance);
}

// An outage that was seen in real time is not gone because simulated time does not show it.
bool Answers(const Trial* trial, const TrialPlan& scenario) {
  return trial == nullptr || trial->clock == model::Clock::kReal || scenario.clock == model::Clock::kSimulated ||
         trial->outcome != Outcome::kRecovered;
}

// A scenario asks whether an outage is there, so any length after which the system stayed down answers it.
Required Look(const TrialPlan& plan, bool is_scenario, const Table& table) {
  Required one{.plan = plan, .is_scenario = is_scenario};
  for (const Trial* trial : table.InAnyProcess(plan.setup.condition, plan.trigger)) {
    if (trial->role == model::TrialRole::kKnockOut || !IsSameButLength(trial->trigger, plan.trigger)) continue;
    const bool same = trial->role == plan.role && trial->trigger.length_ns == plan.trigger.length_ns;
    if (!same && !(is_scenario && model::Repeats(trial->role) && trial->outcome == Outcome::kStayed)) continue;
    if (is_scenario && !Answers(trial, plan)) {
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
  first.insert(first.end(), demands.stalls.begin(), demands.stalls.end());
  std::vector<Required> required;
  const auto add = [&](const TrialPlan& plan, bool is_scenario) {
    const auto same = std::ranges::find(required, plan, &Required::plan);
    if (same == required.end() || (is_scenario && !Answers(same->trial, plan)))
      required.push_back(Look(plan, is_scenario, table));
  };
  for (const Trigger& trigger : first) add({setup, trigger}, false);
  for (const Required& one : std::vector(required))
    if (one.state == Status::kDone && one.trial->outcome == Outcome::kRecovered && one.plan.trigger.length_ns > 0)
      if (const int64_t length_ns = OutlastingAll(NotFired(*one.trial), one.trial->clock); length_ns > 0)
        add({setup, WithLength(one.plan.trigger, length_ns)}, false);
  for (const TrialPlan& plan : demands.scenarios)
    if (AsConfigured(plan.setup) == setup && IsChosen(SubjectOf(plan), share)) add(plan, true);
  return required;
}

TrialPlan PlanToTryAgain(const model::SoakSetup& setup, const Trigger& trigger) {
  return {.setup = setup,
          .trigger = trigger,
          .clock = trigger.length_ns > kPatientNs ? model::Clock::kSimulated : model::Clock::kReal};
}

size_t BeyondReach(std::span<const Required> required) {
  std::set<model::Fault> beyond;
  for (const Required& one : required)
    if (one.state == Status::kDone && one.trial->outcome == Outcome::kRecovered && one.plan.setup.condition.IsNone())
      for (const model::Margin& margin : NotFired(*one.trial))
        if (Outlasting(margin.fires_after_ns) > PatientNs(one.trial->clock)) beyond.insert(margin.fault);
  return beyond.size();
}

int64_t ExpectedNs(const TrialPlan& plan) {
  if (plan.role == model::TrialRole::kControl || model::Repeats(plan.role))
    return (1 + kFullWatchTriggers) * LengthNs(plan);
  const int64_t triggers = plan.setup.condition.IsNone() ? kSweepWatchTriggers : kStrainedWatchTriggers;
  return LengthNs(plan) + 2 * std::max(kSweepWatchNs, triggers * LengthNs(plan));  // A settled state takes two watches.
}

bool IsLongInRealTime(const TrialPlan& plan) {
  return plan.clock == model::Clock::kReal && LengthNs(plan) > kPatientNs;
}

int64_t EnoughNs(std::span<const Required> required, std::span<const Trial> unconfirmed, int64_t start_ns,
                 int systems) {
  int64_t sum_ns = 0, longest_ns = 0;
  const auto add = [&](int64_t each_ns, int trials, int in_a_row) {
    sum_ns += trials * (start_ns + each_ns);
    longest_ns = std::max(longest_ns, in_a_row * (start_ns + each_ns));
  };
  for (const Required& one : required)
    add(one.state == Status::kDone ? TookNs(*one.trial) : ExpectedNs(one.plan), 1, 1);
  // Nobody knows yet whether an open stall calls for a longer one. The set gets room for one of them on each system.
  if (std::ranges::count(required, Status::kOpen, &Required::state) > 0)
    add(ExpectedNs({{}, {.length_ns = kPatientNs}}), systems, 1);
  // The first fresh system goes alone, and a short trigger is doubled.
  for (const Trial& trial : unconfirmed) {
    const int64_t length_ns = std::max(LengthNs(model::PlanOf(trial)), 2 * kStallNs[1]);
    add(length_ns + std::max(kFullWatchNs, kFullWatchTriggers * length_ns), 2 * kFresh, 2);
  }
  return start_ns + sum_ns / systems + (systems > 1 ? longest_ns : 0);
}

}  // namespace csnake::soak

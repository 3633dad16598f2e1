#include "soak/stages.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "soak/levels.h"
#include "soak/outages.h"
#include "soak/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Trial;
using model::TrialRole;
using model::Trigger;

// Without their length.
std::set<Trigger> Unreached(const Trials& trials) {
  std::set<Trigger> unreached;
  for (const Trial* trial : trials)
    if (trial->role == TrialRole::kSweep && trial->outcome == model::Outcome::kNotMade && !trial->is_void)
      unreached.insert(WithLength(trial->trigger, 0));
  return unreached;
}

// The loops of findings in their busiest process; then, for each role, the busiest loop that fewest other roles run.
// A stall in code that clients share would stop them too, and so take the load away.
std::vector<const Reached*> OneForEachRole(const std::vector<const Reached*>& loops, const SweepOptions& options) {
  std::vector<const Reached*> chosen;
  std::set<size_t> roles;
  for (const model::Fault& fault : options.first) {
    const auto loop = std::ranges::find_if(loops, [&](const Reached* one) { return one->trigger.fault == fault; });
    if (loop == loops.end() || std::ranges::any_of(chosen, [&](auto* one) { return one->roles == (*loop)->roles; }))
      continue;
    chosen.push_back(*loop);
    if ((*loop)->roles.size() == 1) roles.insert(*(*loop)->roles.begin());
  }
  std::vector<const Reached*> narrowest = loops;
  std::ranges::stable_sort(narrowest, {}, [](const Reached* loop) { return loop->roles.size(); });
  for (const Reached* loop : narrowest) {
    if (std::ranges::includes(roles, loop->roles) || std::ranges::count(chosen, loop) > 0) continue;
    chosen.push_back(loop);
    roles.insert(loop->roles.begin(), loop->roles.end());
  }
  return chosen;
}

// Counts differ from survey to survey. A loop that has been tried stands for its role also in the next call, unless the
// load did not reach it.
std::vector<const Reached*> LoopsOf(const Subject& subject, const Trials& trials, const SweepOptions& options) {
  std::map<Trigger, int64_t> first_ns;
  for (const Trial* trial : trials)
    if (trial->trigger.length_ns == kStallNs.front())
      first_ns.try_emplace(WithLength(trial->trigger, 0), trial->made_ns);
  const std::set<Trigger> unreached = Unreached(trials);
  std::vector<const Reached*> loops;
  for (const Reached& reached : subject.survey.reached)
    if (!reached.roles.empty() && !unreached.contains(reached.trigger) && IsChosen(reached.trigger, options))
      loops.push_back(&reached);
  std::ranges::stable_sort(loops, {}, [&](const Reached* loop) {
    const auto tried = first_ns.find(loop->trigger);
    return tried == first_ns.end() ? INT64_MAX : tried->second;
  });
  return loops;
}

// The first stall shows the time-outs that wait for it. A longer stall is not always worse: it may end in a clean restart
// where a short one tips the system over.
std::vector<int64_t> OtherLengths(const Trigger& trigger, const Trials& trials) {
  const auto first = std::ranges::find_if(
      trials, [&](const Trial* trial) { return trial->role == TrialRole::kSweep && trial->trigger == trigger; });
  if (first == trials.end() || trigger.length_ns == 0) return {};
  std::vector<model::Margin> near = NotFired(**first);
  std::erase_if(near, [&](const model::Margin& margin) {
    return Outlasting(margin.fires_after_ns) > PatientNs((*first)->clock);
  });
  std::vector<int64_t> lengths = LengthsFor(near);
  std::ranges::copy(ShorterLengths(**first, false), std::back_inserter(lengths));
  return lengths;
}

// Every trigger of the sweep, made or not.
std::vector<Wanted> Sweep(const Subject& subject, const Trials& trials, const SweepOptions& options) {
  std::vector<Wanted> sweep;
  const auto add = [&](Stage stage, const Trigger& trigger, int64_t length_ns) {
    sweep.push_back({stage, {subject.setup, WithLength(trigger, length_ns)}});
  };
  const std::vector<const Reached*> loops = LoopsOf(subject, trials, options);
  const std::vector<const Reached*> each_role = OneForEachRole(loops, options);
  std::vector<Trigger> first;
  for (const config::SoakEvent& event : subject.events)
    if (IsChosen({.event = event.name}, options)) first.push_back(FirstTrigger(event));
  for (const Reached* loop : each_role) first.push_back(WithLength(loop->trigger, kStallNs.front()));
  for (const Trigger& trigger : first) add(Stage::kEachRole, trigger, trigger.length_ns);
  for (const Trigger& trigger : first)
    for (const int64_t length_ns : OtherLengths(trigger, trials)) add(Stage::kShorter, trigger, length_ns);
  for (const Reached& error : subject.survey.reached)
    if (error.roles.empty() && IsChosen(error.trigger, options))
      add(error.trigger.IsFromOutside() ? Stage::kTheRest : Stage::kForcedError, error.trigger, kStallNs.back());
  for (const Reached* loop : loops)
    if (std::ranges::count(each_role, loop) == 0) add(Stage::kTheRest, loop->trigger, kStallNs.front());
  return sweep;
}

// Triggers, without their length, of which another length would tell nothing new.
std::set<Trigger> Settled(const std::vector<Outage>& outages, const Trials& trials) {
  std::set<Trigger> settled = Unreached(trials);
  for (const Outage& outage : outages) {
    if (outage.state != State::kConfirmed && outage.state != State::kUnconfirmed) continue;
    settled.insert(WithLength(outage.trigger, 0));
    for (const Trial* other : outage.others) settled.insert(WithLength(other->trigger, 0));
  }
  return settled;
}

Stage StageOf(const Outage& outage, const model::TrialPlan& plan) {
  if (plan.role == TrialRole::kKnockOut) return Stage::kKnockOut;
  if (plan.role == TrialRole::kBisect) return Stage::kBisect;
  return outage.state == State::kDamage ? Stage::kDamage : Stage::kConfirm;
}

std::vector<Wanted> Untriggered(const model::SoakSetup& setup, const Trials& trials, int number) {
  const model::TrialPlan plan{setup, {.length_ns = kStallNs.back()}};
  const auto made = std::ranges::count_if(
      trials, [&](const Trial* trial) { return trial->role == plan.role && trial->trigger.IsNothing(); });
  std::vector<model::TrialPlan> plans;
  AddPlans(plan, number - static_cast<int>(made), trials, plans);
  std::vector<Wanted> wanted;
  wanted.reserve(plans.size());
  for (model::TrialPlan& one : plans) wanted.push_back({Stage::kEachRole, std::move(one)});
  return wanted;
}

}  // namespace

bool IsChosen(const Trigger& trigger, const SweepOptions& options) {
  const bool all = !options.only;
  if (!trigger.fault)
    return (all || options.events.contains(trigger.event)) && options.shard.Takes(model::Hash(trigger.event));
  return (all || options.only->contains(trigger.fault->site)) && options.shard.Takes(trigger.fault->site.value);
}

Trigger SubjectOf(const model::TrialPlan& plan) {
  return plan.setup.condition.slowed ? Trigger{.fault = plan.setup.condition.slowed} : plan.trigger;
}

Trigger FirstTrigger(const config::SoakEvent& event) {
  return {.event = event.name, .length_ns = event.pause.empty() ? 0 : kStallNs.front()};
}

std::vector<Trigger> StallsOf(const Subject& subject, const Trials& trials, const SweepOptions& options) {
  const SweepOptions all{.first = options.first, .shard = options.shard};
  std::vector<Trigger> stalls;
  for (const Reached* loop : OneForEachRole(LoopsOf(subject, trials, all), all))
    stalls.push_back(WithLength(loop->trigger, kStallNs.front()));
  return stalls;
}

std::vector<Wanted> Missing(const model::Catalogue& catalogue, const Subject& subject, const Trials& trials,
                            const SweepOptions& options) {
  if (options.untriggered > 0) return Untriggered(subject.setup, trials, options.untriggered);
  if (FailsByItself(trials)) return {};
  std::vector<Wanted> wanted;
  std::set<model::TrialPlan> known;  // Two outages may ask for the same controls.
  for (const Trial* trial : trials) known.insert(model::PlanOf(*trial));
  const std::vector<Outage> outages = OutagesOf(catalogue, trials, {.stitched = options.first});
  for (const Outage& outage : outages) {
    const auto chosen = [&](const Trial* trial) { return IsChosen(trial->trigger, options); };
    if (!chosen(outage.seen.front()) && std::ranges::none_of(outage.others, chosen)) continue;
    for (const model::TrialPlan& plan : outage.missing)
      if (known.insert(plan).second) wanted.push_back({StageOf(outage, plan), plan});
  }
  const std::set<Trigger> settled = Settled(outages, trials);
  // Most triggers lead to an outage that is known already, and each of them costs a system. Other soaks come first.
  const Stage first = std::ranges::count(outages, State::kConfirmed, &Outage::state) +
                                  std::ranges::count(outages, State::kUnconfirmed, &Outage::state) >
                              0
                          ? Stage::kFurther
                          : Stage::kEachRole;
  for (Wanted& one : Sweep(subject, trials, options))
    if (!settled.contains(WithLength(one.plan.trigger, 0)) && known.insert(one.plan).second)
      wanted.push_back({std::max(one.stage, first), std::move(one.plan)});
  std::ranges::stable_sort(wanted, {}, &Wanted::stage);
  return wanted;
}

}  // namespace csnake::soak

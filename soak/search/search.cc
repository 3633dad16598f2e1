#include "soak/search/search.h"

#include <algorithm>
#include <set>

#include "model/disturb/stress.h"
#include "model/runs/activity.h"
#include "model/trials/configured.h"
#include "model/trials/held_test.h"
#include "soak/follow/shrink.h"
#include "soak/search/costs.h"
#include "soak/search/loads.h"
#include "soak/search/order.h"
#include "soak/search/recoveries.h"
#include "soak/tuning.h"

namespace csnake::soak {

using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::TrialRole;
using model::Trigger;

namespace {

// What was begun is finished, until its ablations have little hope: one outage must not take the whole budget. A mere
// failure in good health mostly comes from a background task that stress makes worse.
Priority PriorityOf(const Outage& outage) {
  const Trial& seen = outage.first();
  if (outage.condition.IsNone()) return outage.state == State::kUnconfirmed ? Priority::kConfirm : Priority::kExplain;
  if (outage.state == State::kDoubtful || outage.state == State::kDamage) return Priority::kLikely;
  if (outage.state == State::kConfirmed && !outage.search.is_hopeful) return Priority::kRest;
  if (!outage.series.stayed.empty() || SignsOf(seen) == 2) return Priority::kFirst;
  // At a higher rate simulated time gains little, so a full window would take minutes.
  if (SignsOf(seen) == 0 || (outage.condition.rate > 0 && !outage.condition.slowed)) return Priority::kLast;
  const bool is_fed = FeedsSlowedLoop(seen) || model::IsActivity(outage.condition.slowed.value_or(model::Fault()));
  return is_fed ? Priority::kNext : Priority::kRest;
}

// The loops and devices that have led to an outage, and so need no second one.
std::set<std::optional<model::Fault>> SlowedInOutages(std::span<const Distinct> groups) {
  std::set<std::optional<model::Fault>> slowed;
  for (const Distinct& group : groups) {
    const Outage& outage = *group.outage;
    if (!IsLive(outage) || ResistsAblations(outage) || outage.is_note || NeedsInjectedError(outage) ||
        (outage.series.stayed.empty() && (!outage.condition.slowed || SignsOf(outage.first()) < 2)))
      continue;
    slowed.insert(outage.condition.slowed);
    if (const disturb::Stress* stress = disturb::StressOf(disturb::SlowedSite(outage.condition, {})))
      slowed.insert(model::FaultOf(stress->activity, model::kAllServers));
    for (const Outage* other : group.others)
      if (FeedsSlowedLoop(other->first())) slowed.insert(other->condition.slowed);
  }
  return slowed;
}

// Whether a chosen finding has work that the healthy soak never does. Only an event's recovery may bring it.
bool AwaitsRecovery(const Subject& subject, const SweepOptions& options) {
  return std::ranges::any_of(options.first, [&](const model::Fault& fault) {
    return fault.kind == model::Kind::kDelay && IsChosen({.fault = fault}, options) &&
           std::ranges::none_of(subject.survey.reached, [&](const Reached& one) { return one.trigger.fault == fault; });
  });
}

// The search watches systems for minutes. What they do by themselves at that age must not pass for a failure. A rare chore,
// such as a periodic save, would raise a suspicion under every stress, so simulated time then adds one control of a horizon.
void WantControlsOfAge(const Searched& soak, std::vector<Wanted>& wanted) {
  const Trials& made = soak.table.Controls({});
  const auto want = [&](int64_t length_ns, int number) {
    number -= static_cast<int>(
        std::ranges::count_if(made, [&](const Trial* one) { return one->trigger.length_ns >= length_ns; }));
    std::vector<TrialPlan> controls;
    AddPlans({soak.subject.setup, {.length_ns = length_ns}, TrialRole::kControl}, number, made, controls);
    for (const TrialPlan& control : controls) wanted.push_back(soak.Explore(control, Priority::kNext));
  };
  want(kPatientNs / 2, kFewFresh);
  const auto has_chore = [](const auto& row) {
    return !row.first.first.IsNone() && row.first.second.IsNothing() &&
           std::ranges::count(row.second, Outcome::kSuspected, &Trial::outcome) > 0;
  };
  if (soak.clock() == model::Clock::kSimulated && std::ranges::any_of(soak.table.rows(), has_chore))
    want(ControlLasting(kHorizonNs), 1);
}

}  // namespace

SoakSearch::SoakSearch(Subject subject, const SweepOptions& options)
    : subject_(std::move(subject)),
      options_(options),
      table_(subject_.setup),
      demands_{.events = subject_.events, .shard = options.shard, .longest_timeout_ns = subject_.longest_timeout_ns} {
  table_.allowance = subject_.allowance();
}

void SoakSearch::Add(const Trial* trial) {
  table_.Add(trial);
  outages_.Add(*trial);
  if (!model::IsAsConfigured(*trial) || trial->trigger.IsNothing()) return;
  // Another loop stands in for one that the load did not reach.
  if (trial->outcome == Outcome::kNotMade)
    ChooseFirstLoops();
  else
    has_swept_ = has_swept_ || IsChosen(trial->trigger, options_);
}

void SoakSearch::Remove(const Trial* trial) {
  table_.Remove(trial);
  outages_.Forget();
}

void SoakSearch::Surveyed(Survey survey) {
  subject_.survey = std::move(survey);
  if (options_.aims_at_finding && AwaitsRecovery(subject_, options_)) {
    for (const config::SoakEvent& event : subject_.events) options_.events.insert(event.name);
    if (Searches())
      for (const config::SoakEvent& event : subject_.searched_events) options_.events.insert(event.name);
  }
  outages_.Forget();
  ChooseFirstLoops();
}

void SoakSearch::ChooseFirstLoops() {
  first_ = FirstLoops(subject_, table_, options_);
  demands_.stalls = BlindPauses(subject_, {.shard = options_.shard});
  for (const Reached* loop : FirstLoops(subject_, table_, {.first = options_.first, .shard = options_.shard}))
    demands_.stalls.push_back(WithLength(loop->trigger, kStallNs.front()));
}

bool SoakSearch::Searches() const {
  return !subject_.conditions.empty() && !options_.as_configured && options_.untriggered == 0;
}

// The search for the capacity is one piece of work, which goes to one shard.
bool SoakSearch::VariesRate() const {
  return Searches() && subject_.May("rate") && subject_.rate > 0 && IsChosen({.event = "{rate}"}, options_);
}

void SoakSearch::WantUntriggered() {
  const Trials& made = table_.Controls({});
  std::vector<TrialPlan> plans;
  AddPlans({.setup = subject_.setup, .trigger = {.length_ns = kStallNs.back()}, .clock = subject_.survey.clock},
           options_.untriggered - static_cast<int>(std::ranges::count(made, TrialRole::kSweep, &Trial::role)), made,
           plans);
  for (TrialPlan& plan : plans) wanted_.push_back({std::move(plan), Priority::kFirst});
}

void SoakSearch::WantRepeats() {
  for (const TrialPlan& plan : options_.repeats) {
    const auto is_made = [&](const Trial* trial) { return model::PlanOf(*trial) == plan; };
    if (plan.setup == subject_.setup && std::ranges::none_of(table_.Row({}, plan.trigger), is_made))
      wanted_.push_back({plan, Priority::kRequired});
  }
}

void SoakSearch::WantUnexplained(const model::Catalogue& catalogue) {
  const auto is_known = [&](const std::optional<model::Fault>& fault) { return !fault || catalogue.Find(fault->site); };
  for (TrialPlan plan : options_.unexplained) {
    const model::Condition& condition = plan.setup.condition;
    if (model::AsConfigured(plan.setup) != subject_.setup || !table_.Row(condition, plan.trigger).empty() ||
        !is_known(condition.slowed) || !is_known(plan.trigger.fault) || !IsChosen(SubjectOf(plan), options_) ||
        !(condition.IsNone() || Searches()) ||
        !(plan.trigger.fault || subject_.FindEvent(plan.trigger.event) != nullptr))
      continue;
    plan.clock = subject_.survey.clock;
    wanted_.push_back({.plan = plan, .priority = Priority::kExplain, .is_conditional = true});
  }
}

bool SoakSearch::WasUnexplained(const Outage& outage) const {
  return std::ranges::any_of(options_.unexplained, [&](const TrialPlan& plan) {
    return plan.setup == table_.With(outage.condition) && SameTrigger(plan.trigger, outage.trigger);
  });
}

void SoakSearch::WantRequired(std::vector<Required> required) {
  std::ranges::stable_sort(required, {}, [&](const Required& one) {
    return std::pair(!one.is_scenario, std::ranges::find(options_.order, WithLength(one.plan.trigger, 0)));
  });
  // An outage that the project knows fails no gate, so the required set must not wait for its confirmation.
  const bool known = std::ranges::any_of(required, [](const Required& one) {
    return one.is_scenario && one.trial != nullptr && model::Persists(one.trial->outcome);
  });
  for (Wanted& one : wanted_)
    if (known && options_.required_first && one.priority == Priority::kConfirm) one.priority = Priority::kExplain;
  for (Required& one : required) {
    if (one.state != Required::State::kOpen || one.trial != nullptr || !IsChosen(SubjectOf(one.plan), options_) ||
        (options_.as_configured && !one.plan.setup.condition.IsNone()))
      continue;
    one.plan.is_required = true;
    if (!one.is_scenario) one.plan.clock = subject_.survey.clock;
    // A stall of minutes takes as long as several ladders of costs.
    const bool is_long = Searches() && one.plan.trigger.length_ns > 2 * kPatientNs;
    wanted_.push_back({one.plan, options_.required_first ? Priority::kRequired
                                 : is_long               ? Priority::kLikely
                                                         : Priority::kNext});
  }
}

// A finding under stress needs its threshold, and a finding of the soak as configured its tipping point.
void SoakSearch::WantShrunk(const Outage& outage) {
  const auto want = [&](const Scenario& next, Priority priority) {
    const TrialPlan plan{table_.With(next.condition), next.trigger, TrialRole::kBisect, {}, 0, outage.clock};
    wanted_.push_back({table_.Next(plan), priority, !next.condition.IsNone()});
  };
  if (const auto next = ShrinkLength(table_, outage.scenario()).next)
    want(*next, outage.condition.IsNone() ? Priority::kNext : Priority::kLast);
  if (!Searches()) return;
  const bool may_probe = outage.condition.slowed || VariesRate();
  if (auto probe = may_probe ? ProbeOfStress(table_, outage.scenario()) : std::nullopt) {
    probe->clock = subject_.survey.clock;
    wanted_.push_back({*probe, Priority::kLikely, true});
  } else if (const Edge edge = ShrinkStress(table_, outage.scenario()); edge.next && edge.vulnerability) {
    want(*edge.next, edge.vulnerability->rough && !ResistsAblations(outage) ? Priority::kNext : Priority::kRest);
  }
}

Sized SoakSearch::SizeOf(const Outage& outage) const {
  if (!outage.condition.slowed || outage.is_note || model::IsHeldTest(subject_.setup)) return {};
  Size today{.rate = subject_.May("rate") ? subject_.rate : 0};
  if (subject_.May("scales")) today.scales = subject_.scales;
  return CheckSize(table_, outage.scenario(), today);
}

void SoakSearch::WantFollowUps(const Distinct& one) {
  const Outage& outage = *one.outage;
  const bool as_configured = outage.condition.IsNone();
  const auto is_chosen = [&](const Outage* member) {
    return IsChosen(SubjectOf(model::PlanOf(member->first())), options_);
  };
  if ((!as_configured && !Searches()) || (!is_chosen(&outage) && std::ranges::none_of(one.others, is_chosen))) return;
  const Priority priority = std::min(PriorityOf(outage), WasUnexplained(outage) ? Priority::kExplain : Priority::kLast);
  // Errors in good health mostly come from a background task, and watching them must not hold up the search for a
  // collapse. Only the first control cannot wait, because all later trials are judged against it.
  const bool can_wait = priority == Priority::kConfirm && !HasCollapsed(outage.first()) &&
                        SignsOf(outage.first()) < 2 && Searches() && !options_.required_first &&
                        !options_.required_only;
  const int to_verdict = outage.series.stayed.empty() ? 2 * kFresh : static_cast<int>(outage.missing.size());
  for (const TrialPlan& plan : outage.missing)
    if (can_wait && plan.clock == model::Clock::kSimulated &&
        !(plan.trigger.IsNothing() && table_.Controls({}).empty()))
      wanted_.push_back({plan, Priority::kLikely});
    else
      wanted_.push_back({plan, priority, !as_configured, can_wait ? to_verdict : 1});
  if (outage.state != State::kConfirmed) return;
  for (const TrialPlan& plan : one.checks)
    if (plan.setup.condition.IsNone())
      wanted_.push_back({plan, priority});
    else if (Searches())
      wanted_.push_back({plan, as_configured ? Priority::kLast : Priority::kNext, true});
  for (const TrialPlan& plan : outage.further) wanted_.push_back({plan, Priority::kLast, !as_configured});
  // Ablations with little hope come after most exploration, and the check at a larger size must not wait for them.
  if (!outage.missing.empty() && !ResistsAblations(outage)) return;
  if (const auto larger = SizeOf(outage).next) wanted_.push_back({*larger, Priority::kNext, true});
  if (!outage.missing.empty()) return;
  WantShrunk(outage);
  if (outage.log_watch && !options_.required_first) wanted_.push_back({*outage.log_watch, Priority::kNext, true});
  if (outage.shortest_error) wanted_.push_back({*outage.shortest_error, Priority::kNext});
}

void SoakSearch::WantConditions(const Searched& soak, std::span<const Required> required) {
  std::vector<Wanted> explored;
  WantSlowRecoveries(soak, explored);
  WantCosts(soak, first_, explored);
  // More data may give work to an event that has none today.
  std::vector<Trigger> felt, for_scales;  // The first have brought a failure or more work as configured.
  for (const Required& one : required) {
    if (one.is_scenario || one.trial == nullptr || one.trial->outcome != Outcome::kRecovered) continue;
    const Trigger& trigger = one.plan.trigger;
    if (subject_.IsRare(trigger)) continue;
    if (!one.trial->rose.empty()) felt.push_back(trigger);
    if ((!one.trial->rose.empty() || !trigger.fault) && IsChosen(trigger, options_)) for_scales.push_back(trigger);
  }
  if (subject_.May("scales")) WantScales(soak, for_scales, explored);
  if (VariesRate()) WantRates(soak, felt, explored);
  if (explored.empty()) return;
  WantControlsOfAge(soak, wanted_);
  const std::set<std::optional<model::Fault>> known = SlowedInOutages(distinct_);
  for (Wanted& one : explored) {
    // Most stresses would only lead to an outage that the soak has without a cost.
    if (known.contains(std::nullopt)) one.priority = std::max(one.priority, Priority::kRest);
    if (known.contains(one.plan.role == TrialRole::kCapacity ? one.plan.trigger.fault
                                                             : one.plan.setup.condition.slowed))
      one.priority = Priority::kLast;
    wanted_.push_back(std::move(one));
  }
}

void SoakSearch::Plan(const model::Catalogue& catalogue) {
  if (sites_ != catalogue.sites.size()) {
    sites_ = catalogue.sites.size();
    outages_.Forget();
  }
  wanted_.clear();
  distinct_.clear();
  waits_ = false;
  if (options_.untriggered > 0) return WantUntriggered();
  if (!options_.repeats.empty()) return WantRepeats();
  if (FailsByItself(table_.Controls({}))) return;

  distinct_ = outages_.All(catalogue, table_, subject_.survey.clock);
  std::set<Trigger> settled;  // Another length of these would tell nothing new.
  const bool is_held = model::IsHeldTest(subject_.setup);
  for (const Distinct& one : distinct_) {
    if (is_held && one.outage->condition.IsNone()) continue;  // The test may be made to fail like that.
    const size_t before = wanted_.size();
    WantFollowUps(one);
    const Outage& outage = *one.outage;
    for (Wanted& follows : std::span(wanted_).subspan(before))
      if (follows.plan.trigger.IsNothing()) follows.plan.control_of = outage.trigger.event;
    if (!outage.condition.IsNone() || !IsLive(outage)) continue;
    settled.insert(WithLength(outage.trigger, 0));
    for (const Outage* other : one.others)
      if (other->condition.IsNone()) settled.insert(WithLength(other->trigger, 0));
  }
  // A held test serves only the plans that it was given.
  if (is_held) return WantUnexplained(catalogue);
  const std::vector<Required> required = RequiredOf(demands_, table_);
  const Searched soak{catalogue, subject_, table_, options_};
  const size_t follow_ups = wanted_.size();
  WantRequired(required);
  if (Searches()) PostponeFurtherAbsences(soak, std::span(wanted_).subspan(follow_ups));
  WantUnexplained(catalogue);

  std::vector<Wanted> stalls;
  WantStalls(subject_, table_, options_, first_, stalls);
  if (Searches()) PostponeFurtherAbsences(soak, stalls);
  if (Searches() && !options_.required_first) WantLongerAbsences(soak, stalls);
  WantSearchedEvents(soak, stalls);
  for (Wanted& one : stalls) {
    if (settled.contains(WithLength(one.plan.trigger, 0))) continue;
    waits_ = waits_ || one.priority == Priority::kFirst;
    // Most triggers lead to an outage that is known already, so other soaks come first.
    if (!settled.empty()) one.priority = std::max(one.priority, Priority::kLikely);
    wanted_.push_back(std::move(one));
  }
  waits_ = waits_ || std::ranges::count(wanted_, Priority::kRequired, &Wanted::priority) > 0;
  if (Searches() && !waits_) WantConditions(soak, required);
  wanted_ = InOrder(table_, std::move(wanted_));
  left_out_ = std::erase_if(wanted_, [&](const Wanted& one) {
    return options_.required_only && !one.plan.is_required && !one.is_conditional && one.priority > Priority::kExplain;
  });
}

}  // namespace csnake::soak

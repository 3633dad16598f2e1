#include "soak/search/search.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "disturb/stress.h"
#include "model/activity.h"
#include "model/configured.h"
#include "soak/follow/shrink.h"
#include "soak/search/loads.h"
#include "soak/search/recoveries.h"
#include "soak/tuning.h"

namespace csnake::soak {

using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::TrialRole;
using model::Trigger;

namespace {

// What was begun is finished. A mere failure in good health mostly comes from a background task that stress makes worse.
// Each attempt that has brought no new line lowers the promise, so that one outage cannot take the whole budget.
double PromiseOf(const Distinct& one) {
  const Outage& outage = *one.outage;
  const Trial& seen = *outage.seen.front();
  const bool is_begun = !outage.series.stayed.empty();
  // At a higher rate simulated time gains little, so its long watch would take minutes.
  if (!is_begun && outage.condition.rate > 0 && !outage.condition.slowed && SignsOf(seen) < 2)
    return kUnlikely * kUnlikely;
  const double signs = is_begun ? kAtOnce : std::array{kUnlikely, kLikely * kLeap, kAtOnce}.at(SignsOf(seen));
  if (outage.condition.IsNone() || (is_begun && outage.search.is_hopeful)) return signs;
  const int in_vain = outage.search.is_hopeful ? 0 : outage.search.trials;
  const bool is_fed = FeedsSlowedLoop(seen) || model::IsActivity(outage.condition.slowed.value_or(model::Fault()));
  if (is_fed && in_vain == 0) return signs;
  const double left = 1 / std::pow(1 + in_vain, 2);
  if (!is_fed) return left * kUnlikely * (HasLostHealth(seen) ? 1 : kUnlikely);
  return left * (signs >= kAtOnce ? kLikely : 1);
}

// Whether a chosen finding has work that the healthy soak never does. Only an event's recovery may bring it.
bool AwaitsRecovery(const Subject& subject, const SweepOptions& options) {
  return std::ranges::any_of(options.first, [&](const model::Fault& fault) {
    return fault.kind == model::Kind::kDelay && IsChosen({.fault = fault}, options) &&
           std::ranges::none_of(subject.survey.reached, [&](const Reached& one) { return one.trigger.fault == fault; });
  });
}

}  // namespace

SoakSearch::SoakSearch(Subject subject, const SweepOptions& options)
    : subject_(std::move(subject)),
      options_(options),
      table_(subject_.setup),
      outages_(options.first),
      demands_{.events = subject_.events, .shard = options.shard, .longest_timeout_ns = subject_.longest_timeout_ns} {
  table_.allowance = subject_.allowance();
}

void SoakSearch::Add(const Trial* trial) {
  table_.Add(trial);
  outages_.Add(table_, *trial);
  costs_.Add(*trial);
  if (!model::IsAsConfigured(*trial) || trial->trigger.IsNothing()) return;
  const auto is_its = [&](const Reached* loop) { return SameTrigger(loop->trigger, trial->trigger); };
  if (std::ranges::any_of(first_, is_its)) costs_.Forget();
  // Another loop stands in for one that the load did not reach.
  if (trial->outcome == Outcome::kNotMade)
    ChooseFirstLoops();
  else
    has_swept_ = has_swept_ || IsChosen(trial->trigger, options_);
}

void SoakSearch::Surveyed(Survey survey) {
  subject_.survey = std::move(survey);
  if (options_.aims_at_finding && AwaitsRecovery(subject_, options_)) {
    for (const config::SoakEvent& event : subject_.events) options_.events.insert(event.name);
    if (Searches())
      for (const config::SoakEvent& event : subject_.unasked_events) options_.events.insert(event.name);
  }
  outages_.Forget();
  ChooseFirstLoops();
}

void SoakSearch::ChooseFirstLoops() {
  costs_.Forget();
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
  for (TrialPlan& plan : plans) wanted_.push_back({std::move(plan), kAtOnce});
}

void SoakSearch::WantUnexplained(const model::Catalogue& catalogue) {
  const auto is_known = [&](const std::optional<model::Fault>& fault) { return !fault || catalogue.Find(fault->site); };
  for (TrialPlan plan : options_.unexplained) {
    const model::Condition& condition = plan.setup.condition;
    const auto is_in = [&](auto events) {
      return std::ranges::count(events, plan.trigger.event, &config::SoakEvent::name) > 0;
    };
    if (model::AsConfigured(plan.setup) != subject_.setup || !table_.Row(condition, plan.trigger).empty() ||
        !is_known(condition.slowed) || !is_known(plan.trigger.fault) || !IsChosen(SubjectOf(plan), options_) ||
        !(condition.IsNone() || Searches()) ||
        !(plan.trigger.fault || is_in(subject_.events) || is_in(subject_.unasked_events)))
      continue;
    plan.clock = subject_.survey.clock;
    wanted_.push_back({.plan = plan, .promise = kAtOnce, .urgency = Urgency::kExplain, .is_conditional = true});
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
    if (known && options_.required_first && one.urgency == Urgency::kConfirm) one.urgency = Urgency::kExplain;
  for (Required& one : required) {
    if (one.state != Required::State::kOpen || one.trial != nullptr || !IsChosen(SubjectOf(one.plan), options_) ||
        (options_.as_configured && !one.plan.setup.condition.IsNone()))
      continue;
    one.plan.is_required = true;
    if (!one.is_scenario) one.plan.clock = subject_.survey.clock;
    const Urgency urgency = options_.required_first ? Urgency::kRequired : Urgency::kByScore;
    wanted_.push_back({.plan = one.plan,
                       .promise = PromiseOfStall(one.plan.trigger.length_ns, Searches()),
                       .urgency = urgency,
                       .is_required = true});
  }
}

void SoakSearch::WantShrunk(const Outage& outage) {
  const bool as_configured = outage.condition.IsNone();
  const auto want = [&](const Scenario& next, double promise) {
    wanted_.push_back(
        {.plan = table_.Next({table_.With(next.condition), next.trigger, TrialRole::kBisect, {}, 0, outage.clock}),
         .promise = promise,
         .is_conditional = !next.condition.IsNone()});
  };
  if (const auto next = ShrinkLength(table_, outage.scenario()).next)
    want(*next, as_configured ? kLikely : kUnlikely * kUnlikely);
  for (const TrialPlan& plan : outage.explaining)
    wanted_.push_back({.plan = plan, .promise = as_configured ? kLikely : 1, .is_conditional = !as_configured});
  if (!Searches()) return;
  const bool may_probe = outage.condition.slowed || VariesRate();
  if (auto probe = may_probe ? StressAxis(table_, outage.scenario())->Probe() : std::nullopt) {
    probe->clock = subject_.survey.clock;
    wanted_.push_back({.plan = *probe, .promise = 1, .is_conditional = true});
  } else if (const Edge edge = ShrinkStress(table_, outage.scenario()); edge.next && edge.vulnerability) {
    want(*edge.next, !edge.vulnerability->rough ? kUnlikely : ResistsKnockOuts(outage) ? kLetDown : kLikely * kLikely);
  }
}

void SoakSearch::WantFollowUps(const Distinct& one) {
  const Outage& outage = *one.outage;
  const Trial& seen = *outage.seen.front();
  const bool as_configured = outage.condition.IsNone();
  const auto is_chosen = [&](const Trial* trial) { return IsChosen(SubjectOf(model::PlanOf(*trial)), options_); };
  if ((!as_configured && !Searches()) || (!is_chosen(&seen) && std::ranges::none_of(one.others, is_chosen))) return;
  if (seen.unasked && !MayTryUnasked(subject_, options_, seen.trigger)) return;
  const double promise = PromiseOf(one);
  const Urgency urgency = !as_configured || seen.unasked        ? Urgency::kByScore
                          : outage.state == State::kUnconfirmed ? Urgency::kConfirm
                                                                : Urgency::kExplain;
  // Errors in good health mostly come from a background task, and watching them must not hold up the search for a collapse.
  const bool can_wait = urgency == Urgency::kConfirm && SignsOf(seen) < 2 && Searches() && !options_.required_first &&
                        !options_.required_only;
  const int to_verdict = outage.series.stayed.empty() ? 2 * kFresh : static_cast<int>(outage.missing.size());
  for (const TrialPlan& plan : outage.missing)
    // All later trials are judged against the first control.
    if (can_wait && plan.clock == model::Clock::kSimulated &&
        !(plan.trigger.IsNothing() && table_.Controls({}).empty()))
      wanted_.push_back({plan, kMoved});
    else
      wanted_.push_back({.plan = plan,
                         .promise = promise,
                         .urgency = urgency,
                         .is_conditional = !as_configured,
                         .trials = can_wait ? to_verdict : 1});
  if (outage.state != State::kConfirmed) return;
  for (const TrialPlan& plan : one.checks)
    if (plan.setup.condition.IsNone())
      wanted_.push_back({plan, promise, urgency});
    else if (Searches())
      wanted_.push_back(
          {.plan = plan, .promise = as_configured ? kUnlikely * kUnlikely : kMoved, .is_conditional = true});
  for (const TrialPlan& plan : outage.further)
    wanted_.push_back({.plan = plan, .promise = kUnlikely * kUnlikely, .is_conditional = !as_configured});
  if (outage.missing.empty()) WantShrunk(outage);
}

void SoakSearch::WantConditions(const model::Catalogue& catalogue, std::span<const Required> required) {
  const size_t before = wanted_.size();
  WantSlowRecoveries(catalogue, subject_, table_, options_, wanted_);
  costs_.Want(catalogue, subject_, table_, options_, first_, wanted_);
  // More data may give work to an event that has none today.
  std::vector<Trigger> felt, for_scales;  // The first have brought a failure or more work as configured.
  for (const Required& one : required) {
    if (one.is_scenario || one.trial == nullptr || one.trial->outcome != Outcome::kRecovered) continue;
    const Trigger& trigger = one.plan.trigger;
    if (!one.trial->rose.empty()) felt.push_back(trigger);
    if ((!one.trial->rose.empty() || !trigger.fault) && IsChosen(trigger, options_)) for_scales.push_back(trigger);
  }
  if (VariesRate()) WantRates(subject_, table_, felt, wanted_);
  if (subject_.May("scales")) WantScales(subject_, table_, for_scales, wanted_);
  // A loop that has an outage needs no second one. At another rate, one that has only repeated it may have its own.
  std::map<std::optional<model::Fault>, std::set<int64_t>> settled;
  for (const Distinct& one : distinct_) {
    const Outage& outage = *one.outage;
    if (!IsLive(outage) || ResistsKnockOuts(outage) || outage.is_note || NeedsInjectedError(outage) ||
        (outage.series.stayed.empty() && (!outage.condition.slowed || SignsOf(*outage.seen.front()) < 2)))
      continue;
    settled[outage.condition.slowed].insert(outage.condition.rate);
    if (const disturb::Stress* stress = disturb::StressOf(disturb::SlowedSite(outage.condition, {})))
      settled[model::FaultOf(stress->activity, model::kAllServers)].insert(outage.condition.rate);
    for (const Trial* other : one.others)
      if (FeedsSlowedLoop(*other)) settled[other->setup.condition.slowed].insert(other->setup.condition.rate);
  }
  for (Wanted& one : std::span(wanted_).subspan(before)) {
    const model::Condition& condition = one.plan.setup.condition;
    const auto known = settled.find(one.plan.role == TrialRole::kCapacity ? one.plan.trigger.fault : condition.slowed);
    if (known != settled.end())
      one.promise *= known->second.contains(condition.rate) ? kUnlikely * kUnlikely : kUnlikely;
    // Most conditions would only lead to an outage that the soak has without a cost.
    if (settled.contains(std::nullopt)) one.promise *= kUnlikely * kUnlikely;
  }
  // The search watches systems for minutes. What they do by themselves at that age must not pass for a failure.
  const Trigger wait{.length_ns = kPatientNs / 2};
  const auto waits = std::ranges::count_if(table_.Controls({}),
                                           [&](const Trial* one) { return one->trigger.length_ns >= wait.length_ns; });
  std::vector<TrialPlan> plans;
  AddPlans({subject_.setup, wait, TrialRole::kControl, {}, 0, subject_.survey.clock},
           wanted_.size() > before ? kFewFresh - static_cast<int>(waits) : 0, table_.Controls({}), plans);
  for (TrialPlan& plan : plans)
    wanted_.push_back({.plan = std::move(plan), .promise = kLikely * kLikely, .is_conditional = true});
}

void SoakSearch::Plan(const model::Catalogue& catalogue) {
  if (sites_ != catalogue.sites.size()) {
    sites_ = catalogue.sites.size();
    outages_.Forget();
    costs_.Forget();
  }
  wanted_.clear();
  distinct_.clear();
  waits_ = false;
  if (options_.untriggered > 0) return WantUntriggered();
  if (FailsByItself(table_.Controls({}))) return;

  distinct_ = outages_.All(catalogue, table_, subject_.survey.clock);
  std::set<Trigger> settled;  // Another length of these would tell nothing new.
  for (const Distinct& one : distinct_) {
    const size_t before = wanted_.size();
    WantFollowUps(one);
    const Outage& outage = *one.outage;
    for (Wanted& follows : std::span(wanted_).subspan(before)) {
      if (WasUnexplained(outage) && std::ranges::count(outage.missing, follows.plan) > 0)
        follows.urgency = std::min(follows.urgency, Urgency::kExplain);
      follows.is_conditional |= outage.seen.front()->unasked;
      if (follows.plan.trigger.IsNothing()) follows.plan.control_of = outage.trigger.event;
    }
    if (!outage.condition.IsNone() || !IsLive(outage)) continue;
    settled.insert(WithLength(outage.trigger, 0));
    for (const Trial* other : one.others)
      if (other->setup.condition.IsNone()) settled.insert(WithLength(other->trigger, 0));
  }
  const std::vector<Required> required = RequiredOf(demands_, table_);
  WantRequired(required);
  WantUnexplained(catalogue);

  std::vector<Wanted> stalls;
  WantStalls(subject_, table_, options_, first_, stalls);
  WantUnaskedEvents(subject_, table_, options_, stalls);
  for (Wanted& one : stalls) {
    if (settled.contains(WithLength(one.plan.trigger, 0))) continue;
    waits_ = waits_ || one.promise == kAtOnce;
    // Most triggers lead to an outage that is known already, so other soaks come first.
    if (!settled.empty()) one.promise = std::min(one.promise, 1.0);
    wanted_.push_back(std::move(one));
  }
  waits_ = waits_ || std::ranges::count(wanted_, Urgency::kRequired, &Wanted::urgency) > 0;
  if (Searches() && !waits_) WantConditions(catalogue, required);

  // Of two wishes for one trial the first stays, with the higher promise.
  std::map<TrialPlan, size_t> places;
  std::vector<Wanted> once;
  for (Wanted& one : wanted_)
    if (const auto [at, is_new] = places.try_emplace(one.plan, once.size()); is_new) {
      once.push_back(std::move(one));
    } else {
      once[at->second].promise = std::max(once[at->second].promise, one.promise);
      once[at->second].is_required |= one.is_required;
      once[at->second].plan.is_required |= one.plan.is_required;
    }
  wanted_ = std::move(once);
  left_out_ = std::erase_if(wanted_, [&](const Wanted& one) {
    return options_.required_only && !one.is_required && !one.is_conditional && one.urgency == Urgency::kByScore;
  });
}

}  // namespace csnake::soak

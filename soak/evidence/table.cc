#include "soak/evidence/table.h"

#include <algorithm>
#include <iterator>

namespace csnake::soak {
namespace {

using model::Condition;
using model::Trial;
using model::Trigger;

template <typename Map>
const typename Map::mapped_type& AtOrEmpty(const Map& map, const typename Map::key_type& key) {
  static const typename Map::mapped_type kEmpty;
  const auto found = map.find(key);
  return found == map.end() ? kEmpty : found->second;
}

}  // namespace

Table::Table(const model::SoakSetup& configured, std::span<const Trial> trials) : setup_(AsConfigured(configured)) {
  for (const Trial& trial : trials)
    if (AsConfigured(trial.setup) == setup_) Add(&trial);
}

model::SoakSetup Table::With(const Condition& condition) const {
  model::SoakSetup setup = setup_;
  setup.condition = condition;
  return setup;
}

void Table::Add(const Trial* trial) {
  if (trial->role == model::TrialRole::kLarger) return larger_.push_back(trial);
  const Condition& condition = trial->setup.condition;
  Trials& row = (model::IsProbe(trial->role) ? probes_ : rows_)[{condition, WithLength(trial->trigger, 0)}];
  row.insert(std::ranges::upper_bound(row, trial->made_ns, {}, &Trial::made_ns), trial);
  if (model::IsProbe(trial->role)) return;
  if (trial->role == model::TrialRole::kControl) ordinary_[condition] = BackgroundOf(row);
  if (trial->outcome == model::Outcome::kNotMade && trial->borne) ++unhealthy_[condition].yes;
  if (trial->outcome != model::Outcome::kNotMade && trial->role == model::TrialRole::kControl)
    ++(IsUnhealthy(*trial) ? unhealthy_[condition].yes : unhealthy_[condition].no);
}

void Table::Remove(const Trial* trial) {
  const Key key{trial->setup.condition, WithLength(trial->trigger, 0)};
  std::erase(rows_.at(key), trial);
  if (rows_.at(key).empty()) rows_.erase(key);
}

const Trials& Table::Row(const Condition& condition, const Trigger& trigger) const {
  return AtOrEmpty(rows_, {condition, WithLength(trigger, 0)});
}

Trials Table::WithControls(const Condition& condition, const Trigger& trigger) const {
  Trials both;
  std::ranges::merge(Row(condition, trigger), Controls(condition), std::back_inserter(both), {}, &Trial::made_ns,
                     &Trial::made_ns);
  return both;
}

Trials Table::InAnyProcess(const Condition& condition, const Trigger& trigger) const {
  Trials all;
  for (auto at = rows_.lower_bound({condition, {.fault = trigger.fault, .event = trigger.event}});
       at != rows_.end() && at->first.first == condition && at->first.second.fault == trigger.fault &&
       at->first.second.event == trigger.event;
       ++at)
    all.insert(all.end(), at->second.begin(), at->second.end());
  return all;
}

bool Table::IsOverloaded(const Condition& condition) const {
  Condition least = condition;
  if (condition.recovery_ns == 0) least.cost_ns = 0;
  return std::any_of(unhealthy_.lower_bound(least), unhealthy_.upper_bound(condition), [&](const auto& one) {
    return one.first.recovery_ns == condition.recovery_ns && one.first.scales == condition.scales &&
           one.second.yes > one.second.no;
  });
}

Table::Range Table::Slowing(const Condition& like) const {
  const auto at = [&](int64_t cost_ns) {
    return rows_.lower_bound(
        {{.rate = like.rate, .slowed = like.slowed, .slowed_in = like.slowed_in, .cost_ns = cost_ns}, {}});
  };
  return {at(1), at(INT64_MAX)};
}

const Trials& Table::Probes(const Condition& condition, const Trigger& ramp) const {
  return AtOrEmpty(probes_, {condition, ramp});
}

const Background& Table::Ordinary(const Condition& condition) const { return AtOrEmpty(ordinary_, condition); }

Signature Table::OutageOf(const Scenario& scenario) const {
  Trials stayed = Row(scenario.condition, scenario.trigger);
  std::erase_if(stayed, [&](const Trial* one) {
    return one->trigger != scenario.trigger || !one->knocked_out.empty() || !model::Persists(one->outcome);
  });
  return stayed.empty() ? Signature() : SignatureOf(stayed, Ordinary(scenario.condition));
}

model::TrialPlan Table::Next(const model::TrialPlan& plan) const {
  const Condition& condition = plan.setup.condition;
  const bool is_probe = model::IsProbe(plan.role);
  std::vector<model::TrialPlan> plans;
  AddPlans(plan, 1, is_probe ? Probes(condition, plan.trigger) : Row(condition, plan.trigger), plans);
  return plans.front();
}

const Trial* SweepIn(const Trials& row, int64_t length_ns) {
  const auto found = std::ranges::find_if(row, [&](const Trial* trial) {
    return trial->role == model::TrialRole::kSweep && trial->trigger.length_ns == length_ns;
  });
  return found == row.end() ? nullptr : *found;
}

}  // namespace csnake::soak

#include "soak/search/wanted.h"

#include <algorithm>

#include "config/soaks/victims.h"
#include "model/runs/activity.h"
#include "model/trials/equal_nodes.h"
#include "soak/obstacles.h"

namespace csnake::soak {

bool IsChosen(const model::Trigger& trigger, const SweepOptions& options) {
  const bool all = !options.only;
  if (!trigger.fault)
    return (all || options.events.contains(trigger.event)) && options.shard.Takes(model::Hash(trigger.event));
  return (all || options.only->contains(trigger.fault->site)) && options.shard.Takes(trigger.fault->site.value);
}

model::Trigger SubjectOf(const model::TrialPlan& plan) {
  return plan.setup.condition.slowed ? model::Trigger{.fault = plan.setup.condition.slowed} : plan.trigger;
}

Subject SubjectOf(const config::Soak& soak, model::SoakSetup setup) {
  return {std::move(setup),        soak.events,          {},          soak.conditions, soak.rate,
          soak.longest_timeout_ns, soak.searched_events, soak.scales, soak.horizon_ns, soak.double_events};
}

const config::SoakEvent* Subject::FindEvent(std::string_view name) const {
  for (const auto some : {events, searched_events, double_events})
    if (const auto event = std::ranges::find(some, name, &config::SoakEvent::name); event != some.end()) return &*event;
  return nullptr;
}

bool Subject::LacksHooks(std::string_view server) const {
  if (server == model::kAllServers)
    return std::ranges::any_of(survey.reached, [](const Reached& one) {
      return one.trigger.fault && model::ActivityOf(one.trigger.fault->site) == model::Activity::kConnect;
    });
  const model::Trigger mark{.fault = model::FaultOf(model::Activity::kConnect, server)};
  return std::ranges::count(survey.reached, mark, &Reached::trigger) > 0;
}

bool Subject::IsRare(const model::Trigger& trigger) const {
  const config::SoakEvent* const event = FindEvent(trigger.event);
  return event != nullptr && event->by_default && config::KindOf(*event).is_rare;
}

bool Subject::May(std::string_view condition) const { return std::ranges::count(conditions, condition) > 0; }

bool Searched::MaySlow(const model::Fault& device) const {
  const disturb::Stress* stress = disturb::StressOf(device.site);
  return stress != nullptr && IsChosen({.fault = device}, options) &&
         WhyNoStress(*stress, model::OwnerOf(catalogue, device.site).name, subject.conditions, subject.survey.obstacles)
             .empty();
}

bool Searched::IsOfRole(const model::Trigger& trigger) const { return InFirstNode(catalogue, trigger) == trigger; }

Wanted Searched::Explore(model::TrialPlan plan, Priority priority) const {
  plan.clock = clock();
  return {.plan = std::move(plan), .priority = priority, .is_conditional = true};
}

Trials RecoveriesAsConfigured(const Table& table) {
  Trials trials;
  for (const auto& [key, row] : table.rows())
    if (key.first.IsNone() && key.second.IsFromOutside()) trials.insert(trials.end(), row.begin(), row.end());
  std::erase_if(trials, [](const model::Trial* trial) { return trial->outcome != model::Outcome::kRecovered; });
  return trials;
}

}  // namespace csnake::soak

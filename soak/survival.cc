#include "soak/survival.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>
#include <string>
#include <utility>

#include "config/soaks/find_event.h"
#include "config/soaks/victims.h"
#include "model/runs/activity.h"
#include "model/trials/held_test.h"
#include "soak/axes/capacity.h"
#include "soak/evidence/table.h"
#include "soak/headroom_summary.h"
#include "soak/tolerance.h"
#include "soak/tuning.h"
#include "soak/untried.h"

namespace csnake::soak {
namespace {

using model::Aftermath;
using model::Outcome;
using model::Trial;

constexpr size_t kNearest = 3;

model::ScaleSurvival OfScale(const Table& table, const std::string& scale, int64_t today) {
  std::vector<std::pair<int64_t, model::Condition>> values;
  for (const int64_t value : ValuesIn(table.rows(), scale)) values.emplace_back(value, AtScale(scale, value));
  auto [tolerance, survived, failed, overloaded] = LadderOf(table, values);
  if (const int64_t probed = CapacityOf(table, scale).fails; probed > 0 && (overloaded == 0 || probed < overloaded))
    overloaded = probed;
  return {scale, today, tolerance, survived, failed, overloaded};
}

// At the soak's own rate and scales.
void AddDevice(const Table& table, const model::Fault& activity, model::ServerSurvival& server) {
  std::vector<std::pair<int64_t, model::Condition>> costs;
  for (const auto& [key, row] : table.Slowing({.slowed = activity}))
    if (key.first.scales.empty() && (costs.empty() || costs.back().second != key.first))
      costs.emplace_back(key.first.cost_ns, key.first);
  const auto [tolerance, survived_ns, failed_ns, overloaded_ns] = LadderOf(table, costs);
  if (tolerance != model::Tolerance()) server.strained.push_back({activity, tolerance, survived_ns, failed_ns});
  const Trials& ramps = table.Probes({}, {.fault = activity});
  if (ramps.empty() || ramps.back()->outcome == Outcome::kNotMade) return;
  if (const model::Borne borne = ramps.back()->borne.value_or(model::Borne()); borne.cost_ns > 0)
    server.slowest.push_back(
        {activity, borne.cost_ns, borne.bound, overloaded_ns <= borne.cost_ns ? overloaded_ns : 0});
}

model::ServerSurvival OfServer(const config::Soak& soak, const Table& table, const std::string& name) {
  model::ServerSurvival server{name};
  for (const disturb::Trigger* kind : disturb::Triggers())
    if (kind->HasVictims() && !kind->takes_stress)
      server.by_kind[kind->name] = ToleranceOf(table, {}, [&](const model::Trigger& trigger) {
        const config::SoakEvent* event = config::FindEvent(soak, trigger.event);
        return event != nullptr && event->kind == kind->name && config::SoleVictimOf(soak, *event) == name;
      });
  for (const disturb::Stress* stress : disturb::Stresses())
    AddDevice(table, model::FaultOf(stress->activity, name), server);
  return server;
}

std::vector<std::string> ServersOf(const config::Soak& soak) {
  std::vector<std::string> names;
  names.reserve(soak.servers.size());
  for (const config::Server& server : soak.servers) names.push_back(server.name);
  for (const config::SoakEvent& event : config::AllEventsOf(soak))
    if (std::string name = config::SoleVictimOf(soak, event); !name.empty() && std::ranges::count(names, name) == 0)
      names.push_back(std::move(name));
  return names;
}

void AddProgress(const config::Soak& soak, const Table& table, std::span<const Trial> trials,
                 std::span<const store::Sweep> sweeps, model::Survival& survival) {
  int64_t real_ns = 0;
  size_t voids = 0;
  for (const Trial& trial : trials) {
    ++(trial.outcome == Outcome::kNotMade ? survival.skipped : survival.made);
    survival.simulated += trial.outcome != Outcome::kNotMade && trial.clock == model::Clock::kSimulated ? 1 : 0;
    voids += trial.is_void ? 1 : 0;
    real_ns += trial.real_ns > 0 ? trial.real_ns : trial.trigger.length_ns + trial.watched_ns;
  }
  survival.events = soak.events.size();
  survival.events_tried = static_cast<size_t>(std::ranges::count_if(soak.events, [&](const config::SoakEvent& event) {
    const Trials& row = table.Row({}, {.event = event.name});
    return std::ranges::count(row, Outcome::kNotMade, &Trial::outcome) < std::ssize(row);
  }));
  int64_t start_ns = 0, systems = 1;
  for (const store::Sweep& sweep : sweeps) {
    if (sweep.setup != survival.setup) continue;
    if (sweep.left) survival.left = std::max(voids, survival.left.value_or(0) + *sweep.left);
    if (sweep.left_conditional)
      survival.left_conditional = survival.left_conditional.value_or(0) + *sweep.left_conditional;
    start_ns = std::max(start_ns, sweep.start_ns);
    systems = std::max<int64_t>(systems, sweep.systems);
  }
  const auto left = static_cast<int64_t>(survival.left.value_or(0) + survival.left_conditional.value_or(0));
  const auto fresh = std::ranges::count(trials, true, &Trial::fresh);
  survival.left_ns = (real_ns + fresh * start_ns) / std::ssize(trials) * left / systems;
}

model::EventSurvival OfEvent(const config::Soak& soak, const Table& table, const config::SoakEvent& event) {
  return {event.name, config::SoleVictimOf(soak, event).empty(),
          ToleranceOf(table, {}, [&](const model::Trigger& trigger) { return trigger.event == event.name; })};
}

// Two events of one kind and victim would share a cell, so they go by their names.
void AddResults(const config::Soak& soak, const Table& table, model::Survival& survival) {
  const std::vector<config::SoakEvent> events = config::AllEventsOf(soak);
  for (const config::SoakEvent& event : events) {
    const std::string victim = config::SoleVictimOf(soak, event);
    const auto is_alike = [&](const config::SoakEvent& other) {
      return other.kind == event.kind && config::SoleVictimOf(soak, other) == victim;
    };
    const bool has_kind = !victim.empty() && std::ranges::count_if(events, is_alike) == 1;
    const auto server = std::ranges::find(soak.servers, victim, &config::Server::name);
    for (model::EventResult& result : ResultsOf(table, {.event = event.name})) {
      result.fault = has_kind ? std::string(config::KindOf(event).noun) : event.name;
      result.victim = victim;
      result.no_failover =
          result.no_failover && !victim.empty() && victim != config::kLoad && !config::StopsAllServers(soak, event);
      result.kind = event.kind;
      result.strikes_by_name = server != soak.servers.end();
      result.has_equals = result.strikes_by_name && !server->group.empty();
      survival.results.push_back(std::move(result));
    }
  }
  for (const auto& [key, row] : table.rows())
    if (key.first.IsNone() && key.second.fault && key.second.IsFromOutside())
      std::ranges::move(ResultsOf(table, key.second), std::back_inserter(survival.stalls));
}

Seen SeenIn(std::span<const store::Sweep> sweeps, const model::SoakSetup& setup) {
  Seen seen;
  for (const store::Sweep& sweep : sweeps) {
    if (sweep.setup != setup) continue;
    seen.reached.insert(sweep.reached.begin(), sweep.reached.end());
    seen.obstacles.Add(sweep.obstacles);
  }
  return seen;
}

}  // namespace

std::vector<model::Survival> SurvivalOf(std::span<const config::Soak> soaks, std::span<const model::SoakSetup> setups,
                                        const model::Catalogue& catalogue, const View& view,
                                        std::span<const store::Sweep> sweeps) {
  std::vector<model::Survival> all;
  for (const model::SoakSetup& setup : setups) {
    std::vector<Trial> own;
    std::ranges::copy_if(view.trials, std::back_inserter(own),
                         [&](const Trial& trial) { return AsConfigured(trial.setup) == setup; });
    if (own.empty() || model::IsHeldTest(setup)) continue;
    const config::Soak& soak = *std::ranges::find(soaks, setup.name, &config::Soak::name);
    Table table(setup, own);
    table.open_suspicions = view.conclusions.suspicions.open;
    model::Survival& one = all.emplace_back(model::Survival{.setup = setup, .rate = std::llround(soak.rate)});
    for (const std::string& name : ServersOf(soak)) one.servers.push_back(OfServer(soak, table, name));
    if (auto every = OfServer(soak, table, std::string(model::kAllServers));
        !every.slowest.empty() || !every.strained.empty())
      one.servers.push_back(std::move(every));
    one.stall = ToleranceOf(table, {}, [](const model::Trigger& trigger) {
      return trigger.fault && trigger.fault->kind == model::Kind::kDelay;
    });
    for (const config::SoakEvent& event : config::AllEventsOf(soak))
      if (!config::IsSearched(soak, {.event = event.name}) || !table.Row({}, {.event = event.name}).empty())
        one.by_event.push_back(OfEvent(soak, table, event));
    AddResults(soak, table, one);
    for (const config::DeclaredLimit& limit : soak.limits) one.limits.emplace_back(limit.name, limit.reason);
    const Capacity capacity = CapacityOf(table);
    one.capacity = capacity.rate;
    one.bound = capacity.bound;
    one.is_capacity_final = !capacity.missing;
    for (const auto& [name, today] : soak.scales) one.scales.push_back(OfScale(table, name, today));
    one.nearest = SummariseHeadroom(catalogue, own, {}).nearest;
    one.nearest.resize(std::min(kNearest, one.nearest.size()));
    for (const Trial& trial : view.conclusions.slow)
      if (trial.setup == setup && trial.recovery_ns > kLeastDrainNs)
        one.slow.push_back({trial.trigger, trial.recovery_ns});
    std::ranges::stable_sort(one.slow, std::greater(), &Aftermath::lasted_ns);
    AddProgress(soak, table, own, sweeps, one);
    one.untried = NotTried(soak, SeenIn(sweeps, setup), table, one);
  }
  return all;
}

}  // namespace csnake::soak

#include "campaign/soaks/put_to_test.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <ranges>
#include <tuple>
#include <utility>
#include <vector>

#include "campaign/soaks/unmeasured_outages.h"
#include "model/trials/held_test.h"
#include "soak/evidence/trials.h"

namespace csnake::campaign {
namespace {

using model::Fault;
using model::Outcome;
using model::Survived;
using model::Trial;

// A held test has little data and load, so its recovery refutes nothing.
bool IsTest(const Trial& trial) {
  return !model::IsHeldTest(trial.setup) && !model::IsProbe(trial.role) && trial.knocked_out.empty() &&
         !trial.trigger.IsNothing() && trial.outcome != Outcome::kNotMade;
}

bool HadErrors(const Trial& trial, const std::vector<Fault>& faults) {
  return std::ranges::all_of(faults, [&](const Fault& fault) {
    return !model::IsError(fault.kind) || fault == trial.trigger.fault || std::ranges::count(trial.rose, fault) > 0;
  });
}

bool CameBack(const Trial& trial, std::span<const Trial> trials) {
  return trial.outcome == Outcome::kRecovered ||
         std::ranges::any_of(trials, [&](const Trial& other) { return soak::Overrules(other, trial); });
}

// A sweep knows only what its own trials reached, so sweeps without any tell nothing.
std::vector<Fault> Unreached(const std::vector<Fault>& faults, std::span<const Trial> trials,
                             std::span<const store::Sweep> sweeps) {
  std::vector<Fault> unreached;
  if (std::ranges::all_of(sweeps, [](const store::Sweep& sweep) { return sweep.reached.empty(); })) return unreached;
  std::ranges::copy_if(faults, std::back_inserter(unreached), [&](const Fault& fault) {
    return std::ranges::none_of(
               sweeps,
               [&](const store::Sweep& sweep) { return std::ranges::binary_search(sweep.reached, fault.site); }) &&
           std::ranges::none_of(trials, [&](const Trial& trial) {
             return IsTest(trial) && (trial.trigger.fault == fault || std::ranges::count(trial.rose, fault) > 0);
           });
  });
  return unreached;
}

// The hardest trial of each soak among those that `is_meant`. Empty when one of them did not come back.
template <typename Test>
std::vector<Survived> Hardest(std::span<const Trial> trials, const std::vector<Fault>& faults, const Test& is_meant) {
  std::map<model::SoakSetup, Survived> hardest;
  const auto hardness = [](const Survived& one) {
    return std::tuple(one.errors_occurred, one.setup.condition.cost_ns, one.trigger.length_ns);
  };
  for (const Trial& trial : trials) {
    if (!IsTest(trial) || !is_meant(trial)) continue;
    if (!CameBack(trial, trials)) return {};
    const Survived one{trial.setup, trial.trigger, HadErrors(trial, faults)};
    Survived& best = hardest.try_emplace(AsConfigured(trial.setup), one).first->second;
    if (hardness(one) > hardness(best)) best = one;
  }
  std::vector<Survived> survived;
  survived.reserve(hardest.size());
  for (auto& [setup, one] : hardest) survived.push_back(std::move(one));
  return survived;
}

std::vector<Survived> WithCost(std::span<const Trial> trials, const std::vector<Fault>& faults) {
  std::vector<Survived> all;
  for (const Fault& loop : faults) {
    if (model::IsError(loop.kind)) continue;
    const auto some = Hardest(trials, faults, [&](const Trial& trial) { return trial.setup.condition.slowed == loop; });
    if (some.empty()) return {};
    all.insert(all.end(), some.begin(), some.end());
  }
  return all;
}

// A cycle of errors alone often lies in code that only a recovery runs, where nothing can be injected into a healthy
// system. Any trigger that brings all of its errors sets it off.
bool IsTriggeredBy(const Trial& trial, const std::vector<Fault>& faults) {
  const bool has_loop = !std::ranges::all_of(faults, model::IsError, &Fault::kind);
  return trial.setup.condition.IsNone() &&
         (std::ranges::count(faults, trial.trigger.fault) > 0 || (!has_loop && HadErrors(trial, faults)));
}

bool HasCostIn(const Trial& trial, const std::vector<Fault>& faults) {
  return std::ranges::count(faults, trial.setup.condition.slowed) > 0;
}

// Its faults were triggers, and all its other faults rose.
std::vector<Survived> WithoutCost(std::span<const Trial> trials, const std::vector<Fault>& faults) {
  const auto is_its = [&](const Trial& trial) { return IsTriggeredBy(trial, faults); };
  const bool met = std::ranges::any_of(trials, [&](const Trial& trial) {
    return IsTest(trial) && is_its(trial) && std::ranges::all_of(faults, [&](const Fault& fault) {
             return fault == trial.trigger.fault || std::ranges::count(trial.rose, fault) > 0;
           });
  });
  return met ? Hardest(trials, faults, is_its) : std::vector<Survived>();
}

bool Shows(const Trial& trial, const model::Confirmation& outage) {
  if (AsConfigured(trial.setup) != AsConfigured(outage.setup)) return false;
  if (trial.setup != outage.setup) return std::ranges::count(outage.other_conditions, trial.setup.condition) > 0;
  return soak::SameTrigger(trial.trigger, outage.trigger) || std::ranges::count(outage.others, trial.trigger) > 0;
}

// Of each soak: a trial whose outage a finding has, or else the one with the lowest cost.
std::vector<model::Stayed> StayedIn(std::span<const Trial> trials, const std::vector<Fault>& faults,
                                    const std::vector<Fault>& loops, const model::Findings& findings) {
  std::map<model::SoakSetup, model::Stayed> best;
  const auto place = [](const model::Stayed& one) {
    return std::pair(one.finding.empty(), one.setup.condition.cost_ns);
  };
  for (const Trial& trial : trials) {
    const bool is_its = IsTriggeredBy(trial, faults) || HasCostIn(trial, faults) ||
                        (HasCostIn(trial, loops) && HadErrors(trial, faults));
    if (!is_its || !IsTest(trial) || trial.outcome == Outcome::kUndecided || CameBack(trial, trials)) continue;
    const auto owner = std::ranges::find_if(findings.clusters, [&](const model::Cluster& cluster) {
      return cluster.confirmation && Shows(trial, findings.confirmations[*cluster.confirmation]);
    });
    const model::Stayed one{trial.setup, trial.trigger, owner == findings.clusters.end() ? "" : owner->id};
    model::Stayed& known = best.try_emplace(AsConfigured(trial.setup), one).first->second;
    if (place(one) < place(known)) known = one;
  }
  const auto stayed = std::views::values(best);
  return {stayed.begin(), stayed.end()};
}

}  // namespace

void AddRecoveries(std::span<const Trial> trials, std::span<const store::Sweep> sweeps, model::Findings& findings) {
  for (model::Cluster& cluster : findings.clusters) {
    model::Cycle& first = findings.cycles[cluster.cycles.front()];
    const std::vector<Fault> faults = MeasuredFaults(findings, first);
    if (first.verdict != model::Verdict::kPlausible || !Unreached(faults, trials, sweeps).empty()) continue;
    if (std::ranges::any_of(trials, [&](const Trial& trial) {
          return IsTest(trial) && IsTriggeredBy(trial, faults) && !CameBack(trial, trials);
        }))
      continue;
    const bool had_cost =
        std::ranges::any_of(trials, [&](const Trial& trial) { return IsTest(trial) && HasCostIn(trial, faults); });
    cluster.survived = had_cost ? WithCost(trials, faults) : WithoutCost(trials, faults);
    if (!cluster.survived.empty()) first.verdict = model::Verdict::kRecovers;
  }
}

void AddWhyPlausible(std::span<const Trial> trials, std::span<const store::Sweep> sweeps, model::Findings& findings) {
  for (model::Cluster& cluster : findings.clusters) {
    const model::Cycle& first = findings.cycles[cluster.cycles.front()];
    if (first.verdict != model::Verdict::kPlausible) continue;
    const std::vector<Fault> faults = MeasuredFaults(findings, first);
    cluster.unreached = Unreached(faults, trials, sweeps);
    cluster.stayed = StayedIn(trials, faults, cluster.loops, findings);
  }
}

}  // namespace csnake::campaign

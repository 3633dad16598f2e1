#include "soak/search/order.h"

#include <map>

#include "model/disturb/stress.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

enum class Exploration : uint8_t { kFollowUps, kGrowth, kSlowRecoveries, kTriggers, kSlowCode, kSlowDevices, kLoads };

Exploration ExplorationOf(model::TrialRole role, const model::Condition& condition, const model::Trigger& trigger) {
  if (role != model::TrialRole::kSweep && role != model::TrialRole::kCapacity) return Exploration::kFollowUps;
  if (trigger.length_ns > kLongestStallNs || (SlowsRecovery(condition) && condition.recovery_ns > kSimulatedPatientNs))
    return Exploration::kGrowth;
  if (role == model::TrialRole::kSweep && condition.IsNone()) return Exploration::kTriggers;
  if (SlowsRecovery(condition)) return Exploration::kSlowRecoveries;
  if (!condition.slowed && (role == model::TrialRole::kSweep || !trigger.fault)) return Exploration::kLoads;
  return disturb::StressOf(disturb::SlowedSite(condition, trigger)) != nullptr ? Exploration::kSlowDevices
                                                                               : Exploration::kSlowCode;
}

}  // namespace

std::vector<Wanted> InOrder(const Table& table, std::vector<Wanted> wanted) {
  std::map<Exploration, int64_t> spent_ns;
  for (const Table::Rows* rows : {&table.rows(), &table.probes()})
    for (const auto& [key, row] : *rows)
      for (const model::Trial* trial : row)
        // The baseline stands for the start of the instance.
        spent_ns[ExplorationOf(trial->role, key.first, trial->trigger)] += kBaselineNs + trial->real_ns;
  spent_ns[Exploration::kFollowUps] = 0;  // What was begun is finished first.
  std::ranges::stable_sort(wanted, {}, [&](const Wanted& one) {
    const Exploration kind = ExplorationOf(one.plan.role, one.plan.setup.condition, one.plan.trigger);
    return std::pair(one.priority, one.priority < Priority::kLikely ? 0 : spent_ns[kind]);
  });
  std::map<model::TrialPlan, size_t> places;
  std::vector<Wanted> once;
  for (const Wanted& one : wanted) {
    const auto [place, is_new] = places.try_emplace(one.plan, once.size());
    if (is_new) once.push_back(one);
    once[place->second].plan.is_required |= one.plan.is_required;
  }
  return once;
}

std::string_view ReasonFor(const Wanted& wanted) {
  const model::TrialPlan& plan = wanted.plan;
  if (plan.is_required) return "the gate requires it";
  switch (ExplorationOf(plan.role, plan.setup.condition, plan.trigger)) {
    case Exploration::kFollowUps:
      break;
    case Exploration::kGrowth:
      return "a shorter absence or recovery only piled up more work";
    case Exploration::kTriggers:
      return wanted.priority > Priority::kLikely ? "another replica or length" : "each kind of fault on each role";
    case Exploration::kSlowRecoveries:
      return wanted.priority <= Priority::kNext ? "the hardest case of a recovery" : "another stress during a recovery";
    case Exploration::kSlowCode:
      return "slower code";
    case Exploration::kSlowDevices:
      return "a device near its capacity";
    case Exploration::kLoads:
      return "more load or data";
  }
  if (plan.role == model::TrialRole::kForce) return "it shows which work a timeout or limit brings";
  return plan.trigger.IsNothing() ? "other trials are compared with it" : "it follows up an outage";
}

}  // namespace csnake::soak

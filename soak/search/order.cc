#include "soak/search/order.h"

#include <map>

#include "disturb/stress.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

enum class Exploration : uint8_t { kFollowUps, kSlowRecoveries, kTriggers, kSlowCode, kSlowDevices, kLoads };

Exploration ExplorationOf(model::TrialRole role, const model::Condition& condition, const model::Trigger& trigger) {
  if (role != model::TrialRole::kSweep && role != model::TrialRole::kCapacity) return Exploration::kFollowUps;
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
        spent_ns[ExplorationOf(trial->role, key.first, key.second)] += kBaselineNs + trial->real_ns;  // With its start.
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

}  // namespace csnake::soak

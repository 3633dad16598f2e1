#include "soak/axes/climb.h"

#include <algorithm>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

// Under a cost, failures in good health are no edge unless the slowed loop falls behind: soft time-outs fire far below it.
bool IsBeyondEdge(const model::Trial& trial) {
  return model::Persists(trial.outcome) &&
         (HasLostHealth(trial) || !trial.setup.condition.slowed || kCatchesUp * ShareOfItsWork(trial).value_or(1) < 1);
}

}  // namespace

std::optional<Rung> Climb(const Table& table, const Axis& axis, int64_t capacity,
                          const std::function<std::vector<int64_t>(double)>& rungs_of) {
  const auto& [condition, trigger] = axis.top;
  auto borne = static_cast<double>(capacity);
  int64_t holds = condition.slowed ? capacity / kDeepest : axis.today, fails = INT64_MAX;
  int survived = 0;
  for (const auto& [key, row] : condition.slowed ? table.Slowing(condition) : Table::Range(table.rows())) {
    const int64_t level = axis.LevelOf({key.first}).value_or(0);
    if (level == 0 || key.first.IsNone() || level > fails) continue;
    const auto fail = [&](double share) {
      fails = level;
      borne = std::min(borne, std::clamp(share, 1 / kLeap, kStrain) * static_cast<double>(level));
    };
    if (table.IsOverloaded(key.first)) fail(1);
    for (const model::Trial* trial : level < fails ? row : Trials()) {
      if (trial->role != model::TrialRole::kSweep) continue;
      const bool is_own = key.second.fault == trigger.fault && key.second.event == trigger.event &&
                          trial->trigger.length_ns == trigger.length_ns;
      const bool has_healed = HasHealed(*trial, row, table.Ordinary(key.first));
      if (has_healed || !IsBeyondEdge(*trial)) {
        if (is_own && !has_healed && table.Shows({}, *trial) > Match::kGone) return std::nullopt;
        if (is_own) holds = std::max(holds, level), ++survived;
      } else if (is_own && !ShareOfItsWork(*trial) && (MayWork(*trial) || !condition.slowed)) {
        return std::nullopt;
      } else if (condition.slowed) {
        // The loop has fallen behind, or another trigger has an outage here. In both cases a lower cost tells more.
        fail(ShareOfItsWork(*trial).value_or(1));
      }
    }
  }
  for (const int64_t level : rungs_of(borne))
    if (level > holds && level < fails &&
        SweepIn(table.Row(axis.At(level).condition, trigger), trigger.length_ns) == nullptr)
      return Rung{{table.With(axis.At(level).condition), trigger}, survived};
  return std::nullopt;
}

}  // namespace csnake::soak

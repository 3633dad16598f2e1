// The cost in a loop or a device that has its work in a recovery. Any cost is borne without a trigger, so it has no capacity.
#include <algorithm>

#include "soak/axes/cost.h"

namespace csnake::soak {
namespace {

class SlowedRecovery final : public Cost {
 public:
  using Cost::Cost;

  // A longer absence leaves more to recover, so only a trigger of the same length tells the size of the recovery.
  std::optional<model::Vulnerability> Measured() const override {
    model::Vulnerability cost = Today();
    for (const model::Trial* trial : table().Row(Plain(), top().trigger))
      if (const auto work = std::ranges::find(trial->extra, top().condition.slowed, &model::ExtraWork::fault);
          work != trial->extra.end() && trial->trigger.length_ns == top().trigger.length_ns && cost.iterations == 0)
        cost.iterations = work->iterations;
    return cost;
  }

  std::optional<model::TrialPlan> Probe() const override {
    if (SweepIn(table().Row(Plain(), top().trigger), top().trigger.length_ns) != nullptr) return std::nullopt;
    return model::TrialPlan{table().With(Plain()), top().trigger};
  }

  // A full window has twelve lengths of the recovery of a stall, but fewer where a device is slowed (judge/window.cc).
  std::optional<int64_t> BacklogNs() const override {
    const auto is_long = [&](const model::Trial* one) {
      return one->trigger == top().trigger && model::Repeats(one->role) &&
             one->watched_ns >= DrainNs(std::max(top().trigger.length_ns, top().condition.recovery_ns));
    };
    const bool is_outlasted =
        !SlowsRecovery(top().condition) || std::ranges::any_of(table().Row(top().condition, top().trigger), is_long);
    return top().trigger.length_ns > 0 && is_outlasted ? std::nullopt : std::optional(CatchUpNs());
  }

 private:
  model::Condition Plain() const { return {.scales = top().condition.scales}; }
};

}  // namespace

std::unique_ptr<Axis> RecoveryAxis(const Table& table, const Scenario& top) {
  return std::make_unique<SlowedRecovery>(table, top);
}

}  // namespace csnake::soak

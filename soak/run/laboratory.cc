#include "soak/run/laboratory.h"

#include <algorithm>

#include "config/soaks/find_soak.h"
#include "soak/judge/window.h"

namespace csnake::soak {

using model::Result;

Laboratory::Laboratory(const config::Config& config, const World& world, const std::atomic<int>& stop,
                       const Case& outage)
    : config_(config),
      world_(world),
      stop_(stop),
      outage_(outage),
      soak_(*config::FindSoak(config, outage.shown.setup)) {
  healthy_.Learn(outage.shown.setup, TrialsOf(outage.controls, outage.shown.setup));
}

Result<std::unique_ptr<Instance>> Laboratory::Open(const model::Trigger& trigger) {
  const model::Trial& shown = outage_.shown;
  return Instance::Open(config_, world_, healthy_, stop_,
                        {.setup = shown.setup,
                         .trigger = trigger,
                         .role = model::TrialRole::kConfirm,
                         .clock = shown.clock,
                         .control_of = shown.trigger.event});
}

Result<std::unique_ptr<Instance>> Laboratory::OpenFailed(int64_t down_ns) {
  constexpr int kInstances = 6;  // They miss an outage that strikes one in three less than once in ten times.
  for (int attempt = 0; attempt < kInstances; ++attempt) {
    auto instance = Open(outage_.shown.trigger);
    if (!instance) return instance;
    const auto is_down = StaysDown(**instance, down_ns);
    if (!is_down) return std::unexpected(is_down.error());
    if (*is_down && lifts_stress_) (*instance)->LiftStress();
    if (*is_down) return instance;
  }
  return nullptr;
}

// An outage at full health is observed until its failure has repeated.
Result<bool> Laboratory::StaysDown(Instance& instance, int64_t length_ns) {
  const model::Window full = FullWindow(outage_.shown.setup);
  const auto verdict = instance.Judge(
      outage_.shown.outcome == model::Outcome::kSuspected
          ? model::Window{CalmNs(), std::max(length_ns, CalmNs()), std::max(length_ns, full.horizon_ns), true}
          : model::Window{std::min(full.calm_ns, length_ns), length_ns, length_ns, true});
  if (!verdict) return std::unexpected(verdict.error());
  const std::scoped_lock lock(mutex_);
  if (IsBack(*verdict)) healed_ns_.push_back(verdict->recovery_ns);
  return !IsBack(*verdict);
}

std::vector<int64_t> Laboratory::HealedAfter() const {
  const std::scoped_lock lock(mutex_);
  return healed_ns_;
}

model::Window Laboratory::FullWindow(const model::SoakSetup& setup) const {
  const model::Trial& shown = outage_.shown;
  return WindowOf(
      {.setup = setup, .trigger = shown.trigger, .role = model::TrialRole::kLongWatch, .clock = shown.clock},
      shown.trigger.length_ns, AllowanceOf(soak_, shown.trigger));
}

int64_t Laboratory::RoundNs(int64_t period_ns) const {
  return std::max(
      {FullWindow(outage_.shown.setup).calm_ns, outage_.shown.setup.condition.recovery_ns, 5 * period_ns / 4});
}

// An outage at full health shows only once in each round, so without a known period it has to stay away for two.
int64_t Laboratory::CalmNs(int64_t period_ns) const {
  return (period_ns == 0 && outage_.shown.outcome == model::Outcome::kSuspected ? 2 : 1) * RoundNs(period_ns);
}

}  // namespace csnake::soak

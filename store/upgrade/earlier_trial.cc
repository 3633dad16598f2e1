#include "store/upgrade/earlier_trial.h"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <optional>
#include <span>

namespace csnake::store {
namespace {

// These numbers are part of the format.
constexpr int kFirstBisection = 1000;  // Of `repeat`. Fresh trials with an odd one are controls.
constexpr double kHealthFell = 1.5;    // The last third has less than the usual low divided by this.

std::optional<model::HealthChange> HealthOf(const model::Course& course) {
  if (course.rates.empty() || course.rates.front().fault) return std::nullopt;
  const model::RateLine& health = course.rates.front();
  const auto late = std::span(health.per_second).last(health.per_second.size() / 3);
  if (late.empty()) return std::nullopt;
  const double after = std::reduce(late.begin(), late.end()) / static_cast<double>(late.size());
  return model::HealthChange{.before = std::midpoint(health.usual_low, health.usual_high),
                             .after = after,
                             .back = kHealthFell * after >= health.usual_low};
}

}  // namespace

// These words are part of the format.
model::Caveat CaveatIn(std::string_view note) {
  if (note.starts_with("the ablation changed nothing") || note.starts_with("the knock-out changed nothing"))
    return model::Caveat::kIdleAblation;
  if (note.starts_with("the cost changed nothing")) return model::Caveat::kIdleStress;
  return note.starts_with("it fell back when the") ? model::Caveat::kFellBack : model::Caveat::kNone;
}

void MigrateEarlier(model::Trial& trial) {
  using model::TrialRole;
  trial.earlier = true;
  if (trial.fresh)
    trial.role = trial.repeat % 2 != 0 ? TrialRole::kControl : TrialRole::kConfirm;
  else
    trial.role = trial.repeat >= kFirstBisection && !trial.trigger.IsNothing() ? TrialRole::kBisect : TrialRole::kSweep;
  std::ranges::copy_if(trial.persists, std::back_inserter(trial.failures),
                       [](const model::Fault& fault) { return model::IsError(fault.kind); });
  trial.health = HealthOf(trial.course);
}

}  // namespace csnake::store

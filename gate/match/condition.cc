#include "gate/match/condition.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <ranges>

#include "model/figures.h"

namespace csnake::gate {
namespace {

using model::Trial;

constexpr double kClearly = 1.51;  // A level is known to within a factor of 1.5, and shares are rounded.
constexpr double kAsHigh = 0.9;    // Two campaigns aim at the same share, and round their levels to two digits.

// Three digits keep the baseline file readable. A share that is known stays above 0.
double ShareOf(double level, double capacity) {
  return capacity > 0 && level > 0 ? std::max(1.0, std::round(1000 * level / capacity)) / 1000 : 0;
}

Condition WithoutLevel(const model::Catalogue& catalogue, const model::Condition& from) {
  Condition condition{.rate = from.rate,
                      .slowed_in = from.slowed_in,
                      .cost_ns = from.cost_ns,
                      .recovery_ns = from.recovery_ns,
                      .scales = from.scales};
  if (from.slowed) condition.slowed = PlaceOf(catalogue, from.slowed->site);
  return condition;
}

bool IsOfScale(const Condition& condition) { return !condition.slowed && !condition.scales.empty(); }

int64_t OwnLevel(const Condition& condition) {
  return condition.slowed       ? condition.cost_ns
         : IsOfScale(condition) ? condition.scales.begin()->second
                                : condition.rate;
}

// Of a cost.
bool HasLightLoad(const Condition& condition) { return condition.rate > 0; }

// The highest cost in the loop of the setup's condition under which a control stayed healthy. A ramp may end below it.
int64_t MostOfControlsNs(model::SoakSetup setup, std::span<const Trial> trials) {
  int64_t most_ns = 0;
  for (const Trial& trial : trials) {
    setup.condition.cost_ns = trial.setup.condition.cost_ns;
    if (trial.setup == setup && trial.role == model::TrialRole::kControl && trial.outcome == model::Outcome::kRecovered)
      most_ns = std::max(most_ns, setup.condition.cost_ns);
  }
  return most_ns;
}

// The most that was borne in the loop of the setup's condition, and what the loop takes today. Both may be 0.
model::Borne CostCapacity(const model::SoakSetup& setup, std::span<const Trial> trials) {
  model::Borne most;
  for (const Trial& trial : trials) {
    if (AsConfigured(trial.setup) != AsConfigured(setup) || trial.outcome == model::Outcome::kNotMade) continue;
    if (trial.borne && trial.trigger.fault == setup.condition.slowed && trial.borne->cost_ns > most.cost_ns &&
        trial.setup.condition.rate == setup.condition.rate)
      most = *trial.borne;
    if (most.today_ns > 0 || !IsAsConfigured(trial)) continue;
    for (const model::ExtraWork& work : trial.extra)
      if (work.fault == setup.condition.slowed) most.today_ns = work.each_ns;
  }
  if (most.cost_ns > 0) most.cost_ns = std::max(most.cost_ns, MostOfControlsNs(setup, trials));
  return most;
}

}  // namespace

Condition ConditionOf(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  Condition condition = WithoutLevel(catalogue, outage.setup.condition);
  condition.clock = outage.clock;
  const model::Vulnerability found = outage.vulnerability.value_or(model::Vulnerability{.rough = true});
  condition.level = found.stays_from > 0 ? std::llround(found.stays_from) : OwnLevel(condition);
  if (!IsOfScale(condition)) condition.share = ShareOf(found.stays_from, found.capacity);
  condition.rough = found.rough;
  return condition;
}

Condition ConditionOf(const model::Catalogue& catalogue, const Trial& trial, std::span<const Trial> trials,
                      const RateCapacities& rates) {
  Condition condition = WithoutLevel(catalogue, trial.setup.condition);
  condition.clock = trial.clock;
  condition.level = OwnLevel(condition);
  double capacity = 0;
  if (condition.slowed) {
    const model::Borne most = CostCapacity(trial.setup, trials);
    condition.level += most.today_ns;
    if (most.cost_ns > 0) capacity = static_cast<double>(most.cost_ns + most.today_ns);
  } else if (condition.rate > 0 && !IsOfScale(condition)) {
    if (const auto found = rates.find(AsConfigured(trial.setup)); found != rates.end())
      capacity = static_cast<double>(found->second);
  }
  condition.share = ShareOf(static_cast<double>(condition.level), capacity);
  return condition;
}

bool IsSameKind(const Condition& before, const Condition& now, const Places& code) {
  if (!std::ranges::equal(std::views::keys(before.scales), std::views::keys(now.scales))) return false;
  if (!before.slowed && !now.slowed) return (before.rate > 0) == (now.rate > 0);
  return before.slowed && now.slowed && before.slowed_in == now.slowed_in &&
         HasLightLoad(before) == HasLightLoad(now) && IsSame(*before.slowed, *now.slowed, code);
}

bool IsAsHard(const Condition& before, const Condition& now) {
  // The level stands for one part of a condition, and no other part may be lighter.
  for (const auto& [name, value] : before.scales | std::views::drop(IsOfScale(before) ? 1 : 0))
    if (!now.scales.contains(name) || now.scales.at(name) < value) return false;
  if (IsOfScale(before)) return now.level >= before.level && now.rate >= before.rate;
  if (before.share > 0) return now.share >= kAsHigh * before.share;
  return static_cast<double>(now.level) >= kAsHigh * static_cast<double>(before.level);
}

bool IsClearlyNearer(const Condition& before, const Condition& now) {
  if (before.rough || now.rough || before.clock != now.clock || (before.share > 0) != (now.share > 0)) return false;
  if (before.share > 0) return kClearly * now.share < before.share;
  return kClearly * static_cast<double>(now.level) < static_cast<double>(before.level);
}

std::string KindText(const Condition& condition) {
  if (!condition.scales.empty()) {
    Condition rest = condition;
    const std::string first = "a higher {" + rest.scales.extract(rest.scales.begin()).key() + "}";
    return OwnLevel(rest) > 0 ? first + " and " + KindText(rest) : first;
  }
  if (const std::optional<Place>& slowed = condition.slowed)
    return (StressAt(slowed) ? fmt::format("slower {} in ", StressAt(slowed)->words.plural) : "injected latency in ") +
           slowed->function + (condition.slowed_in.empty() ? "" : " in one process") +
           (HasLightLoad(condition) ? " under a light load" : "");
  return "a higher rate";
}

std::string LevelText(const Condition& condition) {
  if (condition.share > 0) return model::FormatShare(condition.share) + " of the capacity";
  const auto level = static_cast<double>(condition.level);
  if (const disturb::Stress* stress = StressAt(condition.slowed)) return model::FormatAdded(*stress, level);
  if (condition.slowed) return model::FormatCost(level) + " an iteration";
  if (IsOfScale(condition)) return model::ScalesText({{condition.scales.begin()->first, condition.level}});
  return fmt::format("the rate {}", condition.level);
}

}  // namespace csnake::gate

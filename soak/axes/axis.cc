#include "soak/axes/axis.h"

namespace csnake::soak {

std::optional<int64_t> Axis::LevelOf(const Scenario& scenario) const {
  const model::Condition& condition = scenario.condition;
  int64_t level = today;
  switch (knob) {
    case Knob::kLength:
      level = scenario.trigger.length_ns;
      break;
    case Knob::kRate:
      if (condition.rate > 0) level = condition.rate;
      break;
    case Knob::kCost:
      if (condition == model::Condition{.rate = top.condition.rate}) return 0;
      level = condition.cost_ns;
      break;
    case Knob::kScale:
      if (const auto value = condition.scales.find(top.condition.scales.begin()->first);
          value != condition.scales.end())
        level = value->second;
      break;
  }
  return At(level).condition == condition ? std::optional(level) : std::nullopt;
}

Scenario Axis::At(int64_t level) const {
  Scenario scenario = top;
  model::Condition& condition = scenario.condition;
  switch (knob) {
    case Knob::kLength:
      scenario.trigger.length_ns = level;
      break;
    case Knob::kRate:
      condition.rate = level == today ? 0 : level;
      break;
    case Knob::kCost:
      condition.cost_ns = level;
      break;
    case Knob::kScale:
      condition.scales.begin()->second = level;
      if (level == today) condition.scales.erase(condition.scales.begin());
      break;
  }
  return scenario;
}

}  // namespace csnake::soak

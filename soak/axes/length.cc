// The length of the trigger.
#include <algorithm>

#include "soak/axes/axis.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

class Length final : public Axis {
 public:
  using Axis::Axis;

  std::optional<int64_t> LevelOf(const Scenario& scenario) const override {
    return scenario.condition == top().condition ? std::optional(scenario.trigger.length_ns) : std::nullopt;
  }
  Scenario At(int64_t level) const override { return {top().condition, WithLength(top().trigger, level)}; }
  int64_t Least() const override {
    const bool is_fixed = std::ranges::any_of(table().Row(top().condition, top().trigger), &model::Trial::fixed_length);
    return is_fixed ? top().trigger.length_ns : kShortestNs;
  }
};

}  // namespace

std::unique_ptr<Axis> LengthAxis(const Table& table, const Scenario& top) {
  return std::make_unique<Length>(table, top);
}

}  // namespace csnake::soak

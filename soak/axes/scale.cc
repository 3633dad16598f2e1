// One of a soak's `scales`: more data, or more clients.
#include <algorithm>

#include "soak/axes/capacity.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Bound;
using model::Outcome;
using model::Trial;

// Of today's value. It leaves the room of kStrain above three rungs. Much more could take all the machine's memory.
constexpr int64_t kMostScale = 80;

class Scale final : public Axis {
 public:
  Scale(const Table& table, const Scenario& top, int64_t today)
      : Axis(table, top), name_(top.condition.scales.begin()->first), today_(today) {}

  std::optional<int64_t> LevelOf(const Scenario& scenario) const override {
    const auto& scales = scenario.condition.scales;
    const int64_t level = scales.contains(name_) ? scales.at(name_) : today_;
    return At(level).condition == scenario.condition ? std::optional(level) : std::nullopt;
  }
  Scenario At(int64_t level) const override {
    Scenario scenario = top();
    scenario.condition.scales[name_] = level;
    if (level == today_) scenario.condition.scales.erase(name_);
    return scenario;
  }
  int64_t Least() const override { return std::max(today_, top().condition.scales.at(name_) / kDeepest); }

  std::optional<model::Vulnerability> Measured() const override {
    const Capacity capacity = CapacityOf(table(), name_);
    return model::Vulnerability{.knob = model::Vulnerability::Knob::kScale,
                                .today = static_cast<double>(today_),
                                .capacity = static_cast<double>(capacity.rate),
                                .bound = capacity.bound};
  }

  // A recovery may grow in proportion to the scale. A part of it does not, such as an election, so each lower value gives
  // an upper bound, and the least counts.
  std::optional<int64_t> BacklogNs() const override {
    const int64_t highest = top().condition.scales.at(name_);
    std::set<double> bounds;
    for (const auto& [key, row] : table().rows()) {
      const int64_t level = LevelOf({key.first}).value_or(0);
      int64_t slowest_ns = 0;
      for (const Trial* one : level > 0 && level < highest ? row : Trials())
        if (const auto healed_ns = RecoveryBelowNs(*this, *one))
          slowest_ns = std::max({slowest_ns, kSecond, *healed_ns, one->back_ns.value_or(0) - one->trigger.length_ns});
      if (slowest_ns > 0) bounds.insert(static_cast<double>(slowest_ns) / static_cast<double>(level));
    }
    return bounds.empty() ? 0 : static_cast<int64_t>(*bounds.begin() * static_cast<double>(highest));
  }

 private:
  std::string name_;
  int64_t today_;
};

}  // namespace

std::unique_ptr<Axis> ScaleAxis(const Table& table, const Scenario& top, int64_t today) {
  return std::make_unique<Scale>(table, top, today);
}

std::set<int64_t> ValuesIn(const Table::Rows& rows, const std::string& scale) {
  std::set<int64_t> values;
  for (const auto& [key, row] : rows)
    if (const auto& scales = key.first.scales; scales.contains(scale) && key.first == AtScale(scale, scales.at(scale)))
      values.insert(scales.at(scale));
  return values;
}

Capacity CapacityOf(const Table& table, const std::string& scale) {
  const std::set<int64_t> values = ValuesIn(table.probes(), scale);
  if (values.empty()) return {};
  const int64_t today = *values.begin();
  const Trials& bases = table.Probes(AtScale(scale, today));
  const auto load = [](const Trial& probe) {
    return probe.outcome == Outcome::kRecovered && probe.borne ? probe.borne->load : 0;
  };
  if (bases.empty() || load(*bases.front()) == 0) return {.today = today};
  // Nothing says whether health follows this scale, so it only must not fall.
  return CapacityAlong(
      Scale(table, {AtScale(scale, today)}, today), today, kMostScale, [&](const Trial& probe) -> std::optional<Bound> {
        const std::optional<model::Borne>& base = bases.front()->borne;
        if (base && probe.borne && load(probe) >= kHealthBack * base->load && !ReportsLate(*probe.borne, *base))
          return std::nullopt;
        return probe.borne && probe.borne->bound == Bound::kMachine ? Bound::kMachine : Bound::kSystem;
      });
}

}  // namespace csnake::soak

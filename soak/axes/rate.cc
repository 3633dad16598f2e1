// The rate of the load.
#include <algorithm>
#include <cmath>
#include <functional>

#include "soak/axes/capacity.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Bound;
using model::Condition;
using model::Trial;

// Whether some busy loop has followed the rate. Then the requests were made, and the system did not serve them.
bool WasOffered(const Trial& probe, double factor) {
  return std::ranges::any_of(probe.extra, [&](const model::ExtraWork& loop) {
    const double usual = loop.usual * static_cast<double>(probe.watched_ns) / kSecond;
    return usual >= kTellingIterations && usual + loop.iterations >= kKeepsUp * factor * usual;
  });
}

// A full server reads no more than it can do, so no count follows the rate. But it also works off the backlog of a
// pause at just that pace, and never faster.
bool CatchesUpAt(const Table& table, double load, double usual) {
  const double least = std::max(kKeepsUp * load, kCatchesUp * usual);
  bool has_level = false;
  for (const auto& [key, row] : table.rows())
    for (const Trial* trial : row) {
      const std::vector<model::RateLine>& rates = trial->course.rates;
      if (!key.first.IsNone() || key.second.IsNothing() || rates.empty() || rates.front().fault) continue;
      const std::vector<double>& health = rates.front().per_second;
      if (std::ranges::any_of(health, [&](double value) { return value > kMoreWork * load; })) return false;
      const int64_t windows = 1 + kQuietNs / std::max(kLookNs, trial->course.window_ns);
      has_level = has_level || !std::ranges::search_n(health, windows, least, std::greater_equal()).empty();
    }
  return has_level;
}

// Absent: the soak carries the rate of `probe`. `half` is the health at half of the configured rate.
std::optional<Bound> BoundOf(const Table& table, const Trial& probe, const model::Borne& base, double half) {
  const double factor = static_cast<double>(probe.setup.condition.rate) / base.rate_today;
  const bool follows = half < kHealthBack * base.load;  // Health is a throughput, and no share.
  // Requests may come at random, so the lower of two samples tells what to expect.
  const double expected = follows ? factor * std::min(base.load, 2 * half) : base.load;
  const bool runs = probe.outcome == model::Outcome::kRecovered && probe.borne;
  if (runs && probe.borne->load >= kKeepsUp * expected && !ReportsLate(*probe.borne, base)) return std::nullopt;
  if (probe.borne && probe.borne->bound == Bound::kMachine) return Bound::kMachine;
  if (!runs || !follows || WasOffered(probe, factor)) return Bound::kSystem;
  // In simulated time the servers and the load share one core.
  const bool is_full = probe.clock == model::Clock::kSimulated && probe.borne->processors > kStarvedBusy;
  if (is_full) return Bound::kMachine;
  return CatchesUpAt(table, probe.borne->load, base.load) ? Bound::kSystem : Bound::kLoadTool;
}

model::TrialPlan ProbeAt(const Table& table, const Condition& condition) {
  return table.Next({table.With(condition), {}, model::TrialRole::kCapacity});
}

class RateOfLoad final : public Axis {
 public:
  RateOfLoad(const Table& table, const Scenario& top, int64_t today) : Axis(table, top), today_(today) {}

  std::optional<int64_t> LevelOf(const Scenario& scenario) const override {
    const int64_t level = scenario.condition.rate > 0 ? scenario.condition.rate : today_;
    return At(level).condition == scenario.condition ? std::optional(level) : std::nullopt;
  }
  Scenario At(int64_t level) const override {
    Scenario scenario = top();
    scenario.condition.rate = level == today_ ? 0 : level;
    return scenario;
  }
  int64_t Least() const override { return LevelOf(top()).value_or(0) / kDeepest; }

  std::optional<model::Vulnerability> Measured() const override {
    const Capacity capacity = CapacityOf(table());
    if (top().condition.rate == 0 && capacity.rate == 0) return std::nullopt;
    return model::Vulnerability{.today = static_cast<double>(today_),
                                .capacity = static_cast<double>(capacity.rate),
                                .bound = capacity.bound,
                                .rough = capacity.missing.has_value()};
  }
  std::optional<model::TrialPlan> Probe() const override { return CapacityOf(table()).missing; }

 private:
  int64_t today_;
};

}  // namespace

std::unique_ptr<Axis> RateAxis(const Table& table, const Scenario& top, int64_t today) {
  return std::make_unique<RateOfLoad>(table, top, today);
}

Capacity CapacityOf(const Table& table) {
  const Trials& bases = table.Probes({});
  if (bases.empty()) return {.missing = ProbeAt(table, {})};
  const model::Borne base = bases.front()->borne.value_or(model::Borne());
  Capacity capacity{.today = std::llround(base.rate_today)};
  if (bases.front()->outcome != model::Outcome::kRecovered || capacity.today < 2) return capacity;
  const Condition half{.rate = capacity.today / 2};
  if (table.Probes(half).empty()) return {ProbeAt(table, half), capacity.today};
  const double half_load = table.Probes(half).front()->borne.value_or(model::Borne()).load;
  return CapacityAlong(RateOfLoad(table, {}, capacity.today), capacity.today, kMostRate,
                       [&](const Trial& probe) { return BoundOf(table, probe, base, half_load); });
}

}  // namespace csnake::soak

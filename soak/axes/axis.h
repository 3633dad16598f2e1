// soak/axes/axis.h — the one number of a scenario that a search turns: a length, rate, cost, recovery or scale.
//
//   scenario => LengthAxis(), StressAxis() => follow/shrink.h bisects along it
//
// To add a kind of stress that is no cost: write its axis in a file of its own, and choose it in StressAxis(). Pure.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "soak/evidence/table.h"

namespace csnake::soak {

// It runs through one scenario, its `top`. The table must outlive it.
class Axis {
 public:
  Axis(const Table& table, Scenario top) : table_(table), top_(std::move(top)) {}
  virtual ~Axis() = default;

  const Table& table() const { return table_; }
  const Scenario& top() const { return top_; }

  // Absent: `scenario` differs from the top in more than this axis and the length of its trigger.
  virtual std::optional<int64_t> LevelOf(const Scenario& scenario) const = 0;
  virtual Scenario At(int64_t level) const = 0;
  virtual int64_t Least() const = 0;  // No bisection goes below it.

  // Today's level and the capacity. Absent: the axis is no stress, or nothing is known of it.
  virtual std::optional<model::Vulnerability> Measured() const { return std::nullopt; }
  // The next trial that Measured() lacks.
  virtual std::optional<model::TrialPlan> Probe() const { return std::nullopt; }
  // For how long mere catching up may keep the top down. Absent: its backlog is gone within a full window.
  virtual std::optional<int64_t> BacklogNs() const { return std::nullopt; }

 private:
  const Table& table_;
  Scenario top_;
};

std::unique_ptr<Axis> LengthAxis(const Table& table, const Scenario& top);
std::unique_ptr<Axis> RateAxis(const Table& table, const Scenario& top, int64_t today);
std::unique_ptr<Axis> ScaleAxis(const Table& table, const Scenario& top, int64_t today);  // Of its first scale.
std::unique_ptr<Axis> CostAxis(const Table& table, const Scenario& top);      // A loop or device that works in health.
std::unique_ptr<Axis> RecoveryAxis(const Table& table, const Scenario& top);  // One that works only in a recovery.

// That of its cost, or else of its first scale, or else of the rate.
std::unique_ptr<Axis> StressAxis(const Table& table, const Scenario& top);

// For how long `trial` was down, if it has the trigger of `axis`, lies below its top and lacks its outage.
std::optional<int64_t> RecoveryBelowNs(const Axis& axis, const model::Trial& trial);
// A system that heals late in its window, or has harmless failures, may have no `recovery_ns`. It may be negative.
int64_t HealedNs(const model::Trial& trial);

}  // namespace csnake::soak

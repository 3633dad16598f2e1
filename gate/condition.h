// gate/condition.h — the condition of an outage or a trial as two builds compare it.
//
//   model::Confirmation, or a trial with the capacity that its campaign found => ConditionOf() => story.h, tried.h
//
// Machines differ in speed, so two campaigns are compared by the share of their own capacity. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>

#include "config/input/fields.h"
#include "gate/place.h"
#include "model/trials/configured.h"
#include "model/trials/soak.h"

namespace csnake::gate {

struct Condition {
  int64_t rate = 0;  // These five are as in model::Condition.
  std::optional<Place> slowed = {};
  std::string slowed_in = {};
  int64_t cost_ns = 0;
  int clock_factor = 1;
  int64_t level = 0;   // Of an outage the lowest that stayed down (model::Vulnerability); 0: only the clocks differ.
  double share = 0;    // The level as a share of the capacity; 0: there is no capacity, or it is not known.
  bool rough = false;  // The search for the level was cut short.
  model::Clock clock = model::Clock::kReal;    // Of its trials.
  std::map<std::string, int64_t> scales = {};  // Without a cost, `level` is that of the first, and has no share.

  bool operator==(const Condition&) const = default;
};

// Bounds for what baseline files and guards hold.
inline constexpr int64_t kLevelMax = 1'000'000'000'000;
inline constexpr int64_t kClockFactorMax = 10'000;

// The key `clock` of either file; real where it is absent.
model::Clock ClockIn(input::Fields& fields);
std::map<std::string, int64_t> ScalesIn(input::Fields& fields);  // The same of `scales`.

// The highest rate that each soak, as configured, carries. It has no entry where that is not known.
using RateCapacities = std::map<model::SoakSetup, int64_t>;

Condition ConditionOf(const model::Catalogue& catalogue, const model::Confirmation& outage);
// `trials` are those of its campaign, which tell what cost a loop bears.
Condition ConditionOf(const model::Catalogue& catalogue, const model::Trial& trial,
                      std::span<const model::Trial> trials, const RateCapacities& rates);

// Both have a cost in the same loop, another rate, or only faster clocks, and raise the same scales.
bool IsSameKind(const Condition& before, const Condition& now, const Places& code);

// Of two conditions of one kind: whether `now` is at least as hard as `before`.
bool IsAsHard(const Condition& before, const Condition& now);
// Of two outages under one kind of condition: whether that of `now` begins clearly nearer to today.
bool IsClearlyNearer(const Condition& before, const Condition& now);

// "a cost in kv::Log::Apply", "a higher rate", "faster clocks".
std::string KindText(const Condition& condition);
// "17 % of the capacity", "1.6 ms an iteration", "the rate 900", "clocks 8 times faster".
std::string LevelText(const Condition& condition);

}  // namespace csnake::gate

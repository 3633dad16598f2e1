// soak/judge/capacity.h — what does a system bear without a trigger?
//
//   a record with a rising cost => NextCostNs() => the recorder sets it, and looks for StepNs() => NextCostNs() ...
//   a record with the role kCapacity => MeasuredCapacity()
//
// The cost rises until health falls or the loop itself is saturated; a queue that nobody waits for shows only the last.
// Failures say nothing, because soft time-outs fire far below the capacity. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "soak/judge/measures.h"

namespace csnake::soak {

inline bool IsRamp(const model::TrialPlan& plan) {
  return plan.role == model::TrialRole::kCapacity && plan.trigger.fault.has_value();
}

int64_t StepNs(const Measures& measures);
// Absent: the system does not bear the last cost, or no cost tells more.
std::optional<int64_t> NextCostNs(const Measures& measures);

model::Borne MeasuredCapacity(const Measures& measures);

// Whether a system with a steady cost is as healthy, before its trigger, as systems without one.
bool Bears(const Measures& measures);
// The note of a trial that was not made for that reason.
inline constexpr std::string_view kOverCapacity =
    "the system is overloaded under this stress setting even without a trigger";
// The note of a trial in which no iteration was slowed.
inline constexpr std::string_view kCostNotPaid =
    "the cost changed nothing: the slowed device or loop was not used "
    "(if an older csnake-cc built the program, rebuild it)";

// The loops that turned significantly more often in `span` than in health, the most iterations first.
std::vector<model::ExtraWork> ExtraWorkIn(const Measures& measures, Span span);

}  // namespace csnake::soak

// soak/run/diagnoser.h — makes an outage again, compares it with its twins, and experiments on it.
//
//   a failed instance, a twin => diagnose/compare.h => experiments.h => model::Diagnosis
//
// Cost: three to six instances, and an observation window for each remedy that fails.
#pragma once

#include <atomic>
#include <functional>

#include "soak/diagnose/cases.h"
#include "soak/run/system.h"

namespace csnake::soak {

inline constexpr int kInstancesAtOnce = 3;  // The failed one, its twin, and one whose stress is lifted.

// `world` starts traced instances. With `in_parallel` several run at once. `observed` gets the diagnosis before its experiments.
// What goes wrong, an interruption too, leaves a diagnosis that is not complete and has the reason among its limits.
model::Diagnosis Diagnose(const config::Config& config, const World& world, const std::atomic<int>& stop,
                          const Case& outage, bool in_parallel,
                          const std::function<void(const model::Diagnosis&)>& observed);

}  // namespace csnake::soak

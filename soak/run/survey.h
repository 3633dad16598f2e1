// soak/run/survey.h — where a trigger can be applied in a healthy system, and which of these places are alike.
//
//   the counts of each thread at two moments => LoopsReached() => Survey => search/stalls.h
//
// All loops of one thread are nearly the same stall, and so are those of threads that run the same loops. Such threads
// have one role. Pure.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "soak/survey.h"
#include "store/spool/live_counts.h"

namespace csnake::soak {

using FaultOfMonitor = std::function<std::optional<model::Fault>(const store::Monitor&)>;

// The loops that turned between the two moments, the busiest first.
std::vector<Reached> LoopsReached(std::span<const store::LiveSlot> before, std::span<const store::LiveSlot> after,
                                  std::span<const store::LiveProcess> processes, const FaultOfMonitor& fault_of);

// An error in each living process that has reached its site.
std::vector<Reached> ErrorReached(const model::Fault& fault, const store::Counts& counts,
                                  std::span<const store::LiveProcess> processes);

}  // namespace csnake::soak

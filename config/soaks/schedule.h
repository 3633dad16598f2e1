// config/soaks/schedule.h — the faults of an event, and when each begins and ends.
//
//   SoakEvent => StepsOf() => trials (soak/run/event_run.h) and the scripts of bundles
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "config/soaks/victims.h"

namespace csnake::config {

// An event without `then` and `repeat` is its own only fault.
inline std::span<const SoakEvent> FaultsOf(const SoakEvent& event) {
  return event.faults.empty() ? std::span(&event, 1) : std::span(event.faults);
}
std::vector<SoakEvent> FaultsIn(const Soak& soak);  // Of all its `events`.

// Whether any fault of the event does so.
bool Kills(const SoakEvent& event);
bool Restarts(const SoakEvent& event);
bool NeedsLinks(const SoakEvent& event);
bool TouchesDisk(const SoakEvent& event);

struct Step {
  int64_t at_ns = 0;  // From the beginning of the round, if no step had to wait.
  size_t fault = 0;   // Its index in FaultsOf().
  bool begins = false;

  bool operator==(const Step&) const = default;
};

// One round, in its order. A fault that strikes a recovery begins after the end of the fault before it.
std::vector<Step> StepsOf(const SoakEvent& event);

}  // namespace csnake::config

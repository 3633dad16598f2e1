// model/trials/times.h — the downtime and the recovery time of one trial, wherever they are shown.
#pragma once

#include <algorithm>
#include <cstdint>

#include "model/trials/survival.h"

namespace csnake::model {

// From the end of the trigger until the service level was back. A system that heals late in its window, or has harmless
// failures, has no `recovery_ns`, and then this may be negative.
inline int64_t HealedNs(const Trial& trial) {
  if (trial.outcome == Outcome::kRecovered) return trial.recovery_ns;
  return std::max(trial.back_ns.value_or(0), trial.unavailable_ns.value_or(0)) - trial.trigger.length_ns;
}

// From the beginning of the trigger until service and servers were back. A restart has no length of its own: it lasts
// until the server is ready, and only then the window begins.
inline int64_t WholeNs(const Trial& trial) {
  const int64_t all_ns = trial.clock == Clock::kSimulated ? trial.simulated_ns : trial.real_ns;
  return std::max({std::max(trial.trigger.length_ns, all_ns - trial.watched_ns) + trial.recovery_ns,
                   trial.unavailable_ns.value_or(0), trial.back_ns.value_or(0)});
}

// Of a trial whose service level is back. A trial without a trigger has nothing to recover from.
inline RecoveryTimes TimesOf(const Trial& trial) {
  if (trial.trigger.IsNothing()) return {};
  const int64_t length_ns = trial.trigger.length_ns;
  if (length_ns == 0) return {trial.unavailable_ns, WholeNs(trial)};
  return {trial.unavailable_ns, std::max({trial.recovery_ns, HealedNs(trial), trial.back_ns.value_or(0) - length_ns})};
}

}  // namespace csnake::model

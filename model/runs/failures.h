// model/runs/failures.h — which faults are explicit failures: errors, time-outs and limits.
#pragma once

#include "model/code/role.h"
#include "model/runs/run.h"

namespace csnake::model {

inline bool ChecksTime(const Role& role) { return role.checks == Checks::kTime || role.checks == Checks::kWait; }
inline bool ChecksLimit(const Role& role) { return role.checks == Checks::kLimit; }

// Whether `fault` is a failure where a healthy system lacks it. Any other condition only tells the system's state.
inline bool IsExplicit(const Fault& fault, const Role& role) {
  if (!HasOutcomes(fault.kind)) return fault.kind != Kind::kDelay;
  if (!ChecksTime(role) && !ChecksLimit(role)) return false;
  if (fault.kind == Kind::kNegation) return true;
  if (role.reaction == Reaction::kWaits && role.checks != Checks::kWait) return false;  // It only paces.
  // A detector fails where its branch reacts. If the branch only leaves ("not due yet"), the code behind it reacts.
  const bool reacts = role.reaction == Reaction::kGivesUp || role.reaction == Reaction::kHandles;
  return reacts == (fault.value != 0);
}

// Whether `fault` is a time-out or a limit, so that its distance from firing means something.
inline bool ComparesWithBound(const Fault& fault, Role role) {
  if (role.checks == Checks::kSize) role.checks = Checks::kLimit;
  return (ChecksTime(role) || ChecksLimit(role)) && IsExplicit(fault, role);
}

}  // namespace csnake::model

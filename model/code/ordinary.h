// model/code/ordinary.h — answers that are no errors.
//
// What a healthy system answers often ("not there", "try again") is ordinary: it is neither injected nor an
// effect, and an outage is not told by it. Of 86 error returns that were effects in two public databases 61 were
// such, up to 66,000 times a run.
#pragma once

#include "model/code/site.h"

namespace csnake::model {

inline constexpr double kOrdinaryCount = 10;   // Error returns in each run of a test, or in each second of a soak.
inline constexpr double kOrdinaryShare = 0.1;  // Of the answers of a condition.

// Without a fault: so often in a run or a second, of so many `answers` of the condition in all.
inline bool IsOrdinary(Kind kind, double count, double answers = 0) {
  if (HasOutcomes(kind)) return answers > 0 && count > kOrdinaryShare * answers;
  return kind == Kind::kErrorReturn && count >= kOrdinaryCount;
}

}  // namespace csnake::model

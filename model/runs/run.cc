#include "model/runs/run.h"

namespace csnake::model {

std::string_view ToName(Ending ending) {
  switch (ending) {
    case Ending::kPassed:
      return "passed";
    case Ending::kFailed:
      return "failed";
    case Ending::kCrashed:
      return "crashed";
    case Ending::kTimedOut:
      return "timed out";
    case Ending::kNotStarted:
      return "not started";
  }
  return "unknown";
}

Gain operator*(const Gain& a, const Gain& b) {
  const double high = a.high > 0 && b.high > 0 ? a.high * b.high : 0;  // Not 0 times infinity.
  return {a.low * b.low, a.mid * b.mid, high};
}

}  // namespace csnake::model

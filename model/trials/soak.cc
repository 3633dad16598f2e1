#include "model/trials/soak.h"

namespace csnake::model {

std::string_view ToName(TrialRole role) {
  switch (role) {
    case TrialRole::kSweep:
      return "sweep";
    case TrialRole::kConfirm:
      return "confirm";
    case TrialRole::kControl:
      return "control";
    case TrialRole::kKnockOut:
      return "knock-out";
    case TrialRole::kBisect:
      return "bisect";
    case TrialRole::kCapacity:
      return "capacity";
    case TrialRole::kLongWatch:
      return "long watch";
    case TrialRole::kForce:
      return "force";
    case TrialRole::kLarger:
      return "larger";
    case TrialRole::kLogWatch:
      return "log watch";
  }
  return "unknown";
}

std::string_view ToName(Bound bound) {
  switch (bound) {
    case Bound::kSystem:
      return "system";
    case Bound::kLoadTool:
      return "load tool";
    case Bound::kMachine:
      return "machine";
    case Bound::kNone:
      return "none";
  }
  return "unknown";
}

std::string_view ToName(Explanation explanation) {
  switch (explanation) {
    case Explanation::kOpen:
      return "open";
    case Explanation::kCascade:
      return "cascade";
    case Explanation::kUnexplained:
      return "unexplained";
  }
  return "unknown";
}

std::string_view ToName(Outcome outcome) {
  switch (outcome) {
    case Outcome::kRecovered:
    case Outcome::kSuspected:
      return "recovered";
    case Outcome::kStayed:
      return "stayed";
    case Outcome::kDown:
      return "does not come back";
    case Outcome::kUndecided:
      return "undecided";
    case Outcome::kNotMade:
      return "not made";
  }
  return "unknown";
}

}  // namespace csnake::model

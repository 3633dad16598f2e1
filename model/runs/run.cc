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

}  // namespace csnake::model

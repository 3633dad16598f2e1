// stitcher/clarity.h — which of several cycles explains a finding best?
//
// One order for all who choose a story: the ways of one loop (clusters.h), the loops of one error (join.h), and the
// cycles through an outage (campaign/soaks/soak_story.h). It was chosen on all nine targets.
#pragma once

#include <compare>
#include <set>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::stitcher {

// An alarm is an error by which a system says that something went wrong. Most errors that follow a slow loop are none:
// a status is tested, a flag is set, a socket was closed by the one who gave up. Best first.
enum class Alarm : uint8_t {
  kLoud,   // An exception; a time-out: a condition on time that does more than wait or leave early.
  kQuiet,  // An error return, such a condition on a count or a limit, or a deadline that has passed a guard.
  kNone,
};
Alarm AlarmOf(const model::Catalogue& catalogue, const model::Fault& fault);

// The errors that are hops of a cycle; where none is, those that had to happen on the way.
std::set<model::Fault> ErrorsOn(const std::vector<model::Edge>& edges, const model::Cycle& cycle);

// Less is clearer; earlier fields count first.
struct Clarity {
  int missing = 0;      // 0: it has a slow loop and an error; 1: no loop, or the error only as a mediator; 2: no error.
  int steps = 0;        // Injected faults.
  bool vague = false;   // None of its errors is an alarm, or healthy runs show one that is no time-out.
  int inferred = 0;     // Structural hops: the loop has to wait for another one, and has no more to do itself.
  bool slight = false;  // Its work was measured to cost next to nothing (strength.h).
  int usual = 0;        // Errors that healthy runs show as well.
  int calls = 0;        // Slow calls and handlers: a loop says whose work it is.
  int thin = 0;         // Hops that rest on fewer than model::kTellingRuns runs.
  double light = 0;     // Seconds of work that one error brings back at least, negated: a costly loop explains more.
  size_t mediators = 0;  // Errors between a slow loop and the error that is told.

  bool IsObscure() const { return vague || steps > 2; }  // Chance shows many such cycles.
  auto operator<=>(const Clarity&) const = default;
};

// `cycle` indexes `edges`. Pure; linear in the cycle.
Clarity ClarityOf(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges, const model::Cycle& cycle);

}  // namespace csnake::stitcher

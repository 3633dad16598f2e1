// stitcher/clarity.h — which of several cycles explains a finding best?
//
// One order for all who choose a story: the ways of one loop (clusters.h), the loops of one error (join.h), and the
// cycles through an outage (campaign/soak_story.h). docs/design/0047 tells what it was measured on.
#pragma once

#include <compare>
#include <vector>

#include "model/cycle.h"
#include "model/site.h"

namespace csnake::stitcher {

// Less is clearer; earlier fields count first.
struct Clarity {
  int missing = 0;  // 0: it has a slow loop and an error; 1: no loop, or the error only as a mediator; 2: no error.
  int steps = 0;    // Injected faults.
  // No failure and no time-out is on the way: conditions merely answer otherwise, which is mostly a consequence.
  bool vague = false;
  int usual = 0;     // Errors that healthy runs show as well.
  int calls = 0;     // Slow calls and handlers: a loop says whose work it is.
  int left_out = 0;  // Structural hops and mediators: what the reader has to follow besides.

  auto operator<=>(const Clarity&) const = default;
};

// `cycle` indexes `edges`. Pure; linear in the cycle.
Clarity ClarityOf(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges, const model::Cycle& cycle);

// An exception, an error return or a failed call, as against a condition that answers otherwise.
inline bool IsFailure(const model::Fault& fault) {
  return model::IsError(fault.kind) && !model::HasOutcomes(fault.kind);
}

}  // namespace csnake::stitcher

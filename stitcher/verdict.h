// stitcher/verdict.h — can a cycle feed itself, as far as its edges tell?
//
// An error has a threshold: below some load nothing times out, above it everything does. So what comes back at the load
// of a test says nothing about another load, and a cycle in which delays and errors alternate is plausible whatever its
// gain. Where nothing switches it is damped (fca/method.md#cycles):
//   - a delay that merely makes another loop iterate more (S+(D)): someone polls, or comes
//     again because time passes. The
//     answer grows in proportion, so a measured gain holds at any load; together these hops
//       return less than they get. When an
//     error had to happen on the way (model::Mediator), something does switch: such a hop does not count;
//   - errors alone: no load takes part, and nothing is armed after an error was injected. So
//     the run shows whether it goes on
//     by itself, and some edge of the cycle did not.
//
// And whatever it is made of, it is damped when its hops do not all happen in more than half
// of the tries.
#pragma once

#include <vector>

#include "model/findings/cycle.h"

namespace csnake::stitcher {

// Its effect came in so few runs that it alone makes a whole round rare.
bool IsRare(const model::Edge& edge);

// `cycle` is indices into the edges. The verdict follows: model::VerdictOf().
model::Reason Judge(const std::vector<model::Edge>& edges, const std::vector<size_t>& cycle);

}  // namespace csnake::stitcher

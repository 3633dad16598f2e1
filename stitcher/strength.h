// stitcher/strength.h — whether a cycle returns so little that no larger load would make it sustain itself.
//
// When a failure repeats the very work that was slow, the work that returns is slow as well, however little it costs in
// a test. In all other cycles what returns has the cost that was measured: the slow loop merely waits behind other work,
// or nothing fails and only a state differs. Then a second of delay has to bring back at least a millisecond. Pure.
#pragma once

#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::stitcher {

inline constexpr double kLeastGain = 1e-3;

// `cycle` is indices into the edges.
bool IsTooWeak(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges,
               const std::vector<size_t>& cycle);

}  // namespace csnake::stitcher

// stitcher/single_run.h — cycles with an edge that only one run has shown.
//
// Among the many statistical tests of a large system one run proves nothing. So such a cycle is doubtful
// (model::Cycle::doubt) until a second run has shown the edge, and campaign/ spends that run before any other.
#pragma once

#include <string>
#include <vector>

#include "model/findings/cycle.h"

namespace csnake::stitcher {

// A structural edge follows from the code, so it rests on no run with a fault.
bool RestsOnOneRun(const model::Edge& edge);

// The sentence that names the tests of such edges; empty when the cycle has none.
std::string SingleRunDoubt(const std::vector<model::Edge>& edges, const model::Cycle& cycle);

// How much is in doubt about a cycle, the least first.
enum class Doubt : uint8_t {
  kNone,
  kSingleRun,   // A repeat settles it.
  kNegligible,  // It returns next to no work (strength.h).
  kNoCheck,     // No timeout or limit explains its error (no_check.h).
  kLink,        // Only a soak trial, or a run that comes by another way, settles a link or an untested predicate.
};
Doubt DoubtAbout(const std::vector<model::Edge>& edges, const model::Cycle& cycle);

}  // namespace csnake::stitcher

// campaign/closings.h — which test to hold, and with which dose, to see whether a loop closes. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "model/cycle.h"
#include "model/held_test.h"
#include "model/site.h"

namespace csnake::campaign {

// One attempt to close a loop.
struct Closing {
  std::string finding;  // Its id; empty: the tests have shown only half of a cycle.
  model::HeldTest held;
  double needed_s = 0;  // The check fires when one execution of the loop takes so much longer.
};

// The mean iterations of one execution of a loop in a test's baseline runs; 0: the test does not run it.
using IterationsIn = std::function<int64_t(const std::string& test, model::SiteId loop)>;

// The attempts for a plausible finding, the most promising first: the tests in which a delay in one of its loops brought
// one of its errors nearer.
std::vector<Closing> ClosingsOf(const model::Findings& findings, const model::Cluster& cluster,
                                const IterationsIn& iterations);

// The attempts for loops whose delay brought a timeout or limit nearer, one for each loop. Tests seldom show the way back
// from the check to the work: a test's recovery is too short to be struck by a forced check, and its driver gives up before
// a delay is over. Loops whose delay made them run again come first.
std::vector<Closing> ClosingsOfHalves(const model::Catalogue& catalogue, std::span<const model::Edge> edges,
                                      const IterationsIn& iterations);

// Whether one round of the loop would take too long to watch several.
bool IsTooSlow(const Closing& closing);

// The first trials that `trials` lack: the test's recovery at its usual speed and with the predicted dose, and with a
// higher dose if that recovered. The search follows up whatever stays down.
std::vector<model::TrialPlan> FirstPlansOf(const Closing& closing, std::span<const model::Trial> trials);

}  // namespace csnake::campaign

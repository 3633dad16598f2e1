// campaign/held/closings.h — which test to hold, and with which dose, to see whether a loop closes. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "model/trials/held_test.h"

namespace csnake::campaign {

// One attempt to close a loop.
struct Closing {
  std::string finding;  // Its id; empty: the tests have shown only half of a cycle.
  model::HeldTest held;
  double needed_s = 0;      // The check fires when one execution of the loop takes so much longer.
  double pace = 0;          // The real time that a second of the held test takes.
  int frequency = 0;        // Of the loop in this test: growing_work.h.
  model::Fault check = {};  // That the loop's delay has brought nearer.
};

// What a test's baseline runs say about an attempt with this loop; absent: none is to be made.
using ClosingIn = std::function<std::optional<Closing>(const std::string& test, model::SiteId loop)>;

// The attempts for a plausible finding, the most promising first: the tests in which a delay in one of its loops brought
// one of its errors nearer.
std::vector<Closing> ClosingsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                const model::Cluster& cluster, const ClosingIn& closing_in);

// The attempts for loops whose delay brought a timeout or limit nearer, a few for each check. Tests seldom show the way back from the check to the work: a test's recovery is too short to be
// struck by a forced check, and its driver gives up before a delay is over. Checks whose headroom followed
// the dose come first, then rare loops, then loops whose delay made them run again.
std::vector<Closing> ClosingsOfHalves(const model::Catalogue& catalogue, std::span<const model::Edge> edges,
                                      const ClosingIn& closing_in);

// Whether the slowed loop of a held test has stopped running. Errors of the test's own may go on.
bool HasFinishedRecovery(const model::Trial& trial);

// Whether one round of the loop would take too long to watch several.
bool IsTooSlow(const Closing& closing);

// The first trials that `trials` lack: the test's recovery at its usual speed and with the predicted dose, and with a
// higher dose if that recovered and is cheap. The search follows up whatever stays down.
std::vector<model::TrialPlan> FirstPlansOf(const Closing& closing, std::span<const model::Trial> trials);

}  // namespace csnake::campaign

// gate/rules/gaps.h — what had to be checked and was not. A build with a gap does not pass.
//
// A budget always leaves work undone, and that is no gap. A gap is a trial of a required set (soak/search/required.h) or another
// check that csnake.yml asks for and that has no result, or a result that nobody can rely on. Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "gate/rules/verdict.h"
#include "model/findings/basis.h"

namespace csnake::gate {

// One sentence for each gap, with what to do about it.
std::vector<std::string> GapsOf(const model::Basis& basis, const Rules& rules);

// What a project has that could fail its build.
struct Means {
  bool has_soaks = false;
  bool has_bounds_or_guards = false;
  bool has_tests = false;
  bool has_held_tests = false;  // The campaign has trials of them.
  bool has_strikes = false;
};
// A gate that no result could fail has checked nothing. Empty: some result could.
std::string WhyNothingCanFail(const Means& means, const Rules& rules);

// The same of outages that may be new cascades. `stayed_down` are the triggers that no finding explains.
std::vector<std::string> UnconfirmedGaps(std::span<const Margin> stayed_down, const Known& known, const Tried& tried,
                                         const Rules& rules);

// The same of the trials under conditions, which count only where gate.fail_on has new-conditional. Then also what a
// budget left is a gap, as is a known conditional finding that was not checked.
std::vector<std::string> ConditionalGaps(std::span<const Finding> findings, const Known& known, const Tried& tried,
                                         const Rules& rules);

}  // namespace csnake::gate

// report/text/verdict.h — the verdict on a whole build, and what it rests on, for reports and logs.
//
//   judgement.h => GateResult => Subject::verdict => every format (formats.h)
//
// All texts here are plain: no character in them is markup. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "gate/rules/result.h"
#include "model/figures.h"

namespace csnake::report {

using gate::Ending;
using gate::GateResult;
using gate::Overrun;
using gate::Overruns;
using StayedDown = GateResult::StayedDown;
using gate::Violation;
using model::Counted;

std::string_view ToName(Ending ending);  // "pass", "fail", "inconclusive".

// Of a gate that ended before it could judge.
GateResult Inconclusive(std::string_view why);

// "2 tests, 14 faults injected in 120 runs, 10 soak trials".
std::string Totals(const model::Basis& basis);
// One line for the tests, and one for each soak.
std::vector<std::string> RestsOn(const model::Basis& basis);
// What was planned and not done, and what limits the worth of the rest; a line each.
std::vector<std::string> Limits(const model::Basis& basis);
// Of these: the notes of the soaks, such as a collapse that did not happen again.
std::vector<std::string> NotesOf(const model::Basis& basis);

// A verdict's details for a page, the most urgent first. Sections without a line are left out.
struct Section {
  std::string title;
  std::vector<std::string> lines;
};
std::vector<Section> SectionsOf(const GateResult& verdict);

}  // namespace csnake::report

// fca/strikes/stuck.h — whether an error has outlasted its cause in one run of a strike. Pure.
//
// The sign is repetition without progress. Outcomes recur that no control of the test keeps taking, and outcomes that the
// controls of this strike reach are missing. No list of errors is needed, so a refusal in a reply counts too.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "fca/strikes/healthy.h"

namespace csnake::fca {

struct StrikeVerdict {
  model::StrikeOutcome outcome = model::StrikeOutcome::kRecovered;
  Outcomes repeated = {};
  Outcomes stopped = {};    // The controls keep taking these,
  Outcomes unreached = {};  // and they take these once or for a while.
  Outcomes signs = {};      // As StrikeFinding::signs.
};

// `controls` are those of `strike`, and `healthy` has them too. There is at least one.
StrikeVerdict JudgeStrike(const model::Strike& strike, const model::HeldWatch& watch,
                          std::span<const Behaviour> controls, const HealthyTest& healthy);

// Whether a server was ended by a signal that a flaw raises, or with `counts_unknown` by one that nobody saw.
bool HasFlawedCrash(const model::HeldWatch& watch, bool counts_unknown);

// A line that tells of trouble, and that the servers of a control keep logging although none of the test's `servers` is
// missing. No other run compares with that, and the test may intend it. Empty is the rule.
std::string ComplaintOf(const model::HeldWatch& control, size_t servers);

// Whether two failures have most of their signs in common.
bool HaveSameSigns(const Outcomes& some, const Outcomes& others);

}  // namespace csnake::fca

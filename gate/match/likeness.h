// gate/match/likeness.h — do two campaigns tell of the same finding?
//
//   a finding of an older build + one of this build => Likeness() => compare.h
//
// An outage is its line to repair. Where one side has none, their diagnoses decide (diagnosed.h), and where those cannot
// tell, the soak and the errors that keep occurring. docs/ci.md#the-baseline-file has the rules. Pure.
#pragma once

#include "gate/match/place.h"
#include "gate/match/story.h"

namespace csnake::gate {

// Whether one trigger has led to both, in whichever soak.
bool ShareTrigger(const Story& before, const Story& now, const Places& code);

// 0: they are different findings. Otherwise they are the same, and a larger number rests on better evidence.
// `code` has the places of the build that `now` is of.
double Likeness(const Story& before, const Story& now, const Places& code);

}  // namespace csnake::gate

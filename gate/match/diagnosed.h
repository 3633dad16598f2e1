// gate/match/diagnosed.h — what diagnoses say about an entry of the baseline file and a finding.
//
//   Story::diagnosis of both => model/trials/diagnosis_key.h => likeness.h, compare.h
//
// Where either side has no diagnosis, the two match as if neither had one. Pure.
#pragma once

#include <span>
#include <string>

#include "gate/match/story.h"

namespace csnake::gate {

// kUnknown also where ablations decide: both have a line or an amplifier, or `now` may still get that of `before`.
model::Kinship KinshipOf(const Story& before, const Story& now);

// They have the same failing step and the same cure in the same soak, whatever their signs and triggers are.
bool HaveOneDiagnosis(const Story& before, const Story& now);

// Whether the entry cannot stand for `finding`, which is one of `now`. If another finding still has the entry's own
// failing step, then a log line that only looks like it is no rewording.
bool HasOtherFlaw(const Story& before, const Story& finding, std::span<const Story> now);

// Whether a diagnosis has made the entry's outage a part of `now`, or has given it another id.
bool IsAbsorbedBy(const Story& before, const Story& now, const Places& code);

// For a new finding: the entry that would cover it but for their diagnoses, in words. Empty: there is none.
std::string OtherFlawNote(std::span<const Story> before, const Story& finding);

}  // namespace csnake::gate

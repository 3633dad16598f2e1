// campaign/feedback.h — does the extra work of an outage bring its errors back?
//
// A client that lost its lease is refused for ever, and asks three times where it asked once: errors and more work, as
// in a cascade. But the work only follows from the errors. An experiment tells the two apart: each loop that has more
// to do is stalled in a healthy system. If none of them brings any of the errors about, nothing feeds itself.
// In doubt the outage stands: when it fails in the same way as while its trigger lasted, and when one of its loops
// cannot be stalled because a healthy system does not run it (docs/soak-trials.md#damage).
// Pure. Cost: trials x loops.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "campaign/trial_executor.h"
#include "model/soak.h"

namespace csnake::campaign {

// Whether it is a stall that was survived, and long enough to speak against feedback.
bool IsSurvivedStall(const model::Trial& trial);

// Whether `trial` stayed down, and `trials` show that none of its extra work brings its errors about.
bool LacksFeedback(std::span<const model::Trial> trials, const model::Trial& trial);

// The stall to try next for that, in a soak whose healthy system reaches `reached`. Absent: the answer is known, or
// cannot be had.
std::optional<model::Trigger> NextStall(std::span<const model::Trial> trials, const model::Trial& trial,
                                        const std::vector<Reached>& reached);

}  // namespace csnake::campaign

// model/code/timeouts.h — which detectors are time-outs: they look at time, and then something is given up.
#pragma once

#include "model/code/site.h"

namespace csnake::model {

// How well a fault that keeps occurring tells why a system stays down, best first: 0 for a time-out, 1 for a
// detector that looks at time or at a limit and does anything but leave early (a link is closed, a buffer is
// thrown away), 2 for all others.
inline int TellingRank(const Site& site) {
  const Role& role = site.role;
  const bool time = role.checks == Checks::kTime;
  if (site.kind != Kind::kDetector || (!time && role.checks != Checks::kLimit) ||
      role.reaction == Reaction::kOnlyLeaves)
    return 2;
  return time && role.reaction == Reaction::kGivesUp ? 0 : 1;
}

// Whether this case of a condition is handled, and does more than leave early: "too many failures
// in a row: begin the job anew".
inline bool IsHandledCase(const Site& site, bool outcome) {
  return site.kind == Kind::kDetector && outcome && site.role.reaction != Reaction::kNone &&
         site.role.reaction != Reaction::kOnlyLeaves;
}

// Whether this case passes a guard such as `if (deadline > now) continue;`. The code after the guard handles the timeout.
inline bool IsDue(const Site& site, bool outcome) {
  return site.kind == Kind::kDetector && !outcome && site.role.checks == Checks::kTime &&
         site.role.reaction == Reaction::kOnlyLeaves;
}

}  // namespace csnake::model

// model/timeouts.h — which detectors are time-outs: they look at time, and then something is given up.
#pragma once

#include <string_view>

#include "model/site.h"

namespace csnake::model {

// Beginning and end of Site::basis of such a detector: "looks at time, and what it guards
// leaves early after handling it".
inline constexpr std::string_view kLooksAtTime = "looks at time", kLooksAtLimit = "looks at a limit",
                                  kLooksAtCount = "looks at a count";
inline constexpr std::string_view kGivesUp = "leaves early after handling it",
                                  kOnlyLeaves = "what it guards leaves early", kWaits = "a loop waits for it";

// How well a fault that keeps occurring tells why a system stays down, best first: 0 for a time-out, 1 for a
// detector that looks at time or at a limit and does anything but leave early (a link is closed, a buffer is
// thrown away), 2 for all others.
inline int TellingRank(const Site& site) {
  const bool time = site.basis.starts_with(kLooksAtTime);
  if (site.kind != Kind::kDetector || (!time && !site.basis.starts_with(kLooksAtLimit)) ||
      site.basis.ends_with(kOnlyLeaves))
    return 2;
  return time && site.basis.ends_with(kGivesUp) ? 0 : 1;
}

// Whether this case of a condition is handled, and does more than leave early: "too many failures
// in a row: begin the job anew".
inline bool IsHandledCase(const Site& site, bool outcome) {
  return site.kind == Kind::kDetector && outcome && !site.basis.empty() && !site.basis.ends_with(kOnlyLeaves);
}

}  // namespace csnake::model

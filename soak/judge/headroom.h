// soak/judge/headroom.h — how near each time-out and limit came to firing in one trial, and which trigger would fire it.
//
//   TrialRecord: counts and distances => MeasuredHeadroom() => Trial::margins => trigger lengths, margin_summary.h
//
// Pure. Cost: linear in the looks, for each time-out and limit.
#pragma once

#include <algorithm>
#include <vector>

#include "model/code/role.h"
#include "model/trials/margin.h"
#include "soak/judge/measures.h"

namespace csnake::soak {

// The value of Margin::at_rest or Margin::under_trigger when no distance was measured in that time. It says nothing
// about how near the fault was.
inline constexpr double kUnmeasured = -1;

inline double NearnessOf(const model::Margin& margin) { return std::max(margin.at_rest, margin.under_trigger); }

// The longest timer that is seen to run towards the end of a new answer, with the time that it has left; 0: none.
int64_t LongestBackOffNs(const Measures& measures);

// The nearest come first, then the unmeasured ones, then those that fire in health too. The list is cut short, but it
// has every margin with `fires_after_ns`, and every measured time-out and limit that does not fire in health. It is
// empty unless the record is of a sweep whose trigger took place.
std::vector<model::Margin> MeasuredHeadroom(const Measures& measures);

}  // namespace csnake::soak

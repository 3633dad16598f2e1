// soak/follow/size.h — does an outage under a slow device or loop also occur in a larger system on a faster one?
//
//   a confirmed outage + its recovery threshold (shrink.h) => trials of a larger system => model::SizeCheck
//
// The larger system has kLargerTimes the soak's scales and its rate. If it has no rate or cannot carry the higher one,
// its load runs for longer first and its absence lasts longer. Its device is so fast
// that the soak itself recovers. If a slowed transfer still fits into socket buffers at that size, the system grows once more.
// A larger system that stays down needs a healthy control. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "soak/evidence/table.h"

namespace csnake::soak {

// Today's values of what the search may raise.
struct Size {
  double rate = 0;  // 0: the soak has none.
  std::map<std::string, int64_t> scales = {};
};

struct Sized {
  model::SizeCheck check = {};
  // Absent: the check has its result, or waits for the recovery threshold.
  std::optional<model::TrialPlan> next = {};
  Trials stayed = {};  // The larger systems in which the outage holds.
};

// `outage` has a cost. `today` is needed only to ask for a trial with the trigger.
Sized CheckSize(const Table& table, const Scenario& outage, const std::optional<Size>& today = {});

}  // namespace csnake::soak

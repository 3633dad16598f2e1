// soak/search/shrink.h — how little does a confirmed outage take: which length of its trigger, which cost, scale or rate?
//
//   the trials with its trigger at other lengths and levels => bisection.h => what is known, and the next trial
//
// Pure.
#pragma once

#include <optional>

#include "soak/search/bisection.h"
#include "soak/search/table.h"
#include "soak/tuning.h"

namespace csnake::soak {

// In both functions `trigger` has the length that confirms the outage.
Bisection LengthsOf(const Table& table, const model::Condition& condition, const model::Trigger& trigger);

struct Levels {
  model::Vulnerability vulnerability = {};
  std::optional<model::Condition> next = {};
};

// Absent: the outage has no cost or scale, and no trial has varied the rate.
std::optional<Levels> LevelsOf(const Table& table, const model::Condition& condition, const model::Trigger& trigger);

// Whether `other`, a trial with less stress, shows the outage of `condition` too. Absent: it has no verdict on that.
std::optional<bool> HasOutageOf(const Table& table, const model::Condition& condition, const model::Trigger& trigger,
                                const model::Trial& other);

// A system that heals late in its watch, or has harmless failures, gets no `recovery_ns`.
int64_t HealedNs(const model::Trial& trial);  // It may be negative.

// For how long mere catching up may keep a system down under this cost. It is the longer of two times: that of the extra
// work which the trigger brings without the cost, and the recovery at the next lower cost, in proportion.
// Without a cost it is the recovery at a lower scale, in proportion, or 0 if there is none.
int64_t CatchUpNs(const Table& table, const model::Condition& condition, const model::Trigger& trigger);

}  // namespace csnake::soak

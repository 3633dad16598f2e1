// soak/tolerance.h — up to which length a system survives one kind of trigger, and how fast it recovers.
//
// A trigger has failed with the second collapse up to its length, or with one that no recovery speaks against. Pure.
#pragma once

#include <functional>

#include "model/trials/survival.h"
#include "soak/evidence/table.h"

namespace csnake::soak {

// `is_meant` gets triggers without their length.
model::Tolerance ToleranceOf(const Table& table, const model::Condition& condition,
                             const std::function<bool(const model::Trigger&)>& is_meant);

// What all triggers did at the rising levels of one stress. A level of 0 means that there is none.
struct Ladder {
  model::Tolerance tolerance = {};
  int64_t survived = 0;    // The highest below `failed` at which they were survived.
  int64_t failed = 0;      // The lowest at which one was not.
  int64_t overloaded = 0;  // The lowest at which the system is unhealthy without any.
};
Ladder LadderOf(const Table& table, const std::vector<std::pair<int64_t, model::Condition>>& levels);

// The results of one trigger as configured, the shortest first. They lack what only csnake.yml can tell.
std::vector<model::EventResult> ResultsOf(const Table& table, const model::Trigger& trigger);

}  // namespace csnake::soak

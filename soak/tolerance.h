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

// The results of one trigger as configured, the shortest first. They lack what only csnake.yml can tell.
std::vector<model::EventResult> ResultsOf(const Table& table, const model::Trigger& trigger);

}  // namespace csnake::soak

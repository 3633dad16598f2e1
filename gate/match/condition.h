// gate/match/condition.h — the condition of an outage or a trial as two builds compare it.
//
//   model::Confirmation, or a trial with the capacity that its campaign found => ConditionOf() => story.h, tried.h
//
// Machines differ in speed, so two campaigns are compared by the share of their own capacity. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "gate/match/place.h"
#include "model/trials/configured.h"
#include "model/trials/soak.h"

namespace csnake::gate {

using store::Condition;

// The highest rate that each soak, as configured, carries. It has no entry where that is not known.
using RateCapacities = std::map<model::SoakSetup, int64_t>;

Condition ConditionOf(const model::Catalogue& catalogue, const model::Confirmation& outage);
// `trials` are those of its campaign, which tell what cost a loop bears.
Condition ConditionOf(const model::Catalogue& catalogue, const model::Trial& trial,
                      std::span<const model::Trial> trials, const RateCapacities& rates);

// Both have a cost in the same loop, or both another rate, and raise the same scales.
bool IsSameKind(const Condition& before, const Condition& now, const Places& code);

// Of two conditions of one kind: whether `now` is at least as hard as `before`.
bool IsAsHard(const Condition& before, const Condition& now);
// Of two outages under one kind of condition: whether that of `now` begins clearly nearer to today.
bool IsClearlyNearer(const Condition& before, const Condition& now);

// "a cost in kv::Log::Apply", "a higher rate".
std::string KindText(const Condition& condition);
// "17 % of the capacity", "1.6 ms an iteration", "the rate 900".
std::string LevelText(const Condition& condition);

}  // namespace csnake::gate

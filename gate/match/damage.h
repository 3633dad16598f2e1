// gate/match/damage.h — permanent failures, and the outages that a committed file may know as one.
//
// A collapse without visible work looks like one, and so does whatever follows a `kill` event. Pure.
#pragma once

#include <set>
#include <span>
#include <string>
#include <utility>

#include "gate/match/story.h"

namespace csnake::gate {

// It leaves out what differs between two campaigns: the trigger's length and process, and how the system died.
std::string DamageIdOf(const SoakKey& soak, const TriggerKey& trigger);

// The soak and the trigger of each event that takes a server away.
using Kills = std::set<std::pair<SoakKey, TriggerKey>>;

// Gives damage its `crash` and `health` from the trials that `stayed` down, and outages the ids that they would have as damage.
void RelateToDamage(std::span<const Story> stayed, const Kills& kills, std::span<Story> findings);

// Whether this entry counts as damage only because no extra work was seen.
bool LackedOnlyWork(const Story& damage);

// Whether `now`, which is no damage, may be what the entry `damage` speaks of, if their triggers agree.
bool MayHaveBeen(const Story& damage, const Story& now);

}  // namespace csnake::gate

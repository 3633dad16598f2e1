// gate/rules/guard.h — a repaired cascade as a permanent test: one soak trial in a small committed file.
//
//   a confirmed outage => GuardOf() => ToText() => csnake-guards/ID.yml => GuardFromText() =>
//     SetupIn(), TriggerIn(), OrdinaryIn() => soak::Ask()
//
// It names the places of its trigger and its slowed loop as the baseline does, so it survives moved and renamed code. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "gate/match/place.h"
#include "model/status.h"
#include "model/trials/soak.h"
#include "store/committed/guard.h"

namespace csnake::gate {

using store::Guard;

Guard GuardOf(const model::Catalogue& catalogue, const model::Confirmation& outage, const std::string& id,
              const std::string& story, const std::set<model::Fault>& ordinary = {});

// What the soak's sign of health said before the trigger, most of the time; 0: it has none.
double HealthBefore(const model::Course& course);

// Why the recovery in `trial` says nothing about the guard's outage; empty: it counts. A busy machine may carry less load,
// and changed code may bypass the stress. The system then survives what it would not survive otherwise.
std::string WhyTooMild(const Guard& guard, const model::Trial& trial);

// The trigger in the code as it is now.
// Errors: kUnavailable  its fault point is gone, or several places may have replaced it: the guard cannot check anything.
model::Result<model::Trigger> TriggerIn(const Guard& guard, const model::Catalogue& catalogue);

// The same of its condition. Errors: as TriggerIn(), of the slowed loop.
model::Result<model::SoakSetup> SetupIn(const Guard& guard, const model::Catalogue& catalogue);
// The same of its ordinary failures. One that is gone cannot occur, and is left out.
std::set<model::Fault> OrdinaryIn(const Guard& guard, const model::Catalogue& catalogue);

}  // namespace csnake::gate

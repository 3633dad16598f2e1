// gate/guard.h — a repaired cascade as a permanent test: one soak trial in a small committed file.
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

#include "gate/place.h"
#include "model/status.h"
#include "model/trials/soak.h"

namespace csnake::gate {

struct Guard {
  std::string id = {};                       // Of the finding.
  std::string story = {};                    // In words, one line.
  model::SoakSetup setup = {};               // Its slowed loop has no site: SetupIn() finds it.
  std::optional<Place> place = {};           // Where the fault is made; absent for an event.
  model::Trigger trigger = {};               // Its fault has no site: TriggerIn() finds it.
  double health = 0;                         // What the soak's sign of health said before the trigger; 0: it has none.
  std::optional<Place> slowed = {};          // The loop of its condition.
  std::vector<Place> ordinary = {};          // Failures that the soak has without a trigger, in good health.
  model::Clock clock = model::Clock::kReal;  // On which the outage was seen.
  double stress = 0;  // As model::Trial::stress, when the outage was confirmed; 0: the file does not say.

  bool operator==(const Guard&) const = default;
};

Guard GuardOf(const model::Catalogue& catalogue, const model::Confirmation& outage, const std::string& id,
              const std::string& story, const std::set<model::Fault>& ordinary = {});

// What the soak's sign of health said before the trigger, most of the time; 0: it has none.
double HealthBefore(const model::Course& course);

// Why the recovery in `trial` says nothing about the guard's outage; empty: it counts. A busy machine may carry less load,
// and changed code may bypass the stress. The system then survives what it would not survive otherwise.
std::string WhyTooMild(const Guard& guard, const model::Trial& trial);

std::string ToText(const Guard& guard);
// Errors: kInvalidArgument  name:line:column, what is wrong, what is expected.
model::Result<Guard> GuardFromText(std::string_view text, const std::string& name);

// The trigger in the code as it is now.
// Errors: kUnavailable  its fault point is gone, or several places may have replaced it: the guard cannot check anything.
model::Result<model::Trigger> TriggerIn(const Guard& guard, const model::Catalogue& catalogue);

// The same of its condition. Errors: as TriggerIn(), of the slowed loop.
model::Result<model::SoakSetup> SetupIn(const Guard& guard, const model::Catalogue& catalogue);
// The same of its ordinary failures. One that is gone cannot occur, and is left out.
std::set<model::Fault> OrdinaryIn(const Guard& guard, const model::Catalogue& catalogue);

}  // namespace csnake::gate

// store/committed/guard.h — the file of a guard: one soak trial that must end in a recovery. Pure.
//
// Format: docs/formats.md#guards. Not here: finding its places in the code as it is now (gate/rules/guard.h).
#pragma once

#include <string_view>
#include <vector>

#include "model/status.h"
#include "store/committed/scenario.h"

namespace csnake::store {

struct Guard {
  std::string id = {};                       // Of the finding.
  std::string story = {};                    // In words, one line.
  model::SoakSetup setup = {};               // Its slowed loop has no site: gate::SetupIn() finds it.
  std::optional<Place> place = {};           // Where the fault is made; absent for an event.
  model::Trigger trigger = {};               // Its fault has no site: gate::TriggerIn() finds it.
  double health = 0;                         // What the soak's sign of health said before the trigger; 0: it has none.
  std::optional<Place> slowed = {};          // The loop of its condition.
  std::vector<Place> ordinary = {};          // Failures that the soak has without a trigger, in good health.
  model::Clock clock = model::Clock::kReal;  // On which the outage was seen.
  double stress = 0;  // As model::Trial::stress, when the outage was confirmed; 0: the file does not say.

  bool operator==(const Guard&) const = default;
};

std::string ToText(const Guard& guard);

// Errors: kInvalidArgument  name:line:column, what is wrong, what is expected.
model::Result<Guard> GuardFromText(std::string_view text, const std::string& name);

}  // namespace csnake::store

// soak/findings/grouping.h — are two outages the same?
//
// Two outages are the same if they have the same signature and the same line to repair. The signature is the failures
// that keep occurring, and the work or the log lines that repeat. An experiment decides on the line: the known line is
// ablated in the scenario of the other outage. Pure.
#pragma once

#include <vector>

#include "soak/follow/follow.h"

namespace csnake::soak {

// An outage, with the other scenarios that show the same outage.
struct Distinct {
  const Outage* outage = nullptr;
  std::vector<model::Prevention> lines = {};  // Of lines that act only together, a line that is new comes first.
  std::vector<const Outage*> others = {};
  Trials cured = {};                          // A trial for each of `others` that an ablation of a line has ended too.
  std::vector<model::TrialPlan> checks = {};  // They would tell whether one of `others` has a different line.
};

// Adds `outage` to the first group with the same outage, or else as a new group.
void Group(const model::Catalogue& catalogue, const Table& table, const Outage& outage, std::vector<Distinct>& groups);

}  // namespace csnake::soak

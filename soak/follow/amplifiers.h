// soak/follow/amplifiers.h — which of an outage's time-outs and limits bring the extra work of its slowed loop?
//
//   each that keeps firing => forced for a moment in a healthy system => the extra iterations of that loop
//
// An ablation shows nothing where a second loop sustains the outage too, or where the system cannot do without the check.
// The outage shows that the slow loop fires the check, and this shows the way back. Pure.
#pragma once

#include <optional>
#include <vector>

#include "model/code/site.h"
#include "soak/evidence/table.h"

namespace csnake::soak {

struct Amplifiers {
  std::vector<model::Amplifier> found = {};  // The strongest comes first. Empty while a trial is missing.
  std::vector<model::TrialPlan> missing = {};

  // One that brings a small fraction of the most work does not count: a background task may have run meanwhile.
  bool Has(const model::Fault& fault) const;
};

bool MayAmplify(const model::Catalogue& catalogue, const model::Fault& fault);  // It is a time-out or a limit.

// `forced`: the trials that forced one check. Absent: there is none, or `loop` had no extra work.
std::optional<model::Amplifier> AmplifierIn(const Trials& forced, const model::Fault& loop);

// `stayed`: the trials that confirm an outage under a cost.
Amplifiers AmplifiersOf(const model::Catalogue& catalogue, const Table& table, const Trials& stayed);

}  // namespace csnake::soak

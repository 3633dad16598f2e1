// campaign/soaks/earlier_outages.h — keeps the ids of outages that a release without knock-outs confirmed.
//
// Such an outage has no line to repair. Its id came from the cycle whose faults all persist in it, or else from its
// loops. These rules are part of the stored format, and apply only to model::Confirmation::earlier. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::campaign {

struct Place {
  size_t cluster = 0;
  size_t cycle = 0;  // In Cluster::cycles.
};

// The faults that were really made or seen: structural hops follow from the code.
std::vector<model::Fault> MeasuredFaults(const model::Findings& findings, const model::Cycle& cycle);

std::optional<Place> EarlierCycleOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                    const model::Confirmation& outage);
std::string EarlierFingerprintOf(const model::Confirmation& outage);

}  // namespace csnake::campaign

// campaign/soaks/unmeasured_outages.h — names an outage of which nothing is known but the faults that persist in it.
//
// Such an outage has no line to repair, and no rates. Its id comes from the cycle whose faults all persist in it, or else
// from its loops. Committed files hold these ids, so the rules must not change. Pure.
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

std::optional<Place> PersistingCycleOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                       const model::Confirmation& outage);
std::string FingerprintOfLoops(const model::Confirmation& outage);

}  // namespace csnake::campaign

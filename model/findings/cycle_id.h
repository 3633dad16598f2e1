// model/findings/cycle_id.h — the id of a finding that is named by the functions of its cycle (stitcher/clusters.h). Pure.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::model {

// What one loop or error adds to an id: the name of its function, and whether it is a loop.
uint64_t IdPartOf(const Catalogue& catalogue, const Fault& fault);

// `parts` are sorted, and none is repeated.
std::string IdOfParts(std::span<const uint64_t> parts);

// The ids that an outage would have if it had confirmed another cycle through its line to fix. Several loops have more
// to do in an outage, and the cycle of the busiest loop names it. That loop may differ between builds and releases.
// An id that a finding has now is left out.
std::vector<std::string> IdsByOtherCycles(const Catalogue& catalogue, const Findings& findings,
                                          const Confirmation& outage);

}  // namespace csnake::model

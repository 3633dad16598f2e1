// campaign/soak_story.h — what soak trials say about findings.
//
//   findings (stitcher/) + confirmations + trials => findings with their verdicts, confirmed first
//
// An outage is explained by the shortest cycle with an error on the way all of whose faults keep occurring. One without
// such a cycle becomes a finding of its own: it lists what keeps occurring. Pure.
#pragma once

#include <set>
#include <vector>

#include "model/cycle.h"
#include "model/soak.h"

namespace csnake::campaign {

// Call it once, on findings as the stitcher returned them.
void AddSoaks(const model::Catalogue& catalogue, std::vector<model::Confirmation> confirmations,
              const std::vector<model::Trial>& trials, model::Findings& findings);

// The errors and loops that stand out in outages which no cycle explains: experiments with them may find that cycle.
std::set<model::SiteId> SuspectsOf(const model::Findings& findings);

}  // namespace csnake::campaign

// campaign/soaks/soak_story.h — what soak trials say about findings.
//
//   findings (stitcher/) + conclusions (soak/) + trials => findings with their verdicts, confirmed first
//
// Knock-outs explain an outage. A stitched cycle through its line to repair is its evidence from the tests; an outage
// without such a cycle becomes a finding of its own. Pure.
#pragma once

#include <set>
#include <span>
#include <vector>

#include "model/findings/cycle.h"
#include "model/trials/soak.h"
#include "soak/findings/conclusions.h"
#include "store/campaign/sweeps.h"

namespace csnake::campaign {

// Call it once, on findings as the stitcher returned them.
void AddSoaks(const model::Catalogue& catalogue, soak::Conclusions conclusions, const std::vector<model::Trial>& trials,
              model::Findings& findings, std::span<const store::Sweep> sweeps = {});

// The errors and loops that stand out in outages which no cycle explains: experiments with them may find that cycle.
std::set<model::SiteId> SuspectsOf(const model::Findings& findings);

}  // namespace csnake::campaign

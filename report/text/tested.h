// report/text/tested.h — how a stitched finding without an outage was put to the test in soak trials. Pure.
#pragma once

#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::report {

// Whether the system came back in a soak trial that was aimed at the finding.
bool IsTested(const model::Findings& findings, const model::Cluster& cluster);
// Whether it is plausible, and nothing is known of what soaks make of it.
bool AwaitsTest(const model::Findings& findings, const model::Cluster& cluster);

// Sentences, in which `backquotes` mark code: its trials, and the code that no soak reaches;
// or that a plausible finding has not been put to the test. Empty for an outage.
std::vector<std::string> TestsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                 const model::Cluster& cluster);

}  // namespace csnake::report

// stitcher/rank.h — the order of findings, which the list, the score and the gate share.
//
// What was reproduced comes first: confirmed, then conditional. Leads follow, which were only stitched: plausible, then
// doubtful. Damped ones and those that recover come last. So model::IsReported() holds for a prefix of the findings.
//
// Among leads of one kind, the first of these that differs decides:
//   1. a slow loop and an error that return all their work already at the load of the tests: a gain of at least 1;
//   2. a slow loop and an error, before a cycle that lacks one of them;
//   3. a short story with an alarm (clarity.h), before one that chance may have shown;
//   4. the shortest tipping point. Tests have little data, so it says more than a gain below 1;
//   5. the greatest gain.
#pragma once

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::stitcher {

// Sorts Findings::clusters. Those that this order does not tell apart keep theirs.
void RankFindings(const model::Catalogue& catalogue, model::Findings& findings);

}  // namespace csnake::stitcher

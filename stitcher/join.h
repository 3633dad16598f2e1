// stitcher/join.h — findings that one error brings back are one.
//
//   one finding for each loop that feeds itself (clusters.h) => JoinFindings() => one for each error that returns
//
// A cascade begins anew with everything that it touches: a request that timed out is sent again, and all loops that
// serve it have more to do. Each of them can be the one that was slow. The error that returns is the same, and its
// handling is what a repair acts on.
//
// The clearest ways (clarity.h) make the findings, and the other loops join them where they can:
//   1. slow loop -> alarm -> more work for the same loop. Loud alarms first, then the one that most loops have;
//   2. slow loop -> alarm -> it has to wait for other work. It joins a finding that has this alarm;
//   3. all else. It joins the finding that shares an error with the clearest of its ways that shares any.
// What can join nothing becomes a finding, as in 1. So the long chains that chance shows add no finding of their own.
// A loop whose ways all rest on a single run (single_run.h) comes after all others, in the same three steps.
// What soak trials judged stands alone: they made one loop bring the system down, and not the others.
#pragma once

#include "model/findings/cycle.h"

namespace csnake::stitcher {

// Joins plausible findings without a doubtful link. Cluster::id is made of the error then, loops are those of all, and
// the representative is the clearest one (clarity.h). Then it ranks all findings (rank.h).
void JoinFindings(const model::Catalogue& catalogue, model::Findings& findings);

// Whether `id` is made of any error of the finding. While a campaign runs another error may come to name a finding,
// and the id that was told earlier still has to lead there.
bool HadId(const model::Findings& findings, const model::Cluster& cluster, std::string_view id);

}  // namespace csnake::stitcher

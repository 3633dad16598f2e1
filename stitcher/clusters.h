// stitcher/clusters.h — findings: cycles that tell of the same loops.
//
//   ranked cycles => FindClusters() => one finding for each loop, or smallest set of loops, that feeds
//     itself => JoinFindings() (join.h)
//
// What sustains a cascade is the work that it makes, and that is what a repair acts on: bound it, spread it, drop it.
// Errors reach one another over many ways, and a campaign shows some of them by chance; the loops that are fed are
// always the same. So a finding is named by the functions whose loops are slow in it, or by those of its errors when
// none is. A cycle over more loops joins the finding that needs fewer. Nesting plays no part: the outermost loop of a
// server lies around everything that it does.
#pragma once

#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::stitcher {

// Every cycle is in exactly one cluster. Its leader is the one that is not damped, is least in doubt, has the
// fewest functions, the fewest injected faults, then edges, then is best ranked. `Cluster::id` is made of the
// leader's functions alone. The first of a cluster represents it: of those with the leader's functions the
// clearest one (clarity.h).
// Clusters are in the order of their representatives. `cycles` is ranked and indexes `edges`.
std::vector<model::Cluster> FindClusters(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges,
                                         const std::vector<model::Cycle>& cycles);

}  // namespace csnake::stitcher

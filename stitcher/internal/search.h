// stitcher/internal/search.h — finds loops that feed themselves, and the ways in which each does.
//
//   loops one by one => pairs and triples of those that do not feed themselves alone => errors
//     that persist by themselves
//
// From each loop shorter ways first, until there are enough of them. So the work for one loop does not depend on how
// many ways lead back to another, and a loop that is found is found whichever errors lie between.
// Asked for every cycle it begins at each fault instead, and is exact while the work lasts.
#pragma once

#include <vector>

#include "stitcher/cycles.h"
#include "stitcher/internal/link_graph.h"

namespace csnake::stitcher {

// A cycle of faults, with the chosen edges; begins at its smallest fault.
struct Candidate {
  std::vector<size_t> edges;  // Indices into the sorted edges.
  std::vector<uint32_t> faults;
  int delays = 0;
  int measured = 0;  // Edges that are not structural.
  double q = 0;      // Sum.
  bool decided = true;
  bool doubtful = false;  // A link has other callers, or is a predicate that another place asks, which no run tested.
  bool once = false;      // An edge rests on one run. That ranks it lower, but the search does not go on for it.
  model::Reason reason = model::Reason::kNone;

  // Worth to stand for its loops: it neither dies out nor rests on a doubtful link.
  bool IsSure() const { return !doubtful && model::VerdictOf(reason) == model::Verdict::kPlausible; }
};

struct SearchResult {
  std::vector<Candidate> candidates;  // Ranked as cycles.h promises; a cycle of faults occurs once.
  bool complete = true;
};

// `edges` are those of the graph.
SearchResult FindCandidates(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges,
                            const LinkGraph& graph, solver::Compatibility& compatible, const CycleOptions& options);

}  // namespace csnake::stitcher

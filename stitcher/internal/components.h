// stitcher/internal/components.h — which lanes can be part of a cycle of links at all (Boost.Graph).
#pragma once

#include <vector>

#include "stitcher/internal/link_graph.h"

namespace csnake::stitcher {

// One entry per lane: true when it lies in a strongly connected component of the line graph that has a cycle.
std::vector<bool> LanesOnCycles(const LinkGraph& graph);

// For each of `arrows` between nodes 0..nodes-1: does it lie on a cycle?
using Arrow = std::pair<uint32_t, uint32_t>;
std::vector<bool> ArrowsOnCycles(const std::vector<Arrow>& arrows, size_t nodes);

}  // namespace csnake::stitcher

// campaign/impact/follow_up.h — which further faults a narrowed campaign must try when a change has made a new edge.
//
//   edges before the change + edges now => FollowUp() => more sites for campaign/phases.h, until there are none
//
// A new cycle has a new edge, but its other edges may lie far from the change, in runs that were forgotten with it.
// Pure. Cost: one search of the graph for each effect of a new edge.
#pragma once

#include <set>
#include <span>
#include <utility>

#include "model/findings/cycle.h"

namespace csnake::impact {

using Links = std::set<std::pair<model::SiteId, model::SiteId>>;  // Cause and effect.

Links LinksOf(std::span<const model::Edge> edges);

// Of each link that is new: all effects of its cause, and the sites of a shortest way from its effect back to its
// cause, over old and new links. Any effect of the cause may be the step through which the new effect came, and only
// an experiment on that step shows the edge that closes a cycle.
std::set<model::SiteId> FollowUp(const Links& before, const Links& now);

}  // namespace csnake::impact

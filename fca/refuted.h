// fca/refuted.h — which loops do not hold another up, though nesting says so.
//
// A structural hop says: L grew, so P around it got slower (or L2, the next in P). What follows is what a delay of P
// has in some test t. Where L runs within P in t too, the experiments of t can tell: a delay of L holds up P there as
// well. If one that lasts as long as the shortest of P that has an effect in t did not have it, not even in doubt, then
// P is slow there otherwise than by L: another connection or thread runs it.
//
// Only experiments with model::kTellingRuns runs tell. Where L does not run within P in t nothing is known, and the hop
// stays.
#pragma once

#include <set>
#include <span>
#include <unordered_map>

#include "fca/effects.h"

namespace csnake::fca {

// What the structural edges of all workloads say holds each loop up.
class HeldUp {
 public:
  void Add(std::span<const model::Edge> structural);
  // The child is a loop that grew. Its parent holds both loops, or is `loop` itself.
  const std::set<Within>& By(model::SiteId loop) const;

 private:
  std::unordered_map<model::SiteId, std::set<Within>> by_;
};

// Fills Edge::not_by of what one workload showed. Inconclusive effects count as there.
// Cost: edges x loops that structural edges say hold the cause up.
void FindRefuted(Effects& workload, const HeldUp& held_up);

}  // namespace csnake::fca

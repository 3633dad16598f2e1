// stitcher/cycles.h — finds cycles among linked edges.
//
//   Edge (fca/) => link graph => loops that feed themselves => best edges of each way => ranking => findings
//                  internal/link_graph   internal/search       internal/chooser         here       clusters.h
//
// An edge says: with fault a injected in workload t, fault b occurred more than the profile explains.
// Edges of different workloads form a cycle only if their conditions can hold together (solver/).
//
// Many edges join the same two faults: several workloads, doses, local states. A cycle is a cycle of *faults*, each at
// most once in it; it is reported once, with the combination of edges that fits together and has the lowest sum of q.
// The search walks faults and carries along which edges are still possible, so its cost does not grow with the product
// of the workloads. From each loop it looks for the shortest ways back, so that the ways of one loop hide no other.
//
// Structural edges (Edge::type kEnclosing, kSibling) say that a loop's slowness spreads to its surroundings, others
// (kSamePredicate) that an answer is given in several places; that is a guess, so its cycle is doubtful.
// kEnclosing follows an edge that grew its loop, or another kEnclosing; kSibling follows the kEnclosing of the loop
// that grew (Edge::grown); all of one workload. An edge never follows a loop listed in its Edge::not_by. No cycle is
// made of structural edges alone. A loop that a clock paces (Site::paced) gets no slower by more iterations: what
// follows its growth is structural. Not here: finding edges (fca/), judging findings against a baseline (gate/).
//
// Threads: no shared state; concurrent calls need separate solvers.
// Cost: linear in edges and links up to the components. Then each loop costs its surroundings, and the ways through them
// are exponential in `length_max`, hence the limits.
#pragma once

#include <cstdint>
#include <limits>
#include <vector>

#include "model/findings/cycle.h"
#include "solver/compatibility.h"

namespace csnake::stitcher {

struct CycleOptions {
  int length_max = 8;  // Edges per cycle, structural ones too, 1..32.
  int delays_max = 3;  // Injected delays per cycle, 0..length_max. Structural edges inject nothing.
  // Extensions tried, >= 1: for all loops together, then for pairs, triples and errors alone. A large graph gets one for
  // each edge, and each start gets a thousand until it has a plausible cycle.
  int64_t steps_max = 300'000;
  // Cycles kept from each loop, >= 1: longer ones are looked for while there are fewer. Of more than 200 loops each
  // keeps fewer, down to three.
  int64_t ways_max = 100;
  // Most that the q of a cycle's edges sum up to, > 0. A cycle is false when one of its edges is: the sum bounds that.
  double q_max = std::numeric_limits<double>::infinity();
  // Instead of those that explain a loop best, all of them: exact while `steps_max` lasts. For
  // questions about few faults.
  bool every_cycle = false;
};

// Finds every cycle whose conditions are jointly satisfiable, ranked, and its clusters.
//
// Findings::edges is `edges` sorted; indices refer to it. Same set of edges, same findings, whatever their order.
// Cycle::edges starts at the injected delay with the smallest site, or at the smallest error when there is none.
// Ranking: not damped; no doubtful link; no edge of a single run; exactly one delay first, then none, two, three; then
// fewer injected faults; fewer edges; lower sum of q. At most one link of a cycle is doubtful. No cycle is an empty
// list, not an error.
// `complete` is false when a limit was reached so that there may be further findings, not only further ways of one.
// Errors: kInvalidArgument  an option is out of range (the message names it);
//         kCorrupt          an edge names a site that is not in `catalogue`.
model::Result<model::Findings> FindCycles(const model::Catalogue& catalogue, std::vector<model::Edge> edges,
                                          solver::Compatibility& compatible, const CycleOptions& options);

// Edges whose cause is a fault that was injected as a delay.
int CountInjectedDelays(const std::vector<model::Edge>& edges, const model::Cycle& cycle);

}  // namespace csnake::stitcher

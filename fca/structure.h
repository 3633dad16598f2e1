// fca/structure.h — edges that follow from how code is put together.
//
// A predicate that several places ask: what makes it answer unusually in one place makes it answer so in the others. So
// an effect at one is linked with an injection at another by an edge between the two.
//
// Nesting: a loop that grew slows the loop around it, and that one delays its other inner loops.
//
//   S+ edge to L in workload t, and in t: for P { ... L ... L2 }  =>  ICFG L -> P,  CFG P -> L2
//
// L2 is delayed by L only if one execution of P holds both, L first: connections that are served by one function, each
// in its own thread, do not wait for one another.
//
// P got slower only if an iteration of P holds more of L than before. When P merely iterates more often, and takes the
// same L with it each time, its growth is an effect of its own and no ICFG edge follows.
//
// Nesting is what the runtime saw in the runs of t (the innermost loop running when L was entered), callees and
// callbacks included. Only hooked loops take part.
#pragma once

#include <span>
#include <unordered_map>
#include <vector>

#include "fca/summary.h"
#include "model/findings/cycle.h"

namespace csnake::fca {

struct Within {
  model::SiteId child;
  model::SiteId parent;  // The innermost; 0: none.

  auto operator<=>(const Within&) const = default;
};

// A loop within its parent, under some callers.
struct Nest {
  Within within;
  ContextId states = 0;
  model::SiteSet after;  // Loops that an execution of the parent had held before.
};

// Collects the nests of one workload.
class Nesting {
 public:
  Nesting(const Tables& tables, std::span<const Nest> earlier);
  void Add(const LoopSeen& loop);
  std::vector<Nest> Nests(Numbers& numbers) const;  // Sorted by child, parent and callers.

 private:
  struct Inner {
    StateSet set;
    model::SiteSet after;
  };
  model::FlatMap<model::ObservationKey, Inner> inners_;
};

// How many iterations of each loop, alone and within each parent, the runs of one experiment or of the profile had.
class BatchShape {
 public:
  void Add(const LoopSeen& loop);
  void Clear();
  // Sorted. The iterations of the child per iteration of the parent that holds it at all (a server's loop also does
  // other things, and a different mix of requests makes none of them slower) are at least (1 + kLeastGrowth) times those
  // in `profile`.
  std::vector<Within> HoldsMore(const BatchShape& profile) const;

 private:
  struct Amount {
    double iterations = 0;
    double entries = 0;
  };
  struct Hash {
    size_t operator()(const Within& one) const noexcept {
      return model::HashWords({one.child.value, one.parent.value});
    }
  };

  double PerIteration(const Within& within) const;  // 0 when the parent did not iterate.

  std::unordered_map<model::SiteId, double> iterations_;
  std::unordered_map<Within, Amount, Hash> within_;
};

// An S+ edge, with BatchShape::HoldsMore() of its experiment.
struct Growth {
  const model::Edge* edge = nullptr;
  std::span<const Within> holds_more;
};

// The loops of one workload. It refers to both arguments.
class Structure {
 public:
  Structure(std::span<const Nest> nests, SharedStates& states);

  // Those with a parent, sorted.
  std::vector<Within> Pairs() const;

  // Whether the loop that an S+ edge leads to grew only because a clock around it, which sleeps in each iteration,
  // ticked more often or found more to do in its ticks, but no more of the loop in one than before: then each tick
  // has time left, and nothing is held up.
  bool GrewAtClock(const Growth& growth, const model::Catalogue& catalogue) const;

  // One kEnclosing edge per (L, P), one kSibling per (L, P, L2). Experiment, statistics and score are those of the S+
  // edge with the smallest p, the first on a tie.
  std::vector<model::Edge> EdgesOf(std::vector<Growth> grown);

 private:
  std::span<const Nest> NestsOf(model::SiteId child) const;
  bool IsIn(const model::ContextStates& context, const Nest& nest) const;
  bool GrewIn(const model::Edge& edge, const Nest& nest) const;
  void AddEdges(std::span<const Growth> grown, std::span<const Nest> nests, std::vector<model::Edge>& edges);
  void AddSiblings(const model::Edge& enclosing, std::vector<model::Edge>& edges);

  std::span<const Nest> nests_;
  SharedStates& states_;
  std::vector<const Nest*> by_parent_;  // Then by child.
};

// One kSamePredicate edge b -> c for negations of one predicate and answer, b the effect of an edge and c the cause of
// one. It has no workload and no local states.
std::vector<model::Edge> PredicateEdges(const model::Catalogue& catalogue, std::span<const model::Edge> edges);

}  // namespace csnake::fca

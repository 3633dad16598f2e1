// fca/mediators.h — what had to happen between a cause and its effect?
//
// An edge a -> b says nothing of the way: reads time out, that raises a doubt, and the doubt is the effect. What had to
// happen on the way tells the story, and it holds conditions too (readers wait for the auditor only under
// exactly-once): one execution has to meet them all. Without them a cycle that a contradiction several hops apart
// forbids comes back by a shorter way over the same ground.
//
// An error m is a mediator of a -> b in an experiment when
//   - every run showed it, and it never occurred without the fault;
//   - injecting it causes b, in some test;
//   - it came first: its first occurrence is no later than b's, where b is an error that never
//     occurs without the fault;
//   - nothing in this test had b without m, or m itself injected.
// So an error that comes of the same cause by the side is left out as soon as another experiment shows b without it.
//
// Of a time-out that trips when a slow loop makes more work for itself, only the first is asked: forced while no time
// has passed, a time-out often does no harm.
#pragma once

#include <span>
#include <unordered_map>
#include <vector>

#include "fca/effects.h"

namespace csnake::fca {

// What each error was shown to cause, in any test.
class Caused {
 public:
  void Add(std::span<const Effect> effects);
  void Sort();  // After the last Add().
  std::span<const model::Fault> By(const model::Fault& error) const;

 private:
  std::unordered_map<model::Fault, std::vector<model::Fault>, model::WordHash> effects_;
};

// Gives the shown effects of one workload their mediators, in the order in which they came. `effects` is sorted as in
// Effects. Cost: for each experiment, its effects x its errors.
void AddMediators(std::span<Effect> effects, const Caused& caused, const model::Catalogue& catalogue);

}  // namespace csnake::fca

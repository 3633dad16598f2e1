// soak/search/feedback.h — which loops get more work from a time-out or limit that waits for them?
//
//   the first stalls => the checks that each kind of thread can fire => each is forced in a healthy system => extra work
//
// These are the two edges of a cycle, so such a loop gets its costs before the others. A stall alone seldom shows the
// second edge: it fires a time-out once, and its backlog hides that work. Pure.
#pragma once

#include <map>
#include <set>
#include <span>
#include <vector>

#include "soak/evidence/table.h"
#include "soak/search/wanted.h"

namespace csnake::soak {

class Feedback {
 public:
  // `first`: FirstLoops(). `table` must outlive it.
  Feedback(const model::Catalogue& catalogue, const Subject& subject, const Table& table,
           std::span<const Reached* const> first);

  const std::vector<model::TrialPlan>& missing() const { return missing_; }

  // It is 1 for a loop whose work one of these checks doubles, and grows slowly beyond that. The loops of one check
  // mostly lead to one outage, so each counts less than those that have had a cost before it.
  // `roles`: the threads that run it. A loop that runs only in a recovery has none, and any check may wait for it.
  double Of(const model::Fault& loop, const std::set<size_t>& roles) const;

 private:
  const Table& table_;
  std::map<model::Fault, std::set<size_t>> waits_for_;  // By check: the kinds of thread.
  std::vector<model::TrialPlan> missing_;
};

// Whether a check keeps firing in `outage` that doubles the work of its slowed loop, and none of `lines` brings any.
// Those may still end the outage, as any relief does near the edge, but they are no part of its cycle.
bool HasOtherFeedback(const Table& table, const model::Trial& outage, std::span<const model::Prevention> lines);

}  // namespace csnake::soak

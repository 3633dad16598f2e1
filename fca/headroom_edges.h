// fca/headroom_edges.h — the lines of headroom.h become edges from a delay to the check that it would make fire.
//
// Their hypotheses are a family of their own, with the same false discovery rate as the other edges.
#pragma once

#include <string>
#include <vector>

#include "fca/edges.h"
#include "fca/workload_tests.h"

namespace csnake::fca {

class HeadroomEdges {
 public:
  void Add(const std::string& workload, const WorkloadTests& tests, StatesPool& pool);
  // Where a dose has made the check fire, that edge gets the tipping point. Otherwise a new edge is added.
  void MoveTo(EdgeReport& report);

 private:
  std::vector<model::Edge> edges_;  // With p in place of q.
  size_t tests_ = 0;
};

}  // namespace csnake::fca

// campaign/tests/refusals.h — why hops that were seen in several tests join in some of them and not in others.
//
//   a cycle => every edge that shows one of its hops => solver/ => pairs whose conditions contradict each other
//
// Pure. For people who judge a finding: it stands or falls with what its links claim.
#pragma once

#include <string>
#include <vector>

#include "model/findings/cycle.h"
#include "solver/compatibility.h"

namespace csnake::campaign {

struct RefusedLink {
  size_t into = 0;                   // Index into the findings' edges: its effect is the shared fault.
  size_t out = 0;                    // Its cause is.
  std::vector<std::string> because;  // Conditions that contradict each other, in source terms.
};

// Each pair of tests once for a shared fault, in the order of the cycle; at most kRefusals. Cost: some 150 us for each
// pair that is tried, and at most kTried of them.
std::vector<RefusedLink> RefusedLinks(const model::Findings& findings, const model::Cycle& cycle,
                                      solver::Compatibility& compatible);
inline constexpr size_t kRefusals = 20;
inline constexpr int kTried = 1000;

}  // namespace csnake::campaign

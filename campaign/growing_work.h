// campaign/growing_work.h — the loops whose work grows with the data or the load, as the baseline runs show them.
//
// Only such work can come to outlast a time-out in production. Pure.
#pragma once

#include <span>
#include <vector>

#include "model/site.h"
#include "runner/profile.h"

namespace csnake::campaign {

struct GrowingLoop {
  model::SiteId loop;
  const runner::WorkloadProfile* test;  // In which it has most iterations for each time that it is entered,
  double factor = 0;                    // and how many times more these are than in the test with the fewest.
};

// The loops that differ tenfold between tests, the greatest factor first. They point into `profiles`.
std::vector<GrowingLoop> GrowingLoops(const model::Catalogue& catalogue,
                                      std::span<const runner::WorkloadProfile> profiles);

}  // namespace csnake::campaign

// campaign/tests/growing_work.h — the loops whose work grows with the data or the load, as the baseline runs show them.
//
// Only such work can come to outlast a timeout in production. A transfer that sends its data piece by piece has no loop in
// the code, so a call or handler counts too, if few tests reach it and a test repeats it. Pure.
#pragma once

#include <span>
#include <vector>

#include "model/code/site.h"
#include "runner/tests/profile.h"

namespace csnake::campaign {

struct GrowingLoop {
  model::SiteId loop;
  const runner::WorkloadProfile* test;
  double factor = 0;  // One execution has so many times more iterations there than in the test with the fewest.
};

// The loops that differ tenfold between tests, each with up to four tests in which it is that much longer: the cheapest, and
// among cheap tests those where it is longest. Several are needed, because a queue fills only in a test whose load goes on
// meanwhile. A recovery is rare, so loops with fewer executions come first. The result points into `profiles`.
std::vector<GrowingLoop> GrowingLoops(const model::Catalogue& catalogue,
                                      std::span<const runner::WorkloadProfile> profiles);

// The iterations of one execution of a loop in a test. All executions of a call or handler count as one loop.
double SizeOf(const model::Site& work, const runner::WorkloadProfile& test);

// The order of magnitude of a loop's executions in a test: 0 up to 9, 1 up to 99 and so on. Calls follow the rarest loops.
int FrequencyOf(const model::Site& work, const runner::WorkloadProfile& test);

// Whether its processes seldom all wait, so that a delay costs real time even on a simulated clock.
bool HasBackgroundLoad(const runner::WorkloadProfile& test);

}  // namespace csnake::campaign

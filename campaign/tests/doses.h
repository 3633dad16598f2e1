// campaign/tests/doses.h — how strongly a fault is injected.
#pragma once

#include <vector>

#include "model/code/site.h"
#include "model/runs/run.h"
#include "runner/tests/profile.h"

namespace csnake::campaign {

// Errors: once, at the first hit; in a loop over elements also once at the second, since what comes after one success
// differs from what comes after none (half a group of replicas has it, a batch is half sent); and ten times in a row,
// as in an outage, unless the test comes by only once: one retry more does not show among a hundred. Delays, with B the
// median length of the body: per iteration B/4, from 20 to 300 ms, so that a test of any length notices; in all 2 B, at
// least 300 ms, since time-outs do not get shorter with the test, and four iterations' worth; at most `max_total_ns`,
// so that no run lasts for ever. In simulated time also one stall of `max_total_ns`, which outlasts shipped time-outs.
// Each kind of server that reaches the site after its start-up gets all of these doses in turn.
std::vector<model::Dose> DosesFor(const model::Site& site, const runner::WorkloadProfile& profile,
                                  int64_t max_total_ns);

// Two delays that are spread over one execution of a growing loop, as more data would be. They stay well below
// `max_total_ns`, so that the test goes on and the headroom of its timeouts can be measured (fca/headroom.h).
std::vector<model::Dose> GradedDoses(const model::Site& loop, const runner::WorkloadProfile& profile,
                                     int64_t max_total_ns);

}  // namespace csnake::campaign

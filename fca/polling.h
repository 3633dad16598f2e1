// fca/polling.h — extra work that only a test's own polling explains.
//
// A driver that waits for its servers asks them again and again, and a fault that makes it wait longer brings more of
// these requests. No client of a real system sends them, so they close no cycle. They show as more executions, of the
// usual size, of a loop that baseline runs execute often. The retries of a client look the same in its server. But where
// the client has hooks, its retry loop also iterates more in each execution.
#pragma once

#include <span>

#include "fca/growth.h"
#include "store/campaign/reader.h"

namespace csnake::fca {

// Whether the test's command is another program than the one with hooks, such as a Tcl script.
bool HasDriver(const store::Workload& workload);

// `pace` and `counts` are those of one loop: in the baseline runs, and in each run of an experiment.
bool LooksLikePolling(const Pace& pace, std::span<const Count> counts);
bool LooksLikeRetries(const Pace& pace, std::span<const Count> counts);

}  // namespace csnake::fca

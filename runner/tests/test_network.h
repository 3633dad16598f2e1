// runner/tests/test_network.h — keeps apart the runs of tests whose ports are fixed.
//
// Nothing tells whether a test has fixed ports, and a collision during an experiment would pass for an effect. So each
// run gets a network namespace, unless the test's first run fails there: it may need a service of the machine.
#pragma once

#include <string_view>

#include "store/campaign/reader.h"

namespace csnake::runner {

// The choice is stored with the test, as one of its rules (test_rules.h).
bool HasOwnNetwork(const store::Workload& test);
void SetOwnNetwork(store::Workload& test, bool own);

// Whether a failed run says that its port was taken.
bool TellsOfCollision(std::string_view output);

}  // namespace csnake::runner

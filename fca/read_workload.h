// fca/read_workload.h — the tests of one workload, from as few of its runs as will do.
//
//   no run has changed        => the tests that the store has kept
//   experiments have new runs => the kept pass goes on with the profile and these experiments
//   anything else             => all runs are read
//
// The result is the same in each way.
#pragma once

#include <string>

#include "fca/workload_tests.h"
#include "store/campaign/reader.h"

namespace csnake::fca {

// Errors: those of the reader and of WorkloadPass::Finish().
model::Result<WorkloadTests> ReadWorkload(const store::Reader& reader, const model::Catalogue& catalogue,
                                          const store::Workload& workload);

}  // namespace csnake::fca

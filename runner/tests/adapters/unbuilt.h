// runner/tests/adapters/unbuilt.h — the entries of CTest that a listing of tests passes over, because they cannot run.
#pragma once

#include <string>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "runner/process/run_directories.h"

namespace csnake::runner {

// The enabled entries in the build folder of `test` whose program is not built. Errors: as ListTargets().
model::Result<std::vector<std::string>> ListUnbuilt(const config::Config& config, const config::Test& test,
                                                    RunDirectories& directories);

}  // namespace csnake::runner

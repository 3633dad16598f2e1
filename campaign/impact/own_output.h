// campaign/impact/own_output.h — the files into which csnake's own output goes.
#pragma once

#include <set>
#include <string>

namespace csnake::impact {

// The paths of the files behind stdout and stderr. Behind a pipe, they are all files that its readers have open for
// writing, as in `csnake soak | grep -v note | tee log`.
std::set<std::string> OwnOutputFiles();

}  // namespace csnake::impact

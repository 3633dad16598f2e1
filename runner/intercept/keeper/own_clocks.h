// runner/intercept/keeper/own_clocks.h — whether a program or library has code that reads a clock past the C library.
//
// Such a clock stays real in simulated time. Most servers that have one use it only for statistics, and their file does
// not tell. So it is named in a remark, and a trial in both clocks decides (soak/search/clock_check.h).
#pragma once

#include <string>

namespace csnake::runner {

// As "NAME may read the cycle counter (rdtsc)"; empty for most files.
// Threads: any, at once. Cost: the first call for a file reads it.
std::string OwnClockOf(const std::string& path, const std::string& name);

}  // namespace csnake::runner

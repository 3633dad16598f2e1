// runner/clock/own_clocks.h — whether a program or library has code that reads a clock past the C library.
//
// Such a clock stays real in simulated time. Most servers that have one use it only for statistics, and their file does
// not tell. So it is named, and is no reason for real time.
#pragma once

#include <string>
#include <string_view>

namespace csnake::runner {

inline constexpr std::string_view kOwnClockAdvice = ", which stays real; if its timeouts use that, pass --clock real";

// A sentence about `name` that ends with the advice; empty for most files.
// Threads: any, at once. Cost: the first call for a file reads it.
std::string RemarkOnOwnClock(const std::string& path, const std::string& name);

}  // namespace csnake::runner

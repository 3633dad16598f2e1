// runner/health/scrape.h — what csnake-scrape prints.
//
// For each URL, in their order, it prints one of these marks with the URL. A page's mark is followed by the lines
// that may belong to the metric.
#pragma once

#include <string_view>

namespace csnake::runner {

inline constexpr std::string_view kPageMark = "! page ";      // URL, then the CLOCK_MONOTONIC of its answer in ns.
inline constexpr std::string_view kNoPageMark = "! failed ";  // URL, then the cause.

}  // namespace csnake::runner

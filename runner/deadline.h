// runner/deadline.h — how a time budget bounds work that has begun.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace csnake::runner {

using Instant = std::chrono::steady_clock::time_point;

struct Deadline {
  Instant start_by = Instant::max();  // Nothing starts after it.
  Instant end_by = Instant::max();    // What still runs then is cut off, and is not stored.
};

// How long after the end of a budget its work is cut off: a tenth of the budget, and at least 2 s. Without a grace
// every call would lose the runs and trials that it began last, and a confirmation can take minutes.
inline std::chrono::nanoseconds GraceOf(int64_t budget_ns) {
  constexpr int64_t kParts = 10;
  constexpr int64_t kLeastNs = 2'000'000'000;
  return std::chrono::nanoseconds(std::max(kLeastNs, budget_ns / kParts));
}

// The time until `end`, as a time limit for a process: at least 1 ns.
inline int64_t LeftNs(Instant end) {
  return std::max<int64_t>(1, std::chrono::nanoseconds(end - std::chrono::steady_clock::now()).count());
}

}  // namespace csnake::runner

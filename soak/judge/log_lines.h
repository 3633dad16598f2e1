// soak/judge/log_lines.h — which lines of a log are kept.
#pragma once

#include <algorithm>
#include <functional>
#include <vector>

#include "model/soak.h"

namespace csnake::soak {

// Leaves the `most` lines with the highest rates, in the order that they had: read in the order in which they were
// written, they tell one round of an outage.
inline void KeepCommonest(std::vector<model::LogLine>& lines, size_t most) {
  if (lines.size() <= most) return;
  std::vector<model::LogLine> kept = lines;
  std::ranges::stable_sort(kept, std::greater(), &model::LogLine::per_second);
  kept.resize(most);
  std::erase_if(lines, [&](const model::LogLine& line) { return std::ranges::find(kept, line) == kept.end(); });
}

}  // namespace csnake::soak

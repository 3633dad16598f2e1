// runner/names.h — a long list of names, shortened for a message.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

namespace csnake::runner {

// "A, B, C, D, E and 4 more".
inline std::string Names(const std::vector<std::string>& names) {
  constexpr size_t kNamesMax = 5;
  std::string text;
  for (size_t i = 0; i < std::min(names.size(), kNamesMax); ++i) text += (i == 0 ? "" : ", ") + names[i];
  return names.size() > kNamesMax ? text + " and " + std::to_string(names.size() - kNamesMax) + " more" : text;
}

}  // namespace csnake::runner

// cli/terminal/sizes.h — amounts for people.
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <string>

namespace csnake::cli {

// "512 B", "12.3 MB".
inline std::string FormatSize(uint64_t bytes) {
  constexpr const char* kUnits[] = {"B", "kB", "MB", "GB", "TB"};
  size_t unit = 0;
  double size = static_cast<double>(bytes);
  for (; size >= 1000 && unit + 1 < std::size(kUnits); ++unit) size /= 1000;
  return unit == 0 ? fmt::format("{} B", bytes) : fmt::format("{:.1f} {}", size, kUnits[unit]);
}

}  // namespace csnake::cli

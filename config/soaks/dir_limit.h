// config/soaks/dir_limit.h — how much each {dir} of a soak may hold.
#pragma once

#include <cstdint>
#include <string_view>

#include "config/config.h"
#include "config/units.h"

namespace csnake::config {

// Databases reserve up to about 1 GiB for their logs before they hold any data.
inline constexpr std::string_view kDefaultDirLimit = "4GiB";

inline int64_t DirLimitOf(const Soak& soak) {
  return soak.dir_limit_bytes > 0 ? soak.dir_limit_bytes : ParseSize(kDefaultDirLimit).value_or(0);
}

}  // namespace csnake::config

// config/soaks/timeouts.h — the keys of a soak's `timeouts`, and how messages name them.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "config/config.h"

namespace csnake::config {

struct TimeoutKey {
  const char* name;
  int64_t Timeouts::* limit;
};
std::span<const TimeoutKey> TimeoutKeys();

// The limit with its key: "3s (the soak's timeouts.stop)".
std::string LimitText(const Timeouts& timeouts, int64_t Timeouts::* limit);

}  // namespace csnake::config

// runner/health/durations.h — times as programs print them for people: 12.40ms, 8.41 s, 1m30s, 1 day 02:00:01.5.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace csnake::runner {

struct TimeUnit {
  size_t length = 0;  // With the blank before it.
  double ns = 0;      // 0: there is none.
};
// The unit that `text` begins with. A label such as "min:" is none.
TimeUnit TimeUnitOf(std::string_view text);

struct Duration {
  size_t last_part = 0;  // Where its last number begins, which the caller reads in the program's notation,
  size_t digits = 0;     // the length of that number,
  double unit_ns = 0;    // and its unit.
  double before_ns = 0;  // The sum of the parts before it.
  size_t length = 0;
};
// The time that `text` begins with. With `clock`, 02:00:01 is one too.
std::optional<Duration> DurationOf(std::string_view text, bool clock);

}  // namespace csnake::runner

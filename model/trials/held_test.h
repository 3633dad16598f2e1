// model/trials/held_test.h — a test that stands in for a soak, because CSnake holds its driver during a recovery.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/runs/run.h"

namespace csnake::model {

inline constexpr std::string_view kHeldTest = "held test";        // The name of that soak,
inline constexpr std::string_view kOwnRecovery = "own recovery";  // and of its only event.

// A limit that fires earlier at its hook, as a stand-in for more data. Headroom has the program's own unit.
struct LoweredLimit {
  Fault check;
  uint64_t comparison = 0;     // As in Headroom.
  int64_t usual_headroom = 0;  // In the test's baseline runs,
  int64_t headroom = 0;        // and what remains of that.

  double Times() const { return static_cast<double>(usual_headroom) / static_cast<double>(headroom); }
  auto operator<=>(const LoweredLimit&) const = default;
};

struct HeldTest {
  std::string test;
  SiteId loop;                   // The work of the recovery. The driver is held soon after this loop has begun.
  int64_t iterations = 0;        // Of one execution of the loop in this test, on average. No more of them are slowed.
  bool has_own_network = false;  // As its other runs.
  std::optional<LoweredLimit> limit = {};

  auto operator<=>(const HeldTest&) const = default;
};

}  // namespace csnake::model

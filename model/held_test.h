// model/held_test.h — a test that stands in for a soak, because CSnake holds its driver during a recovery.
//
// Its trials are those of a soak whose settings name the test and the loop. So no stored format knows held tests.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/soak.h"

namespace csnake::model {

inline constexpr std::string_view kHeldTest = "held test";        // The name of that soak,
inline constexpr std::string_view kOwnRecovery = "own recovery";  // and of its only event.

struct HeldTest {
  std::string test;
  SiteId loop;             // The work of the recovery. The driver is held soon after this loop has begun.
  int64_t iterations = 0;  // Of one execution of the loop in this test, on average.

  bool operator==(const HeldTest&) const = default;
};

SoakSetup SetupOf(const HeldTest& held);
std::optional<HeldTest> HeldTestOf(const SoakSetup& setup);  // Absent for a soak of csnake.yml.
inline bool IsHeldTest(const SoakSetup& setup) { return HeldTestOf(setup).has_value(); }

}  // namespace csnake::model

// How long a run with a fault may take.
#include <gtest/gtest.h>

#include "runner/tests/session.h"

namespace csnake::runner {
namespace {

constexpr int64_t kSecondNs = 1'000'000'000;

TEST(RealTimeoutOf, FollowsTheRealDurationOfSimulatedBaselineRuns) {
  const config::Config config;
  WorkloadProfile profile;
  profile.duration_ns = 32 * kSecondNs;
  profile.real_ns = 2 * kSecondNs;
  EXPECT_EQ(RealTimeoutOf(config, profile, {}), kNoTimeout);

  profile.clock = model::Clock::kSimulated;
  EXPECT_EQ(TimeoutOf(config, profile, {}), 320 * kSecondNs);
  EXPECT_EQ(RealTimeoutOf(config, profile, {}), 40 * kSecondNs);
  profile.real_ns = 1000;
  EXPECT_EQ(RealTimeoutOf(config, profile, {}), 20 * kSecondNs);
  profile.real_ns = 0;
  EXPECT_EQ(RealTimeoutOf(config, profile, {}), kNoTimeout);
}

}  // namespace
}  // namespace csnake::runner

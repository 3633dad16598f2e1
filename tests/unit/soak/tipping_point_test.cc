#include "soak/tipping_point.h"

#include <gtest/gtest.h>

#include <random>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

TEST(TippingPointTest, FindsASharpEdge) {
  for (const int64_t edge_ms : {30, 70, 250, 900, 5'000}) {
    TippingPoint point;
    point.Add(6'000 * kMillisecond, true);
    while (const auto length = point.Next()) point.Add(*length, *length >= edge_ms * kMillisecond);
    EXPECT_LT(point.recovered_ns(), edge_ms * kMillisecond);
    EXPECT_GE(point.stayed_ns(), edge_ms * kMillisecond);
    EXPECT_LE(static_cast<double>(point.stayed_ns()), 1.51 * static_cast<double>(point.recovered_ns()));
  }
}

TEST(TippingPointTest, WhatAlwaysStaysHasNoLongestThatIsSurvived) {
  TippingPoint point;
  point.Add(kSecond, true);
  while (const auto length = point.Next()) point.Add(*length, true);
  EXPECT_EQ(point.recovered_ns(), 0);
  EXPECT_EQ(point.stayed_ns(), kShortestNs);
}

// Near the edge chance decides: what is told is never contradicted by a trial.
TEST(TippingPointTest, ABlurredEdgeLiesBetweenBoth) {
  std::mt19937_64 random(3);
  for (int round = 0; round < 300; ++round) {
    const double edge = 100 + 10.0 * round;
    TippingPoint point;
    std::map<int64_t, std::pair<int, int>> seen;
    int trials = 1;
    point.Add(20'000 * kMillisecond, true);
    while (const auto length = point.Next()) {
      const double ratio = static_cast<double>(*length) / kMillisecond / edge;
      const bool stayed = std::bernoulli_distribution(std::clamp((ratio - 0.7) / 0.6, 0.0, 1.0))(random);
      ++(stayed ? seen[*length].first : seen[*length].second);
      point.Add(*length, stayed);
      ASSERT_LE(++trials, kTippingTrials);
    }
    if (point.recovered_ns() > 0) EXPECT_EQ(seen[point.recovered_ns()].first, 0);
    if (point.stayed_ns() > 0) EXPECT_EQ(seen[point.stayed_ns()].second, 0);
    if (point.stayed_ns() > 0) EXPECT_LT(point.recovered_ns(), point.stayed_ns());
  }
}

}  // namespace
}  // namespace csnake::soak

#include "soak/axes/bisection.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

TEST(Bisection, FindsASharpEdgeFromAboveAndFromBelow) {
  for (const int64_t edge : {30, 70, 250, 900, 5'000})
    for (const int64_t first : {20, 6'000}) {
      Bisection levels(20, 6'000, kTippingRatio);
      levels.Add(first, first >= edge);
      while (const auto level = levels.Next()) levels.Add(*level, *level >= edge);
      EXPECT_LT(levels.holds(), edge);
      EXPECT_GE(levels.fails(), edge);
      EXPECT_LE(static_cast<double>(levels.fails()), kTippingRatio * static_cast<double>(levels.holds()));
    }
}

TEST(Bisection, WhatAlwaysFailsHoldsNowhere) {
  Bisection levels(20, 1'000, kTippingRatio);
  levels.Add(1'000, true);
  while (const auto level = levels.Next()) levels.Add(*level, true);
  EXPECT_EQ(std::pair(levels.holds(), levels.fails()), std::pair(int64_t{0}, int64_t{20}));
}

TEST(Bisection, ItEndsWhenTrialsGiveNoVerdict) {
  Bisection levels(20, 1'000, kTippingRatio);
  levels.Add(1'000, true);
  int trials = 0;
  for (; levels.Next(); ++trials) levels.Add(levels.Next().value_or(0), std::nullopt);
  EXPECT_EQ(trials, 2 * Votes::kUnknownMax);
}

// Near the edge chance decides, so two trials agree on each end.
TEST(Bisection, NoSingleTrialDecidesABlurredEdge) {
  std::mt19937_64 random(3);
  for (int round = 0; round < 300; ++round) {
    const double edge = 100 + 10.0 * round;
    Bisection levels(20, 20'000, kTippingRatio);
    std::map<int64_t, Votes> seen;
    int trials = 0;
    levels.Add(20'000, true);
    while (const auto level = levels.Next()) {
      const double chance = std::clamp((static_cast<double>(*level) / edge - 0.7) / 0.6, 0.0, 1.0);
      const bool failed = std::bernoulli_distribution(chance)(random);
      ++(failed ? seen[*level].yes : seen[*level].no);
      levels.Add(*level, failed);
      ASSERT_LE(++trials, 25);
    }
    EXPECT_GE(seen[levels.holds()].no, 2);
    EXPECT_GE(seen[levels.fails()].yes, 2);
    EXPECT_LT(levels.holds(), levels.fails());
  }
}

}  // namespace
}  // namespace csnake::soak

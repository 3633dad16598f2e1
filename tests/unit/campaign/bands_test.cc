#include "campaign/bands.h"

#include <gtest/gtest.h>

#include <random>
#include <vector>

#include "campaign/judge.h"
#include "campaign/tuning.h"
#include "simulated_system.h"

namespace csnake::campaign {
namespace {

// Looks at a loop that turns with a Poisson rate of `mean` a look.
RateLog Steady(const model::Catalogue& catalogue, double mean, size_t looks, uint64_t seed) {
  std::mt19937_64 random(seed);
  RateLog log(catalogue);
  runner::SoakState state;
  for (size_t i = 0; i <= looks; ++i) {
    state.at_ns = static_cast<int64_t>(i) * kLookNs;
    state.counts[{.process = 1, .site = kServeLoop, .value = 0}] += std::poisson_distribution<uint64_t>(mean)(random);
    log.Add(state);
  }
  return log;
}

TEST(BandsTest, HoldWhatARateDoesByItself) {
  const model::Catalogue catalogue = SimulatedCatalogue();
  for (const double mean : {0.1, 2.0, 50.0}) {
    int outside = 0;
    for (uint64_t seed = 0; seed < 400; ++seed) {
      const RateLog log = Steady(catalogue, mean, 40, seed);
      const Span quiet{0, 30};
      const Bands bands(log, std::span(&quiet, 1), 1);
      const double count = log.Count(0, 30, 40);
      outside += count > bands.Most(0, 10) || count < bands.Least(0, 10) ? 1 : 0;
    }
    EXPECT_LE(outside, 8) << mean;
  }
}

TEST(BandsTest, WhatWasNeverSeenMayComeOnce) {
  const model::Catalogue catalogue = SimulatedCatalogue();
  const RateLog log = Steady(catalogue, 0, 12, 1);
  const Span quiet{0, 12};
  const Bands bands(log, std::span(&quiet, 1), 1);
  EXPECT_GT(bands.Most(0, 1), 1);
  EXPECT_LT(bands.Most(0, 10), 10);
  EXPECT_GT(bands.Most(99, 1), 0) << "a fault that is new since";
}

// An outage that comes round every seven seconds: five times in a third of a long watch.
TEST(BandsTest, WhatAHealthySystemNeverDidInMinutesIsOutsideWhenItComesAFewTimes) {
  const model::Catalogue catalogue = SimulatedCatalogue();
  const RateLog log = Steady(catalogue, 0, 2'000, 1);
  const Span brief{0, 60}, minutes{0, 2'000};
  EXPECT_GT(Bands(log, std::span(&brief, 1), 1).Most(0, 350), 5);
  const Bands known(log, std::span(&minutes, 1), 1);
  EXPECT_LT(known.Most(0, 350), 5);
  const UsualRates kept = known.ToKeep(log);
  EXPECT_LT(Bands(log, std::span(&brief, 1), 1, &kept).Most(0, 350), 5) << "the next system of this kind knows it, too";
}

// After a trigger of a second the system synchronises without end, and a time-out begins each round: once in 20 s.
TEST(JudgeTest, TheErrorOfASlowRoundBelongsToWhatStayed) {
  const model::Catalogue catalogue = SimulatedCatalogue();
  RateLog log(catalogue);
  runner::SoakState state;
  for (size_t i = 0; i <= 1'310; ++i) {
    state.at_ns = static_cast<int64_t>(i) * kLookNs;
    state.counts[{.process = 1, .site = kServeLoop, .value = 0}] += 50;
    state.counts[{.process = 1, .site = kSyncLoop, .value = 0}] += i > 600 ? 20 : 0;
    state.counts[{.process = 1, .site = kTimeoutError, .value = 0}] += i > 600 && i % 200 == 50 ? 1 : 0;
    log.Add(state);
  }
  const Span quiet{0, 600};
  const Bands bands(log, std::span(&quiet, 1), 1);
  const auto persists = [&](bool fresh) {
    const Judged judged = Judge(log, bands, {.trigger_begin = 600, .trigger_end = 610, .now = 1'310, .fresh = fresh});
    EXPECT_EQ(judged.outcome, model::Outcome::kStayed);
    std::vector<model::SiteId> sites;
    for (const size_t fault : judged.persists) sites.push_back(log.faults()[fault].site);
    return sites;
  };
  EXPECT_EQ(persists(true), (std::vector{kTimeoutError, kSyncLoop}));
  EXPECT_EQ(persists(false), std::vector{kSyncLoop}) << "a short watch cannot know";
}

TEST(RateLogTest, ForgetsOldLooksAndKeepsTheirNumbers) {
  const model::Catalogue catalogue = SimulatedCatalogue();
  const RateLog log = Steady(catalogue, 5, kLooksKept + 100, 1);
  EXPECT_EQ(log.first(), 101U);
  EXPECT_EQ(log.TimeAt(200), 200 * kLookNs);
}

}  // namespace
}  // namespace csnake::campaign

// How often the gate is wrong about recoveries whose truth is known.
#include "curves.h"

#include <gtest/gtest.h>

namespace csnake::search_bench {
namespace {

using model::Clock;

TEST(Curves, NoGateIsWrongAndFewHaveNoAnswer) {
  for (const Clock clock : {Clock::kSimulated, Clock::kReal}) {
    size_t gates = 0, unanswered = 0;
    for (const Family& family : Families())
      for (uint64_t seed = 0; seed < 4 && family.right != Answer::kNone; ++seed, ++gates) {
        std::string story;
        const Answer answer = GateOn(DrawShape(family, seed), seed, clock, &story);
        unanswered += answer == Answer::kNone ? 1 : 0;
        EXPECT_TRUE(answer == family.right || answer == Answer::kNone) << family.name << " " << seed << "\n" << story;
      }
    EXPECT_LE(unanswered, clock == Clock::kSimulated ? gates / 50 : gates / 8) << ToName(clock);
  }
}

TEST(Curves, ASystemThatCollapsesByItselfIsSeldomConfirmedHoweverOftenItIsSearched) {
  constexpr int kCampaigns = 200, kCalls = 5;
  for (const Family& family : Families()) {
    int confirmed = 0;
    for (uint64_t seed = 0; seed < kCampaigns && family.right == Answer::kNone; ++seed)
      confirmed +=
          IsEverConfirmed(DrawShape(family, seed), seed, seed % 2 == 0 ? Clock::kReal : Clock::kSimulated, kCalls) ? 1
                                                                                                                   : 0;
    EXPECT_LE(confirmed, kCampaigns / 20) << family.name;
  }
}

TEST(Curves, AnOutageOfOneInstanceInThreeIsReportedByFourOfFiveCampaignsThatSawIt) {
  for (const Clock clock : {Clock::kSimulated, Clock::kReal}) {
    size_t seen = 0, reported = 0;
    for (const Family& family : RareFamilies()) {
      const Reports reports = ReportsOn(family, 0, 8, clock);
      EXPECT_GT(reports.reported, 0U) << family.name << " " << ToName(clock);
      seen += reports.seen;
      reported += reports.reported;
    }
    EXPECT_GE(5 * reported, 4 * seen) << ToName(clock);
  }
}

TEST(Curves, ARecoveryThatGrowsWithAScaleIsNoFindingAndOneThatEndsThereIs) {
  for (uint64_t seed = 0; seed < 3; ++seed) {
    const Curve late = [seed](double at) { return at < static_cast<double>(2 + (4 * seed)) ? 0 : 1; };
    EXPECT_EQ(FindingsUnderScales({.after = late, .fails_from_scale = 1e9}, seed), 0U) << seed;
    EXPECT_EQ(FindingsUnderScales({.after = late, .fails_from_scale = 10}, seed), 1U) << seed;
  }
}

}  // namespace
}  // namespace csnake::search_bench

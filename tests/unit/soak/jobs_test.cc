// How many systems run at once.
#include "soak/run/jobs.h"

#include <gtest/gtest.h>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Clock;

model::TrialPlan In(const std::string& soak, Clock clock = Clock::kReal) {
  return {.setup = {.name = soak, .settings = {}}, .clock = clock};
}

Usage Taking(double cores, int64_t length_ns = 10 * kSecond) {
  return {.cpu_ns = static_cast<int64_t>(cores * static_cast<double>(length_ns)), .wall_ns = length_ns};
}

TEST(Jobs, TheirNumberFollowsWhatSystemsAskForAndFallsWhenOneStarves) {
  Jobs jobs(4);
  EXPECT_EQ(jobs.Allowed(In("shop")), 1);
  Usage usage;
  usage.Add({.length_ns = 10 * kSecond, .cpu_ns = kSecond, .longest_wait_ns = 4 * kSecond});
  jobs.Add(In("shop"), usage);
  EXPECT_EQ(jobs.Allowed(In("shop")), 4) << "a tenth of a core that it got, and four that it waited for";
  jobs.Starved(In("shop"), 4, 4);
  EXPECT_EQ(jobs.Allowed(In("shop")), 3);
  for (int i = 0; i < 30; ++i) jobs.Add(In("shop"), usage);
  EXPECT_EQ(jobs.Allowed(In("shop")), 4);
  Jobs bounded(64, 2);
  bounded.Add(In("shop"), usage);
  EXPECT_EQ(bounded.Allowed(In("shop")), 2);
  EXPECT_EQ(Jobs(1, 5, true).Allowed(In("shop")), 5);
}

TEST(Jobs, NeighboursThatStarveTogetherLowerItOnce) {
  Jobs jobs(1, 5, true);
  for (const int running : {5, 4, 3, 2}) jobs.Starved(In("shop"), 5, running);
  EXPECT_EQ(jobs.Allowed(In("shop")), 4);
  jobs.Starved(In("shop"), 4, 4);
  EXPECT_EQ(jobs.Allowed(In("shop")), 3) << "this one began with the lower number";
}

TEST(Jobs, ASystemInSimulatedTimeHasACore) {
  const model::TrialPlan plan = In("shop", Clock::kSimulated);
  EXPECT_EQ(Jobs(4).Allowed(plan), 4);
  EXPECT_EQ(Jobs(4, 1).Allowed(plan), 1);
  EXPECT_EQ(Jobs(0.5).Allowed(plan), 1);
  EXPECT_EQ(Jobs(4).AllowedAtMost(Clock::kSimulated), 4);
  EXPECT_EQ(Jobs(4).AllowedAtMost(Clock::kReal), 1);
}

TEST(Jobs, SimulatedTimeStandsInOnlyUntilASystemHasRunInRealTime) {
  Jobs jobs(2);
  jobs.Add(In("shop", Clock::kSimulated), Taking(0.09));
  EXPECT_EQ(jobs.Allowed(In("shop")), 3) << "it will take several times as much";
  jobs.Add(In("shop"), Taking(0.22));
  EXPECT_EQ(jobs.Allowed(In("shop")), 5);
  jobs.Add(In("shop", Clock::kSimulated), Taking(0.01, 600 * kSecond));
  EXPECT_EQ(jobs.Allowed(In("shop")), 5);
}

TEST(Jobs, OneSoakOnBothClocksTellsWhatTheOthersWillTakeInRealTime) {
  Jobs jobs(2);
  for (const char* soak : {"first", "second", "third"}) jobs.Add(In(soak, Clock::kSimulated), Taking(0.25));
  EXPECT_EQ(jobs.Allowed(In("third")), 1);
  jobs.Add(In("first"), Taking(0.1));
  EXPECT_EQ(jobs.Allowed(In("third")), 4) << "never less than in simulated time";
  jobs.Add(In("second"), Taking(0.5));
  EXPECT_EQ(jobs.Allowed(In("third")), 2) << "the highest ratio counts";
}

TEST(Jobs, EachSoakHasItsOwnNumberAndANewOneThatOfTheLargest) {
  Jobs jobs(2);
  jobs.Add(In("large"), Taking(0.5));
  jobs.Add(In("small"), Taking(0.14, 600 * kSecond));
  EXPECT_EQ(jobs.Allowed(In("large")), 2);
  EXPECT_EQ(jobs.Allowed(In("small")), 8);
  EXPECT_EQ(jobs.Allowed(In("new")), 2);
  EXPECT_EQ(jobs.AllowedAtMost(Clock::kSimulated), 8);
}

TEST(Jobs, AControlFitsBesideASystemThatIsDown) {
  model::TrialPlan control = In("shop");
  control.role = model::TrialRole::kControl;
  Jobs jobs(2);
  jobs.Add(In("shop"), Taking(0.8));
  EXPECT_EQ(jobs.Room(control), jobs.Room(In("shop"))) << "no control has run yet";
  jobs.Add(control, Taking(0.25));
  EXPECT_EQ(jobs.Allowed(In("shop")), 1);
  EXPECT_LT(1 / jobs.Room(In("shop")) + 1 / jobs.Room(control), 1);
  jobs.Starved(In("shop"), 1, 1);
  EXPECT_EQ(jobs.Room(control), 1) << "each runs alone from now on";
}

}  // namespace
}  // namespace csnake::soak

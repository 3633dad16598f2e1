#include "campaign/setup/doctor/checkup.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include "soak/tuning.h"

namespace csnake::doctor {
namespace {

using soak::kMillisecond;
using soak::kSecond;

// One value a second; the first comes at second 1.
std::vector<HealthValue> EachSecond(const std::vector<double>& values) {
  std::vector<HealthValue> health;
  health.reserve(values.size());
  for (const double value : values) health.push_back({(std::ssize(health) + 1) * kSecond, value});
  return health;
}

// The system stands still for the first 1.5 s.
Stall Paused(const std::vector<double>& health) {
  return {
      .what = "a pause", .length_ns = 1'500 * kMillisecond, .watched_ns = 5 * kSecond, .health = EachSecond(health)};
}

LoadVerdict Judged(const Stall& stall) { return JudgeStall(EachSecond({100, 101, 99, 100}), stall); }

void ExpectNotKnown(const LoadVerdict& verdict, const std::string& reason) {
  EXPECT_EQ(verdict.pacing, Pacing::kNotKnown);
  EXPECT_TRUE(verdict.evidence.contains(reason)) << verdict.evidence;
}

TEST(Checkup, LoadThatCatchesUpIsOpenLoop) {
  const LoadVerdict verdict = Judged(Paused({0, 200, 100, 100, 100}));
  EXPECT_EQ(verdict.pacing, Pacing::kOpenLoop);
  EXPECT_EQ(verdict.evidence, "after a pause for 1.5 s, the load made up for 100 % of what was missed");
}

TEST(Checkup, LoadThatAsksLessIsClosedLoop) {
  EXPECT_EQ(Judged(Paused({0, 50, 100, 100, 100})).pacing, Pacing::kClosedLoop);
}

TEST(Checkup, AToolThatIsSilentWhileItWaitsIsCountedByTime) {
  Stall stall = Paused({});
  stall.health = {{1'500 * kMillisecond, 1}, {2'500 * kMillisecond, 100}, {3'500 * kMillisecond, 100}};
  EXPECT_EQ(Judged(stall).pacing, Pacing::kClosedLoop);
  stall.health[1].value = 250;
  EXPECT_EQ(Judged(stall).pacing, Pacing::kOpenLoop);
}

TEST(Checkup, FailuresDecideOnlyWhenTheyMatchTheMissingAnswers) {
  Stall stall = Paused({0, 50, 100, 100, 100});
  stall.failures = 60;
  EXPECT_EQ(Judged(stall).pacing, Pacing::kOpenLoop);
  stall.failures = 2;
  EXPECT_EQ(Judged(stall).pacing, Pacing::kClosedLoop);
  for (const double failures : {30, 5'000}) {
    stall.failures = failures;
    ExpectNotKnown(Judged(stall), "errors occurred");
  }
}

TEST(Checkup, RequestsThatWereAnsweredTooLateShowInTheServersLoop) {
  Stall stall = Paused({0, 50, 100, 100, 100});
  stall.loops = {{.usual = 100, .during = 0, .in_all = 350},    // It does not catch up.
                 {.usual = 100, .during = 150, .in_all = 500},  // A timer, which never stood still.
                 {.usual = 10, .during = 0, .in_all = 50}};     // A timer that catches up.
  EXPECT_EQ(Judged(stall).pacing, Pacing::kClosedLoop);
  stall.loops.push_back({.usual = 100, .during = 0, .in_all = 500});
  EXPECT_EQ(Judged(stall).pacing, Pacing::kOpenLoop);
}

TEST(Checkup, WeakEvidenceDecidesNothing) {
  ExpectNotKnown(Judged(Paused({})), "no health was reported");
  ExpectNotKnown(Judged(Paused({95, 100, 100, 100, 100})), "hardly fallen");
  ExpectNotKnown(Judged(Paused({0, 10, 10, 10, 10})), "not back");
  ExpectNotKnown(Judged(Paused({0, 100, 140, 100, 100})), "only 40 %");
  ExpectNotKnown(JudgeStall(EachSecond({40, 160, 50, 150}), Paused({0, 50, 100, 100, 100})), "varies too much");
  ExpectNotKnown(JudgeStall(EachSecond({100}), Paused({0, 200})), "steady state");
  Stall starved = Paused({0, 50, 100, 100, 100});
  starved.starved = true;
  ExpectNotKnown(Judged(starved), "wait for processors");
}

TEST(Checkup, NoiseSeldomTurnsOneKindOfLoadIntoTheOther) {
  const std::uint32_t seed = 7;
  std::seed_seq seeds{seed};
  std::mt19937 random(seeds);
  const auto noisy = [&](std::vector<double> values) {
    for (double& value : values) value *= std::normal_distribution(1.0, 0.05)(random);
    return values;
  };
  int right = 0, wrong = 0;
  for (int i = 0; i < 500; ++i) {
    const auto usual = EachSecond(noisy({100, 100, 100, 100}));
    const Pacing open = JudgeStall(usual, Paused(noisy({0, 200, 100, 100, 100}))).pacing;
    const Pacing closed = JudgeStall(usual, Paused(noisy({0, 50, 100, 100, 100}))).pacing;
    right += (open == Pacing::kOpenLoop ? 1 : 0) + (closed == Pacing::kClosedLoop ? 1 : 0);
    wrong += (open == Pacing::kClosedLoop ? 1 : 0) + (closed == Pacing::kOpenLoop ? 1 : 0);
  }
  EXPECT_GE(right, 950) << "seed " << seed;
  EXPECT_LE(wrong, 5) << "seed " << seed;
}

TEST(Checkup, OneStallThatWasMadeUpForDecides) {
  Checkup checkup{.health = EachSecond({100, 100, 100}), .no_stall = "the soak has no `health`"};
  ExpectNotKnown(JudgeLoad(checkup), "has no `health`");
  checkup.stalls = {Paused({100, 100}), Paused({0, 50, 100})};
  EXPECT_EQ(JudgeLoad(checkup).pacing, Pacing::kClosedLoop);
  checkup.stalls.push_back(Paused({0, 200, 100}));
  EXPECT_EQ(JudgeLoad(checkup).pacing, Pacing::kOpenLoop);
}

model::Site& AddSite(model::Catalogue& catalogue, const std::string& file, const std::string& name) {
  model::Function& function = catalogue.functions[{model::Hash(name)}];
  function.name = name;
  model::Site& site = catalogue.sites[{catalogue.sites.size() + 1}];
  site.file = file;
  site.function = {model::Hash(name)};
  return site;
}

TEST(Checkup, TheLargestUnreachedPartsComeFirst) {
  model::Catalogue catalogue;
  AddSite(catalogue, "ask.c", "Ask");
  AddSite(catalogue, "log.c", "Append");
  AddSite(catalogue, "log.c", "Compact");
  for (const char* name : {"Load", "Send", "Send"}) AddSite(catalogue, "snapshot.c", name);
  AddSite(catalogue, "log.c", "Print").excluded = "it only logs";
  AddSite(catalogue, "log.c", "Print").kind = model::Kind::kBranch;

  const Reach reach = ReachOf(catalogue, {.reached = {{1}, {2}}, .events = {{.name = "join", .first = {{4}, {5}}}}});
  EXPECT_EQ(reach.points, 6U);
  EXPECT_EQ(reach.reached, 2U);
  EXPECT_EQ(reach.by_events, 2U);
  ASSERT_EQ(reach.parts.size(), 2U);
  EXPECT_EQ(reach.parts[0].file, "snapshot.c");
  EXPECT_EQ(reach.parts[0].functions.at(0).name, "Send");
  EXPECT_EQ(reach.parts[0].by_events.at("join"), 2U);
  EXPECT_EQ(reach.parts[1].unreached, 1U);
  EXPECT_EQ(reach.parts[1].points, 2U);
}

TEST(Checkup, RequestsThatAServerDropsAreNoSignOfClosedLoopLoad) {
  Stall stall = Paused({0, 50, 100, 100, 100});
  stall.messages = 150;
  ExpectNotKnown(Judged(stall), "requests that it dropped");
}

}  // namespace
}  // namespace csnake::doctor

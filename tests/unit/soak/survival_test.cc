// What stored trials say that a system survives.
#include "soak/survival.h"

#include <gtest/gtest.h>

#include <vector>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;

Trial Pause(int length_s, Outcome outcome, int after_s) {
  Trial trial{.setup = {"s", {}}, .trigger = {.event = "nap", .length_ns = length_s * kSecond}, .outcome = outcome};
  (outcome == Outcome::kRecovered ? trial.recovery_ns : trial.watched_ns) = after_s * kSecond;
  trial.real_ns = kSecond;
  return trial;
}

model::Survival Of(const std::vector<Trial>& trials, const std::vector<store::Sweep>& sweeps = {}) {
  config::Soak soak{.name = "s", .run = {"load"}, .servers = {{.name = "db", .run = {"db"}}}};
  soak.events = {{.name = "nap", .run = {}, .pause = "db", .kill = "", .restart = "", .of_server = true},
                 {.name = "again", .run = {}, .pause = "", .kill = "", .restart = "db", .of_server = true}};
  return SurvivalOf({&soak, 1}, {}, trials, {}, sweeps).at(0);
}

model::Aftermath After(int length_s, int lasted_s) {
  return {{.event = "nap", .length_ns = length_s * kSecond}, lasted_s * kSecond};
}

TEST(Survival, NoPauseCountsBeyondOneThatFailed) {
  const auto survival =
      Of({Pause(2, Outcome::kRecovered, 1), Pause(6, Outcome::kRecovered, 2), Pause(6, Outcome::kRecovered, 3),
          Pause(16, Outcome::kStayed, 32), Pause(96, Outcome::kRecovered, 1)});
  EXPECT_EQ(survival.servers.at(0).pause, (model::Tolerance{After(6, 3), After(16, 32)}));
  EXPECT_EQ(survival.servers.at(0).restart, model::Tolerance()) << "what was not tried is not survived";
}

TEST(Survival, ASlowRecoveryOutweighsShorterWatches) {
  const auto survival =
      Of({Pause(6, Outcome::kStayed, 12), Pause(6, Outcome::kStayed, 12), Pause(6, Outcome::kRecovered, 40)});
  EXPECT_EQ(survival.servers.at(0).pause, (model::Tolerance{.survived = After(6, 40)}));
}

TEST(Survival, ABriefWatchIsNoFailureOnceALongerPauseWasSurvivedInAFullOne) {
  std::vector<Trial> trials = {Pause(1, Outcome::kStayed, 6), Pause(2, Outcome::kRecovered, 2)};
  trials.back().role = model::TrialRole::kLongWatch;
  EXPECT_EQ(Of(trials).servers.at(0).pause, (model::Tolerance{.survived = After(2, 2)}));
  trials.push_back(Pause(1, Outcome::kStayed, 120));
  trials.back().role = model::TrialRole::kLongWatch;
  EXPECT_EQ(Of(trials).servers.at(0).pause, (model::Tolerance{.failed = After(1, 120)}));
}

TEST(Survival, SkippedTrialsAreNotMadeAndTheRestTakesTime) {
  const std::vector<Trial> trials = {Pause(6, Outcome::kNotMade, 0), Pause(2, Outcome::kUndecided, 9)};
  const auto survival = Of(trials, {{.setup = {"s", {}}, .left = 4, .left_conditional = 6, .systems = 2}});
  EXPECT_EQ(survival.made, 1);
  EXPECT_EQ(survival.skipped, 1);
  EXPECT_EQ(survival.events_tried, 1);
  EXPECT_EQ(survival.servers.at(0).pause, model::Tolerance());
  EXPECT_EQ(survival.left_ns, 5 * kSecond);
  EXPECT_FALSE(Of(trials).left) << "without a sweep nothing is known to be complete";
}

}  // namespace
}  // namespace csnake::soak

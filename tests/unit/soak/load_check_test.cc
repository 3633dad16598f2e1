#include "soak/judge/load_check.h"

#include <gtest/gtest.h>

#include "model/runs/activity.h"

namespace csnake::soak {
namespace {

const model::SoakSetup kSetup{"writers", {}};

// Health in windows of one length; the trigger took windows 4 to 6.
model::Trial Recovered(std::vector<double> health, std::vector<model::Fault> rose = {}) {
  return {.setup = kSetup,
          .trigger = {.fault = model::Fault{model::SiteId{1}, model::Kind::kDelay}, .length_ns = 600'000'000},
          .outcome = model::Outcome::kRecovered,
          .rose = std::move(rose),
          .course = {.window_ns = 200'000'000,
                     .trigger_begin = 4,
                     .trigger_end = 7,
                     .rates = {{.per_second = std::move(health)}}}};
}

const std::vector<double> kLost = {100, 100, 100, 100, 10, 10, 10, 100, 100, 100, 100};
const std::vector<double> kMadeUpFor = {100, 100, 100, 100, 10, 10, 10, 230, 180, 160, 100};
const std::vector<double> kUntouched = {100, 100, 100, 100, 100, 90, 100, 110, 100, 100, 100};

TEST(LoadCheckTest, AClientThatWaitsNeverMakesUpForASlowMoment) {
  const std::vector<model::Trial> trials(4, Recovered(kLost));
  EXPECT_TRUE(FollowsAnswers(trials, kSetup));
  EXPECT_FALSE(FollowsAnswers(trials, {"readers", {}}));
}

TEST(LoadCheckTest, RequestsByTheClockComeLaterOrFail) {
  EXPECT_FALSE(FollowsAnswers(std::vector<model::Trial>(4, Recovered(kMadeUpFor)), kSetup));
  const model::Fault timeout{model::SiteId{2}, model::Kind::kThrow};
  EXPECT_FALSE(FollowsAnswers(std::vector<model::Trial>(4, Recovered(kLost, {timeout})), kSetup));
}

TEST(LoadCheckTest, FewTrialsOrNoEffectSayNothing) {
  EXPECT_FALSE(FollowsAnswers(std::vector<model::Trial>(2, Recovered(kLost)), kSetup));
  EXPECT_FALSE(FollowsAnswers(std::vector<model::Trial>(9, Recovered(kUntouched)), kSetup));
  EXPECT_FALSE(FollowsAnswers({}, kSetup));
}

TEST(LoadCheckTest, RequestsThatAServerDropsOrMissesInItsRestartSayNothingOfTheLoad) {
  model::Trial restart = Recovered(kLost);
  restart.trigger = {.event = "restart"};
  EXPECT_FALSE(FollowsAnswers(std::vector(4, restart), kSetup));
  EXPECT_FALSE(
      FollowsAnswers(std::vector(4, Recovered(kLost, {model::FaultOf(model::Activity::kMessage, "db")})), kSetup));
}

}  // namespace
}  // namespace csnake::soak

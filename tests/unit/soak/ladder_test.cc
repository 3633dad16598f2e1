// Which cost a loop gets next.
#include <gtest/gtest.h>

#include <deque>

#include "simulated_system.h"
#include "soak/judge/levels.h"
#include "soak/search/costs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

const std::vector<std::string> kConditions = {"cost"};

using model::Trial;
using model::TrialRole;

// Trials that are written down. The ramp of the server's loop has ended at 10 ms.
class Ladder : public testing::Test {
 protected:
  Ladder() {
    trials_.front().borne = {.cost_ns = 10 * kMillisecond};
    table_.Add(&trials_.front());
  }

  Wanted Want() const {
    std::vector<Wanted> wanted;
    WantCosts({{}, subject_, table_, {}}, {}, wanted);
    return wanted.at(0);
  }

  void TakesToday(int64_t each_ns) { trials_.front().borne = {.cost_ns = 10 * kMillisecond, .today_ns = each_ns}; }

  // Makes the next trial with a cost, and returns that cost in microseconds; 0: there is none.
  int64_t Next(model::Outcome outcome, bool overloaded = false) {
    const model::TrialPlan plan = Want().plan;
    Trial& trial = trials_.emplace_back(Trial{.setup = plan.setup, .trigger = plan.trigger, .outcome = outcome});
    trial.recovery_ns = 4 * plan.trigger.length_ns;
    if (overloaded) trial.borne.emplace();
    table_.Add(&trial);
    return plan.setup.condition.cost_ns / 1000;
  }

  // The last trial has stayed down, while the slowed loop did this share of its usual work.
  void Collapse(double share, model::HealthChange health = {100, 0, false}) {
    trials_.back().health = health;
    trials_.back().rates = {{.fault = kServe, .per_second = 100 * share, .usual = 100}};
  }

  Subject subject_{
      .setup = {}, .survey = {.reached = {{.trigger = {.fault = kServe}, .roles = {0}}}}, .conditions = kConditions};

 private:
  std::deque<Trial> trials_ = {{.setup = {}, .trigger = {.fault = kServe}, .role = TrialRole::kCapacity}};
  Table table_;
};

TEST_F(Ladder, AfterARecoveryALongerStallComesFirstAndThenAHigherRung) {
  EXPECT_EQ(Next(model::Outcome::kRecovered), 8'000);
  EXPECT_EQ(Next(model::Outcome::kRecovered), 8'000);
  EXPECT_EQ(Next(model::Outcome::kRecovered), 10'000);
}

TEST(Rungs, TheFirstIsNeverRoundedUpToOverFourFifthsOfTheCapacity) {
  EXPECT_EQ(RoundLevel(kStrain * 21'000), 17'000);
  EXPECT_EQ(RoundDown(kStrain * 21'000), 16'000);
  EXPECT_EQ(RoundDown(kStrain * 10'000), 8'000);
}

TEST_F(Ladder, TheFirstRungLeavesRoomForTheOwnTimeOfTheLoop) {
  TakesToday(5 * kMillisecond);
  EXPECT_EQ(Next(model::Outcome::kRecovered), 7'000) << "12 ms of 15";
}

TEST_F(Ladder, ItStepsDownFromAnOverloadAndNotFromAFailedStart) {
  EXPECT_EQ(Next(model::Outcome::kNotMade), 8'000);
  EXPECT_EQ(Next(model::Outcome::kNotMade, true), 8'000);
  EXPECT_EQ(Next(model::Outcome::kRecovered), 5'100);
}

TEST_F(Ladder, ALoopThatFallsBehindInAnOutageShowsItsCapacity) {
  EXPECT_EQ(Next(model::Outcome::kStayed), 8'000);
  Collapse(0.5);
  EXPECT_EQ(Next(model::Outcome::kRecovered), 3'200);
}

TEST_F(Ladder, ABackgroundTaskThatFallsBehindInGoodHealthShowsItsCapacityToo) {
  EXPECT_EQ(Next(model::Outcome::kStayed), 8'000);
  Collapse(0.5, {100, 100, true});
  EXPECT_EQ(Next(model::Outcome::kRecovered), 3'200);
}

TEST_F(Ladder, ItClimbsAfterAFailureInGoodHealthWhileTheLoopKeepsUp) {
  EXPECT_EQ(Next(model::Outcome::kStayed), 8'000);
  Collapse(1, {100, 100, true});
  EXPECT_EQ(Next(model::Outcome::kRecovered), 8'000) << "a longer stall";
  EXPECT_EQ(Next(model::Outcome::kRecovered), 10'000);
}

// The next trial of a loop that runs less than once a second, after `trial`.
Wanted OfRareLoop(const Trial& trial) {
  const Subject subject{.setup = {},
                        .survey = {.reached = {{.trigger = {.fault = kServe}, .count = 5, .roles = {0}}}},
                        .conditions = kConditions};
  std::vector<Wanted> wanted;
  WantCosts({{}, subject, Table({}, {&trial, 1}), {}}, {}, wanted);
  return wanted.at(0);
}

TEST(RareLoop, ItGetsALadderThoughItAlsoRunsInARecovery) {
  Trial recovery{.setup = {}, .trigger = Simulation::Stall(6, kAskLoop), .outcome = model::Outcome::kRecovered};
  recovery.extra = {{.fault = kServe, .iterations = 60, .usual = 0.8}};
  EXPECT_EQ(OfRareLoop(recovery).plan.role, TrialRole::kCapacity);
  recovery.trigger = {.event = "restart"};
  EXPECT_GT(OfRareLoop(recovery).plan.setup.condition.recovery_ns, 0) << "a copy after a restart promises more";
}

}  // namespace
}  // namespace csnake::soak

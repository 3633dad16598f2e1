// A known outage is made to happen again, or is not.
#include "campaign/again.h"

#include <gtest/gtest.h>

#include <vector>

namespace csnake::campaign {
namespace {

using enum model::Outcome;

// Systems that end as listed: those with the trigger in turn, each without it alike.
struct Systems {
  std::vector<model::Outcome> with;
  model::Outcome without = kRecovered;
  size_t made = 0;
  int controls = 0;

  model::Result<model::Trial> operator()(const model::Confirmation& outage) {
    EXPECT_EQ(outage.trigger.length_ns, 5);  // It decides how long a control is watched.
    model::Trial trial;
    trial.trigger = outage.trigger;
    trial.outcome = without;
    if (outage.trigger.IsNothing())
      ++controls;
    else
      trial.outcome = with.at(made++);
    return trial;
  }
};

Answer Ask(Systems& systems, const AgainRule& rule) {
  model::Confirmation outage;
  outage.trigger.event = "pause";
  outage.trigger.length_ns = 5;
  auto answer = HappensAgain(outage, rule, std::ref(systems));
  EXPECT_TRUE(answer);
  return *std::move(answer);
}

TEST(AgainTest, OneOfThreeIsEnoughForAGate) {
  Systems systems{.with = {kRecovered, kUndecided, kStayed}};
  const Answer answer = Ask(systems, {});
  EXPECT_EQ(answer.again, Again::kHappens);
  EXPECT_EQ(answer.last.outcome, kStayed);
  EXPECT_EQ(answer.last.trigger.event, "pause");  // Not the control.
}

TEST(AgainTest, AGuardWantsTwoAndEndsAtTheFirstRecovery) {
  Systems twice{.with = {kStayed, kStayed}}, once{.with = {kStayed, kRecovered}};
  EXPECT_EQ(Ask(twice, {.stays = 2, .recoveries = 1}).again, Again::kHappens);
  EXPECT_EQ(Ask(once, {.stays = 2, .recoveries = 1}).again, Again::kRecovers);
  EXPECT_EQ(once.controls, 0);
}

TEST(AgainTest, ASystemThatFailsWithoutTheTriggerProvesNothing) {
  Systems busy{.with = {kStayed}, .without = kStayed};
  const Answer answer = Ask(busy, {});
  EXPECT_EQ(answer.again, Again::kUndecided);
  EXPECT_NE(answer.why, "");
}

TEST(AgainTest, ALongControlThatOnlyDriftsIsHealthy) {
  Systems drifting{.with = {kStayed}, .without = kUndecided};
  EXPECT_EQ(Ask(drifting, {}).again, Again::kHappens);
}

TEST(AgainTest, WhatNeitherStaysNorRecoversIsUndecided) {
  Systems systems{.with = {kNotMade, kNotMade, kNotMade}};
  const Answer answer = Ask(systems, {});
  EXPECT_EQ(answer.again, Again::kUndecided);
  EXPECT_NE(answer.why.find("not made"), std::string::npos);
}

TEST(AgainTest, AnErrorOfTheSystemIsHandedOn) {
  const auto answer = HappensAgain({}, {}, [](const model::Confirmation&) -> model::Result<model::Trial> {
    return model::Fail(model::Code::kUnavailable, "the soak ended by itself");
  });
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().code, model::Code::kUnavailable);
}

}  // namespace
}  // namespace csnake::campaign

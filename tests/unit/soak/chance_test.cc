// The sequential test, on outages that come only in some instances.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <random>
#include <vector>

#include "model/runs/activity.h"
#include "soak/findings/conclusions.h"
#include "soak/judge/judge.h"
#include "soak/search/agenda.h"

namespace csnake::soak {
namespace {

using model::Clock;
using model::Trial;
using model::TrialPlan;
using model::TrialRole;
using Collapses = std::function<bool(const TrialPlan&)>;

model::SoakSetup Desk() { return {"desk", {}}; }

Trial Made(const TrialPlan& plan, bool collapses, int64_t timeout_ns = 0) {
  const int64_t length_ns = plan.trigger.length_ns;
  const model::Window window = WindowOf(plan, length_ns, {timeout_ns});
  const bool is_control = plan.role == TrialRole::kControl;
  return {.setup = plan.setup,
          .trigger = plan.trigger,
          .repeat = plan.repeat,
          .outcome = collapses ? model::Outcome::kStayed : model::Outcome::kRecovered,
          .watched_ns = is_control  ? window.horizon_ns
                        : collapses ? window.patience_ns
                                    : window.calm_ns,
          .role = plan.role,
          .health = model::HealthChange{20, collapses ? 0.0 : 20.0, !collapses},
          .clock = plan.clock,
          .unavailable_ns = length_ns,
          .hides_work = collapses,
          .window = window};
}

// The trials of a pull request's gate on one server without hooks.
std::vector<Trial> Gate(Clock clock, const Collapses& collapses, int64_t timeout_ns = 0) {
  const std::vector<config::SoakEvent> events = {
      {.name = "pause", .kind = "pause", .victims = {"desk"}, .of_server = true}};
  Agenda agenda({{.setup = Desk(), .events = events, .longest_timeout_ns = timeout_ns}}, {},
                {.as_configured = true, .required_first = true, .required_only = true, .clock = clock});
  std::vector<Trial> trials;
  for (auto task = agenda.Take(nullptr); task && trials.size() < 300; task = agenda.Take(nullptr)) {
    if (task->is_survey) {
      agenda.Surveyed(
          Desk(), {.reached = {{{.fault = model::FaultOf(model::Activity::kConnect, "desk")}}}, .clock = clock}, {});
      continue;
    }
    trials.push_back(Made(task->plan, collapses(task->plan), timeout_ns));
    trials.back().made_ns = std::ssize(trials);
    agenda.Made(trials.back(), {});
  }
  EXPECT_LT(trials.size(), 300U);
  return trials;
}

bool Outlasts(const TrialPlan& plan, int64_t seconds) {
  return !plan.trigger.IsNothing() && plan.trigger.length_ns > seconds * kSecond;
}

TEST(Chance, RequiredPausesOutlastTheTimeOutsOnBothClocks) {
  const Collapses never = [](const TrialPlan&) { return false; };
  for (const Clock clock : {Clock::kReal, Clock::kSimulated}) {
    EXPECT_EQ(Gate(clock, never).back().trigger.length_ns, 96 * kSecond);
    EXPECT_EQ(Gate(clock, never, 10 * kSecond).back().trigger.length_ns, 16 * kSecond);
    EXPECT_GT(Gate(clock, never, 1800 * kSecond).back().trigger.length_ns, 1800 * kSecond);
  }
}

TEST(Chance, RealTimeNeedsOnlyAFewRoundsOfTheShortestTrigger) {
  const auto trials = Gate(Clock::kSimulated, [](const TrialPlan& plan) { return Outlasts(plan, 30); });
  const model::Confirmation outage = Conclude({}, trials).confirmed.at(0);
  EXPECT_EQ(std::tuple(outage.trigger.length_ns, outage.with, outage.with_of, outage.without_of),
            std::tuple(48 * kSecond, 6, 6, 4));
  EXPECT_EQ(outage.explanation, model::Explanation::kUnexplained);
  int64_t real_ns = 0;
  for (const Trial& trial : trials) real_ns += trial.clock == Clock::kReal ? LastedNs(trial) : 0;
  EXPECT_LT(real_ns, 600 * kSecond);
}

TEST(Chance, AnOutageThatBeginsJustWithinTheLongestTimeOutIsConfirmedOnBothClocks) {
  for (const Clock clock : {Clock::kReal, Clock::kSimulated}) {
    const auto trials = Gate(clock, [](const TrialPlan& plan) {
      return Outlasts(plan, 30) && WindowOf(plan, plan.trigger.length_ns, {}).calm_ns >= kUsualTimeoutNs;
    });
    EXPECT_EQ(Conclude({}, trials).confirmed.size(), 1U);
  }
}

TEST(Chance, LookingAfterEveryTrialStaysWithinTheErrorRate) {
  constexpr int kCampaigns = 1000, kTrials = 120;
  std::seed_seq seed{1};
  std::mt19937_64 random(seed);
  for (const double share : {0.05, 0.25, 0.5, 0.8}) {
    int confirmed = 0;
    for (int campaign = 0; campaign < kCampaigns; ++campaign) {
      Tally with, without;
      while (with.of + without.of < kTrials && SequentialChance(with, without) > kErrorRate) {
        Tally& next = with.of <= without.of ? with : without;
        next = {next.down + (std::bernoulli_distribution(share)(random) ? 1 : 0), next.of + 1};
      }
      confirmed += SequentialChance(with, without) <= kErrorRate ? 1 : 0;
    }
    EXPECT_LE(confirmed, kErrorRate * kCampaigns) << share;
  }
  EXPECT_LE(SequentialChance({3, 3}, {0, 3}), kErrorRate);
  EXPECT_GT(SequentialChance({2, 2}, {0, 3}), kErrorRate);
}

TEST(Chance, ARecoveryThatWasObservedForLessThanTheLongestTimeOutIsTriedAgain) {
  const std::vector<config::SoakEvent> events = {{.name = "restart", .kind = "restart", .victims = {"desk"}}};
  const Trial stored =
      Made({.setup = Desk(), .trigger = {.event = "restart"}, .is_required = true}, false, 10 * kSecond);
  for (const int64_t timeout_ns : {10 * kSecond, 30 * kSecond}) {
    const auto required = RequiredOf({.events = events, .longest_timeout_ns = timeout_ns}, Table(Desk(), {&stored, 1}));
    EXPECT_EQ(required.at(0).state == Required::State::kDone, timeout_ns == 10 * kSecond);
  }
}

TEST(Chance, NoGateThatSawAnOutageOfEverySecondInstancePasses) {
  std::seed_seq seed{1};
  std::mt19937_64 random(seed);
  int seen = 0, confirmed = 0;
  for (int gate = 0; gate < 100; ++gate) {
    const auto trials = Gate(gate % 2 == 0 ? Clock::kReal : Clock::kSimulated,
                             [&](const TrialPlan& plan) { return Outlasts(plan, 1) && random() % 2 == 0; });
    if (std::ranges::none_of(trials, HasLostHealth)) continue;
    const Conclusions found = Conclude({}, trials);
    EXPECT_EQ(found.confirmed.size() + found.unconfirmed.size(), 1U) << gate;
    ++seen;
    confirmed += found.confirmed.empty() ? 0 : 1;
  }
  EXPECT_GT(seen, 60);
  EXPECT_GE(confirmed, seen - 2);
}

TEST(Chance, OneCollapseNeedsTenRecoveriesAndIsNamed) {
  const auto trials = Gate(Clock::kSimulated,
                           [](const TrialPlan& plan) { return plan.role == TrialRole::kSweep && Outlasts(plan, 90); });
  EXPECT_THAT(Conclude({}, trials).by_chance[Desk()],
              testing::ElementsAre(testing::HasSubstr("the event pause in 1 of 11")));
  EXPECT_EQ(Conclude({}, std::span(trials).first(trials.size() - 1)).unconfirmed.size(), 1U);
}

TEST(Chance, AGuardRecoversOnceInRealTimeAndThenInSimulatedTime) {
  std::vector<Clock> clocks;
  const auto asked = Ask(Desk(), {.event = "restart"}, GuardRule(), [&](const TrialPlan& plan) {
    clocks.push_back(plan.clock);
    return Made(plan, false);
  });
  EXPECT_EQ(asked.value().triggered.of, 1 + kRecoveries);
  EXPECT_EQ(clocks.at(0), Clock::kReal);
  EXPECT_EQ(std::ranges::count(clocks, Clock::kSimulated), kRecoveries);
}

TEST(Chance, AGuardCountsEveryInstance) {
  const auto ask = [](int period) {
    int made = 0;
    const Asked asked = Ask(Desk(), {.event = "restart"}, GuardRule(), [&](TrialPlan plan) {
                          plan.clock = Clock::kReal;
                          return Made(plan, !plan.trigger.IsNothing() && period > 0 && made++ % period == 0);
                        }).value();
    return std::tuple(asked.answer, asked.triggered.down, asked.triggered.of);
  };
  EXPECT_EQ(ask(0), std::tuple(Answer::kRefuted, 0, 10));
  EXPECT_EQ(ask(1), std::tuple(Answer::kConfirmed, 2, 2));
  EXPECT_EQ(ask(3), std::tuple(Answer::kConfirmed, 3, 7));
  EXPECT_EQ(ask(100), std::tuple(Answer::kRefuted, 1, 11));
}

}  // namespace
}  // namespace csnake::soak

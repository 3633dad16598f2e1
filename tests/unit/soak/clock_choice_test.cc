// Which trials are made in simulated time, and that real time has the last word.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <vector>

#include "soak/evidence/confirm.h"
#include "soak/run/jobs.h"
#include "soak/run/real_world.h"
#include "soak/run/speed.h"
#include "soak/run/system.h"
#include "soak/search/agenda.h"
#include "tests/unit/soak/simulated_system.h"

namespace csnake::soak {
namespace {

using model::Clock;
using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::TrialRole;

constexpr model::Fault kStalled{{1}, model::Kind::kDelay, 0}, kLate{{4}, model::Kind::kDetector, 1};
const model::Condition kSlowed{.slowed = kStalled, .cost_ns = 5};

model::SoakSetup Writers(const model::Condition& condition = {}) { return {"writers", {}, condition}; }
model::Trigger Stall(int64_t length_ns = kStallNs.front()) { return {.fault = kStalled, .length_ns = length_ns}; }

// With a trigger it stays down, and without one it does not.
Trial Made(const TrialPlan& plan, Clock clock) {
  Trial trial{.setup = plan.setup, .trigger = plan.trigger, .repeat = plan.repeat, .role = plan.role, .clock = clock};
  trial.outcome = plan.trigger.IsNothing() ? Outcome::kRecovered : Outcome::kStayed;
  if (plan.trigger.IsNothing()) return trial;
  trial.failures = {kLate};
  trial.persists = {kLate, kStalled};
  return trial;
}

TEST(ClockChoice, AnOutageAsConfiguredIsRepeatedInRealTimeAtOnce) {
  Agenda agenda({{Writers()}}, {}, {.clock = Clock::kSimulated});
  EXPECT_EQ(agenda.Take(nullptr).value_or(Task{}).plan.clock, Clock::kSimulated);
  agenda.Surveyed(Writers(), {.reached = {{.trigger = Stall(0), .count = 9, .roles = {0}}}, .clock = Clock::kSimulated},
                  {});
  std::map<TrialRole, std::set<Clock>> clocks;
  for (int i = 0; i < 12; ++i) {
    const TrialPlan plan = agenda.Take(nullptr).value_or(Task{}).plan;
    clocks[plan.role].insert(plan.clock);
    Trial trial = Made(plan, plan.clock);
    trial.made_ns = i;
    agenda.Made(std::move(trial), {});
  }
  EXPECT_EQ(clocks[TrialRole::kSweep], std::set{Clock::kSimulated});
  EXPECT_EQ(clocks[TrialRole::kConfirm], (std::set{Clock::kReal, Clock::kSimulated}));
  EXPECT_EQ(clocks[TrialRole::kLongWatch], std::set{Clock::kSimulated});
  EXPECT_EQ(clocks[TrialRole::kControl], (std::set{Clock::kReal, Clock::kSimulated}));
  agenda.KeepRealTime(Writers(), {});
  while (const auto task = agenda.Take(nullptr)) EXPECT_EQ(task->plan.clock, Clock::kReal);
}

TEST(ClockChoice, TrialsThatAreComparedHaveOneClock) {
  for (const Clock clock : {Clock::kReal, Clock::kSimulated}) {
    const auto trials =
        Simulation({.requests = 100, .served = 5000, .timeout_s = 0.5, .attempts = 4})
            .Search({.conditions = {"cost"}, .options = {.clock = clock}, .budget_s = 2000, .longest_timeout_s = 10});
    EXPECT_GT(std::ranges::count(trials, TrialRole::kKnockOut, &Trial::role), 0);
    EXPECT_EQ(std::ranges::count(trials, clock, &Trial::clock), std::ssize(trials));
  }
}

TEST(ClockChoice, AScenarioKeepsItsClock) {
  for (const Clock seen : {Clock::kReal, Clock::kSimulated}) {
    const TrialPlan plan{.setup = Writers(), .trigger = Stall(), .clock = seen};
    const auto scenarios = [&](const model::Catalogue&) { return std::vector<model::Scenario>{{"c-1", plan}}; };
    Agenda agenda({{Writers()}}, {}, {.scenarios = scenarios, .clock = Clock::kSimulated});
    ASSERT_TRUE(agenda.Take(nullptr));
    agenda.Surveyed(Writers(), {.clock = Clock::kSimulated}, {});
    const TrialPlan taken = agenda.Take(nullptr).value_or(Task{}).plan;
    EXPECT_EQ(taken, plan);
    EXPECT_EQ(taken.clock, seen);
  }
}

TEST(ClockChoice, OnlyRealTimeConfirmsAnOutageAsConfigured) {
  const auto trials_until_confirmed = [](const model::SoakSetup& setup, int simulated) {
    int made = 0;
    const auto asked = Ask(setup, Stall(), {}, [&](const TrialPlan& plan) -> model::Result<Trial> {
      return Made(plan, made++ < simulated ? Clock::kSimulated : Clock::kReal);
    });
    return asked && asked->answer == Answer::kConfirmed ? made : -1;
  };
  EXPECT_EQ(trials_until_confirmed(Writers(), 10), 10 + 2 * kFresh);
  EXPECT_EQ(trials_until_confirmed(Writers(kSlowed), 10), 2 * kFresh);
  EXPECT_EQ(trials_until_confirmed(Writers(kSlowed), 1), 1 + 2 * kFresh);  // It begins anew on the other clock.
}

TEST(ClockChoice, AScenarioOfRealTimeIsNotAnsweredByARecoveryInSimulatedTime) {
  std::vector<Trial> trials = {Made({Writers(), Stall()}, Clock::kSimulated)};
  trials[0].outcome = Outcome::kRecovered;
  const Demands demands{.stalls = {Stall()}, .scenarios = {{Writers(), Stall()}}};
  const Required open = RequiredOf(demands, Table(Writers(), trials)).back();
  EXPECT_EQ(open.state, Required::State::kOpen);
  EXPECT_NE(open.plan, model::PlanOf(trials[0]));
  trials.push_back(Made(open.plan, Clock::kReal));
  for (const Required& one : RequiredOf(demands, Table(Writers(), trials)))
    EXPECT_EQ(one.state, Required::State::kDone);
}

TEST(ClockChoice, TheRequiredSetOutlastsATimeOutOfAMinuteInSimulatedTime) {
  std::vector<Trial> trials = {Made({Writers(), Stall()}, Clock::kSimulated)};
  trials[0].outcome = Outcome::kRecovered;
  trials[0].window.calm_ns = kUsualTimeoutNs;
  trials[0].margins = {{.fault = kLate, .fires_after_ns = 60 * kSecond}};
  const auto required = RequiredOf({.stalls = {Stall()}}, Table(Writers(), trials));
  EXPECT_GT(required.back().plan.trigger.length_ns, 60 * kSecond);
  EXPECT_EQ(BeyondReach(required), 0U);
}

TEST(Speed, ItNamesWhatTakesMostOfTheRealTime) {
  EXPECT_EQ(LimitOf({.times = 10, .work = 0.08}), "its own work takes 8.0 % of a core");
  EXPECT_EQ(LimitOf({.times = 2, .work = 0.1, .disk = 0.35}), "it waits for the disk for 35 % of the time");
  EXPECT_TRUE(
      LimitOf({.times = 4, .work = 0.05, .jumps = 900, .threads = 333}).starts_with("its 333 threads need 900"));
  EXPECT_EQ(WhyNoGain({.work = 0.3}), "");
  EXPECT_NE(WhyNoGain({.work = 0.9}), "");
}

TEST(Spread, NoCountIsLostAndARareOneStaysWhole) {
  std::vector<Sample> samples(4);
  samples.back().counts = {10, 1, 0};
  Spread(samples);
  const std::vector<std::vector<uint64_t>> shares = {{2, 0, 0}, {3, 0, 0}, {2, 0, 0}, {3, 1, 0}};
  for (size_t i = 0; i < samples.size(); ++i) EXPECT_EQ(samples[i].counts, shares[i]);
}

// Their rests are pieced together, and each piece ends soon after a report of health.
TEST(ReusedSystem, ItsHealthIsNeverTakenForThatOfSeveralSources) {
  Simulation simulation({.counts_reports = true});
  for (int i = 0; i < 30; ++i) {
    const model::TrialRecord record = simulation.Record(Simulation::Stall(0.1 + 0.2 * (i % 3)));
    EXPECT_EQ(Measures(record).sources().round, 1U) << i;
    EXPECT_FALSE(Measures(record).sources().lacks_reports) << i;
  }
}

}  // namespace
}  // namespace csnake::soak

// One trial at a time in a simulated system, and trials that were recorded in real ones: is the service as it was?
#include "soak/judge/judge.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "model/runs/activity.h"
#include "simulated_system.h"
#include "soak/evidence/confirm.h"
#include "soak/judge/describe.h"
#include "soak/tuning.h"
#include "store/campaign/convert.h"

namespace csnake::soak {
namespace {

using model::Kind;
using model::Outcome;
using model::Trial;
using model::TrialRole;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

constexpr model::Fault kTimesOut{kTimeout, Kind::kDetector, 1};

Trial After(double stall_s, const SimulatedOptions& options, TrialRole role = TrialRole::kSweep) {
  return Judge(Simulation(options).Record(Simulation::Stall(stall_s), role));
}

TEST(Judge, ASystemWithoutRetriesRecoversAndTheNextTrialHasAnother) {
  Simulation simulation({});
  for (int i = 0; i < 2; ++i) {
    const Trial trial = Judge(simulation.Record(Simulation::Stall(2)));
    EXPECT_EQ(trial.outcome, Outcome::kRecovered);
    EXPECT_TRUE(trial.fresh);
    EXPECT_THAT(trial.rose, Contains(kTimesOut));
    EXPECT_NEAR(static_cast<double>(trial.recovery_ns), 3e9, 1.5e9) << "1,000 requests drain at 400 a second";
  }
  EXPECT_EQ(simulation.started(), 2);
}

TEST(Judge, RetriesKeepALongStallAliveAndSurviveAShortOne) {
  const Trial trial = After(0.6, {.attempts = 5});
  EXPECT_EQ(trial.outcome, Outcome::kStayed);
  EXPECT_THAT(trial.failures, ElementsAre(kTimesOut));
  EXPECT_EQ(trial.health, (model::HealthChange{500, 0, false}));
  EXPECT_EQ(trial.persists.at(2).site, kServeLoop)
      << "the loop that takes more time comes before one that grew by more";
  EXPECT_EQ(trial.output, "simulated");
  EXPECT_EQ(After(0.1, {.attempts = 5}).outcome, Outcome::kRecovered);
}

TEST(Judge, ALoopThatWaitsForWorkDoesNotLeadTheExtraWork) {
  model::TrialRecord record = Simulation({.attempts = 5}).Record(Simulation::Stall(0.6));
  model::Series accepts{.fault = {kUnreached, Kind::kDelay}};
  accepts.in_health = static_cast<uint64_t>(record.healthy_ns / kLookNs);
  for (size_t look = 0; look < record.looks.size(); ++look) {
    accepts.counts.push_back(look < record.trigger_end ? 1 : 6);
    accepts.time_us.push_back(accepts.counts.back() * 700'000);
  }
  record.series.push_back(accepts);
  const Trial trial = Judge(record);
  EXPECT_THAT(trial.persists, Contains(accepts.fault));
  EXPECT_EQ(trial.persists.at(2).site, kServeLoop);
}

TEST(Judge, FailuresAloneShowAnOutageWhereNoHealthIsReported) {
  const Trial trial = After(0.6, {.attempts = 5, .health = false});
  EXPECT_EQ(trial.outcome, Outcome::kStayed);
  EXPECT_FALSE(trial.health);
}

TEST(Judge, HealthThatCountsWastedWorkHidesNoStorm) {
  const Trial trial = After(0.6, {.attempts = 5, .counts_waste = true});
  EXPECT_EQ(trial.outcome, Outcome::kStayed);
  EXPECT_GT(trial.health.value_or(model::HealthChange{}).after, 800);
}

TEST(Judge, ABacklogThatTakesItsTimeIsNoOutageWhereTheVerdictCounts) {
  const SimulatedOptions busy{.requests = 800};
  EXPECT_EQ(After(2, busy).outcome, Outcome::kStayed);
  EXPECT_EQ(After(2, busy, TrialRole::kLongWatch).outcome, Outcome::kRecovered);
}

TEST(Judge, ALostProcessOrAFrozenSystemIsNoRecoveryEvenInTheFirstTrial) {
  for (const bool health : {true, false}) {
    const Trial dead = After(0.6, {.dies = true, .health = health});
    EXPECT_EQ(dead.outcome, Outcome::kDown);
    EXPECT_EQ(dead.note, "server ended and was not started again");
    EXPECT_THAT(After(0.6, {.freezes = true, .health = health}).note, HasSubstr("stands still"));
  }
}

TEST(Judge, AKillThatLeavesNoSurvivorIsNoRecovery) {
  EXPECT_EQ(Judge(Simulation({.dies = true}).Record({.event = "kill"})).outcome, Outcome::kDown);
}

TEST(Judge, ARestartedProcessIsStillTheSameServer) {
  Simulation simulation({.restarts = true});
  model::Trigger trigger = Simulation::Stall(0.6);
  trigger.program = "/bin/server";
  trigger.instance = 1;
  EXPECT_EQ(Judge(simulation.Record(trigger)).outcome, Outcome::kRecovered);
  EXPECT_EQ(simulation.started(), 1);
}

TEST(Judge, RatesThatMovedAreAnotherStateAndNoOutage) {
  Simulation simulation({.moves = true});
  const Trial trial = Judge(simulation.Record(Simulation::Stall(0.6)));
  EXPECT_EQ(trial.outcome, Outcome::kRecovered);
  EXPECT_TRUE(trial.settled);
  EXPECT_EQ(simulation.recorder().running(), nullptr) << "the next trial needs a system in the usual state";
}

TEST(Judge, AStormWithPausesAndFullHealthIsASuspicion) {
  const Trial trial = After(2.2, {.storm_period_s = 4}, TrialRole::kConfirm);
  EXPECT_EQ(trial.outcome, Outcome::kSuspected);
  EXPECT_THAT(trial.failures, ElementsAre(model::Fault{kSyncTimeout, Kind::kDetector, 1}));
  EXPECT_TRUE(trial.health.value_or(model::HealthChange{.back = false}).back);
}

TEST(Judge, AControlIsWatchedAsLongAsASystemThatStaysDown) {
  const Trial stayed = After(2, {.attempts = 5}, TrialRole::kLongWatch);
  const Trial control = Judge(Simulation({}).Record({.length_ns = ControlNs(0, {&stayed})}, TrialRole::kControl));
  EXPECT_EQ(control.outcome, Outcome::kRecovered);
  EXPECT_GE(LastedNs(control), LastedNs(stayed));
  EXPECT_LT(LastedNs(control), LastedNs(stayed) * 11 / 10);
}

TEST(Judge, WhatWasNotMadeIsNoRecovery) {
  const Trial trial = Judge(Simulation({}).Record(Simulation::Stall(0.6, kUnreached)));
  EXPECT_EQ(trial.outcome, Outcome::kNotMade);
  EXPECT_FALSE(trial.is_void);
}

TEST(Judge, StarvationAndALoadThatEndsMakeATrialVoid) {
  for (const Trial& trial : {After(0.6, {.attempts = 5, .starved = 0.5}), After(2, {.ends_s = 6})}) {
    EXPECT_EQ(trial.outcome, Outcome::kNotMade);
    EXPECT_TRUE(trial.is_void) << trial.note;
  }
  EXPECT_EQ(After(0.6, {.attempts = 5, .starved = 0.05}).outcome, Outcome::kStayed);
}

TEST(Judge, AKnockOutIsReleasedOnlyWhenTheBacklogIsGone) {
  const auto record = Simulation({.attempts = 5}).Record(Simulation::Stall(4), TrialRole::kKnockOut, {kTimesOut});
  EXPECT_EQ(Judge(record).outcome, Outcome::kRecovered);
  EXPECT_GE(record.released.value_or(0), record.trigger_end + 5 * kSecond / kLookNs);
}

TEST(Judge, AKnockOutThatChangesNothingSaysNothing) {
  Simulation simulation({.attempts = 5, .can_be_held = false});
  EXPECT_EQ(Judge(simulation.Record(Simulation::Stall(1), TrialRole::kKnockOut, {kTimesOut})).outcome,
            Outcome::kNotMade);
}

TEST(Judge, NoTrialWithoutATriggerLooksLikeAnOutageInANoisySystem) {
  for (uint64_t seed = 1; seed <= 4; ++seed) {
    Simulation simulation({.attempts = 5, .stray_errors = 1, .bursts = 0.2}, seed);
    for (int i = 0; i < 25; ++i)
      ASSERT_EQ(Judge(simulation.Record({.length_ns = kSecond})).outcome, Outcome::kRecovered) << "seed " << seed;
  }
}

TEST(Judge, AStoredRecordGivesTheSameTrialAndAnyBeginningOfItCanBeJudged) {
  auto record = Simulation({.attempts = 5}).Record(Simulation::Stall(1), TrialRole::kConfirm);
  EXPECT_EQ(store::DecodeTrialRecord(store::EncodeTrialRecord(record), "it").value(), record);
  while (record.looks.size() > record.trigger_end + 1) {
    record.looks.resize(record.looks.size() - 2);
    for (model::Series& series : record.series) {
      series.counts.resize(record.looks.size());
      if (!series.time_us.empty()) series.time_us.resize(record.looks.size());
    }
    const Trial trial = Judge(record);
    EXPECT_EQ(trial.outcome, trial.watched_ns < record.window.patience_ns ? Outcome::kUndecided : Outcome::kStayed);
  }
}

TEST(Judge, ProcessorTimeIsTheWorkOfAnOutageThatShowsNoOtherWork) {
  const model::Fault processor = model::FaultOf(model::Activity::kProcessor, "db");
  const auto persists = [&](uint64_t usual_ms, uint64_t later_ms) {
    model::TrialRecord record{
        .plan = {.setup = {}, .trigger = {.event = "stop db"}}, .trigger_begin = 50, .trigger_end = 60};
    record.looks.resize(200, {.length_ns = kLookNs});
    std::vector<uint64_t> counts(record.looks.size(), later_ms);
    std::ranges::fill_n(counts.begin(), 60, usual_ms);
    record.series.push_back({.fault = processor, .counts = counts});
    return Describe(Measures(record), Outcome::kStayed).persists;
  };
  EXPECT_THAT(persists(10, 80), ElementsAre(processor));
  EXPECT_THAT(persists(1, 8), testing::IsEmpty()) << "a hang may log its errors";
  EXPECT_THAT(persists(100, 150), testing::IsEmpty());
}

// The name of a file begins with the outcome that it must have (tests/unit/soak/records/README.md).
TEST(Judge, RecordedTrialsKeepTheirOutcomes) {
  size_t records = 0;
  for (const auto& file : std::filesystem::directory_iterator(RECORDS)) {
    if (file.path().extension() != ".record") continue;
    std::ostringstream bytes;
    bytes << std::ifstream(file.path(), std::ios::binary).rdbuf();
    const Trial trial = Judge(store::DecodeTrialRecord(bytes.str(), file.path().string()).value());
    const std::string outcome = trial.settled                     ? "settled"
                                : trial.outcome == Outcome::kDown ? "down"
                                                                  : std::string(model::ToName(trial.outcome));
    EXPECT_THAT(file.path().filename().string(), testing::StartsWith(outcome + "-"));
    ++records;
  }
  EXPECT_GE(records, 4U);
}

TEST(Start, ASystemThatTipsOverOrEndsWhileItStartsIsStartedAgain) {
  for (const SimulatedOptions& options :
       {SimulatedOptions{.attempts = 5, .bad_start = 2}, SimulatedOptions{.attempts = 5, .failed_start = 2}}) {
    Simulation simulation(options);
    for (int i = 0; i < 2; ++i)
      EXPECT_EQ(Judge(simulation.Record(Simulation::Stall(0.1), TrialRole::kConfirm)).outcome, Outcome::kRecovered);
    EXPECT_EQ(simulation.started(), 3);
  }
}

TEST(Start, ASoakWithoutHealthOrWithoutLifeIsRefused) {
  const auto why = [](const SimulatedOptions& options) {
    return Simulation(options).recorder().TakeSurvey(Simulation::Setup(), model::Clock::kReal).error().message;
  };
  EXPECT_THAT(why({.served = 0.001}), HasSubstr("a health of 0"));
  EXPECT_THAT(why({.failed_start = 1}), HasSubstr("ended by itself (exit 1)"));
}

}  // namespace
}  // namespace csnake::soak

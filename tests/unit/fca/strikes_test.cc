// The verdict on a strike, its steps and its explanation, on watches that are written by hand.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "fca/strikes/explain.h"
#include "fca/strikes/points.h"
#include "fca/strikes/stuck.h"
#include "tests/support/strike_watch.h"

namespace csnake::fca {
namespace {

using namespace strike_watch;
using model::BranchOutcome;
using model::HeldWatch;
using model::StepKind;
using model::StrikeOutcome;

class Strikes : public testing::Test {
 protected:
  Strikes() { Control(Joined()); }

  static Watch Joined() {
    Watch watch;
    watch.Takes(kLeader, At(kJoin, 0, false), 1, 1).Once(kLeader, kWelcome).Repeats(kLeader, kHeartbeat);
    watch.Keeps({StepKind::kSend, "leader", "replica"});
    return watch;
  }
  static Watch Refused(int64_t period_s = 1, int64_t until_s = INT32_MAX) {
    Watch watch;
    watch.Repeats(kReplica, kRetry, period_s, until_s).Takes(kLeader, At(kJoin, 0), period_s, until_s);
    watch.Repeats(kLeader, kRefusal, period_s, until_s);
    return watch;
  }

  void Control(Watch watch) {
    healthy_.AddControl(*watch);
    controls_.push_back(BehaviourOf(*watch));
  }
  StrikeVerdict Judge(Watch watch, model::EventKind kind = model::EventKind::kReset) {
    return JudgeStrike({"test", {{.point = {}, .kind = kind}}}, *watch, controls_, healthy_);
  }

  HealthyTest healthy_{HeldWatch()};
  std::vector<Behaviour> controls_;
};

TEST_F(Strikes, ARetryThatKeepsFailingRepeatsWhateverItsPeriod) {
  for (const int64_t period_s : {1, 7, 61}) EXPECT_EQ(Judge(Refused(period_s)).outcome, StrikeOutcome::kRepeats);
}

TEST_F(Strikes, ASlowRecoveryIsNoFailure) {
  Watch slow = Refused(1, 120);
  slow.Once(kLeader, kWelcome).Repeats(kLeader, kHeartbeat).Keeps({StepKind::kSend, "leader", "replica"});
  EXPECT_EQ(Judge(slow).outcome, StrikeOutcome::kRecovered);
}

TEST_F(Strikes, NewSteadyWorkWithoutLostProgressIsNoFailure) {
  EXPECT_EQ(Judge(Joined().Repeats(kReplica, kRetry)).outcome, StrikeOutcome::kRecovered);
}

TEST_F(Strikes, OneServerMayBeStuckWhileAnotherCompletesTheSameRecovery) {
  controls_.clear();
  Control(Joined().Repeats(kReplica, kHeartbeat));
  Watch one = Joined();
  EXPECT_EQ(Judge(one.Repeats(kReplica, kRetry)).outcome, StrikeOutcome::kRepeats);
}

TEST_F(Strikes, PollingWithAnUnfinishedRequestCountsOnlyWithNewAttempts) {
  Watch polls;
  polls.Repeats(kLeader, kHeartbeat).Repeats(kLeader, kRetry).Keeps({StepKind::kSend, "leader", "replica"});
  EXPECT_EQ(Judge(polls).outcome, StrikeOutcome::kRecovered);
  EXPECT_EQ(Judge(polls.Keeps({StepKind::kConnect, "replica", "leader"})).outcome, StrikeOutcome::kRepeats);
}

TEST_F(Strikes, WhatAControlAtAnotherPointKeepsDoingIsUsual) {
  Watch elsewhere = Refused();
  healthy_.AddControl(*elsewhere);
  EXPECT_NE(Judge(Refused()).outcome, StrikeOutcome::kRepeats);
}

TEST_F(Strikes, ARetryAgainstARemovedServerIsNoFailure) {
  Watch watch = Refused();
  watch.Keeps({StepKind::kError, "replica", "", "connect: Connection refused"});
  EXPECT_EQ(Judge(watch).outcome, StrikeOutcome::kRepeats);
  (*watch).lacks_server = true;
  EXPECT_EQ(Judge(watch).outcome, StrikeOutcome::kRecovered);
}

TEST_F(Strikes, ARunWithOtherServersThanItsControlsDecidesNothing) {
  Watch watch = Refused();
  (*watch).processes.push_back({.program = "replica", .node = "replica 2"});
  EXPECT_EQ(Judge(watch).outcome, StrikeOutcome::kUndecided);
}

TEST_F(Strikes, SoDoesOneWithOtherServersInsideTheTestsProcess) {
  const model::Action refusal{StepKind::kError, "replica", "replica", "connect: Connection refused"};
  const auto in_one_process = [](Watch watch) {
    (*watch).processes[kReplica].is_fork = true;
    return watch;
  };
  const auto judge = [&](const Watch& control, const Watch& struck) {
    controls_.clear();
    Control(in_one_process(control));
    return Judge(in_one_process(struck)).outcome;
  };
  EXPECT_EQ(judge(Joined(), Refused().Keeps(refusal)), StrikeOutcome::kUndecided);
  EXPECT_EQ(judge(Joined().Keeps(refusal), Refused()), StrikeOutcome::kUndecided);
  EXPECT_EQ(judge(Joined().Keeps(refusal), Refused().Keeps(refusal)), StrikeOutcome::kRepeats);
}

TEST_F(Strikes, SilenceIsAWaitUnlessARestartHasLostTheSettings) {
  EXPECT_EQ(Judge(Watch()).outcome, StrikeOutcome::kWaits);
  EXPECT_EQ(Judge(Watch(), model::EventKind::kRestart).outcome, StrikeOutcome::kRecovered);
}

TEST_F(Strikes, ACrashCountsUnlessAControlHasOneToo) {
  Watch crashed;
  (*crashed).processes[kLeader].crash = "signal 6";
  EXPECT_EQ(Judge(crashed).outcome, StrikeOutcome::kCrashed);
  Control(crashed);
  EXPECT_NE(Judge(crashed).outcome, StrikeOutcome::kCrashed);
}

TEST_F(Strikes, AnUnknownSignalIsNoCrashInATestThatKillsServers) {
  Watch ended;
  (*ended).processes[kLeader].crash = model::kUnknownSignal;
  EXPECT_EQ(Judge(ended).outcome, StrikeOutcome::kCrashed);
  healthy_ = HealthyTest(*ended);
  EXPECT_NE(Judge(ended).outcome, StrikeOutcome::kCrashed);
  (*ended).processes[kLeader].crash = "signal 11";
  EXPECT_EQ(Judge(ended).outcome, StrikeOutcome::kCrashed);
}

TEST_F(Strikes, ATestThatDrivesItsServersHasToFailWhileARoundLasts) {
  HeldWatch driven = *Watch(HeldWatch::State::kDriven);
  driven.bounds_ns.push_back(kSecond);
  const auto judge = [&] { return JudgeStrike({"test", {{}}}, driven, controls_, healthy_).outcome; };
  EXPECT_EQ(judge(), StrikeOutcome::kUndecided);
  for (uint32_t branch = 0; branch < 3; ++branch)
    driven.counts.push_back({.at = At(kRefusal, branch), .windows = {{.count = 100}}, .lasts = true});
  EXPECT_EQ(judge(), StrikeOutcome::kRepeats);
  driven.has_passed = true;
  EXPECT_EQ(judge(), StrikeOutcome::kRecovered);
}

TEST_F(Strikes, OnlyARunThatLacksNothingIsLikeAControl) {
  EXPECT_TRUE(healthy_.IsLikeControl(BehaviourOf(*Joined())));
  EXPECT_FALSE(healthy_.IsLikeControl(BehaviourOf(*Watch())));
  EXPECT_FALSE(healthy_.IsLikeControl(BehaviourOf(*Joined().Repeats(kReplica, kRetry))));
}

TEST_F(Strikes, APauseJustOutlastsATimerOfTheControls) {
  Control(Watch().Repeats(kLeader, kHeartbeat).Repeats(kLeader, kRetry).Repeats(kLeader, kJoin));
  EXPECT_EQ(healthy_.TimersNs(), std::vector{1280 * kMillisecond});
}

TEST_F(Strikes, TheFailingStepIsTheDepartureThatLeadsToTroubleAndNotTheTimerBeforeIt) {
  Control(Joined().Takes(kReplica, At(kRetry, 0, false)));
  Watch failed = Refused();
  failed.Keeps({StepKind::kLog, "leader", "", "refused"});
  model::Catalogue catalogue;
  for (const auto& [id, name] :
       {std::pair(kJoin, "HandleJoin"), {kRetry, "Retry"}, {kRefusal, "Refuse"}, {kHeartbeat, "Beat"}})
    catalogue.functions[{id}] = {.id = {id}, .name = name, .file = "a.c", .line = 1, .branches = {}};
  Watch control = Joined();
  const StrikeVerdict verdict = Judge(failed);
  const model::Diagnosis diagnosis =
      ExplainStrike({*failed, *control, verdict, healthy_}, catalogue, [](const std::string&, int) { return "busy"; });
  ASSERT_NE(diagnosis.FailingStep(), nullptr);
  EXPECT_EQ(diagnosis.FailingStep()->stack.front().function, "HandleJoin");
  EXPECT_EQ(diagnosis.FailingStep()->text, "busy is true");
  EXPECT_EQ(diagnosis.failing.front().stack.front().function, "Retry");
  EXPECT_EQ(diagnosis.departs, 0U);
  EXPECT_EQ(diagnosis.period_ns, kSecond);
  EXPECT_FALSE(diagnosis.missing.empty());
}

TEST_F(Strikes, TheFailingStepIsNeitherAFollowersRefusalNorALoggersRateLimit) {
  Watch failed;
  failed.Repeats(kReplica, kRetry).Takes(kReplica, At(kJoin, 0)).Keeps({StepKind::kLog, "replica", "", "not leader"});
  failed.Takes(kLeader, At(kJoin, 0)).Takes(kLeader, At(kWelcome, 0, false)).Repeats(kLeader, kRefusal);
  failed.Keeps({StepKind::kLog, "leader", "", "refused"});
  model::Catalogue catalogue;
  for (const auto& [id, name] : {std::pair(kJoin, "HandleJoin"), {kWelcome, "Reply"}})
    catalogue.functions[{id}] = {.id = {id}, .name = name, .file = name, .line = 1, .branches = {}};
  Watch control = Joined();
  const StrikeVerdict verdict = Judge(failed);
  const model::Diagnosis diagnosis =
      ExplainStrike({*failed, *control, verdict, healthy_}, catalogue,
                    [](const std::string& file, int) { return file == "Reply" ? "!LOG_IS_DROPPED(&limit)" : "busy"; });
  ASSERT_NE(diagnosis.FailingStep(), nullptr);
  EXPECT_EQ(diagnosis.FailingStep()->node, "leader");
  EXPECT_EQ(diagnosis.FailingStep()->stack.front().function, "HandleJoin");
}

TEST_F(Strikes, ADepartureThatTheFirstRoundsLackIsNotTheFailingStep) {
  Watch failed = Refused();
  failed.Takes(kLeader, At(kWelcome, 0, false)).Keeps({StepKind::kLog, "leader", "", "refused"});
  std::ranges::fill_n((*failed).counts.back().windows.begin(), 2, model::Hits{});
  model::Catalogue catalogue;
  catalogue.functions[{kJoin}] = {.id = {kJoin}, .name = "HandleJoin", .file = "a.c", .line = 1, .branches = {}};
  Watch control = Joined();
  const StrikeVerdict verdict = Judge(failed);
  const model::Diagnosis diagnosis =
      ExplainStrike({*failed, *control, verdict, healthy_}, catalogue, [](const std::string&, int) { return "busy"; });
  ASSERT_NE(diagnosis.FailingStep(), nullptr);
  EXPECT_EQ(diagnosis.FailingStep()->stack.front().function, "HandleJoin");
}

TEST_F(Strikes, AWaitIsThatOfTheNodeWhichHadOpenedTheConnection) {
  Watch failed;
  failed.Takes(kLeader, At(kJoin, 0), 1, 1).Once(kReplica, kRetry);
  (*failed).trace = {.actions = {{StepKind::kConnect, "replica", "leader"}}, .occurrences = {{.at_ns = -kSecond}}};
  Watch control = Joined();
  const StrikeVerdict verdict = Judge(failed);
  const model::Diagnosis diagnosis =
      ExplainStrike({*failed, *control, verdict, healthy_}, {}, [](const std::string&, int) { return "busy"; });
  EXPECT_EQ(diagnosis.shape, model::Shape::kWaits);
  EXPECT_EQ(diagnosis.node, "replica");
}

TEST(RareSteps, AreTheWakesOfRareFunctionsBetweenTheFirstLinkAndTheEnd) {
  HeldWatch baseline = *Watch(HeldWatch::State::kEnded);
  baseline.trace = {.actions = {{StepKind::kConnect, "replica", "leader"}, {StepKind::kReceive, "leader", "replica"}},
                    .occurrences = {{.at_ns = kSecond}, {.at_ns = kSecond, .action = 1}}};
  for (model::TestProcess& process : baseline.processes) process.end_ns = 9 * kSecond;
  const auto add = [&](BranchOutcome at, uint32_t wake, int64_t at_ns, uint64_t hits) {
    baseline.counts.push_back({.at = at, .rank = 1, .wake = wake, .before = {hits, at_ns}});
  };
  add(At(kRetry, 0), 1, kSecond / 2, 1);              // Start-up.
  add(At(kHeartbeat, 0), 2, kSecond, kRareHits + 1);  // Steady work.
  add(At(kJoin, 0), 2, kSecond, 2);
  add(At(kJoin, 1), 2, kSecond, 2);
  add(At(kWelcome, 0), 3, 5 * kSecond, 1);
  add(At(kRefusal, 0), 4, (9 * kSecond) - kMillisecond, 1);  // Shutdown.
  const RareSteps found = StepsOfBaseline(baseline);
  ASSERT_EQ(found.steps.size(), 2U);
  EXPECT_TRUE(found.has_links);
  EXPECT_EQ(found.steps[0].begin.at, At(kJoin, 0));
  EXPECT_EQ(found.steps[0].end.at, At(kJoin, 1));
  EXPECT_EQ(found.steps[0].hits, 2U);
  EXPECT_TRUE(found.steps[0].talks_to_server);
  EXPECT_FALSE(found.steps[1].talks_to_server);
}

}  // namespace
}  // namespace csnake::fca

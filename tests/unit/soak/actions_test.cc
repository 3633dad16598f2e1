// Events whose command takes its time: how they end, and the controls that they get.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "simulated_system.h"
#include "soak/evidence/confirm.h"
#include "soak/findings/conclusions.h"
#include "soak/judge/judge.h"

namespace csnake::soak {
namespace {

using model::TrialRole;
using testing::HasSubstr;

model::Trigger Command() { return {.event = "command"}; }

TEST(Event, ACommandThatFailsAtAnyTimeIsAnError) {
  for (const double seconds : {1.0, 30.0}) {
    Simulation simulation({.command_s = seconds, .command_fails = true});
    const auto record = simulation.recorder().Record({Simulation::Setup(), Command()});
    EXPECT_EQ(record ? "recorded" : record.error().message, "exit 7") << seconds;
  }
}

TEST(Event, NoSystemHasRecoveredFromACommandThatStillRuns) {
  const model::Trial late = Judge(Simulation({.command_s = 20}).Record(Command()));
  EXPECT_EQ(late.outcome, model::Outcome::kRecovered);
  EXPECT_THAT(late.note, HasSubstr("15s (the soak's timeouts.event)"));
  const model::Trial endless = Judge(Simulation({.command_s = 1000}).Record(Command()));
  EXPECT_EQ(endless.outcome, model::Outcome::kNotMade);
  EXPECT_THAT(endless.note, HasSubstr("15s (the soak's timeouts.event)"));
}

// It tips over by itself later than the shortest control ends.
constexpr SimulatedOptions kTipsByItself{.attempts = 5, .command_s = 12, .tips_s = 17};

TEST(Control, ACommandThatDoesNothingIsNotConfirmed) {
  const auto trials = Simulation(kTipsByItself).Search();
  EXPECT_GT(std::ranges::count(trials, TrialRole::kControl, &model::Trial::role), 0);
  EXPECT_THAT(Conclude(SimulatedCatalogue(), trials).confirmed, testing::IsEmpty());
}

TEST(Control, IsWatchedAsLongAsTheTrialsOfAFindingAGateOrAGuard) {
  for (const Rule& rule : {Rule{}, Rule{.stays = 1, .controls = 1, .is_backed = true}}) {
    Simulation simulation(kTipsByItself);
    std::map<TrialRole, int64_t> watched_ns;
    const auto asked = Ask(Simulation::Setup(), Command(), rule, [&](const model::TrialPlan& plan) {
      const model::Trial trial = Judge(simulation.recorder().Record(plan).value());
      // A control that has failed ends before its horizon.
      watched_ns[plan.role] = std::max(watched_ns[plan.role], plan.role == TrialRole::kControl
                                                                  ? trial.window.horizon_ns + plan.trigger.length_ns
                                                                  : trial.watched_ns);
      return trial;
    });
    EXPECT_EQ(asked.value().answer, Answer::kUnclear);
    EXPECT_GE(watched_ns[TrialRole::kLongWatch], 140 * kSecond);
    EXPECT_GE(watched_ns[TrialRole::kControl], watched_ns[TrialRole::kLongWatch]);
  }
}

}  // namespace
}  // namespace csnake::soak

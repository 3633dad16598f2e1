// Which stalls are tried, and which trials a budget has room for.
#include "soak/search/agenda.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "simulated_system.h"
#include "soak/judge/judge.h"
#include "soak/judge/levels.h"
#include "soak/search/order.h"

namespace csnake::soak {
namespace {

using model::Kind;
using model::Trial;
using model::TrialRole;
using testing::ElementsAre;
using testing::IsEmpty;

TEST(Agenda, ATimeOutOfAMinuteIsOutlastedLateInRealTime) {
  const std::vector<std::string> conditions = {"clocks"};
  Agenda agenda({{.setup = {}, .conditions = conditions}}, {}, {});
  ASSERT_TRUE(agenda.Take(nullptr));
  agenda.Surveyed({}, {.reached = {{.trigger = {.fault = kServe}, .roles = {0}}}}, {});
  std::vector<int64_t> lengths;
  while (const auto task = agenda.Take(nullptr)) {
    Trial stall{.setup = {}, .trigger = task->plan.trigger, .outcome = model::Outcome::kRecovered};
    stall.window.calm_ns = kUsualTimeoutNs;
    stall.margins = {{.fault = {kTimeout, Kind::kDetector, 1}, .fires_after_ns = 60 * kSecond}};
    lengths.push_back(stall.trigger.length_ns);
    agenda.Made(std::move(stall), {});
  }
  EXPECT_THAT(lengths, ElementsAre(kStallNs[0], kStallNs[2], kStallNs[1], 96 * kSecond));
}

// The first trial has stayed down after this stall, and the others have recovered from the usual ones. Errors in good
// health have had their first control.
std::vector<Trial> StayedAfter(double seconds, bool is_healthy = false) {
  const model::Trigger stall = Simulation::Stall(seconds);
  std::vector<Trial> stored = {
      {.setup = {}, .trigger = stall, .outcome = model::Outcome::kStayed, .persists = {kServe}}};
  stored.front().health = {100, is_healthy ? 100.0 : 0, is_healthy};
  if (is_healthy)
    stored.push_back({.setup = {},
                      .trigger = {.length_ns = 10 * kSecond},
                      .outcome = model::Outcome::kRecovered,
                      .role = TrialRole::kControl});
  for (const int64_t length_ns : kStallNs)
    stored.push_back({.setup = {},
                      .trigger = WithLength(stall, length_ns),
                      .outcome = model::Outcome::kRecovered,
                      .window = {.calm_ns = kUsualTimeoutNs}});
  return stored;
}

TEST(Agenda, ATrialThatIsJudgedAgainChangesThePlan) {
  Agenda agenda({{.setup = {}}}, StayedAfter(2.5), {});
  ASSERT_TRUE(agenda.Take(nullptr));
  agenda.Surveyed({}, {}, {});
  EXPECT_GT(agenda.LeftInAll().as_configured, 0U);
  const Trial& stayed = *agenda.SearchIn({}).table().Row({}, Simulation::Stall(2.5)).front();
  agenda.Replace(stayed, {.setup = {}, .trigger = stayed.trigger, .outcome = model::Outcome::kRecovered}, {});
  EXPECT_EQ(agenda.LeftInAll().as_configured, 0U);
}

TEST(Agenda, RepeatsAndControlsBeginWhileTheFirstTrialIsStillDown) {
  std::vector<Trial> stored = StayedAfter(2.5);
  const Trial so_far = stored.front();
  stored.erase(stored.begin());
  Agenda agenda({{.setup = {}}}, stored, {});
  ASSERT_TRUE(agenda.Take(nullptr));
  agenda.Surveyed({}, {}, {});
  agenda.StillDown(so_far, {});
  EXPECT_EQ(agenda.LeftInAll().as_configured, 6U) << "three repeats beside three controls";
  agenda.Withdraw(model::PlanOf(so_far), {});
  EXPECT_EQ(agenda.LeftInAll().as_configured, 0U) << "it has recovered after all";
}

TEST(Agenda, AFirstTrialIsStillDownOnlyAfterItsCalmTime) {
  const auto so_far = [](int attempts, size_t looks) {
    model::TrialRecord record = Simulation({.attempts = attempts}).Record(Simulation::Stall(2), TrialRole::kLongWatch);
    record.looks.resize(std::min(record.looks.size(), record.trigger_end + looks));
    return OutageSoFar(record).has_value();
  };
  EXPECT_FALSE(so_far(4, 250));
  EXPECT_TRUE(so_far(4, 350));
  EXPECT_FALSE(so_far(1, 350));
}

TEST(Agenda, AConfirmationOfSeveralMinutesWaitsForABudgetThatItFits) {
  Agenda agenda({{.setup = {}}}, StayedAfter(96), {});
  ASSERT_TRUE(agenda.Take(nullptr));
  agenda.Surveyed({}, {}, {});
  EXPECT_FALSE(agenda.Take(nullptr, 200 * kSecond));
  EXPECT_EQ(agenda.LeftInAll().as_configured, 6U) << "three repeats beside three controls";
  EXPECT_EQ(agenda.Take(nullptr, 1500 * kSecond).value_or(Task()).plan.trigger, Simulation::Stall(96));
}

TEST(Agenda, ErrorsInGoodHealthGetRealTimeOnlyIfTheBudgetReachesAVerdict) {
  const std::vector<std::string> conditions = {"cost"};
  const auto begins = [&](int64_t minutes, bool is_healthy, const SweepOptions& options) {
    std::vector<Trial> stored = StayedAfter(96, is_healthy);
    Agenda agenda({{.setup = {}, .conditions = conditions}}, stored, options);
    EXPECT_TRUE(agenda.Take(nullptr));
    agenda.Surveyed({}, {}, {});
    const int64_t budget_ns = minutes * 60 * kSecond;
    const bool has_begun = agenda.Take(nullptr, budget_ns).value_or(Task()).plan.trigger.length_ns == 96 * kSecond;
    EXPECT_EQ(has_begun, budget_ns >= agenda.BudgetToConfirmNs());
    return has_begun;
  };
  EXPECT_FALSE(begins(25, true, {}));
  EXPECT_TRUE(begins(30, true, {}));
  EXPECT_TRUE(begins(5, false, {}));
  EXPECT_TRUE(begins(5, true, {.required_first = true}));
}

TEST(Agenda, ErrorsInGoodHealthWaitTheirTurnExceptInAGate) {
  const std::vector<std::string> conditions = {"rate"};
  const auto roles = [&](bool is_healthy, const SweepOptions& options) {
    std::vector<Trial> stored = StayedAfter(24, is_healthy);
    Agenda agenda({{.setup = {}, .conditions = conditions, .rate = 100}}, stored, options);
    EXPECT_TRUE(agenda.Take(nullptr));
    agenda.Surveyed({}, {.clock = model::Clock::kSimulated}, {});
    std::vector<TrialRole> all;
    while (const auto task = agenda.Take(nullptr)) all.push_back(task->plan.role);
    return all;
  };
  EXPECT_EQ(roles(false, {}).at(0), TrialRole::kLongWatch);
  EXPECT_EQ(roles(true, {.required_first = true}).at(0), TrialRole::kLongWatch);
  EXPECT_NE(roles(true, {}).at(0), TrialRole::kLongWatch);
  EXPECT_THAT(roles(true, {}), testing::Contains(TrialRole::kLongWatch));
}

TEST(Agenda, ErrorsInGoodHealthAtAHigherRateAreWatchedLast) {
  const std::vector<std::string> conditions = {"rate"};
  const auto first_role = [&](bool is_healthy) {
    std::vector<Trial> stored = {{.setup = {"", {}, {.rate = 800}},
                                  .trigger = Simulation::Stall(6),
                                  .outcome = model::Outcome::kStayed,
                                  .persists = {kServe}}};
    stored.front().health = {800, is_healthy ? 800.0 : 0, is_healthy};
    Agenda agenda({{.setup = {}, .conditions = conditions, .rate = 100}}, stored, {});
    EXPECT_TRUE(agenda.Take(nullptr));
    agenda.Surveyed({}, {.clock = model::Clock::kSimulated}, {});
    std::vector<TrialRole> all;
    while (const auto task = agenda.Take(nullptr))
      if (task->plan.role != TrialRole::kControl) all.push_back(task->plan.role);
    return all.at(0);
  };
  EXPECT_EQ(first_role(false), TrialRole::kLongWatch);
  EXPECT_EQ(first_role(true), TrialRole::kCapacity);
}

TEST(Agenda, AnOutageAfterAnInjectedErrorDoesNotPutOffTheSearchUnderStress) {
  const std::vector<std::string> conditions = {"rate"};
  const auto priority_after = [&](Kind kind, model::Outcome outcome) {
    const Trial trial{.setup = {},
                      .trigger = {.fault = model::Fault{kRefused, kind}, .length_ns = 2 * kSecond},
                      .outcome = outcome,
                      .persists = {kServe},
                      .role = TrialRole::kConfirm};
    const SweepOptions options;
    SoakSearch search({.setup = {}, .conditions = conditions, .rate = 100}, options);
    search.Add(&trial);
    search.Plan({});
    const auto probe =
        std::ranges::find(search.wanted(), TrialRole::kCapacity, [](const Wanted& one) { return one.plan.role; });
    return probe == search.wanted().end() ? Priority::kConfirm : probe->priority;
  };
  const Priority usual = priority_after(Kind::kDelay, model::Outcome::kRecovered);
  EXPECT_GT(priority_after(Kind::kDelay, model::Outcome::kStayed), usual);
  EXPECT_EQ(priority_after(Kind::kLibraryError, model::Outcome::kStayed), usual);
}

TEST(Agenda, ASoakThatKeepsRealTimeWaitsForTheFirstStallsOfTheOthersButNotForTheirWholeSweep) {
  const model::SoakSetup busy{"busy", {}}, light{"light", {}};
  const std::vector<Trial> stored = {
      {.setup = busy, .trigger = Simulation::Stall(0.6), .outcome = model::Outcome::kStayed, .persists = {kServe}}};
  Agenda agenda({{.setup = busy}, {.setup = light}}, stored, {.clock = model::Clock::kSimulated});
  EXPECT_EQ(agenda.Take(nullptr).value_or(Task()).plan.setup, busy);
  agenda.Surveyed(busy, {.clock = model::Clock::kReal}, {});
  EXPECT_TRUE(agenda.Take(nullptr).value_or(Task()).is_survey);
  agenda.Surveyed(light, {.reached = {{.trigger = {.fault = kServe}, .roles = {0}}}, .clock = model::Clock::kSimulated},
                  {});
  const model::TrialPlan first = agenda.Take(nullptr).value_or(Task()).plan;
  EXPECT_EQ(first.setup, light);
  agenda.Made({.setup = light, .trigger = first.trigger, .outcome = model::Outcome::kRecovered}, {});
  EXPECT_EQ(agenda.Take(nullptr).value_or(Task()).plan.setup, busy);
  EXPECT_EQ(agenda.Take(nullptr).value_or(Task()).plan.setup, light);
}

TEST(Agenda, TheErrorOfAStitchedCycleIsInjectedBeforeTheRestOfTheSweep) {
  const model::Fault error{kRefused, Kind::kThrow}, tick{kTickLoop, Kind::kDelay};
  const auto second = [&](const SweepOptions& options) {
    Agenda agenda({{.setup = {}}}, {}, options);
    EXPECT_TRUE(agenda.Take(nullptr));
    agenda.Surveyed({},
                    {.reached = {{.trigger = {.fault = kServe}, .roles = {0}},
                                 {.trigger = {.fault = tick}, .roles = {0}},
                                 {.trigger = {.fault = error}}}},
                    {});
    EXPECT_TRUE(agenda.Take(nullptr));
    return agenda.Take(nullptr).value_or(Task()).plan.trigger.fault;
  };
  EXPECT_EQ(second({}), tick);
  EXPECT_EQ(second({.first = {error}}), error);
}

TEST(Order, WithinAPriorityTheKindOfExplorationThatHasTakenLessTimeGoesFirst) {
  const model::TrialPlan stall{{}, Simulation::Stall(6)}, at_rate{{"", {}, {.rate = 800}}, stall.trigger};
  const auto first = [&](int64_t at_rate_s, Priority of_rate) {
    const std::vector<Trial> made = {
        {.setup = stall.setup, .trigger = Simulation::Stall(2), .real_ns = 10 * kSecond},
        {.setup = at_rate.setup, .trigger = Simulation::Stall(2), .real_ns = at_rate_s * kSecond}};
    return InOrder(Table({}, made), {{stall, Priority::kRest}, {at_rate, of_rate}}).at(0).plan;
  };
  EXPECT_EQ(first(1, Priority::kRest), at_rate);
  EXPECT_EQ(first(100, Priority::kRest), stall);
  EXPECT_EQ(first(100, Priority::kLikely), at_rate);
}

TEST(Order, ATrialThatIsWantedTwiceKeepsItsBestPriorityAndStaysRequired) {
  const auto once = InOrder(Table(), {{{.setup = {}, .is_required = true}, Priority::kNext}, {{}, Priority::kFirst}});
  ASSERT_EQ(once.size(), 1U);
  EXPECT_EQ(once[0].priority, Priority::kFirst);
  EXPECT_TRUE(once[0].plan.is_required);
}

TEST(Lengths, FollowFromTheTimeOutsThatAStallFired) {
  Trial stall{.setup = {}, .trigger = Simulation::Stall(6)};
  EXPECT_THAT(ShorterLengths(stall, false), ElementsAre(kStallNs[1], kStallNs[2])) << "no timeout is known";
  stall.margins = {{.fault = {}, .fires_after_ns = 5 * kSecond}};
  EXPECT_THAT(ShorterLengths(stall, false), IsEmpty());
  stall.margins.push_back({.fault = {}, .fires_after_ns = 1800 * kMillisecond});
  EXPECT_THAT(ShorterLengths(stall, false), ElementsAre(3 * kSecond));
  EXPECT_THAT(LengthsFor(stall.margins), ElementsAre(8 * kSecond, 3 * kSecond));
  stall.failures = {kServe};
  stall.margins.push_back({.fault = kServe, .fires_after_ns = kSecond});
  EXPECT_THAT(ShorterLengths(stall, true), ElementsAre(2 * kSecond, kStallNs[2]));
  stall.margins.back().fires_after_ns = 100 * kMillisecond;
  EXPECT_THAT(ShorterLengths(stall, true), ElementsAre(kStallNs[1], kStallNs[2])) << "it may have to fire many times";
  for (model::Margin& margin : stall.margins) margin.fires_after_ns = stall.trigger.length_ns;
  EXPECT_THAT(ShorterLengths(stall, true), ElementsAre(kStallNs[1], kStallNs[2])) << "all fired at the stall's end";
}

TEST(Agenda, LeavesOutTheLongControlsOfASearchWhereTheBudgetWouldCutThemOff) {
  const std::vector<std::string> conditions = {"rate"};
  Agenda agenda({{.setup = Simulation::Setup(), .conditions = conditions, .rate = 100}}, {}, {});
  ASSERT_TRUE(agenda.Take(nullptr));
  agenda.Surveyed(Simulation::Setup(), {}, {});
  EXPECT_EQ(agenda.Take(nullptr, 60 * kSecond).value_or(Task()).plan.role, TrialRole::kCapacity);
  EXPECT_FALSE(agenda.Take(nullptr, 60 * kSecond));
  EXPECT_EQ(agenda.Take(nullptr, 600 * kSecond).value_or(Task()).plan.role, TrialRole::kControl);
}

TEST(Agenda, ASearchWithNothingToTryMakesNoControls) {
  const std::vector<std::string> conditions = {"cost"};
  Agenda agenda({{.setup = {}, .conditions = conditions}}, {}, {});
  ASSERT_TRUE(agenda.Take(nullptr));
  agenda.Surveyed({}, {}, {});
  EXPECT_FALSE(agenda.Take(nullptr));
}

TEST(Agenda, AShortBudgetGetsAShorterStallRatherThanNone) {
  const std::vector<config::SoakEvent> events = {{.name = "pause", .kind = "pause", .victims = {"server"}}};
  for (const auto& [left_s, length_ns] : {std::pair(60, kStallNs[0]), {8, kStallNs[1]}, {2, kStallNs[2]}}) {
    Agenda agenda({{Simulation::Setup(), events}}, {}, {});
    ASSERT_TRUE(agenda.Take(nullptr));
    agenda.Surveyed(Simulation::Setup(), {}, {});
    EXPECT_EQ(agenda.Take(nullptr, left_s * kSecond).value_or(Task()).plan.trigger.length_ns, length_ns);
  }
}

}  // namespace
}  // namespace csnake::soak

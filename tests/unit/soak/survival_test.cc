// What stored trials say that a system survives.
#include "soak/survival.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <ranges>
#include <string>
#include <vector>

#include "model/trials/times.h"
#include "report/text/matrix.h"
#include "report/text/survival.h"
#include "report/text/trials.h"
#include "soak/tuning.h"
#include "soak/untried.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;
using testing::ContainsRegex;
using testing::HasSubstr;

Trial Pause(int length_s, Outcome outcome, int after_s) {
  Trial trial{.setup = {"s", {}}, .trigger = {.event = "nap", .length_ns = length_s * kSecond}, .outcome = outcome};
  (outcome == Outcome::kRecovered ? trial.recovery_ns : trial.watched_ns) = after_s * kSecond;
  trial.real_ns = kSecond;
  trial.window.is_brief = true;
  return trial;
}

model::Survival Of(const std::vector<Trial>& trials, const std::vector<store::Sweep>& sweeps = {}) {
  config::Soak soak{.name = "s", .run = {"load"}, .servers = {{.name = "db", .run = {"db"}}}};
  soak.events = {{.name = "nap", .kind = "pause", .victims = {"db"}, .of_server = true},
                 {.name = "again", .kind = "restart", .victims = {"db"}, .of_server = true},
                 {.name = "lose", .kind = "kill", .victims = {"db"}, .of_server = true},
                 {.name = "backup", .run = {"backup"}}};
  return SurvivalOf({&soak, 1}, {&trials.front().setup, 1}, {}, {.trials = trials}, sweeps).at(0);
}

std::string Text(const model::Survival& survival) { return report::TableText(report::TableOf({}, survival)); }

TEST(Matrix, HasARowForEachLengthAndNoEmptyColumn) {
  std::vector trials = {Pause(96, Outcome::kStayed, 600), Pause(96, Outcome::kStayed, 600),
                        Pause(16, Outcome::kStayed, 60), Pause(6, Outcome::kRecovered, 2),
                        Pause(2, Outcome::kNotMade, 0)};
  trials[3].unavailable_ns = 5 * kSecond;
  trials[3].back_ns = 9 * kSecond;
  trials.push_back({.setup = {"s", {}}, .trigger = {.event = "backup"}, .outcome = Outcome::kDown});
  const report::Matrix matrix = report::MatrixOf(Of(trials), {});
  EXPECT_EQ(report::MatrixText(matrix, false),
            "What soak s survives:\n"
            "  fault        db                           whole system\n"
            "  pause 6.0 s  no failover 5.0 s / 3.0 s    -\n"
            "  pause 16 s   down in 1 of 1, unconfirmed  -\n"
            "  pause 96 s   DOWN in 2 of 2               -\n"
            "  backup       -                            PERMANENT failure in 1 of 1\n"
            "  times: downtime (below half of the usual health) / recovery after the fault\n");
  EXPECT_THAT(matrix.rows.at(0).cells.at(0).value_or(report::Matrix::Cell()).trials,
              testing::ElementsAre(report::IdOf(trials[3])));
  EXPECT_THAT(report::MatrixText(matrix, true), HasSubstr("\033[31mDOWN in 2 of 2\033[0m"));
}

TEST(Matrix, ACellHasTheTimesOfItsTrial) {
  Trial follower = Pause(96, Outcome::kRecovered, 0);  // The service never fell, and the server took its time.
  follower.unavailable_ns = 0;
  follower.back_ns = 102 * kSecond;
  const model::RecoveryTimes times{0, 6 * kSecond};
  EXPECT_EQ(model::TimesOf(follower), times);
  const model::EventResult cell = Of({follower}).results.at(0);
  EXPECT_EQ((model::RecoveryTimes{cell.downtime_ns, cell.recovery_ns}), times);
}

TEST(Matrix, ACellAndItsTrialHaveRecoveredIfALaterControlHasTheSameDips) {
  Trial dips = Pause(6, Outcome::kStayed, 60);
  dips.health = {100, 60, false};
  dips.dips = {.health = {2, 8, 24}};
  EXPECT_EQ(Of({dips}).results.at(0).stayed_down, 1);
  Trial control = dips;
  control.trigger.event.clear();
  control.role = model::TrialRole::kControl;
  control.outcome = Outcome::kRecovered;
  control.health = {100, 100, true};
  const View view = ViewOf({}, {}, {dips, control});
  EXPECT_EQ(Of(view.trials).results.at(0).recovered, 1);
  EXPECT_EQ(view.trials.front().outcome, Outcome::kRecovered);
  EXPECT_THAT(view.conclusions.unconfirmed, testing::IsEmpty());
}

TEST(Matrix, OnlyTheCellThatExceededABoundHasFailed) {
  const model::Survival survival = Of({Pause(6, Outcome::kRecovered, 1), Pause(96, Outcome::kRecovered, 40)});
  const report::Matrix matrix = report::MatrixOf(survival, {{survival.setup, "nap", 96 * kSecond, false, 30 * kSecond},
                                                            {{"other", {}}, "nap", 6 * kSecond, true, kSecond}});
  EXPECT_THAT(report::MatrixText(matrix, true), HasSubstr("\033[32mok ? / 1.0 s\033[0m"));
  EXPECT_THAT(report::MatrixText(matrix, true), HasSubstr("\033[31mrecovery OVER 30 s: ? / 40 s\033[0m"));
}

TEST(Matrix, TwoCampaignsStandSideBySide) {
  const std::vector before = {Of({Pause(6, Outcome::kRecovered, 1)})};
  const std::vector after = {Of({Pause(6, Outcome::kRecovered, 6), Pause(96, Outcome::kRecovered, 7)})};
  const std::string text = report::MatrixText(report::SideBySide({"old", before}, {"new", after}).at(0), false);
  EXPECT_THAT(text, ContainsRegex("pause 6.0 s, db +ok \\? / 1.0 s +ok \\? / 6.0 s\n  pause 96 s, db +- +ok"));
}

TEST(Matrix, ManyVictimsFitInEightyColumns) {
  model::Survival survival;
  for (int member = 0; member < 30; ++member)
    survival.results.push_back({.fault = "pause", .victim = "member" + std::to_string(member), .recovered = 1});
  const std::string text = report::MatrixText(report::MatrixOf(survival, {}), false);
  EXPECT_THAT(text, HasSubstr("member29"));
  for (const auto line : std::views::split(text, '\n')) EXPECT_LE(line.size(), 80) << text;
}

TEST(Survival, NoPauseCountsBeyondOneThatFailed) {
  const auto survival =
      Of({Pause(2, Outcome::kRecovered, 1), Pause(6, Outcome::kRecovered, 2), Pause(6, Outcome::kRecovered, 3),
          Pause(16, Outcome::kStayed, 32), Pause(96, Outcome::kRecovered, 1)});
  EXPECT_THAT(Text(survival), ContainsRegex("6.0 s, but NOT 16 s\n  recovery from it +3.0 s"));
  EXPECT_EQ(survival.servers.at(0).by_kind.at("restart"), model::Tolerance()) << "what was not tried is not survived";
}

TEST(Survival, ASlowRecoveryOutweighsShorterWatches) {
  const auto survival =
      Of({Pause(6, Outcome::kStayed, 12), Pause(6, Outcome::kStayed, 12), Pause(6, Outcome::kRecovered, 40)});
  EXPECT_THAT(Text(survival), ContainsRegex("6.0 s or more\n  recovery from it +40 s"));
}

TEST(Survival, ABriefWatchIsNoFailureOnceALongerPauseWasSurvivedInAFullOne) {
  std::vector<Trial> trials = {Pause(1, Outcome::kStayed, 6), Pause(2, Outcome::kRecovered, 2)};
  trials.back().role = model::TrialRole::kLongWatch;
  EXPECT_THAT(Text(Of(trials)), HasSubstr("2.0 s or more (1 of 2 stayed down)"));
  trials.push_back(Pause(1, Outcome::kStayed, 120));
  trials.back().role = model::TrialRole::kLongWatch;
  EXPECT_THAT(Text(Of(trials)), HasSubstr("not even 1.0 s"));
}

TEST(Survival, ABisectionThatEndsInGoodHealthCountsAsItDoesForItsFinding) {
  Trial collapse = Pause(16, Outcome::kStayed, 120), shorter = Pause(6, Outcome::kStayed, 120);
  collapse.role = model::TrialRole::kLongWatch;
  collapse.health = {100, 0, false};
  shorter.role = model::TrialRole::kBisect;
  shorter.outcome = Outcome::kSuspected;
  shorter.health = {100, 100, true};
  shorter.failures = shorter.persists = {model::FaultOf(model::Activity::kConnect, "db")};
  shorter.back_ns = 26 * kSecond;
  EXPECT_THAT(Text(Of({collapse, shorter})), ContainsRegex("6.0 s, but NOT 16 s.*recovery from it +20 s"));
  EXPECT_THAT(Text(Of({shorter})), HasSubstr("6.0 s or more")) << "a suspicion is no outage until it is upheld";
  shorter.outcome = Outcome::kStayed;
  shorter.health = collapse.health;
  EXPECT_THAT(Text(Of({collapse, shorter})), HasSubstr("not even 6.0 s"));
}

TEST(Survival, SkippedTrialsAreNotMadeAndTheRestTakesTime) {
  const std::vector<Trial> trials = {Pause(6, Outcome::kNotMade, 0), Pause(2, Outcome::kUndecided, 9)};
  const auto survival = Of(trials, {{.setup = {"s", {}}, .left = 4, .left_conditional = 6, .systems = 2}});
  EXPECT_EQ(survival.made, 1);
  EXPECT_EQ(survival.skipped, 1);
  EXPECT_EQ(survival.events_tried, 1);
  EXPECT_EQ(survival.servers.at(0).by_kind.at("pause"), model::Tolerance());
  EXPECT_EQ(survival.left_ns, 5 * kSecond);
  EXPECT_FALSE(Of(trials).left) << "without a sweep nothing is known to be complete";
}

TEST(Survival, TwoCollapsesAreNeverSurvived) {
  std::vector trials(9, Pause(6, Outcome::kRecovered, 1));
  trials.push_back(Pause(6, Outcome::kStayed, 60));
  EXPECT_THAT(Text(Of(trials)), HasSubstr("6.0 s or more (1 of 10 stayed down)"));
  trials.push_back(trials.back());
  EXPECT_THAT(Text(Of(trials)), HasSubstr("not even 6.0 s (2 of 11 stayed down)"));
}

TEST(Survival, EachEventHasItsTimesFromItsBeginning) {
  std::vector<Trial> trials;
  for (const char* event : {"again", "lose", "backup"})
    trials.push_back({.setup = {"s", {}},
                      .trigger = {.event = event},
                      .outcome = Outcome::kRecovered,
                      .watched_ns = 60 * kSecond,
                      .clock = model::Clock::kSimulated,
                      .simulated_ns = 72 * kSecond});
  EXPECT_THAT(Text(Of(trials)), ContainsRegex("a restart +12 s\n  recovery from a kill"))
      << "a trial may lack both times";
  for (Trial& trial : trials) trial.unavailable_ns = 11 * kSecond;
  trials.front().back_ns = 14 * kSecond;
  const model::Survival survival = Of(trials);
  for (const char* part : {"a restart +14 s\n[ .]+unavailable for +11 s\n[ .]+node back in +14 s",
                           "a kill +12 s\n[ .]+unavailable for +11 s",
                           "event backup +recovery: 12 s; unavailable for 11 s\n", "measured in +simulated time\n"})
    EXPECT_THAT(Text(survival), ContainsRegex(part));
  const auto json = report::SurvivalJson({}, {&survival, 1}, {}).at(0);
  EXPECT_EQ(json["servers"][0]["restart"]["survived"]["back_ms"].get<double>(), 14'000);
  EXPECT_TRUE(json["servers"][0]["kill"]["survived"]["back_ms"].is_null());
  EXPECT_EQ(json["events"][3]["survived"]["unavailable_ms"].get<double>(), 11'000);
}

TEST(Survival, ADevicesLimitSaysWhatATriggerDidUnderIt) {
  const model::Fault sync = model::FaultOf(model::Activity::kSync, "db");
  std::vector<Trial> trials = {{.setup = {"s", {}},
                                .trigger = {.fault = sync},
                                .role = model::TrialRole::kCapacity,
                                .borne = model::Borne{.cost_ns = 50 * kMillisecond}}};
  EXPECT_THAT(Text(Of(trials)), ContainsRegex("50 ms\n[ .]+with a trigger +not tried"));
  for (const int cost_ms : {10, 20, 40}) {
    trials.push_back(Pause(6, cost_ms == 20 ? Outcome::kStayed : Outcome::kRecovered, 9));
    trials.back().setup.condition = {.slowed = sync, .cost_ns = cost_ms * kMillisecond};
  }
  EXPECT_THAT(Text(Of(trials)), HasSubstr("10 ms, but NOT 20 ms after nap"));
  trials.back().outcome = Outcome::kNotMade;
  trials.back().borne.emplace();
  EXPECT_THAT(Text(Of(trials)), HasSubstr("overloaded at 40 ms"));
}

TEST(Survival, WhatWasNotTriedHasItsReason) {
  const std::vector trials = {Pause(6, Outcome::kRecovered, 1)};
  store::Sweep sweep{.setup = {"s", {}}, .reached = {model::FaultOf(model::Activity::kMessage, "db").site}};
  for (const char* part : {"slow syncs of db: no such call", "slow messages of db: the search has not",
                           "event backup: the search has not"})
    EXPECT_THAT(Text(Of(trials, {sweep})), HasSubstr(part));
  sweep.obstacles.unseen["db"] = "it is linked statically";
  EXPECT_THAT(Text(Of(trials, {sweep})), HasSubstr("slow messages of db: it is linked statically"));
  EXPECT_THAT(Text(Of(trials, {sweep})), HasSubstr("slow processors and 1 more of db: the soak's `conditions`"));
}

TEST(Survival, ThirtyPeersFitOnAPage) {
  config::Soak soak{.name = "s", .run = {"load"}, .conditions = {}};
  for (int number = 1; number <= 30; ++number) soak.servers.push_back({"n" + std::to_string(number), {"db"}});
  model::Survival survival{.untried = NeverTried(soak, {})};
  for (const config::Server& server : soak.servers)
    survival.servers.push_back({server.name, {{"pause", {model::Aftermath()}}}});
  const std::string text = Text(survival);
  for (const char* part : {"n30\n", "and 24 more: no `replace`", "other rates: the soak's `conditions`"})
    EXPECT_THAT(text, HasSubstr(part));
  for (const auto line : std::views::split(text, '\n')) EXPECT_LE(line.size(), 132) << text;
}

TEST(Survival, EachBlockOfAWideTableHasOnlyTheRowsOfItsServers) {
  const model::Survival survival{.servers = {{std::string(70, 'a'), {{"pause", {model::Aftermath()}}}},
                                             {std::string(70, 'b'), {{"crash", {model::Aftermath()}}}}}};
  const std::string text = Text(survival);
  const size_t second = text.find("bbb");
  EXPECT_THAT(text.substr(0, second), AllOf(HasSubstr("longest pause"), Not(HasSubstr("longest crash"))));
  EXPECT_THAT(text.substr(second), AllOf(HasSubstr("longest crash"), Not(HasSubstr("longest pause"))));
}

TEST(Survival, AServerThatCatchesUpAtItsHighestRateIsFull) {
  std::vector<Trial> trials;
  for (const auto& [rate, load] : {std::pair{0, 20.0}, {10, 10}, {50, 50}, {58, 50}, {58, 50}})
    trials.push_back({.setup = {"s", {}, {.rate = rate}},
                      .trigger = {},
                      .outcome = Outcome::kRecovered,
                      .role = model::TrialRole::kCapacity,
                      .borne = model::Borne{.load = load, .rate_today = 20}});
  trials.push_back(Pause(2, Outcome::kRecovered, 1));
  trials.back().course = {.window_ns = kSecond, .rates = {{.per_second = {20, 0, 0, 50, 50, 50, 20}}}};
  EXPECT_EQ(Of(trials).bound, model::Bound::kSystem);
  trials.back().course.rates.front().per_second = {20, 0, 0, 50, 30, 20, 20};
  EXPECT_EQ(Of(trials).bound, model::Bound::kLoadTool);
}

}  // namespace
}  // namespace csnake::soak

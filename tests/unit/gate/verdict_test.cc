// What fails a build, and what does not.
#include "gate/rules/verdict.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/unit/gate/build.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

const Story kStorm = Confirmed({Loop("Resend")}, {Loop("Call", "return kTimeout;")});
const Story kMaybe = Plausible({Loop("Rebalance", "for (auto& r : regions)")});
const Rules kRules{.today = "2027-02-01"};

Judgement JudgeAll(const Known& known, const std::vector<Story>& stories, const Rules& rules = kRules) {
  return Judge(known, stories, AllTried(stories), rules);
}

Known Decided(const std::string& expires) {
  return {.decisions = {{.id = kStorm.id, .state = State::kAccepted, .reason = "until 2.4", .expires = expires}}};
}

TEST(Verdict, ANewConfirmedCascadeFailsOnceItHappenedAgain) {
  Judgement judgement = JudgeAll({}, {kMaybe, kStorm});
  ASSERT_EQ(judgement.findings.size(), 2U);
  Finding& storm = judgement.findings.front();
  EXPECT_EQ(storm.story, kStorm);
  EXPECT_TRUE(storm.fatal);
  EXPECT_FALSE(judgement.findings.back().fatal);
  EXPECT_EQ(Conclude(judgement), Ending::kInconclusive) << "nobody tried yet";
  storm.again = Again::kHappened;
  EXPECT_EQ(Conclude(judgement), Ending::kFail);
  EXPECT_NE(Sentence(judgement, "pics").find("FAILED"), std::string::npos);
  EXPECT_NE(Sentence(judgement, "pics").find("pics/" + kStorm.id + ".svg"), std::string::npos);
  EXPECT_NE(Sentence(judgement, "").find("csnake repro " + kStorm.id), std::string::npos);
  storm.again = Again::kDidNot;
  EXPECT_EQ(Conclude(judgement), Ending::kPass);
  storm.again = Again::kCannot;
  EXPECT_EQ(Conclude(judgement), Ending::kInconclusive);
}

TEST(Verdict, ASystemThatStayedDownNeverPassesInSilence) {
  const Story trial{.keeps = kStorm.keeps, .margin = kStorm.margin};
  const Judgement judgement = Judge({}, {}, {.unconfirmed = {trial, trial}}, {.fail_on = {}});
  EXPECT_EQ(Conclude(judgement), Ending::kPass);
  EXPECT_TRUE(ToText(judgement).contains(ToText(kStorm.margin->trigger)));
  EXPECT_TRUE(Sentence(judgement, "").contains("stayed down after 1 trigger "));
  EXPECT_EQ(nlohmann::json::parse(ToJson(judgement))["stayed_down"].size(), 1U);
}

TEST(Verdict, OnlyAFindingAnswersForATriggerThatStayedDown) {
  const Margin margin{.soak = kStorm.margin->soak, .trigger = {"pause"}, .stayed_ms = 600};
  Tried tried{.unconfirmed = {{.keeps = kStorm.keeps, .margin = margin}}};
  EXPECT_TRUE(Judge({}, std::vector{kStorm}, tried, kRules).stayed_down.empty());
  tried.survived = {{.soak = margin.soak, .trigger = margin.trigger, .trigger_ms = 6000}};
  EXPECT_EQ(Judge({}, {}, tried, kRules).stayed_down, std::vector{margin}) << "a longer stall may be milder";
}

TEST(Verdict, WhatTheBaselineKnowsPasses) {
  EXPECT_EQ(Conclude(JudgeAll({.baseline = {.stories = {kStorm}}}, {kStorm})), Ending::kPass);
  Story plausible = kStorm;
  plausible.verdict = model::Verdict::kPlausible;
  plausible.margin.reset();
  EXPECT_EQ(Conclude(JudgeAll({.baseline = {.stories = {plausible}}}, {kStorm})), Ending::kPass);
  EXPECT_TRUE(ToText(JudgeAll({.baseline = {.stories = {plausible}}}, {kStorm})).contains("only as plausible"));
}

TEST(Verdict, ADecisionHoldsUntilItExpires) {
  EXPECT_FALSE(JudgeAll(Decided(""), {kStorm}).findings.front().fatal);
  EXPECT_FALSE(JudgeAll(Decided("2027-02-01"), {kStorm}).findings.front().fatal);
  Known known = Decided("2027-01-31");
  EXPECT_TRUE(JudgeAll(known, {kStorm}).findings.front().fatal);
  known.baseline.stories = {kStorm};
  EXPECT_TRUE(JudgeAll(known, {kStorm}).findings.front().fatal) << "it said how long it may be known";
}

TEST(Verdict, ADecisionFollowsARenamedFunctionThroughTheBaseline) {
  Story renamed = Confirmed({Loop("SendAgain")}, kStorm.keeps);
  Known known = Decided("");
  known.baseline.stories = {kStorm};
  const Judgement judgement = JudgeAll(known, {renamed});
  ASSERT_TRUE(judgement.findings.front().decision);
  EXPECT_EQ(judgement.findings.front().decision->id, kStorm.id);
  EXPECT_TRUE(judgement.notes.empty());
}

TEST(Verdict, ADecisionThatNothingNeedsIsTold) {
  ASSERT_EQ(JudgeAll(Decided(""), {}).notes.size(), 1U);
  Known known = Decided("");
  known.baseline.stories = {kStorm};
  EXPECT_TRUE(Judge(known, {}, Tried{.code = {Loop("Resend")}}, kRules).notes.empty())
      << "not checked: it may still be needed";
}

TEST(Verdict, FailOnSaysWhatElseIsFatal) {
  EXPECT_TRUE(JudgeAll({}, {kMaybe}, {.fail_on = {"new-plausible"}}).findings.front().fatal);
  EXPECT_FALSE(JudgeAll({}, {kStorm}, {.fail_on = {}}).findings.front().fatal);
}

TEST(Verdict, AShrunkMarginIsTold) {
  Story before = kStorm, now = kStorm;
  before.margin->survived_ms = 2'000;
  before.margin->stayed_ms = 3'000;
  now.margin->stayed_ms = 1'900;  // Within what a tipping point varies by.
  EXPECT_EQ(JudgeAll({.baseline = {.stories = {before}}}, {now}).findings.front().note, "");
  now.margin->stayed_ms = 600;
  EXPECT_NE(JudgeAll({.baseline = {.stories = {before}}}, {now}).findings.front().note.find("tipping point fell"),
            std::string::npos);
}

TEST(Verdict, ReportsShowIt) {
  Judgement judgement = JudgeAll({}, {kStorm});
  judgement.findings.front().again = Again::kHappened;
  EXPECT_TRUE(JudgedOf(judgement).at(kStorm.id).fails);
  const report::Judged decided = JudgedOf(JudgeAll(Decided(""), {kStorm})).at(kStorm.id);
  EXPECT_EQ(decided.status, report::Status::kSuppressed);
  EXPECT_EQ(decided.reason, "until 2.4");
  EXPECT_FALSE(decided.fails);
}

TEST(Verdict, JsonSaysTheSame) {
  Judgement judgement = JudgeAll(Decided("2027-01-31"), {kStorm, kMaybe});
  judgement.findings.front().again = Again::kHappened;
  const auto json = nlohmann::json::parse(ToJson(judgement));
  EXPECT_EQ(json["verdict"], "fail");
  EXPECT_EQ(json["findings"][0]["id"], kStorm.id);
  EXPECT_EQ(json["findings"][0]["decision"]["expired"], true);
  EXPECT_EQ(json["findings"][1]["status"], "new");
}

TEST(Verdict, AFalsePositiveCoversNoTotalCollapse) {
  Story before = kStorm;
  before.only_signs = true;
  before.health = 0.2;
  const Known known{{{before}}, {{.id = before.id, .state = State::kFalsePositive, .reason = "it warms up"}}};
  for (const double health : {0.2, 0.0}) {
    Story now = before;
    now.health = health;
    EXPECT_EQ(JudgeAll(known, {now}).findings.at(0).fatal, health == 0);
  }
}

}  // namespace
}  // namespace csnake::gate

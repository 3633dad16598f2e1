// The plan of strikes, the conditions in their rounds, and their stored record.
#include "store/campaign/strikes.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <set>
#include <string>

#include "campaign/strikes/conditions.h"
#include "campaign/strikes/strike_findings.h"
#include "campaign/strikes/strike_ledger.h"
#include "campaign/strikes/strike_plan.h"
#include "runner/process/run_directories.h"

namespace csnake::campaign {
namespace {

using model::EventKind;

fca::RareStep StepIn(uint64_t function, uint32_t branches = 1) {
  fca::RareStep step{.begin = {{{function}, 0, true}, "server"}, .end = {}};
  step.end = step.begin;
  for (uint32_t branch = 0; branch < branches; ++branch) step.outcomes.push_back({{function}, branch, true});
  return step;
}

uint64_t FunctionOfNext(StrikePlan& plan) {
  return plan.Next().value_or(model::Strike{"", {{}}}).events.back().point.at.function.value;
}

TEST(StrikePlan, BeginsWhereMostErrorHandlingHasNotRun) {
  for (const bool has_run : {false, true}) {
    StrikePlan plan;
    plan.AddStep({"test", true}, StepIn(1, 2), 1);
    plan.AddStep({"test", true}, StepIn(2, 8), 1);
    model::HeldWatch watch;
    for (const model::BranchOutcome& outcome : StepIn(2, 8).outcomes) watch.counts.push_back({.at = outcome.Other()});
    if (has_run) plan.NoteRun({"other", {{}}}, watch);
    EXPECT_EQ(FunctionOfNext(plan), has_run ? 1U : 2U);
  }
}

TEST(StrikePlan, TriesOneEventAtOneStepInThreeTestsAndTheCheapestFirst) {
  StrikePlan plan;
  for (int test = 5; test > 0; --test) plan.AddStep({std::to_string(test), true}, StepIn(1), test);
  EXPECT_EQ(plan.Left(), 3U);
  std::string order;
  while (const auto strike = plan.Next()) order += strike->test;
  EXPECT_EQ(order, "123");
}

TEST(StrikePlan, OffersEachEventThatTheTestAllowsOnceAndNoneThatWasMade) {
  fca::RareStep step = StepIn(1);
  step.may_signal = true;
  StrikePlan plan;
  plan.NoteMade({"test", {{.point = step.begin, .kind = EventKind::kRestart}}});
  plan.AddStep({"test", true, {1'000'000'000}}, step, 1);
  std::multiset<std::pair<EventKind, uint32_t>> made;
  while (const auto strike = plan.Next()) {
    made.emplace(strike->events.back().kind, strike->events.back().link);
    plan.NoteRun(*strike, {.links = 2});
  }
  EXPECT_EQ(made, (decltype(made){
                      {EventKind::kReset, 1}, {EventKind::kReset, 2}, {EventKind::kPause, 0}, {EventKind::kStall, 0}}));
}

TEST(StrikePlan, PutsASecondEventIntoTheRecoveryFromAFirstOnlyOnce) {
  const model::StrikeEvent first{.point = StepIn(1).begin, .kind = EventKind::kRestart};
  StrikePlan plan;
  for (const char* test : {"one", "other"}) plan.AddStep({test, true}, StepIn(2), 1, first);
  const model::StrikeEvent second{.point = StepIn(2).begin, .kind = EventKind::kReset, .link = 1};
  EXPECT_EQ(plan.Next(), (model::Strike{"one", {first, second}}));
  EXPECT_EQ(plan.Next(), std::nullopt);
}

TEST(PausesFor, OutlastTheBusiestTimersAFewHeartbeatsAndTheLongestTimeout) {
  EXPECT_EQ(PausesFor(std::vector<int64_t>{10, 3, 7}, 100), (std::set<int64_t>{3, 10, 40, 100}));
  EXPECT_EQ(PausesFor(std::vector<int64_t>{50, 200}, 100), (std::set<int64_t>{50, 100}));
  EXPECT_TRUE(PausesFor({}, 100).empty());
}

TEST(ConditionIn, IsTheTextBetweenItsParentheses) {
  EXPECT_EQ(ConditionIn("  } else if (f(a) &&\r\n\t b) return;\n"), "f(a) && b");
  EXPECT_EQ(ConditionIn("for (int i = 0; i < n; ++i) {"), "i < n");
  EXPECT_EQ(ConditionIn("for (auto& one : all)"), "auto& one : all");
  EXPECT_EQ(ConditionIn("  LIST_EACH (s, set) {\nif (a)"), "LIST_EACH (s, set) {");
  EXPECT_EQ(ConditionIn("verify(a); while (cut"), "cut");
  EXPECT_EQ(ConditionIn(""), "");
}

model::StrikeFinding FindingIn(const std::string& test, model::StrikeOutcome outcome) {
  const model::Strike strike{test, {{.point = StepIn(7).begin, .kind = EventKind::kPause, .length_ns = 5}}};
  return {.fingerprint = "0123456789abcdef",
          .strike = strike,
          .outcome = outcome,
          .signs = StepIn(7, 3).outcomes,
          .with = 3,
          .with_of = 4,
          .controls = 3,
          .clock = model::Clock::kSimulated,
          .others = {strike},
          .diagnosis = {.shape = model::Shape::kRepeats, .failing = {{.kind = model::StepKind::kBranch}}, .fails = 0}};
}

using Need = StrikeLedger::Need;

TEST(StrikeLedger, ConfirmsOneFailureOnceAndKeepsItOpenUntilThen) {
  const model::StrikeFinding one = FindingIn("one", model::StrikeOutcome::kRepeats),
                             other = FindingIn("other", one.outcome);
  StrikeLedger ledger({});
  EXPECT_EQ(ledger.Take({one.strike, one.outcome}, one.signs), Need::kConfirmation);
  EXPECT_EQ(ledger.stored().again, std::vector{one.strike});
  EXPECT_EQ(ledger.Take({other.strike, other.outcome}, other.signs), Need::kPatience);
  EXPECT_NE(ledger.Conclude(one.strike, one.signs, one), nullptr);
  EXPECT_EQ(ledger.Take({other.strike, other.outcome}, other.signs), Need::kNothing);
  EXPECT_EQ(ledger.stored().findings.at(0).others.back(), other.strike);
  EXPECT_TRUE(ledger.stored().again.empty());
}

TEST(StrikeLedger, SettlesAnEarlierFindingOnlyAfterManyRunsWithoutIt) {
  const model::StrikeFinding before = FindingIn("test", model::StrikeOutcome::kRepeats);
  const auto any = [](const std::string&) { return true; };
  StrikeLedger fixed({.again = {before.strike}}), racy({.again = {before.strike}});
  int runs = 0;
  for (; fixed.NextOpen(any); ++runs) fixed.Take({before.strike, model::StrikeOutcome::kRecovered}, {});
  EXPECT_EQ(runs, kRunsToSettle);
  EXPECT_TRUE(fixed.stored().again.empty());

  ASSERT_TRUE(racy.NextOpen(any));
  EXPECT_EQ(racy.Take({before.strike, before.outcome}, before.signs), Need::kConfirmation);
  racy.Conclude(before.strike, before.signs, std::nullopt);
  EXPECT_FALSE(racy.NextOpen(any));
  EXPECT_EQ(racy.stored().again, std::vector{before.strike});
}

TEST(StrikeLedger, MakesAStrikeAgainWhoseSequelsAnEarlierCallHasLost) {
  const model::StrikeResult opener{.strike = FindingIn("test", {}).strike, .opens_others = true};
  StrikeLedger ledger({});
  ledger.Take(opener, {});
  EXPECT_TRUE(StrikeLedger(ledger.stored()).stored().results.empty());
  ledger.NoteComplete();
  EXPECT_EQ(StrikeLedger(ledger.stored()).stored().results.size(), 1U);
}

TEST(TriggerOfStrike, TellsTwoStrikesInOneFunctionApart) {
  const model::Strike one = FindingIn("test", {}).strike;
  model::Strike other = one;
  other.events[0].point.hit = 2;
  EXPECT_NE(TriggerOfStrike({}, one), TriggerOfStrike({}, other));
}

TEST(StoredStrikes, AreReadWholeAndAnotherBuildOnlyRepeatsThoseOfFindings) {
  const auto folder = runner::RunDirectories::Make();
  ASSERT_TRUE(folder);
  const auto campaign = store::Campaign::Open((*folder)->path(), store::OpenMode::kWrite);
  ASSERT_TRUE(campaign);
  ASSERT_TRUE((*campaign)->WriteMeta({.binaries = {{"server", "1"}}}));
  const model::StrikeFinding finding = FindingIn("test", model::StrikeOutcome::kRepeats);
  const store::Strikes strikes{.results = {{finding.strike, finding.outcome}}, .findings = {finding}};
  ASSERT_TRUE(store::WriteStrikes(strikes, **campaign));
  ASSERT_TRUE((*campaign)->WriteMeta({.binaries = {{"plugin", "5"}, {"server", "1"}}}));
  EXPECT_EQ(store::ReadStrikes(**campaign), strikes);
  ASSERT_TRUE((*campaign)->WriteMeta({.binaries = {{"server", "2"}}}));
  EXPECT_EQ(store::ReadStrikes(**campaign), store::Strikes{.again = {finding.strike}});
}

TEST(StrikeFindings, PrecedeEveryLeadAndACrashIsAPermanentFailure) {
  model::Findings findings{
      .edges = {}, .cycles = {{}}, .clusters = {{.id = "c-lead", .cycles = {0}}}, .confirmations = {}};
  const std::vector found = {FindingIn("loop", model::StrikeOutcome::kRepeats),
                             FindingIn("crash", model::StrikeOutcome::kCrashed)};
  AddStrikeFindings({}, found, findings);
  ASSERT_EQ(findings.clusters.size(), 2U);
  EXPECT_EQ(findings.clusters[0].id, "c-0123456789ab");
  EXPECT_EQ(findings.cycles[findings.clusters[0].cycles[0]].verdict, model::Verdict::kConfirmed);
  ASSERT_EQ(findings.damage.size(), 1U);
  EXPECT_TRUE(model::IsOfStrike(findings.damage[0].setup));
}

}  // namespace
}  // namespace csnake::campaign

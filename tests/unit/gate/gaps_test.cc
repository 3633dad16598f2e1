// No build passes what was not checked.
#include "gate/rules/gaps.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "tests/unit/gate/build.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

Story Storm() { return Confirmed({Loop("Resend")}, {Loop("Call", "return kTimeout;")}); }

model::Basis With(model::SoakBasis soak) {
  soak.setup.name = "writers";
  return {.tests = 2, .faults = 5, .runs = 40, .soaks = {{.setup = {"readers", {}}, .trials = 9}, std::move(soak)}};
}

TEST(Gaps, WhatABudgetLeftIsToldAndPasses) {
  model::Basis basis = With({.trials = 1, .not_made = 2, .left = 30, .notes = {"not steady"}});
  basis.unprofiled = 3;
  const Judgement judgement = Judge({}, {}, {.basis = basis}, {});
  EXPECT_EQ(Conclude(judgement), Ending::kPass);
  for (const char* part : {"soak readers: 9 trials", "30 planned trials", "never run: 3 tests", "not steady"})
    EXPECT_TRUE(ToText(judgement).contains(part)) << part;
  EXPECT_TRUE(Sentence(judgement, "").contains("2 tests, 5 injected faults and 10 soak trials"));
  EXPECT_EQ(nlohmann::json::parse(ToJson(judgement))["basis"]["soaks"][1]["left"], 30);
}

TEST(Gaps, OneSoakWithoutAResultMakesTheVerdictInconclusive) {
  const std::vector<std::pair<model::SoakBasis, std::string>> cases = {
      {{}, "has no trial"},
      {{.left = 0}, "none was planned"},
      {{.not_made = 4, .left = 0}, "did not reach"},
      {{.undecided = 2}, "undecided"},
      {{.trials = 8, .failure = "port in use"}, "did not run: port in use"},
      {{.trials = 8, .required = {.trials = 9, .open = 1}}, "lacks 1 of 9 required trials"},
      {{.trials = 8, .required = {.trials = 9, .open = 1, .why = "exit 7"}}, "exit 7"},
      {{.trials = 8, .required = {.surveyed = false}}, "has not been surveyed"},
      {{.trials = 8, .fails_by_itself = true}, "without any trigger"}};
  for (const auto& [soak, words] : cases) {
    const Judgement judgement = Judge({}, {}, {.basis = With(soak)}, {});
    EXPECT_EQ(Conclude(judgement), Ending::kInconclusive) << words;
    EXPECT_TRUE(Sentence(judgement, "").starts_with("INCONCLUSIVE: soak writers ")) << words;
    EXPECT_TRUE(Sentence(judgement, "").contains(words)) << words;
  }
}

TEST(Gaps, AShardNeedsNoTrialOnlyWhereNoneFallsIntoIt) {
  EXPECT_TRUE(GapsOf(With({.left = 0}), {.one_shard = true}).empty());
  EXPECT_FALSE(GapsOf(With({.left = 1}), {.one_shard = true}).empty());
  EXPECT_TRUE(GapsOf(With({.left = 1, .required = {.begun = true}}), {.one_shard = true}).empty());
  EXPECT_FALSE(GapsOf(With({}), {.one_shard = true}).empty());
}

TEST(Gaps, ALostShardIsOneAndNamesTheBudgetThatWouldDo) {
  model::Basis basis = With({.trials = 1});
  basis.missing_shards = {"2/3"};
  basis.enough_budget_s = 240;
  const std::string gap = GapsOf(basis, {}).at(0);
  EXPECT_TRUE(gap.contains("shard 2/3") && gap.contains("--budget 4m")) << gap;
  EXPECT_TRUE(GapsOf(basis, {.one_shard = true}).empty());
}

TEST(Gaps, RunsWithoutARecordAndTestsWithoutAFault) {
  EXPECT_EQ(GapsOf({.faults = 1, .runs = 9, .empty_runs = 1}, {}).size(), 1U);
  EXPECT_TRUE(GapsOf({.experiments_left = 4}, {}).empty());
  EXPECT_EQ(GapsOf({.experiments_left = 4}, {.fail_on = {"new-plausible"}}).size(), 1U);
}

TEST(Gaps, AFindingThatFailsTheBuildCountsForMore) {
  Tried tried = AllTried({Storm()});
  tried.basis = With({.failure = "port in use"});
  Judgement judgement = Judge({}, std::vector{Storm()}, tried, {});
  judgement.findings.at(0).again = Again::kCannot;
  EXPECT_EQ(VerdictOf(judgement).gaps.size(), 2U) << "reports name the finding that could not be tried again";
  judgement.findings.at(0).again = Again::kHappened;
  EXPECT_EQ(Conclude(judgement), Ending::kFail);
  EXPECT_TRUE(ToText(judgement).contains("port in use"));
  judgement.other_build = "kv was built anew";
  EXPECT_EQ(Conclude(judgement), Ending::kInconclusive);
}

TEST(Gaps, AnUnconfirmedOutageIsInconclusiveUnlessTheProjectKnowsIt) {
  const Story outage{.keeps = Storm().keeps, .margin = Storm().margin};
  const Tried tried{.stayed = {outage}, .unconfirmed = {outage}};
  EXPECT_EQ(Conclude(Judge({}, {}, tried, {})), Ending::kInconclusive);
  Known known{.baseline = {.stories = {Storm()}}};
  EXPECT_EQ(Conclude(Judge(known, {}, tried, {})), Ending::kPass);
  known.decisions = {{.id = Storm().id, .state = State::kAccepted, .reason = "until 2.4", .expires = "2027-01-31"}};
  EXPECT_EQ(Conclude(Judge(known, {}, tried, {.today = "2027-02-01"})), Ending::kInconclusive);
}

}  // namespace
}  // namespace csnake::gate

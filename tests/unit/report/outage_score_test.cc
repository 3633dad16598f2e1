// Which known cycles an outage counts for: only the lines that its finding names decide.
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "score/score.h"

namespace csnake::score {
namespace {

using model::Fault;
using model::Kind;
using Ids = std::vector<std::string>;

// The site's number is its line.
constexpr Fault kApply{{1}, Kind::kDelay, 0}, kCopy{{2}, Kind::kDelay, 0}, kInner{{3}, Kind::kDelay, 0},
    kIdle{{4}, Kind::kDelay, 0}, kTimeout{{5}, Kind::kDetector, 1}, kFailed{{6}, Kind::kThrow, 0},
    kFenced{{7}, Kind::kThrow, 0}, kRefused{{8}, Kind::kThrow, 0}, kBudget{{9}, Kind::kDetector, 1};

constexpr const char* kTruth = R"(version: 1
cycles:
  - id: RESEND
    hops: [{kind: delay, at: [L1]}, {kind: throw, at: [L6], limits: [L5]}]
  - id: FENCE
    hops: [{kind: delay, at: [L1]}, {kind: throw, at: [L6], limits: [L5]}, {kind: throw, at: [L7]}]
  - id: COPY
    hops: [{kind: delay, at: [L2], work: [L3]}, {kind: throw, at: [L6], limits: [L5]}, {kind: throw, at: [L8]}]
decoys:
  - id: BOUNDED
    hops: [{kind: delay, at: [L1]}, {kind: detector, at: [L9]}]
)";

class OutageScoreTest : public testing::Test {
 protected:
  OutageScoreTest() {
    std::filesystem::create_directories(root_ / "src");
    std::ofstream source(root_ / "src/a.cc");
    for (const Fault& fault : {kApply, kCopy, kInner, kIdle, kTimeout, kFailed, kFenced, kRefused, kBudget}) {
      source << "step();  // [truth: L" << fault.site.value << "]\n";
      model::Site& site = catalogue_.sites[fault.site];
      site.id = fault.site;
      site.kind = fault.kind;
      site.file = "src/a.cc";
      site.line = static_cast<int>(fault.site.value);
    }
  }
  ~OutageScoreTest() override { std::filesystem::remove_all(root_); }

  model::Confirmation& AddOutage(const std::vector<Fault>& prevented_by, const std::vector<Fault>& work) {
    model::Confirmation& outage = findings_.confirmations.emplace_back();
    outage.explanation = model::Explanation::kCascade;
    for (const Fault& fault : prevented_by) outage.prevented_by.push_back({.fault = fault});
    for (const Fault& fault : work) outage.work.push_back({.fault = fault});
    return outage;
  }

  model::Result<Score> ScoreWith(const std::string& truth) const {
    std::ofstream(root_ / "truth.yml") << truth;
    return ScoreAgainst(root_ / "truth.yml", root_, catalogue_, findings_);
  }
  ScoredOutage Last() const { return ScoreWith(kTruth).value().outages.back(); }
  Ids CountsFor(const std::vector<Fault>& prevented_by, const std::vector<Fault>& work) {
    AddOutage(prevented_by, work);
    return Last().entries;
  }

  model::Findings& findings() { return findings_; }

 private:
  std::filesystem::path root_ = std::filesystem::temp_directory_path() / ("csnake-score-" + std::to_string(::getpid()));
  model::Catalogue catalogue_;
  model::Findings findings_;
};

TEST_F(OutageScoreTest, WhatOnlyPersistsOrTriggersDoesNotCount) {
  model::Confirmation& outage = AddOutage({}, {});
  outage.persists = {kTimeout, kFailed, kApply};
  outage.trigger.fault = kApply;
  EXPECT_EQ(Last().entries, Ids{});
}

TEST_F(OutageScoreTest, ItTakesALoopAndAnErrorOrLimit) {
  EXPECT_EQ(CountsFor({kRefused}, {}), Ids{});
  EXPECT_EQ(CountsFor({}, {kCopy}), Ids{});
  EXPECT_EQ(CountsFor({kTimeout}, {kCopy}), Ids{"COPY"});
  EXPECT_EQ(CountsFor({kTimeout}, {kInner}), Ids{"COPY"});
  EXPECT_EQ(CountsFor({kTimeout}, {kIdle, kIdle, kIdle, kCopy}), Ids{}) << "the loop is not among the first";
}

TEST_F(OutageScoreTest, SharedLinesCountOnlyForACycleThatHasNoOthers) {
  EXPECT_EQ(CountsFor({kTimeout}, {kApply}), Ids{"RESEND"});
  EXPECT_EQ(CountsFor({kFenced}, {kApply}), Ids{"FENCE"});
}

TEST_F(OutageScoreTest, TheAttachedCycleNamesItsFaults) {
  AddOutage({kFailed}, {});
  findings().edges.resize(2);
  findings().edges[0].cause = findings().edges[1].effect = kCopy;
  findings().edges[1].cause = findings().edges[0].effect = kFailed;
  findings().cycles.push_back({.edges = {0, 1}, .verdict = model::Verdict::kConfirmed});
  findings().clusters.push_back({.id = "c-1", .cycles = {0}, .confirmation = 0});
  EXPECT_EQ(Last().entries, Ids{"COPY"});
  EXPECT_FALSE(Last().leads_with_limit) << "the error is not the time-out that makes it";
}

TEST_F(OutageScoreTest, ALimitLeadsOnlyForItsOwnCycle) {
  AddOutage({kTimeout}, {kIdle});
  EXPECT_FALSE(Last().leads_with_limit);
  AddOutage({kTimeout, kFailed}, {kApply});
  EXPECT_TRUE(Last().leads_with_limit);
}

TEST_F(OutageScoreTest, ADecoyIsAloneWithoutARealCycle) {
  AddOutage({kBudget}, {kIdle});
  EXPECT_TRUE(Last().decoy_alone);
  AddOutage({kBudget, kTimeout}, {kApply});
  EXPECT_FALSE(Last().decoy_alone);
}

TEST_F(OutageScoreTest, FiguresAreToldInWordsAndAsJson) {
  AddOutage({kTimeout}, {kApply}).knock_outs = 9;
  AddOutage({kBudget}, {kApply}).knock_outs = 4;
  AddOutage({}, {}).explanation = model::Explanation::kOpen;
  Score score = ScoreWith(kTruth).value();
  score.soaked = true;
  const std::string text = ToText(score, {});
  for (const char* words :
       {"soak trials: 1 of 3 planted cycles confirmed, 0 of 0 unplanted ones, 1 of 1 decoys; 3 outages, 1 of them true",
        "src/a.cc:5", "a planted limit; counts for RESEND; cascade, 9 knock-outs",
        "first lines: 1 of 3 outages lead with a planted time-out or limit of their cycle; 1 name a decoy alone",
        "explanations: 2 finished, 1 open; trials: 4 9; median 6.5"})
    EXPECT_TRUE(text.contains(words)) << words << "\n" << text;
  const auto json = nlohmann::json::parse(ToJson(score, {}));
  EXPECT_EQ(json.at("outages_leading_with_limit"), 1);
  EXPECT_EQ(json.at("outages_of_decoy_alone"), 1);
  EXPECT_EQ(json.at("knock_outs_median"), 6.5);
  EXPECT_EQ(json.at("outage_list").at(0).at("counts_for").get<Ids>(), Ids{"RESEND"});
}

TEST_F(OutageScoreTest, ALimitWithoutATagIsRefused) {
  const auto score = ScoreWith("cycles: [{id: A, hops: [{kind: delay, at: [L1], limits: [NOWHERE]}]}]\n");
  ASSERT_FALSE(score);
  EXPECT_TRUE(score.error().message.contains("NOWHERE")) << score.error().message;
}

// A cycle without a limit would be a miss whatever line its finding leads with.
TEST(TargetTruth, EachPlantedCycleHasALimit) {
  size_t planted = 0;
  for (const auto& target : std::filesystem::directory_iterator(CSNAKE_TARGETS)) {
    if (!target.is_directory() || !std::filesystem::exists(target.path() / "truth.yml")) continue;
    const auto truth = ReadTruth(target.path() / "truth.yml", target.path());
    ASSERT_TRUE(truth) << truth.error().message;
    for (const Entry& entry : *truth) {
      if (entry.role != Role::kPlanted) continue;
      ++planted;
      EXPECT_TRUE(std::ranges::any_of(entry.hops, [](const Hop& hop) { return !hop.limits.empty(); })) << entry.id;
    }
  }
  EXPECT_GT(planted, 0U);
}

}  // namespace
}  // namespace csnake::score

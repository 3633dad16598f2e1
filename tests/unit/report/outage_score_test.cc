// Which known cycles an outage counts for: only the lines that its finding names decide.
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "report/score/score.h"

namespace csnake::score {
namespace {

using model::Fault;
using model::Kind;
using model::Outcome;
using model::TrialRole;
using Ids = std::vector<std::string>;

// The site's number is its line.
constexpr Fault kApply{{1}, Kind::kDelay, 0}, kCopy{{2}, Kind::kDelay, 0}, kInner{{3}, Kind::kDelay, 0},
    kIdle{{4}, Kind::kDelay, 0}, kTimeout{{5}, Kind::kDetector, 1}, kFailed{{6}, Kind::kThrow, 0},
    kFenced{{7}, Kind::kThrow, 0}, kRefused{{8}, Kind::kThrow, 0}, kBudget{{9}, Kind::kDetector, 1};

constexpr int64_t kSecond = 1'000'000'000;
const model::Condition kSlowApply{.slowed = kApply, .cost_ns = 1'600'000};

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
    return ScoreAgainst(root_ / "truth.yml", root_, catalogue_, findings_, Rule::kWhole, {}, search_);
  }
  ScoredOutage Last() const { return ScoreWith(kTruth).value().outages.back(); }
  Ids CountsFor(const std::vector<Fault>& prevented_by, const std::vector<Fault>& work) {
    AddOutage(prevented_by, work);
    return Last().entries;
  }

  // It begins at `at_s`, has a trigger of 8 s and is watched for 40 s.
  model::Trial& AddTrial(const model::Condition& condition, TrialRole role, Outcome outcome, int64_t at_s = 0) {
    model::Trial& trial = search_.trials.emplace_back();
    trial.setup.condition = condition;
    trial.trigger.length_ns = 8 * kSecond;
    if (role != TrialRole::kControl) trial.trigger.fault = kApply;
    trial.role = role;
    trial.outcome = outcome;
    trial.watched_ns = 40 * kSecond;
    trial.made_ns = (1000 + at_s) * kSecond;
    return trial;
  }
  Miss FirstMiss() const { return ScoreWith(kTruth).value().entries.at(0).miss.value_or(Miss{.words = "no miss"}); }

  model::Findings& findings() { return findings_; }
  Search& search() { return search_; }

 private:
  std::filesystem::path root_ = std::filesystem::temp_directory_path() / ("csnake-score-" + std::to_string(::getpid()));
  model::Catalogue catalogue_;
  model::Findings findings_;
  Search search_;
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
  EXPECT_FALSE(Last().leads_with_limit) << "the error is not the timeout that makes it";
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
        "src/a.cc:5", "a planted limit; counts for RESEND; cascade, 9 ablations",
        "first lines: 1 of 3 outages lead with a planted timeout or limit of their cycle; 1 name a decoy alone",
        "explanations: 2 finished, 1 open; trials: 4 9; median 6.5"})
    EXPECT_TRUE(text.contains(words)) << words << "\n" << text;
  const auto json = nlohmann::json::parse(ToJson(score, {}));
  EXPECT_EQ(json.at("outages_leading_with_limit"), 1);
  EXPECT_EQ(json.at("outages_of_decoy_alone"), 1);
  EXPECT_EQ(json.at("knock_outs_median"), 6.5);
  EXPECT_EQ(json.at("outage_list").at(0).at("counts_for").get<Ids>(), Ids{"RESEND"});
}

TEST_F(OutageScoreTest, ConditionalOutagesAreScoredApart) {
  model::Confirmation& outage = AddOutage({kTimeout}, {kApply});
  outage.setup.condition = kSlowApply;
  outage.vulnerability = {.today = 4'000, .capacity = 2'000'000, .stays_from = 340'000};
  AddOutage({kTimeout}, {kCopy}).setup.condition = {.slowed = kIdle, .cost_ns = 1'000};
  findings().cycles = {{.verdict = model::Verdict::kConditional}};
  findings().clusters = {{.id = "c-1", .cycles = {0}, .confirmation = 0}};
  Score score = ScoreWith(kTruth).value();
  score.soaked = true;
  const auto json = nlohmann::json::parse(ToJson(score, {}));
  for (const char* key : {"confirmed", "outages", "true_outages", "clusters"}) EXPECT_EQ(json.at(key), 0) << key;
  EXPECT_EQ(json.at("confirmed_or_conditional"), 2);
  EXPECT_EQ(json.at("loops_named"), 1) << "the second outage has its cost in another loop";
  EXPECT_EQ(json.at("conditional_list").at(0).at("share"), 0.17);
  const std::string text = ToText(score, {});
  EXPECT_TRUE(text.contains("the loop of its cycle, stress 1.6 ms, today 4 µs; from 17 % of capacity; true")) << text;
}

TEST_F(OutageScoreTest, WithoutACostTheLeadingWorkNamesTheLoop) {
  AddOutage({kTimeout}, {kIdle, kApply});
  EXPECT_EQ(Last().loops_named, Ids{});
  AddOutage({kTimeout}, {kApply, kIdle});
  EXPECT_EQ(Last().loops_named, Ids{"RESEND"});
}

TEST_F(OutageScoreTest, AMissTellsHowFarTheSearchCame) {
  AddTrial({}, TrialRole::kSweep, Outcome::kRecovered);
  EXPECT_EQ(FirstMiss().stage, Stage::kNoCost);
  search().reached = {kApply.site};
  EXPECT_EQ(FirstMiss().words, "no soak reaches throw L6");
  search().reached.insert(kTimeout.site);
  AddTrial({}, TrialRole::kCapacity, Outcome::kStayed).borne = {.cost_ns = 2'000'000};
  EXPECT_EQ(FirstMiss().stage, Stage::kNoStall);
  AddTrial(kSlowApply, TrialRole::kSweep, Outcome::kRecovered);
  EXPECT_TRUE(FirstMiss().words.starts_with("it recovered under a stress of 1.6 ms after 8.0 s")) << FirstMiss().words;
  EXPECT_TRUE(FirstMiss().words.ends_with("its error did not fire"));
  search().trials.back().rose = {kTimeout};
  EXPECT_TRUE(FirstMiss().words.ends_with("throw L6 fired"));
  AddTrial(kSlowApply, TrialRole::kSweep, Outcome::kStayed);
  EXPECT_EQ(FirstMiss().stage, Stage::kUnconfirmed);
  AddTrial(kSlowApply, TrialRole::kConfirm, Outcome::kRecovered);
  EXPECT_EQ(FirstMiss().stage, Stage::kRefuted);
  AddTrial(kSlowApply, TrialRole::kControl, Outcome::kStayed);
  EXPECT_EQ(FirstMiss().stage, Stage::kControlsFailed);
  AddOutage({kBudget}, {kIdle}).setup.condition = kSlowApply;
  EXPECT_EQ(FirstMiss().stage, Stage::kOtherLines);
}

TEST_F(OutageScoreTest, TheFirstTrueOutageIsTimedByTheTrialsThatItNeeded) {
  AddTrial({}, TrialRole::kSweep, Outcome::kRecovered);
  model::Confirmation& outage = AddOutage({kTimeout}, {kApply});
  outage.trigger = AddTrial(kSlowApply, TrialRole::kConfirm, Outcome::kStayed, 100).trigger;
  outage.setup.condition = kSlowApply;
  outage.with = 2;
  outage.without_of = 2;
  AddTrial(kSlowApply, TrialRole::kControl, Outcome::kRecovered, 110);
  AddTrial(kSlowApply, TrialRole::kKnockOut, Outcome::kRecovered, 200).knocked_out = {kTimeout};
  AddTrial(kSlowApply, TrialRole::kKnockOut, Outcome::kStayed, 700).knocked_out = {kBudget};
  AddTrial(kSlowApply, TrialRole::kConfirm, Outcome::kStayed, 800);
  AddTrial(kSlowApply, TrialRole::kControl, Outcome::kRecovered, 900);
  const Times times = ScoreWith(kTruth).value().first_true.value_or(Times{});
  EXPECT_EQ(times.confirmed_s, 158);
  EXPECT_EQ(times.explained_s, 248);
}

TEST_F(OutageScoreTest, APlausibleFindingIsUntestedUntilASoakSaysSomething) {
  findings().cycles.resize(1);
  findings().clusters = {{.id = "c-1", .cycles = {0}},
                         {.id = "c-2", .cycles = {0}, .survived = {model::Survived()}},
                         {.id = "c-3", .cycles = {0}, .unreached = {kCopy}}};
  EXPECT_EQ(ScoreWith(kTruth).value().untested, Ids{"c-1"});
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

// What a stored campaign says about itself: trials of each soak, sweeps, lost runs.
#include "campaign/gating/basis.h"

#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "campaign/gating/anew.h"
#include "campaign/merge.h"
#include "soak/sweep_log.h"
#include "store/campaign/retries.h"
#include "store/spool/losses.h"
#include "tests/support/scratch.h"

namespace csnake::campaign {
namespace {

using model::Outcome;
using model::Trial;
using soak::SweepLog;
using soak::SweepOptions;

constexpr int kSeries = 6;  // Three systems with the trigger and three without.

model::SoakSetup Writers() { return {"writers", {}}; }

Trial TrialOf(Outcome outcome, const std::string& event = "restart") {
  Trial trial{
      .setup = Writers(), .trigger = {.event = event}, .outcome = outcome, .window = {.calm_ns = 60'000'000'000}};
  if (outcome != Outcome::kStayed) return trial;
  trial.failures = {{{7}, model::Kind::kThrow, 0}};
  trial.persists = {trial.failures.front(), {{8}, model::Kind::kDelay, 0}};
  return trial;
}

// A trial that stayed down, and the first `fresh` trials of the series that confirms it.
std::vector<Trial> OutageWith(int fresh) {
  std::vector<Trial> trials = {TrialOf(Outcome::kStayed)};
  for (int i = 0; i < fresh; ++i) {
    trials.push_back(i % 2 != 0 ? TrialOf(Outcome::kRecovered, "") : TrialOf(Outcome::kStayed));
    trials.back().role = i % 2 != 0 ? model::TrialRole::kControl : model::TrialRole::kConfirm;
    trials.back().repeat = i;
  }
  return trials;
}

model::SoakBasis BasisOf(const std::vector<Trial>& trials) {
  return SoakBasesOf(std::vector{Writers()}, trials, {}).at(0);
}

TEST(SoakBasis, OnlyATriggerWithAResultIsATrial) {
  Trial other = TrialOf(Outcome::kRecovered);
  other.setup.settings["replicas"] = "3";
  const auto soak = BasisOf({TrialOf(Outcome::kRecovered), TrialOf(Outcome::kDown), TrialOf(Outcome::kNotMade),
                             TrialOf(Outcome::kUndecided), TrialOf(Outcome::kRecovered, ""), other});
  EXPECT_EQ(soak.trials, 2U);
  EXPECT_EQ(soak.not_made, 1U);
  EXPECT_EQ(soak.undecided, 1U);
  EXPECT_EQ(soak.unconfirmed.size(), 1U) << "fresh systems have to decide what was undecided";
}

TEST(SoakBasis, AnOutageIsUnconfirmedUntilItsSeriesIsWhole) {
  for (int fresh = 0; fresh < kSeries; ++fresh) EXPECT_FALSE(BasisOf(OutageWith(fresh)).unconfirmed.empty()) << fresh;
  auto trials = OutageWith(kSeries);
  trials.push_back(TrialOf(Outcome::kStayed, "another way to the same outage"));
  EXPECT_TRUE(BasisOf(trials).unconfirmed.empty());
}

TEST(SoakBasis, TenRecoveriesAreAnAnswerAndAControlThatFailsIsNone) {
  auto refuted = OutageWith(1);
  refuted.back().outcome = Outcome::kRecovered;
  EXPECT_FALSE(BasisOf(refuted).unconfirmed.empty());
  refuted.insert(refuted.end(), 9, Trial(refuted.back()));
  EXPECT_TRUE(BasisOf(refuted).unconfirmed.empty());
  EXPECT_TRUE(BasisOf(refuted).notes.at(0).contains("in 1 of 11 instances"));
  auto busy = OutageWith(kSeries);
  busy.back().outcome = Outcome::kDown;
  EXPECT_FALSE(BasisOf(busy).unconfirmed.empty());
}

constexpr model::Fault kLoop{{8}, model::Kind::kDelay, 0}, kOtherLoop{{9}, model::Kind::kDelay, 0};

Trial WithCost(Trial trial, const model::Fault& loop = kLoop) {
  trial.setup.condition = {.slowed = loop, .cost_ns = 1'000};
  return trial;
}

Trial CapacityOf(const model::Fault& loop) {
  Trial trial = TrialOf(Outcome::kStayed);
  trial.trigger = {.fault = loop};
  trial.role = model::TrialRole::kCapacity;
  return trial;
}

TEST(SoakBasis, TrialsUnderConditionsAreCountedApart) {
  std::vector<Trial> trials = {CapacityOf(kLoop), WithCost(TrialOf(Outcome::kStayed))};
  trials.push_back(WithCost(TrialOf(Outcome::kNotMade), kOtherLoop));
  trials.back().is_void = true;
  for (const int repeat : {0, 1}) {
    trials.push_back(WithCost(TrialOf(Outcome::kDown, ""), kOtherLoop));
    trials.back().role = model::TrialRole::kControl;
    trials.back().repeat = repeat;
  }
  const model::SoakBasis soak = BasisOf(trials);
  EXPECT_EQ(soak.trials + soak.not_made + soak.unconfirmed.size(), 0U);
  EXPECT_FALSE(soak.fails_by_itself);
  EXPECT_EQ(soak.conditional_trials, 1U);
  EXPECT_EQ(soak.conditional_left, 1U);
  EXPECT_EQ(soak.conditional_unconfirmed.size(), 1U);
}

TEST(SoakBasis, NothingIsLeftOnlyAfterATrialOrWithoutConditions) {
  config::Config config;
  config.soaks.emplace_back().name = "writers";
  const std::vector<store::Sweep> sweeps = {{.setup = Writers(), .left_conditional = 0}};
  EXPECT_EQ(SoakBasesOf(config, std::vector{WithCost(TrialOf(Outcome::kRecovered))}, sweeps).at(0).conditional_left,
            0U);
  EXPECT_FALSE(SoakBasesOf(config, {}, sweeps).at(0).conditional_left);
  config.soaks[0].conditions.clear();
  EXPECT_EQ(SoakBasesOf(config, {}, {}).at(0).conditional_left, 0U);
}

class StoredBasis : public testing::Test {
 protected:
  std::unique_ptr<store::Campaign> Open(const std::string& name) const {
    auto campaign = store::Campaign::Open(scratch_.NewFolder(name), store::OpenMode::kWrite).value();
    EXPECT_TRUE(campaign->WriteMeta({.project = "kv", .seed = 1}));
    return campaign;
  }
  static config::Config Config() {
    config::Config config;
    config.soaks.emplace_back().name = "writers";
    return config;
  }
  static model::Basis Read(const store::Campaign& campaign) { return ReadBasis(Config(), campaign).value(); }
  // A sweep that plans two trials and makes `made` of them.
  static void Sweep(store::Campaign& campaign, const SweepOptions& options, int made) {
    SweepLog log = SweepLog::Begin(std::vector{Writers()}, options, campaign).value();
    std::vector<config::SoakEvent> events(2);
    events[0].name = "a";
    events[1].name = "b";
    soak::Agenda agenda({{Writers(), events}}, {}, {});
    ASSERT_TRUE(agenda.Take(nullptr));
    agenda.Surveyed(Writers(), {}, {});
    ASSERT_TRUE(log.Started(Writers(), {.notes = {"not steady"}}, 0, agenda, campaign));
    for (int i = 0; i < made; ++i) {
      const Trial trial = TrialOf(Outcome::kRecovered, agenda.Take(nullptr).value_or(soak::Task{}).plan.trigger.event);
      agenda.Made(trial, {});
      ASSERT_TRUE(campaign.WriteTrial(trial));
    }
    ASSERT_TRUE(log.End(agenda, 1, campaign));
  }

 private:
  support::Scratch scratch_;
};

TEST_F(StoredBasis, AFailureLastsUntilTheSoakStartsAgain) {
  const auto campaign = Open("one");
  SweepLog log = SweepLog::Begin(std::vector{Writers()}, {}, *campaign).value();
  log.Failed(Writers(), "port in use");
  ASSERT_TRUE(log.End(soak::Agenda({}, {}, {}), 1, *campaign));
  EXPECT_EQ(Read(*campaign).soaks.at(0).failure, "port in use");
  Sweep(*campaign, {}, 1);
  const auto soak = Read(*campaign).soaks.at(0);
  EXPECT_EQ(soak.failure, "");
  EXPECT_EQ(soak.left, 1U);
  EXPECT_EQ(soak.notes, std::vector<std::string>{"not steady"});
}

TEST_F(StoredBasis, WhatRunsOnlyWhileTheSystemStartsIsNotReached) {
  const auto campaign = Open("one");
  SweepLog log = SweepLog::Begin(std::vector{Writers()}, {}, *campaign).value();
  model::TrialRecord record{.plan = {.setup = Writers()}};
  record.looks.resize(2);
  record.series = {{{{1}, model::Kind::kDelay}, {}, {0, 0}, {}},
                   {{{2}, model::Kind::kDelay}, {}, {0, 3}, {}},
                   {{{3}, model::Kind::kDetector}, {}, {0, 0}, {}},
                   {{{4}, model::Kind::kThrow}, {}, {0, 0}, {}}};
  log.Reached(record);
  ASSERT_TRUE(log.End(soak::Agenda({}, {}, {}), 1, *campaign));
  EXPECT_EQ(store::ReadSweeps(*campaign).value().at(0).reached, (std::vector<model::SiteId>{{2}, {4}}))
      << "an error is counted only when it occurs";
}

TEST_F(StoredBasis, AGateBeginsWithoutTrialsAndMustRepeatAConfirmedOutage) {
  const auto campaign = Open("one");
  Sweep(*campaign, {}, 2);
  for (const Trial& trial : OutageWith(kSeries)) ASSERT_TRUE(campaign->WriteTrial(trial));
  ASSERT_TRUE(campaign->WriteTrial(WithCost(TrialOf(Outcome::kRecovered))));
  EXPECT_EQ(OrderOf(*campaign).value().at(0).event, "restart");
  for (int gates = 0; gates < 2; ++gates) {
    ASSERT_TRUE(BeginAnew(Config(), {}, *campaign));
    const model::SoakBasis soak = Read(*campaign).soaks.at(0);
    EXPECT_EQ(soak.trials, 0U);
    EXPECT_EQ(soak.conditional_trials, 1U) << "it decides no verdict";
    EXPECT_EQ(soak.required.open, 1U);
    EXPECT_FALSE(soak.required.surveyed);
  }
  config::Config config = Config();
  config.gate.fail_on = {"new-conditional"};
  ASSERT_TRUE(BeginAnew(config, {}, *campaign));
  EXPECT_TRUE(campaign->ReadTrials().value().empty());
}

TEST_F(StoredBasis, ATrialThatWasCutOffIsRequiredUntilItIsMade) {
  const auto campaign = Open("one");
  Sweep(*campaign, {}, 2);
  EXPECT_TRUE(Read(*campaign).soaks.at(0).required.surveyed);
  EXPECT_EQ(Read(*campaign).soaks.at(0).required.open, 0U);
  SweepLog log = SweepLog::Begin(std::vector{Writers()}, {}, *campaign).value();
  log.CutOff({Writers(), {.event = "restart"}});
  ASSERT_TRUE(log.End(soak::Agenda({}, {}, {}), 1, *campaign));
  EXPECT_EQ(Read(*campaign).soaks.at(0).required.open, 1U);
  EXPECT_GT(Read(*campaign).enough_budget_s, 0);
  ASSERT_TRUE(campaign->WriteTrial(TrialOf(Outcome::kRecovered)));
  EXPECT_EQ(Read(*campaign).soaks.at(0).required.open, 0U);
}

TEST_F(StoredBasis, ShardsAddUpAndAMissingOneIsNamed) {
  const auto one = Open("one"), three = Open("three"), all = Open("all");
  Sweep(*all, {}, 0);
  Sweep(*one, {.shard = {1, 3}}, 1);
  Sweep(*three, {.shard = {3, 3}}, 0);
  for (const auto* shard : {&one, &three, &one}) ASSERT_TRUE(Merge(**shard, "shard", *all));
  EXPECT_EQ(Read(*all).soaks.at(0).left, 3U);
  EXPECT_EQ(Read(*all).missing_shards, std::vector<std::string>{"2/3"});
  Sweep(*all, {}, 2);
  EXPECT_EQ(Read(*all).soaks.at(0).left, 0U);
  EXPECT_TRUE(Read(*all).missing_shards.empty());
}

TEST_F(StoredBasis, ARunWithALostRecordCountsAlsoInATestThatIsLeftOut) {
  const auto campaign = Open("one");
  ASSERT_TRUE(campaign->WriteWorkloads({{.name = "lost", .adapter = "", .binary = "", .excluded = "reaches no site"},
                                        {.name = "never", .adapter = "", .binary = "", .excluded = "not run yet"}}));
  model::Run run;
  run.workload = "lost";
  ASSERT_TRUE(campaign->WriteRun(run));
  run.repeat = 1;
  run.losses[std::string(store::kSpoolUnreadable)] = 1;
  ASSERT_TRUE(campaign->WriteRun(run));
  const model::Basis basis = Read(*campaign);
  EXPECT_EQ(basis.runs, 2U);
  EXPECT_EQ(basis.empty_runs, 1U);
  EXPECT_EQ(basis.unprofiled, 1U);
  EXPECT_EQ(basis.left_out.size(), 1U);
}

TEST_F(StoredBasis, RetriesCountOnlyForTheCampaignThatTheGateJudged) {
  const auto campaign = Open("one");
  const std::vector<store::Retry> retries = {{"c-1", store::Retry::Outcome::kDidNot}};
  ASSERT_TRUE(store::WriteRetries(retries, *campaign));
  EXPECT_EQ(store::ReadRetries(*campaign).value(), retries);
  ASSERT_TRUE(campaign->WriteTrial(TrialOf(Outcome::kStayed)));
  EXPECT_TRUE(store::ReadRetries(*campaign).value().empty());
}

TEST_F(StoredBasis, AGateKeepsAFailedControlWithTheHealthyOnes) {
  const auto campaign = Open("one");
  for (const Outcome outcome : {Outcome::kStayed, Outcome::kRecovered, Outcome::kRecovered}) {
    Trial control = TrialOf(outcome, "");
    control.role = model::TrialRole::kControl;
    control.repeat = static_cast<int>(campaign->ReadTrials().value().size());
    ASSERT_TRUE(campaign->WriteTrial(control));
  }
  ASSERT_TRUE(BeginAnew(Config(), {}, *campaign));
  EXPECT_EQ(campaign->ReadTrials().value().size(), 3U);
}

}  // namespace
}  // namespace csnake::campaign

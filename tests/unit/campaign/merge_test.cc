// Shards of one plan become one campaign.
#include "campaign/merge.h"

#include <gtest/gtest.h>

#include "runner/tests/profile.h"
#include "soak/findings/conclusions.h"
#include "tests/support/scratch.h"

namespace csnake::campaign {
namespace {

using store::Campaign;

class MergeTest : public testing::Test {
 protected:
  std::unique_ptr<Campaign> Open(const std::string& name, uint64_t seed = 1) const {
    auto campaign = Campaign::Open(scratch_.NewFolder(name), store::OpenMode::kWrite);
    EXPECT_TRUE(campaign) << campaign.error().message;
    if (seed > 0)
      EXPECT_TRUE(
          (*campaign)->WriteMeta({.project = "kv", .seed = seed, .binaries = {{"kv", name, 7}}, .wall_ms = 10}));
    EXPECT_TRUE((*campaign)->WriteWorkloads({{.name = "T.A", .adapter = "", .binary = "", .excluded = ""}}));
    return *std::move(campaign);
  }
  static void Add(Campaign& campaign, std::optional<model::Fault> fault, int repeat, int64_t body_ns) {
    model::Run run;
    run.workload = "T.A", run.fault = fault, run.repeat = repeat, run.body_ns = body_ns;
    ASSERT_TRUE(campaign.WriteRun(run, "said"));
  }
  // A complete series: three fresh systems stayed down with the trigger, three did not without.
  static void AddOutage(Campaign& campaign, const std::string& event) {
    for (int i = 0; i < 6; ++i) {
      model::Trial trial{.setup = {"writers", {}}, .trigger = {}, .repeat = i / 2, .fresh = true};
      trial.watched_ns = static_cast<int64_t>(event.size());  // No two trials are quite the same.
      trial.outcome = i % 2 != 0 ? model::Outcome::kRecovered : model::Outcome::kStayed;
      trial.role = i % 2 != 0 ? model::TrialRole::kControl : model::TrialRole::kConfirm;
      if (i % 2 == 0) {
        trial.trigger.event = event;
        trial.failures = {{{model::Hash(event)}, model::Kind::kThrow, 0}};
        trial.persists = {trial.failures.front(), {{1}, model::Kind::kDelay, 0}};
      }
      const model::TrialRecord record{.plan = model::PlanOf(trial)};
      ASSERT_TRUE(campaign.WriteTrial(trial, &record));
    }
  }
  static size_t CountRuns(const Campaign& campaign) {
    size_t runs = 0;
    EXPECT_TRUE(campaign.ForEachRun("T.A", [&](const model::Run&) { ++runs; }));
    return runs;
  }

 private:
  support::Scratch scratch_;
};

const model::Fault kA{{1}, model::Kind::kDelay, 0}, kB{{2}, model::Kind::kDelay, 0};

TEST_F(MergeTest, ATestThatOneShardDidNotGetToStillTakesPart) {
  const auto early = Open("early"), whole = Open("whole");
  ASSERT_TRUE(early->WriteWorkloads({{.name = "T.A",
                                      .adapter = "",
                                      .binary = "",
                                      .excluded = std::string(runner::kNotRunYet),
                                      .exclusion = store::Exclusion::kNotRunYet}}));
  ASSERT_TRUE(Merge(*early, "early", *whole));
  EXPECT_EQ(whole->ReadWorkloads()->front().excluded, "");
  ASSERT_TRUE(Merge(*whole, "whole", *early));
  EXPECT_EQ(early->ReadWorkloads()->front().excluded, "");
}

TEST_F(MergeTest, RunsOfOneTestOnTwoClocksAreNeverJoined) {
  const auto real = Open("real"), simulated = Open("simulated");
  Add(*real, std::nullopt, 0, 5);
  model::Run run;
  run.workload = "T.A", run.clock = model::Clock::kSimulated;
  ASSERT_TRUE(simulated->WriteRun(run, ""));
  EXPECT_EQ(Merge(*simulated, "simulated", *real).value().other_clock, std::vector<std::string>{"T.A"});
  EXPECT_EQ(CountRuns(*real), 1U);
}

TEST_F(MergeTest, KeepsEveryRunOnceHoweverOftenItIsMerged) {
  const auto one = Open("one"), two = Open("two"), all = Open("all", 0);
  Add(*one, {}, 0, 5), Add(*two, {}, 0, 6);  // Each shard runs the tests without a fault.
  Add(*one, kA, 0, 5), Add(*two, kB, 0, 5);
  for (int times = 0; times < 2; ++times) {
    for (const auto* shard : {&one, &two}) {
      const auto merged = Merge(**shard, "shard", *all);
      ASSERT_TRUE(merged) << merged.error().message;
      EXPECT_EQ(merged->runs, times == 0 ? 2U : 0U);
    }
    EXPECT_EQ(CountRuns(*all), 4U);
  }
  EXPECT_EQ((*all->ReadMeta())->wall_ms, 20) << "of two shards, each once";
  EXPECT_EQ(all->ReadOutput({.workload = "T.A", .repeat = 1}).value_or(""), "said");
}

TEST_F(MergeTest, SeriesOfTrialsStayApart) {
  const auto one = Open("one"), two = Open("two"), all = Open("all", 0);
  AddOutage(*one, "restart"), AddOutage(*two, "pause");
  for (int times = 0; times < 2; ++times) {
    ASSERT_TRUE(Merge(*one, "one", *all));
    ASSERT_TRUE(Merge(*two, "two", *all));
  }
  const auto trials = all->ReadTrials().value();
  EXPECT_EQ(trials.size(), 12U) << "both shards had the controls 0 to 2";
  EXPECT_EQ(soak::Conclude({}, trials).confirmed.size(), 2U);
  for (const model::Trial& trial : trials) EXPECT_EQ(all->ReadTrialRecord(trial).value()->plan, model::PlanOf(trial));
}

TEST_F(MergeTest, RefusesAnotherPlanAndNothing) {
  const auto one = Open("one"), other = Open("other", 2), empty = Open("empty", 0), all = Open("all", 0);
  ASSERT_TRUE(Merge(*one, "one", *all));
  const auto refused = Merge(*other, "other", *all);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, model::Code::kMismatch);
  EXPECT_NE(refused.error().message.find("seed"), std::string::npos) << refused.error().message;
  EXPECT_EQ(Merge(*empty, "empty", *all).error().code, model::Code::kNothingToTest);
}

}  // namespace
}  // namespace csnake::campaign

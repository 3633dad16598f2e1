// A generated campaign, from stored runs to findings: whole, and from what an earlier analysis has kept.
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <fstream>

#include "campaign/analysis.h"
#include "campaign/tests/possible.h"
#include "stitcher/fingerprint.h"
#include "tests/support/generated/runs.h"
#include "tests/support/scratch.h"
#include "tests/support/seed.h"
#include "tests/unit/model/random_values.h"

namespace csnake::campaign {
namespace {

using Visit = std::function<void(const model::Run&)>;

// The campaign, with or without its keeper. It counts the runs that are read.
class Counting final : public store::Reader, public store::Keeper {
 public:
  Counting(const store::Campaign& campaign, bool keeps) : campaign_(campaign), keeps_(keeps) {}

  model::Result<model::Catalogue> ReadCatalogue() const override { return campaign_.ReadCatalogue(); }
  model::Result<std::vector<store::Workload>> ReadWorkloads() const override { return campaign_.ReadWorkloads(); }
  model::Result<void> ForEachRun(std::string_view workload, const Visit& visit) const override {
    return campaign_.ForEachRun(workload, [&](const model::Run& run) { ++read_, visit(run); });
  }
  const Keeper* keeper() const override { return keeps_ ? this : nullptr; }
  model::Result<std::vector<store::RunHead>> ReadHeads(std::string_view workload) const override {
    return campaign_.ReadHeads(workload);
  }
  model::Result<void> ForEachRunOf(std::string_view workload, std::span<const store::RunHead> heads,
                                   const Visit& visit) const override {
    read_ += heads.size();
    return campaign_.ForEachRunOf(workload, heads, visit);
  }
  std::optional<std::string> Recall(std::string_view kind, std::string_view workload) const override {
    return campaign_.Recall(kind, workload);
  }
  void Keep(std::string_view kind, std::string_view workload, std::string_view bytes) const override {
    campaign_.Keep(kind, workload, bytes);
  }
  size_t read() const { return read_; }

 private:
  const store::Campaign& campaign_;
  bool keeps_;
  mutable std::atomic<size_t> read_ = 0;
};

class Generated : public testing::Test {
 protected:
  void SetUp() override {
    config_.root = scratch_.path();
    config_.length_max = 6;
    runs_ = generated::WriteCampaign(system_, *campaign_).value().runs;
  }

  // Returns the number of runs that it read with what was kept.
  size_t ExpectAsIfWhole() const {
    const Counting keeping(*campaign_, true);
    const store::StoredAnalysis kept = AnalyzeSome(*campaign_, keeping, config_, {}).value();
    const store::StoredAnalysis whole = AnalyzeSome(*campaign_, Counting(*campaign_, false), config_, {}).value();
    EXPECT_TRUE(kept == whole);
    return keeping.read();
  }

  model::Run SomeRun(std::mt19937& random, bool with_fault) const {
    std::vector<model::Run> runs;
    const std::string& test = system_.tests[random() % system_.tests.size()].name;
    EXPECT_TRUE(campaign_->ForEachRun(test, [&](const model::Run& run) {
      if (run.fault.has_value() == with_fault) runs.push_back(run);
    }));
    return runs.at(random() % runs.size());
  }

  const unsigned seed_ = support::Seed();
  const testing::ScopedTrace trace_{__FILE__, __LINE__, "seed " + std::to_string(seed_)};
  const support::Scratch scratch_{"generated"};
  const generated::System system_ = generated::MakeSystem(1'000, seed_);
  const std::unique_ptr<store::Campaign> campaign_ =
      store::Campaign::Open(scratch_.path(), store::OpenMode::kWrite).value();
  config::Config config_;
  size_t runs_ = 0;
};

TEST_F(Generated, EveryPlantedLoopIsInAFindingAndNoDecoy) {
  const model::Findings findings = Analyze(*campaign_, config_, {}).value().findings;
  for (const generated::Planted& planted : system_.planted) {
    const auto has_it = [&](const model::Cycle& cycle) {
      return model::IsReported(cycle) && std::ranges::any_of(model::FaultsOf(findings, cycle), [&](const auto& fault) {
               return fault.kind == model::Kind::kDelay && std::ranges::count(planted.faults, fault) > 0;
             });
    };
    EXPECT_EQ(std::ranges::any_of(findings.cycles, has_it), !planted.decoy) << stitcher::Fingerprint(planted.faults);
  }
}

TEST_F(Generated, OnlyTheProfileAndExperimentsWithNewRunsAreReadAgain) {
  EXPECT_EQ(ExpectAsIfWhole(), runs_);
  EXPECT_EQ(ExpectAsIfWhole(), 0U);
  std::mt19937 random(seed_);
  model::Run run = SomeRun(random, true);
  run.repeat = 7;
  ASSERT_TRUE(campaign_->WriteRun(run));
  const size_t read = ExpectAsIfWhole();
  EXPECT_TRUE(read == 5 + 1 + 1 || read == 5 + 3 + 1) << read;
}

TEST_F(Generated, WhateverChangesTheResultIsThatOfAWholeAnalysis) {
  std::mt19937 random(seed_);
  ExpectAsIfWhole();
  ASSERT_TRUE(generated::WriteLater(system_, *campaign_));
  ExpectAsIfWhole();
  // Runs are added or replaced, with a fault or without; they last longer, and count and branch otherwise.
  for (int round = 0; round < 4; ++round) {
    model::Run run = SomeRun(random, round % 2 == 0);
    if (round < 2) run.repeat += run.fault ? 3 : model::kFirstControl;
    run.body_ns *= 2;
    for (auto& [key, seen] : run.observations) {
      seen.count *= random() % 4;
      for (model::LocalState& state : seen.states) state.frames[0].taken ^= random() % 2 * 0b010;
    }
    ASSERT_TRUE(campaign_->WriteRun(run));
    EXPECT_LT(ExpectAsIfWhole(), runs_) << "round " << round;
  }
  ASSERT_TRUE(campaign_->ForgetRuns(system_.tests[0].name));
  EXPECT_EQ(ExpectAsIfWhole(), 0U);
  model::Catalogue catalogue = system_.catalogue;
  catalogue.sites.begin()->second.excluded = "by the user";
  ASSERT_TRUE(campaign_->WriteCatalogue(catalogue));
  EXPECT_GT(ExpectAsIfWhole(), 0U);
}

TEST_F(Generated, WhatWasKeptAndIsDamagedIsComputedAgain) {
  ExpectAsIfWhole();
  std::mt19937 random(seed_);
  for (const auto& entry : std::filesystem::directory_iterator(scratch_.path() / ".csnake" / "kept")) {
    std::fstream file(entry.path(), std::ios::binary | std::ios::in | std::ios::out);
    const auto at = static_cast<std::streamoff>(random() % entry.file_size());
    const int byte = file.seekg(at).get();
    file.seekp(at).put(static_cast<char>(byte ^ 1));
  }
  EXPECT_EQ(ExpectAsIfWhole(), runs_);
}

TEST_F(Generated, ThePossibleExperimentsAreCountedAsThePlanHasThem) {
  config_.exclusions.emplace_back().function = "*Step1*";
  const size_t counted = CountPossible(config_, *campaign_, system_.catalogue).value();
  const Possible possible = FindPossible(config_, "", {}, {}, *campaign_).value();  // From the profiles that were kept.
  EXPECT_EQ(counted, possible.plan.experiments.size());
  config_.exclusions.clear();
  EXPECT_GT(CountPossible(config_, *campaign_, system_.catalogue).value(), counted);
}

}  // namespace
}  // namespace csnake::campaign

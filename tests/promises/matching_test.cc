// The gate matches the baseline, triage and guard of 0ff5bf8 with the findings of its campaign. `csnake gate` cannot
// show this, because the programs of that campaign are not here.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>

#include "campaign/analysis.h"
#include "config/config.h"
#include "gate/match/update.h"
#include "gate/rules/guard.h"
#include "gate/rules/verdict.h"
#include "runner/tests/test_network.h"
#include "store/campaign/unexplained.h"
#include "tests/support/scratch.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

constexpr const char* kConfirmed = "c-a80f0daa87b9";
constexpr const char* kPlausible = "c-d185ade5ee0e";
constexpr const char* kExplained = "c-0123456789ab";

std::string Stored(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(CSNAKE_STORED "/" + name).rdbuf();
  return text.str();
}

Baseline StoredBaseline() { return BaselineFromText(Stored("csnake-baseline.json"), "baseline").value(); }
std::vector<Decision> StoredDecisions() { return DecisionsFromText(Stored("csnake-triage.yml"), "triage").value(); }

Finding About(const Judgement& judgement, const std::string& id) {
  const auto found = std::ranges::find(judgement.findings, id, [](const Finding& one) { return one.story.id; });
  if (found != judgement.findings.end()) return *found;
  ADD_FAILURE() << id << " is missing from\n" << ToText(judgement);
  return {};
}

TEST(AfterARebuild, TheScenarioAndTheNetworkOfATestAreKept) {
  const support::Scratch folder;
  const std::string unpack = "tar -xzf '" CSNAKE_STORED "/rebuilt.tar.gz' -C '" + folder.path().string() + "'";
  ASSERT_EQ(std::system(unpack.c_str()), 0);
  const auto campaign = store::Campaign::Open(folder.path(), store::OpenMode::kRead);
  ASSERT_TRUE(campaign) << campaign.error().message;
  const model::TrialPlan scenario = store::ReadUnexplained(**campaign).value().at(0);
  EXPECT_EQ(scenario.setup.name, "mirrored");
  EXPECT_TRUE(scenario.setup.condition.slowed);
  EXPECT_TRUE(runner::HasOwnNetwork((*campaign)->ReadWorkloads().value().at(0)));
}

class MatchingTest : public testing::Test {
 protected:
  void SetUp() override {
    const std::string unpack = "tar -xzf '" CSNAKE_STORED "/campaign.tar.gz' -C '" + folder_.path().string() + "'";
    ASSERT_EQ(std::system(unpack.c_str()), 0);
    config::Config config;
    config.root = folder_.path();
    auto analysis = campaign::AnalyzeStored(config, {});
    ASSERT_TRUE(analysis) << analysis.error().message;
    analysis_ = *std::move(analysis);
  }

  Judgement JudgeWith(const Known& known, const std::string& today = "2030-01-01") const {
    return Judge(known, StoriesOf(analysis_.catalogue, analysis_.findings), CodeOf(analysis_.catalogue),
                 {.fail_on = {"new-confirmed", "new-plausible"}, .today = today});
  }

  // The stored outage as ablations tell it: under another id, and with its line to repair.
  model::Confirmation& Explain() {
    model::Confirmation& outage = analysis_.findings.confirmations.at(0);
    outage.explanation = model::Explanation::kCascade;
    outage.prevented_by = {{.fault = outage.persists.at(0), .keeps_firing = true}};
    analysis_.findings.clusters.at(0).id = kExplained;
    return outage;
  }

  void LeaveOut(const Place& place) {
    for (auto& [id, site] : analysis_.catalogue.sites)
      if (PlaceOf(analysis_.catalogue, id) == place) site.excluded = "it is no error";
  }

  support::Scratch folder_;
  campaign::Analysis analysis_;
};

TEST_F(MatchingTest, WithoutTheFilesBothFindingsAreFatal) {
  const Judgement judgement = JudgeWith({});
  ASSERT_EQ(judgement.findings.size(), 2U);
  for (const Finding& finding : judgement.findings) EXPECT_TRUE(finding.fatal) << finding.story.id;
}

TEST_F(MatchingTest, TheBaselineKnowsBothFindings) {
  const auto baseline = BaselineFromText(Stored("csnake-baseline.json"), "baseline");
  ASSERT_TRUE(baseline) << baseline.error().message;
  const Judgement judgement = JudgeWith({.baseline = *baseline});
  ASSERT_EQ(judgement.findings.size(), 2U);
  for (const Finding& finding : judgement.findings) {
    EXPECT_EQ(finding.status, Status::kKnown) << finding.story.id;
    EXPECT_FALSE(finding.fatal) << finding.story.id;
  }
}

TEST_F(MatchingTest, ADecisionHoldsUntilItExpires) {
  const auto decisions = DecisionsFromText(Stored("csnake-triage.yml"), "triage");
  ASSERT_TRUE(decisions) << decisions.error().message;
  for (const std::string today : {"2099-01-31", "2099-02-01"}) {
    const Judgement judgement = JudgeWith({.decisions = *decisions}, today);
    ASSERT_EQ(judgement.findings.size(), 2U);
    for (const Finding& finding : judgement.findings) {
      EXPECT_TRUE(finding.decision) << finding.story.id;
      EXPECT_EQ(finding.fatal, finding.story.id == kPlausible && today == "2099-02-01") << finding.story.id << today;
    }
  }
}

TEST_F(MatchingTest, AnExplainedOutageIsKnownUnderAnotherIdAndKeepsItsDecision) {
  Explain().persists.resize(1);
  const Judgement judgement = JudgeWith({.baseline = StoredBaseline(), .decisions = StoredDecisions()});
  ASSERT_EQ(judgement.findings.size(), 2U) << ToText(judgement);
  const Finding finding = About(judgement, kExplained);
  EXPECT_EQ(finding.status, Status::kKnown);
  EXPECT_EQ(finding.decision.value_or(Decision{}).id, kConfirmed);
  EXPECT_TRUE(judgement.notes.empty()) << ToText(judgement);
}

// The explorer and an editor write no entry into the baseline file.
TEST_F(MatchingTest, ADecisionAloneAppliesToTheExplainedOutage) {
  Explain();
  const Finding finding = About(JudgeWith({.decisions = StoredDecisions()}), kExplained);
  EXPECT_EQ(finding.decision.value_or(Decision{}).id, kConfirmed);
  EXPECT_FALSE(finding.fatal);
}

TEST_F(MatchingTest, AnUpdateMovesTheEntryAndItsDecisionToTheNewId) {
  Explain();
  const auto stories = StoriesOf(analysis_.catalogue, analysis_.findings);
  const Tried tried = CodeOf(analysis_.catalogue);
  const Baseline after = Update(StoredBaseline(), stories, tried);
  ASSERT_EQ(after.stories.size(), 2U);
  EXPECT_EQ(after.stories[0].id, kExplained);
  EXPECT_EQ(after.stories[0].prevented_by, StoredBaseline().stories[0].keeps);
  const auto triage =
      RenameDecisions(Stored("csnake-triage.yml"), ChangedIds(StoredBaseline(), stories, tried), "triage");
  EXPECT_TRUE(triage.value().contains(std::string("{id: ") + kExplained + ", state: expected")) << triage.value();
}

TEST_F(MatchingTest, BystandersAndFaultPointsThatAreGoneDoNotHideTheOutage) {
  Explain().persists.resize(1);
  Baseline baseline = StoredBaseline();
  std::vector<Place>& keeps = baseline.stories[0].keeps;
  const Place gone{"shop::Log", "src/log.cc", "level > kInfo"};
  keeps.insert(keeps.begin(), gone);
  for (const auto& [id, site] : analysis_.catalogue.sites)
    if (site.file == "src/relay.cc" && site.excluded.empty() && keeps.size() < kKeeps)
      keeps.push_back(PlaceOf(analysis_.catalogue, id));
  ASSERT_GT(keeps.size(), 4U);
  baseline.stories[0].margin->trigger = {"restart"};
  const Finding finding = About(JudgeWith({.baseline = baseline}), kExplained);
  EXPECT_EQ(finding.status, Status::kKnown);
  EXPECT_TRUE(finding.note.contains("a site that is gone: " + ToText(gone))) << finding.note;
}

TEST_F(MatchingTest, WhatNamesAFaultPointThatIsLeftOutIsNotChecked) {
  const Baseline baseline = StoredBaseline();
  const auto guard = GuardFromText(Stored(std::string("csnake-guards/") + kConfirmed + ".yml"), "guard").value();
  LeaveOut(*guard.place);
  LeaveOut(baseline.stories[1].loops.at(0));
  analysis_.findings = {};
  for (const char* id : {kConfirmed, kPlausible}) {
    const Finding finding = About(JudgeWith({.baseline = baseline}), id);
    EXPECT_EQ(finding.status, Status::kNotChecked) << id;
    EXPECT_TRUE(finding.note.contains("a site that is gone")) << finding.note;
  }
  const auto trigger = TriggerIn(guard, analysis_.catalogue);
  ASSERT_FALSE(trigger);
  EXPECT_TRUE(trigger.error().message.contains("left out: it is no error")) << trigger.error().message;
}

TEST_F(MatchingTest, TheGuardFindsItsTrigger) {
  const auto guard = GuardFromText(Stored(std::string("csnake-guards/") + kConfirmed + ".yml"), "guard");
  ASSERT_TRUE(guard) << guard.error().message;
  EXPECT_EQ(guard->id, kConfirmed);
  EXPECT_EQ(guard->setup.name, "customers");
  EXPECT_EQ(guard->health, 300);
  const auto trigger = TriggerIn(*guard, analysis_.catalogue);
  ASSERT_TRUE(trigger) << trigger.error().message;
  EXPECT_EQ(trigger->length_ns, 461'000'000);
  EXPECT_EQ(trigger->fault, analysis_.findings.confirmations.at(0).trigger.fault);
}

}  // namespace
}  // namespace csnake::gate

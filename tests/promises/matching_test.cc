// The gate matches the baseline, triage and guard of 0ff5bf8 with the findings of its campaign. `csnake gate` cannot
// show this, because the programs of that campaign are not here.
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>

#include "campaign/analysis.h"
#include "config/config.h"
#include "gate/guard.h"
#include "gate/verdict.h"
#include "tests/support/scratch.h"

namespace csnake::gate {
namespace {

constexpr const char* kConfirmed = "c-a80f0daa87b9";
constexpr const char* kPlausible = "c-d185ade5ee0e";

std::string Stored(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(CSNAKE_STORED "/" + name).rdbuf();
  return text.str();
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
    return Judge(known, StoriesOf(analysis_.catalogue, analysis_.findings), {.code = PlacesOf(analysis_.catalogue)},
                 {.fail_on = {"new-confirmed", "new-plausible"}, .today = today});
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

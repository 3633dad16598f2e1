#include "campaign/closings.h"

#include <gtest/gtest.h>

namespace csnake::campaign {
namespace {

using model::Outcome;

constexpr int64_t kOneSecond = 1'000'000'000;
const Closing kLoading{"c-1", {"sync", model::SiteId{7}, 1000}, 60};

model::Trial MadeFrom(const model::TrialPlan& plan, Outcome outcome) {
  return {.setup = plan.setup, .trigger = plan.trigger, .outcome = outcome};
}

TEST(HeldTest, SetupNamesTheTestAndIsNoSoakOfTheSameName) {
  EXPECT_EQ(model::HeldTestOf(model::SetupOf(kLoading.held)), kLoading.held);
  EXPECT_FALSE(model::IsHeldTest({std::string(model::kHeldTest), {{"test", "sync"}}}));
}

TEST(FirstPlansOf, RaisesTheDoseOnceAfterARecovery) {
  const auto first = FirstPlansOf(kLoading, {});
  ASSERT_EQ(first.size(), 2U);
  EXPECT_TRUE(first[0].setup.condition.IsNone());
  EXPECT_EQ(first[1].setup.condition.cost_ns * 1000, 90 * kOneSecond);
  std::vector trials = {MadeFrom(first[0], Outcome::kRecovered), MadeFrom(first[1], Outcome::kRecovered)};
  const auto second = FirstPlansOf(kLoading, trials);
  ASSERT_EQ(second.size(), 1U);
  EXPECT_EQ(second[0].setup.condition.recovery_ns, 300 * kOneSecond);
  trials.push_back(MadeFrom(second[0], Outcome::kRecovered));
  EXPECT_TRUE(FirstPlansOf(kLoading, trials).empty());
}

TEST(FirstPlansOf, LeavesAnOutageToTheSearch) {
  const auto first = FirstPlansOf(kLoading, {});
  const std::vector trials = {MadeFrom(first[0], Outcome::kRecovered), MadeFrom(first[1], Outcome::kStayed)};
  EXPECT_TRUE(FirstPlansOf(kLoading, trials).empty());
}

}  // namespace
}  // namespace csnake::campaign

#include "campaign/held/closings.h"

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
  EXPECT_EQ(model::SetupOf(kLoading.held).held, kLoading.held);
  EXPECT_FALSE(model::IsHeldTest({std::string(model::kHeldTest), {{"test", "sync"}}}));
}

TEST(HeldTest, SetupKeepsTheNetworkAndTheLoweredLimit) {
  model::HeldTest held = kLoading.held;
  held.has_own_network = true;
  held.limit = {{model::SiteId{UINT64_MAX}, model::Kind::kDetector, 1}, UINT64_MAX - 1, 1 << 28, 700'000};
  const model::SoakSetup setup = model::Under({.rate = 2}, model::SetupOf(held));
  EXPECT_EQ(model::AsConfigured(setup).held, held);
  EXPECT_EQ(model::LoweredLimitOf(setup), held.limit);
}

// Site 1 is a limit and site 2 a timeout. Each delay of 8 s has used up a hundredth of a check's headroom.
class Halves : public testing::Test {
 protected:
  Halves() {
    for (const auto& [id, checks] : {std::pair(1U, model::Checks::kLimit), std::pair(2U, model::Checks::kTime)}) {
      model::Site& site = catalogue_.sites[model::SiteId{id}];
      site.id = {id};
      site.kind = model::Kind::kDetector;
      site.role.checks = checks;
      site.role.reaction = model::Reaction::kGivesUp;
    }
  }

  static model::Edge Nearer(uint64_t loop, uint64_t check, double seconds = 800) {
    model::Edge edge;
    edge.cause = {{loop}, model::Kind::kDelay};
    edge.effect = {{check}, model::Kind::kDetector, 1};
    edge.workload = "sync";
    edge.tipping = {seconds, 1000, 990, 8, 77};
    return edge;
  }

  std::vector<Closing> Of(const std::vector<model::Edge>& edges) const {
    return ClosingsOfHalves(catalogue_, edges, [](const std::string& test, model::SiteId loop) {
      return Closing{.finding = "", .held = {test, loop, 100}};
    });
  }

  model::Catalogue catalogue_;
};

TEST_F(Halves, ALimitOutOfReachIsLoweredToHalfOfTheMeasuredDose) {
  const auto closings = Of({Nearer(7, 1)});
  ASSERT_EQ(closings.size(), 1U);
  EXPECT_EQ(closings[0].held.limit, (model::LoweredLimit{{{1}, model::Kind::kDetector, 1}, 77, 1000, 5}));
  EXPECT_EQ(closings[0].needed_s, 4);
}

TEST_F(Halves, TimeoutsAndNearLimitsStayAsTheyAre) {
  EXPECT_TRUE(Of({Nearer(7, 2)}).empty());
  const auto closings = Of({Nearer(7, 2, 60), Nearer(8, 1, 20)});
  ASSERT_EQ(closings.size(), 2U);
  for (const Closing& closing : closings) EXPECT_FALSE(closing.held.limit);
}

TEST_F(Halves, EachCheckHasATurnBeforeAnyHasASecond) {
  const auto closings = Of({Nearer(7, 1), Nearer(8, 1), Nearer(9, 2, 60)});
  ASSERT_EQ(closings.size(), 3U);
  EXPECT_EQ(closings[1].held.loop, model::SiteId{9});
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
  std::vector trials = {MadeFrom(first[0], Outcome::kRecovered), MadeFrom(first[1], Outcome::kStayed)};
  trials[1].persists = {{kLoading.held.loop, model::Kind::kDelay}};
  EXPECT_TRUE(FirstPlansOf(kLoading, trials).empty());
  trials[1].persists.clear();
  EXPECT_EQ(FirstPlansOf(kLoading, trials).size(), 1U) << "only the test's own errors went on";
}

TEST(FirstPlansOf, CutsASecondDoseThatCostsRealTime) {
  Closing loaded = kLoading;
  loaded.needed_s = 4;
  loaded.pace = 1;
  const auto first = FirstPlansOf(loaded, {});
  const std::vector trials = {MadeFrom(first[0], Outcome::kRecovered), MadeFrom(first[1], Outcome::kRecovered)};
  EXPECT_EQ(FirstPlansOf(loaded, trials).at(0).setup.condition.recovery_ns, 12 * kOneSecond);
  loaded.needed_s = 8;
  EXPECT_TRUE(FirstPlansOf(loaded, trials).empty());
}

}  // namespace
}  // namespace csnake::campaign

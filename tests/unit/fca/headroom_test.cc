// A delay that uses up the headroom of a timeout is an edge, although the timeout never fires.
#include <cmath>
#include <random>

#include "tests/unit/fca/edges_fixture.h"

namespace csnake::fca {
namespace {

class Headroom : public EdgesTest {
 protected:
  void SetUp() override {
    EdgesTest::SetUp();
    world.Declare("T", Kind::kDetector).role = {model::Checks::kTime, model::Reaction::kGivesUp};
  }

  void Baseline(const std::vector<double>& headrooms, const std::string& test = "w") {
    for (const double headroom : headrooms)
      world.Profile(test).Iterates("L", 100).Says("T", 20, 0).HasHeadroom("T", headroom);
  }
  // The delay is spread over all iterations of the loop, which has so many executions.
  void Delay(int64_t seconds, double headroom, uint64_t executions = 1, const std::string& test = "w") {
    const int64_t ns = seconds * 1'000'000'000;
    world.Inject(test, "L", 0, {.delay_ns = ns / 100, .total_ns = ns})
        .Fires(100)
        .Sleeps(ns)
        .Iterates("L", 100, {.entries = executions})
        .Says("T", 20, headroom == 0 ? 1 : 0)
        .HasHeadroom("T", headroom);
  }
};

TEST_F(Headroom, TheSlopePredictsTheTippingPoint) {
  Baseline({59, 59, 60, 59, 59});
  Delay(8, 51);
  Delay(24, 35);
  const EdgeReport report = Find();
  ASSERT_EQ(Story(report), "L -E(D)-> T=true in w\n");
  const model::Edge& edge = report.edges[0];
  EXPECT_NEAR(edge.tipping.seconds, 59, 1);
  EXPECT_EQ(edge.tipping.least_headroom, 35);
  EXPECT_EQ(edge.injected_runs, 2);
  EXPECT_EQ(edge.injected_mean, 0);
}

TEST_F(Headroom, TheDoseIsThatOfOneExecution) {
  Baseline({60, 60, 60, 60, 60});
  Delay(8, 58, 4);
  Delay(24, 54, 4);
  EXPECT_NEAR(Find().edges.at(0).tipping.seconds, 60, 1);
}

TEST_F(Headroom, AnEdgeThatFiredGetsTheTippingPoint) {
  Baseline({59, 59, 60, 59, 59});
  Delay(8, 51);
  Delay(24, 35);
  for (int run = 0; run < kRepeats; ++run) Delay(70, 0);
  const EdgeReport report = Find();
  ASSERT_EQ(Story(report), "L -E(D)-> T=true in w\n");
  EXPECT_EQ(report.edges[0].injected_mean, 1);
  EXPECT_NEAR(report.edges[0].tipping.seconds, 59, 1);
}

TEST_F(Headroom, OneDoseShowsNoProportion) {
  Baseline({59, 59, 60, 59, 59});
  for (int run = 0; run < kRepeats; ++run) Delay(24, 35);
  EXPECT_EQ(Story(), "");
}

TEST_F(Headroom, ALossThatLevelsOffIsNoEdge) {
  Baseline({59, 59, 60, 59, 59});
  for (int run = 0; run < kRepeats; ++run) Delay(8, 50), Delay(24, 49);
  EXPECT_EQ(Story(), "");
}

TEST_F(Headroom, ACheckThatFiresWithoutAFaultHasNone) {
  Baseline({59, 0, 60, 59, 59});
  Delay(8, 51);
  Delay(24, 35);
  EXPECT_EQ(Story(), "");
}

// A busy machine makes rare large losses, so the noise has a long tail.
TEST_F(Headroom, NoiseGivesHardlyAnyEdgeAndHidesNoTrueEdge) {
  constexpr int kTests = 1000, kTrue = 50;
  std::mt19937 dice(1);
  const auto noisy = [&](double headroom) { return headroom - std::lognormal_distribution(-2.0, 1.0)(dice); };
  for (int test = 0; test < kTests; ++test) {
    const std::string name = (test < kTrue ? "true" : "noise") + std::to_string(test);
    Baseline({noisy(60), noisy(60), noisy(60), noisy(60), noisy(60)}, name);
    for (const int64_t seconds : {8, 24})
      Delay(seconds, noisy(60 - static_cast<double>(test < kTrue ? seconds : 0)), 1, name);
  }
  const EdgeReport report = Find();
  const auto found =
      std::ranges::count_if(report.edges, [](const auto& one) { return one.workload.starts_with("true"); });
  EXPECT_GE(found, kTrue - 1);
  EXPECT_LE(static_cast<double>(std::ssize(report.edges) - found), std::ceil(report.fdr * static_cast<double>(found)));
}

}  // namespace
}  // namespace csnake::fca

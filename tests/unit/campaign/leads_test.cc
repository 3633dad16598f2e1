#include "campaign/tests/leads.h"

#include <gtest/gtest.h>

#include "campaign/tests/exclusions.h"

namespace csnake::campaign {
namespace {

using model::Experiment;
using model::Fault;

constexpr Fault kLate{{1}, model::Kind::kDetector, 1}, kOther{{2}, model::Kind::kThrow, 0};
constexpr Fault kServe{{3}, model::Kind::kDelay, 0}, kCopy{{4}, model::Kind::kDelay, 0};

model::Edge EdgeOf(const Fault& cause, const Fault& effect) {
  model::Edge edge;
  edge.cause = cause;
  edge.effect = effect;
  edge.workload = "b";
  return edge;
}

std::vector<Experiment> LeadsIn(const std::vector<Experiment>& left, const model::Outcomes& outcomes) {
  return Leads(left, outcomes, {kLate}, {kLate}, {{"a", 1}, {"b", 1}});
}

TEST(Leads, ATimeOutIsFirstForcedManyTimes) {
  const std::vector<Experiment> left = {{kServe, {}, "a"}, {kLate, {}, "a"}, {kLate, {.hits = 10}, "a"}};
  EXPECT_EQ(LeadsIn(left, {}), std::vector{left[2]});
}

TEST(Leads, ItsOwnWorkIsSlowedInTheSameTestUntilTheCycleCloses) {
  const std::vector<Experiment> left = {{kServe, {}, "b"}, {kCopy, {}, "a"}, {kCopy, {}, "b"}};
  model::Outcomes outcomes;
  for (const model::Edge& edge : {EdgeOf(kLate, kServe), EdgeOf(kOther, kServe), EdgeOf(kLate, kCopy)})
    outcomes.Add(edge);
  EXPECT_EQ(LeadsIn(left, outcomes), (std::vector{left[2], left[0]}));
  outcomes.Add(EdgeOf(kCopy, kLate));
  EXPECT_EQ(LeadsIn(left, outcomes), std::vector{left[0]});
}

TEST(Leads, WhereAStallHasNotFiredTheTimeOutAnotherTestFollows) {
  constexpr model::Dose kSlow{.delay_ns = 1, .total_ns = 4}, kStall{.delay_ns = 9, .total_ns = 9};
  const std::vector<Experiment> left = {{kCopy, kSlow, "b"}, {kCopy, kSlow, "a"}, {kCopy, kStall, "a"}};
  model::Outcomes outcomes;
  outcomes.Add(EdgeOf(kLate, kCopy));
  outcomes.AddTried({kLate, {}, "a"});
  EXPECT_EQ(LeadsIn(left, outcomes), std::vector{left[0]});
  outcomes.AddTried({kCopy, kStall, "b"});
  EXPECT_EQ(LeadsIn(left, outcomes), std::vector{left[2]});
}

TEST(Exclusions, ExcludedCodeIsNoEffectAndHoldsNothingUp) {
  model::Catalogue catalogue;
  catalogue.sites[kCopy.site].file = "log/format.cc";
  std::vector<model::Edge> edges = {EdgeOf(kLate, kCopy), EdgeOf(kCopy, kLate), EdgeOf(kLate, kServe),
                                    EdgeOf(kServe, kServe)};
  edges.back().grown = kCopy.site;
  DropExcluded(catalogue, {{"", "log/**", "it only prints"}}, edges);
  EXPECT_EQ(edges, std::vector{EdgeOf(kLate, kServe)});
}

}  // namespace
}  // namespace csnake::campaign

#include "fca/mediators.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace csnake::fca {
namespace {

using model::Edge;
using model::EdgeType;
using model::Fault;
using model::Kind;

const Fault kSlow{model::SiteId{1}, Kind::kDelay, 0};
const Fault kTimeout{model::SiteId{2}, Kind::kThrow, 0};
const Fault kDoubt{model::SiteId{3}, Kind::kThrow, 0};
const Fault kOther{model::SiteId{4}, Kind::kThrow, 0};
const Fault kExpired{model::SiteId{6}, Kind::kDetector, 1};
const Fault kWork{model::SiteId{5}, Kind::kDelay, 0};

Edge EdgeBetween(const Fault& cause, const Fault& effect, const std::string& workload) {
  Edge edge;
  edge.cause = cause;
  edge.effect = effect;
  edge.workload = workload;
  edge.injected_runs = edge.injected_with = 3;
  edge.plain_runs = 5;
  edge.type = EdgeType::kErrorByError;
  edge.effect_states = {{{model::FunctionId{effect.site.value}, {}}, {}, true}};
  return edge;
}

// The first edge is slow -> doubt, over a time-out, in the test "audit"; the last one says that time-outs raise doubts.
std::vector<Edge> Campaign() {
  return {EdgeBetween(kSlow, kDoubt, "audit"), EdgeBetween(kSlow, kTimeout, "audit"),
          EdgeBetween(kTimeout, kDoubt, "read")};
}

// Of the first edge. `open`: inconclusive ones. Time-outs came `timeout_ns` after the begin, doubts after 20.
std::vector<model::Mediator> FirstMediators(const std::vector<Edge>& edges, const std::vector<Edge>& open = {},
                                            int64_t timeout_ns = 10) {
  const std::map<Fault, int64_t> first_ns = {
      {kDoubt, 20}, {kTimeout, timeout_ns}, {kOther, 5}, {kWork, 0}, {kExpired, 5}};
  model::Catalogue catalogue;
  catalogue.sites[kExpired.site].kind = Kind::kDetector;
  catalogue.sites[kExpired.site].role = {model::Checks::kTime, model::Reaction::kGivesUp};
  std::vector<Effect> all;
  for (const Edge& edge : edges) all.push_back({edge, true, first_ns.at(edge.effect)});
  for (const Edge& edge : open) all.push_back({edge, false, first_ns.at(edge.effect)});
  Caused caused;
  caused.Add(all);
  caused.Sort();
  const auto key = [](const Edge& edge) { return std::tuple(edge.cause, edge.dose, edge.effect); };
  std::erase_if(all, [&](const Effect& effect) { return effect.edge.workload != edges.front().workload; });
  std::ranges::sort(all, {}, [&](const Effect& effect) { return key(effect.edge); });
  AddMediators(all, caused, catalogue);
  return std::ranges::find(all, key(edges.front()), [&](const Effect& effect) { return key(effect.edge); })
      ->edge.mediators;
}

TEST(Mediators, AnErrorThatAlwaysCameFirstAndCausesTheEffect) {
  EXPECT_EQ(FirstMediators(Campaign()), (std::vector<model::Mediator>{{kTimeout, Campaign()[1].effect_states}}));
}

TEST(Mediators, NotWhenItDoesNotCauseTheEffect) {
  auto edges = Campaign();
  edges.pop_back();
  EXPECT_TRUE(FirstMediators(edges).empty());
}

TEST(Mediators, ATimeOutWithinALoopThatFeedsItselfNeedNotDoHarmAlone) {
  EXPECT_EQ(FirstMediators({EdgeBetween(kWork, kWork, "load"), EdgeBetween(kWork, kExpired, "load")}).size(), 1U);
  EXPECT_TRUE(FirstMediators({EdgeBetween(kWork, kWork, "load"), EdgeBetween(kWork, kOther, "load")}).empty());
  EXPECT_TRUE(FirstMediators({EdgeBetween(kSlow, kWork, "load"), EdgeBetween(kSlow, kExpired, "load")}).empty());
}

TEST(Mediators, NotWhenItCameLater) { EXPECT_TRUE(FirstMediators(Campaign(), {}, 30).empty()); }

TEST(Mediators, NotWhenSomeRunHadTheEffectWithoutIt) {
  auto edges = Campaign();
  edges[1].injected_with = 2;
  EXPECT_TRUE(FirstMediators(edges).empty());
}

TEST(Mediators, NotWhenTheTestShowsItAnyway) {
  auto edges = Campaign();
  edges[1].plain_mean = 23;  // Above that in each run with the fault, so that no run without counts.
  EXPECT_TRUE(FirstMediators(edges).empty());
}

TEST(Mediators, NotWhenTheTestShowsTheEffectAnyway) {
  auto edges = Campaign();
  edges[0].plain_mean = 0.2;
  EXPECT_TRUE(FirstMediators(edges).empty());
}

TEST(Mediators, NotWhenAnotherFaultHasTheEffectWithoutIt) {
  auto edges = Campaign();
  edges.push_back(EdgeBetween(kOther, kDoubt, "another test"));
  EXPECT_EQ(FirstMediators(edges).size(), 1U);
  edges.push_back(EdgeBetween(kTimeout, kDoubt, "audit"));
  EXPECT_EQ(FirstMediators(edges).size(), 1U) << "it is that fault";
  const std::vector<Edge> open = {EdgeBetween(kOther, kDoubt, "audit")};
  EXPECT_TRUE(FirstMediators(edges, open).empty());
  edges.push_back(EdgeBetween(kOther, kTimeout, "audit"));
  EXPECT_EQ(FirstMediators(edges, open).size(), 1U);
}

TEST(Mediators, AreInTheOrderInWhichTheyCame) {
  auto edges = Campaign();
  edges.push_back(EdgeBetween(kSlow, kOther, "audit"));
  edges.push_back(EdgeBetween(kOther, kDoubt, "read"));
  const auto mediators = FirstMediators(edges);
  ASSERT_EQ(mediators.size(), 2U);
  EXPECT_EQ(mediators[0].fault, kOther);
  EXPECT_EQ(mediators[1].fault, kTimeout);
}

TEST(Mediators, GrowthHasNoFirstTime) {
  std::vector<Edge> edges = {EdgeBetween(kSlow, kWork, "audit"), EdgeBetween(kSlow, kTimeout, "audit"),
                             EdgeBetween(kTimeout, kWork, "read")};
  edges[0].plain_mean = 5;
  EXPECT_EQ(FirstMediators(edges).size(), 1U);
}

}  // namespace
}  // namespace csnake::fca

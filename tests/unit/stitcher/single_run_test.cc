#include "stitcher/single_run.h"

#include <gtest/gtest.h>

#include "stitcher/join.h"
#include "tests/unit/stitcher/graph.h"

namespace csnake::stitcher {
namespace {

using test::Graph;

void Once(model::Edge& edge) { edge.injected_runs = edge.injected_with = 1; }

model::Findings Joined(Graph& graph) {
  model::Findings findings = graph.Find();
  JoinFindings(graph.program.catalogue, findings);
  return findings;
}

const model::Cycle& BestOf(const model::Findings& findings, size_t cluster) {
  return findings.cycles.at(findings.clusters.at(cluster).cycles.front());
}

TEST(SingleRun, MakesAFindingDoubtfulAndNamesItsTest) {
  Graph graph;
  graph.Add("delay a", "error b", "Steady");
  Once(graph.Add("error b", "delay a", "Retries"));
  const auto findings = Joined(graph);
  ASSERT_EQ(findings.clusters.size(), 1U);
  EXPECT_EQ(findings.ReportedClusters(), 0U);
  EXPECT_TRUE(model::IsDoubtful(BestOf(findings, 0)));
  EXPECT_EQ(BestOf(findings, 0).doubt, "an edge rests on a single run (of Retries); `csnake run` repeats it");
}

TEST(SingleRun, TheSecondRunMakesItPlausibleUnderTheSameId) {
  Graph graph;
  graph.Add("delay a", "error b");
  Once(graph.Add("error b", "delay a"));
  const std::string id = Joined(graph).clusters.at(0).id;
  graph.edges.back().injected_runs = graph.edges.back().injected_with = 2;
  const auto findings = Joined(graph);
  EXPECT_EQ(findings.ReportedClusters(), 1U);
  EXPECT_EQ(findings.clusters.at(0).id, id);
}

TEST(SingleRun, AnEdgeThatWasRepeatedIsChosenAlthoughItsQIsHigher) {
  Graph graph;
  graph.Add("delay a", "error b", "Slow");
  Once(graph.Add("error b", "delay a", "Lucky", 0.0001));
  graph.Add("error b", "delay a", "Repeated", 0.01);
  const auto findings = graph.Find();
  EXPECT_EQ(findings.ReportedClusters(), 1U);
  EXPECT_EQ(graph.Workloads(findings, 0), (std::vector<std::string>{"Repeated", "Slow"}));
}

TEST(SingleRun, ACheckThatFiredIsChosenBeforeAnExtrapolation) {
  Graph graph;
  model::Edge& extrapolated = graph.Add("delay a", "error b", "Headroom", 1e-60);
  extrapolated.injected_mean = 0;
  extrapolated.tipping.seconds = 3600;
  graph.Add("delay a", "error b", "Fired", 0.01);
  graph.Add("error b", "delay a", "Retry");
  EXPECT_EQ(graph.Workloads(graph.Find(), 0), (std::vector<std::string>{"Fired", "Retry"}));
}

TEST(SingleRun, ReportedFindingsComeFirstAndTellTheirOwnStory) {
  Graph graph;
  Once(graph.Add("delay a", "error x"));
  graph.Add("error x", "delay a");
  Once(graph.Add("delay b", "error y"));
  graph.Add("error y", "delay b");
  graph.Add("delay c", "error y");
  graph.Add("error y", "error z");
  graph.Add("error z", "delay c");
  const auto findings = Joined(graph);
  ASSERT_EQ(findings.clusters.size(), 2U) << "the loops that error y brings back are one finding";
  EXPECT_EQ(findings.ReportedClusters(), 1U);
  EXPECT_EQ(DoubtAbout(findings.edges, BestOf(findings, 0)), Doubt::kNone);
  EXPECT_EQ(DoubtAbout(findings.edges, BestOf(findings, 1)), Doubt::kSingleRun);
}

TEST(SingleRun, AStructuralEdgeRestsOnNoRun) {
  Graph graph;
  model::Edge& edge = graph.AddStructural(model::EdgeType::kEnclosing, "delay a", "delay b");
  Once(edge);
  EXPECT_FALSE(RestsOnOneRun(edge));
}

}  // namespace
}  // namespace csnake::stitcher

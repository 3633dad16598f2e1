#include "stitcher/no_check.h"

#include <gtest/gtest.h>

#include <string>

#include "stitcher/single_run.h"
#include "tests/unit/stitcher/graph.h"

namespace csnake::stitcher {
namespace {

using model::Checks;
using test::Graph;

// Call this before the first edge that names the detector.
model::Fault AddDetector(Graph& graph, const std::string& name, Checks checks) {
  model::Site& site = graph.program.catalogue.sites.at(graph.Fault(name).site);
  site.kind = graph.faults.at(name).kind = model::Kind::kDetector;
  site.role = {checks, model::Reaction::kGivesUp};
  return graph.faults.at(name);
}

Doubt DoubtAboutBest(Graph& graph) {
  const model::Findings findings = graph.Find();
  return DoubtAbout(findings.edges, findings.cycles.at(findings.clusters.at(0).cycles.front()));
}

Doubt DoubtAboutCycleThrough(Checks checks) {
  Graph graph;
  AddDetector(graph, "check", checks);
  graph.Add("delay a", "check");
  graph.Add("check", "delay a");
  return DoubtAboutBest(graph);
}

TEST(NoCheck, OnlyAClockOrABoundNoticesSlowness) {
  for (const Checks checks : {Checks::kNone, Checks::kState, Checks::kResult})
    EXPECT_EQ(DoubtAboutCycleThrough(checks), Doubt::kNoCheck) << static_cast<int>(checks);
  for (const Checks checks : {Checks::kCount, Checks::kLimit, Checks::kSize, Checks::kTime, Checks::kWait})
    EXPECT_EQ(DoubtAboutCycleThrough(checks), Doubt::kNone) << static_cast<int>(checks);
}

TEST(NoCheck, ATimeoutOnTheWayExplainsTheError) {
  Graph graph;
  AddDetector(graph, "failed", Checks::kResult);
  const model::Fault timeout = AddDetector(graph, "timeout", Checks::kTime);
  graph.Add("failed", "delay a");
  graph.Add("delay a", "failed");
  EXPECT_EQ(DoubtAboutBest(graph), Doubt::kNoCheck);
  graph.edges.back().mediators.push_back({.fault = timeout, .states = {}});
  EXPECT_EQ(DoubtAboutBest(graph), Doubt::kNone);
}

TEST(NoCheck, AnErrorThatAnotherErrorCausesNeedsNoCheck) {
  Graph graph;
  AddDetector(graph, "timeout", Checks::kTime);
  AddDetector(graph, "closed", Checks::kState);
  graph.Add("delay a", "timeout");
  graph.Add("timeout", "closed");
  graph.Add("closed", "delay a");
  EXPECT_EQ(DoubtAboutBest(graph), Doubt::kNone);
}

}  // namespace
}  // namespace csnake::stitcher

// Graphs with more loops than the steps of a small campaign would serve.
#include <gtest/gtest.h>

#include <random>
#include <set>

#include "stitcher/join.h"
#include "tests/support/seed.h"
#include "tests/unit/model/random_values.h"
#include "tests/unit/stitcher/graph.h"

namespace csnake::stitcher {
namespace {

using test::Graph;

constexpr size_t kLoops = 1'000, kErrors = 300;

// Each loop leads into one tangle of errors and is fed from it, with ever more ways at each length.
Graph Tangle(unsigned seed) {
  std::mt19937 random(seed);
  const auto error = [](size_t number) { return "error " + std::to_string(number % kErrors); };
  Graph graph;
  for (size_t i = 0; i < kErrors; ++i)
    for (const size_t next :
         {2 * i, 2 * i + 1, 3 * i + 1, 3 * i + 2, 3 * i, 6 * i + 5, 6 * i + 4, 6 * i + 3, 6 * i + 2, 6 * i + 1, 6 * i})
      graph.Add(error(i), error(next)).goes_on = false;  // Four of these steps lead from any error to any other.
  for (size_t i = 0; i < kLoops; ++i) {
    graph.Add("delay " + std::to_string(i), error(random()));
    graph.Add(error(random()), "delay " + std::to_string(i));
  }
  return graph;
}

TEST(LargeGraph, EveryLoopIsFoundWhenTheStepsDoNotSufficeForAllWays) {
  const unsigned seed = support::Seed();
  SCOPED_TRACE("seed " + std::to_string(seed));
  Graph graph = Tangle(seed);
  model::Findings findings = graph.Find({.steps_max = 1'000});
  EXPECT_EQ(findings.ReportedClusters(), kLoops);
  EXPECT_TRUE(findings.complete) << "only further ways are missing";
  JoinFindings(graph.program.catalogue, findings);
  std::set<model::Fault> loops;
  for (const model::Cluster& cluster : findings.clusters) loops.insert(cluster.loops.begin(), cluster.loops.end());
  EXPECT_EQ(loops.size(), kLoops);
}

TEST(LargeGraph, ALoopWithoutAPlausibleCycleThatRunsOutOfStepsIsSaid) {
  Graph graph = Tangle(1);
  graph.Add("delay rare", "error 0").injected_with = 1;
  graph.Add("error 1", "delay rare");
  EXPECT_FALSE(graph.Find({.steps_max = 1'000}).complete);
}

}  // namespace
}  // namespace csnake::stitcher

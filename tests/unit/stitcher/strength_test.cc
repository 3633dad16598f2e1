#include <gtest/gtest.h>

#include "tests/unit/stitcher/graph.h"

namespace csnake::stitcher {
namespace {

using model::Verdict;

// The error gives `grown` so many seconds of work.
test::Graph Storm(const std::string& grown, double seconds) {
  test::Graph graph;
  graph.Add("delay serve", "error late").gain = {1, 1, 1};
  graph.Add("error late", grown).gain = {seconds, seconds, seconds};
  if (grown != "delay serve") graph.AddStructural(model::EdgeType::kEnclosing, grown, "delay serve").gain = {1, 1, 1};
  return graph;
}

Verdict VerdictOn(test::Graph graph) { return graph.Find().cycles.at(0).verdict; }

TEST(Strength, AFailureThatRepeatsTheSlowWorkCountsAtAnyCost) {
  EXPECT_EQ(VerdictOn(Storm("delay serve", 1e-6)), Verdict::kPlausible);
}

TEST(Strength, WorkThatOnlyHoldsTheLoopUpCountsByItsCost) {
  EXPECT_EQ(VerdictOn(Storm("delay count peers", 1e-6)), Verdict::kDamped);
  EXPECT_EQ(VerdictOn(Storm("delay copy", 0.1)), Verdict::kPlausible);
}

}  // namespace
}  // namespace csnake::stitcher

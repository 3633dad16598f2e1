#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "stitcher/join.h"
#include "tests/unit/stitcher/graph.h"

namespace csnake::stitcher {
namespace {

using Strings = std::vector<std::string>;

struct Storms : test::Graph {
  // A loop that an error of its own brings back. Returns the edge from the loop to the error.
  model::Edge& Storm(const std::string& name, double gain) {
    Add("error " + name, "delay " + name).gain = {gain, gain, gain};
    model::Edge& slow = Add("delay " + name, "error " + name);
    slow.gain = {1, 1, 1};
    return slow;
  }

  // The loop of each finding, with a question mark if it is doubtful.
  Strings Listed() {
    model::Findings findings = Find();
    JoinFindings(program.catalogue, findings);
    Strings names;
    for (const model::Cluster& cluster : findings.clusters) {
      const model::Cycle& best = findings.cycles[cluster.cycles.front()];
      EXPECT_EQ(model::IsReported(best), names.size() < findings.ReportedClusters());
      names.push_back(NameOf(findings.edges[best.edges.front()].cause).substr(6) +
                      (model::IsDoubtful(best) ? "?" : ""));
    }
    return names;
  }
};

TEST(Rank, ACycleThatReturnsAllItsWorkComesBeforeAClearerOneWithATippingPoint) {
  Storms graph;
  graph.Storm("throttled", 0.03).tipping.seconds = 0.1;
  graph.Add("delay storm", "error late").gain = {1, 1, 1};
  graph.Add("error late", "error closed").gain = {1, 1, 1};
  graph.Add("error closed", "delay storm").gain = {1.2, 1.2, 1.2};
  EXPECT_EQ(graph.Listed(), (Strings{"storm", "throttled"}));
}

TEST(Rank, BelowThatTheTippingPointDecidesAndThenTheGain) {
  Storms graph;
  graph.Storm("a", 0.001);
  graph.Storm("b", 0.5);
  graph.Storm("c", 0.03);
  graph.Storm("d", 0.01).tipping.seconds = 60;
  graph.Storm("e", 0.0001).tipping.seconds = 2;
  EXPECT_EQ(graph.Listed(), (Strings{"e", "d", "b", "c", "a"}));
}

// The search ranks the doubtful cycle first, because it has the lowest q and no doubtful link.
TEST(Rank, DoubtfulFindingsFollowAllPlausibleOnes) {
  Storms graph;
  const model::SiteId flag = graph.Fault("error unchecked").site;
  graph.program.catalogue.sites.at(flag).kind = graph.faults.at("error unchecked").kind = model::Kind::kDetector;
  graph.Storm("unchecked", 2).q = 0.0001;
  graph.Storm("sure", 0.1);
  EXPECT_EQ(graph.Listed(), (Strings{"sure", "unchecked?"}));
}

TEST(Rank, ACycleThatReturnsNextToNothingIsDoubtfulUnlessItHasATippingPoint) {
  Storms graph;
  graph.Storm("slight", 4e-6);
  graph.Storm("small", 2e-5);
  graph.Storm("measured", 4e-6).tipping.seconds = 60;
  EXPECT_EQ(graph.Listed(), (Strings{"measured", "small", "slight?"}));
}

TEST(Rank, AnUntestedPredicateMakesNoPlausibleFindingAndHidesNoTestedWay) {
  Storms graph;
  graph.Add("delay a", "error asked here");
  graph.AddStructural(model::EdgeType::kSamePredicate, "error asked here", "error asked there", "");
  graph.Add("error asked there", "delay a");
  EXPECT_EQ(graph.Listed(), Strings{"a?"});
  EXPECT_TRUE(graph.Find().cycles.at(0).doubt.contains("predicate"));
  graph.Add("error asked here", "delay b");
  graph.Add("delay b", "error late");
  graph.Add("error late", "delay a");
  EXPECT_FALSE(graph.Listed().at(0).ends_with('?'));
}

}  // namespace
}  // namespace csnake::stitcher

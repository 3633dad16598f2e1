#include "campaign/tests/refusals.h"

#include "tests/unit/stitcher/graph.h"

namespace csnake::campaign {
namespace {

TEST(RefusalsTest, TellsWhichTestsHaveConditionsThatContradictEachOther) {
  test::Graph graph;
  graph.conditions = {R"((>= I"replicas" 3))"};
  graph.Add("delay a", "error b", "Wide").effect_states = graph.Saw("error b", {{0, true}});
  graph.Add("error b", "delay a", "Wide").cause_states = graph.Saw("error b", {{0, true}});
  graph.Add("error b", "delay a", "Narrow").cause_states = graph.Saw("error b", {{0, false}});
  const model::Findings findings = graph.Find();
  ASSERT_EQ(findings.cycles.size(), 1U);
  solver::Compatibility compatible(graph.program.catalogue, {.unstable = {}});
  const auto refused = RefusedLinks(findings, findings.cycles[0], compatible);
  ASSERT_EQ(refused.size(), 1U);
  EXPECT_EQ(findings.edges[refused[0].into].workload, "Wide");
  EXPECT_EQ(findings.edges[refused[0].out].workload, "Narrow");
  EXPECT_EQ(refused[0].because, (std::vector<std::string>{"replicas < 3", "replicas >= 3"}));
}

}  // namespace
}  // namespace csnake::campaign

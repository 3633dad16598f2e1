#include "campaign/tests/explorer.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

namespace csnake::campaign {
namespace {

using model::Experiment;
using model::Fault;

Fault FaultNamed(uint64_t id, model::Kind kind = model::Kind::kThrow) { return {model::SiteId{id}, kind, 0}; }

// Each of `faults` faults in each of `workloads` workloads.
ExperimentPlan Possible(uint64_t faults, int workloads) {
  ExperimentPlan plan{.experiments = {}, .faults = faults};
  for (int w = 0; w < workloads; ++w)
    for (uint64_t f = 1; f <= faults; ++f) plan.experiments.push_back({FaultNamed(f), {}, "w" + std::to_string(w)});
  return plan;
}

std::vector<Experiment> ExperimentsOf(const std::vector<runner::Wanted>& wanted) {
  std::vector<Experiment> experiments;
  for (const runner::Wanted& one : wanted) experiments.push_back(one.experiment);
  return experiments;
}

Known Open(std::set<Fault> faults) { return {.open = std::move(faults)}; }

void Show(Known& known, const Experiment& experiment, const Fault& effect) {
  model::Edge edge;
  edge.cause = experiment.fault;
  edge.effect = effect;
  edge.workload = experiment.workload;
  edge.dose = experiment.dose;
  known.outcomes.Add(edge);
}

TEST(Explorer, EveryFaultOnceAndEveryWorkloadEquallyOften) {
  Explorer explorer(Possible(12, 3), 1);
  std::set<Fault> faults;
  std::map<std::string, int> in_workload;
  for (int round = 0; round < 3; ++round)
    for (const runner::Wanted& one : explorer.Next({}, 4)) {
      EXPECT_EQ(one.runs, 1);
      EXPECT_FALSE(one.why.empty());
      EXPECT_TRUE(faults.insert(one.experiment.fault).second);
      ++in_workload[one.experiment.workload];
    }
  EXPECT_EQ(faults.size(), 12U);
  EXPECT_EQ(in_workload, (std::map<std::string, int>{{"w0", 4}, {"w1", 4}, {"w2", 4}}));
}

TEST(Explorer, FirstWhatOthersHaveCausedThenDelays) {
  ExperimentPlan plan = Possible(9, 2);
  for (const char* workload : {"w0", "w1"})
    plan.experiments.push_back({FaultNamed(50, model::Kind::kDelay), {}, workload});
  Known known;
  Show(known, {FaultNamed(99), {}, "w0"}, FaultNamed(7));
  Explorer explorer(plan, 1);
  const auto first = ExperimentsOf(explorer.Next(known, 2));
  ASSERT_EQ(first.size(), 2U);
  EXPECT_EQ(first[0].fault, FaultNamed(7));
  EXPECT_EQ(first[1].fault, FaultNamed(50, model::Kind::kDelay));
}

TEST(Explorer, SuspectsComeBeforeAllOthersAndInShortTestsFirst) {
  ExperimentPlan plan = Possible(9, 2);
  plan.length_ns = {{"w0", 20}, {"w1", 10}};
  plan.suspects = {FaultNamed(4).site};
  const auto first = ExperimentsOf(Explorer(plan, 1).Next({}, 3));
  ASSERT_EQ(first.size(), 3U);
  EXPECT_EQ(first[0], (Experiment{FaultNamed(4), {}, "w1"}));
  EXPECT_EQ(first[1], (Experiment{FaultNamed(4), {}, "w0"}));
  EXPECT_NE(first[2].fault, FaultNamed(4));
}

TEST(Explorer, ThenWhatIsLikelyToHaveNewEffects) {
  Explorer explorer(Possible(9, 3), 1);
  Known known;
  // Whatever is injected in "w2" shows fault 99.
  for (const runner::Wanted& one : explorer.Next({}, 9))
    if (one.experiment.workload == "w2") Show(known, one.experiment, FaultNamed(99));
  ASSERT_EQ(known.outcomes.rows().size(), 3U);
  const auto second = ExperimentsOf(explorer.Next(known, 1));
  ASSERT_EQ(second.size(), 1U);
  EXPECT_EQ(second[0].workload, "w2");
  const auto showed_it = [&](const auto& shown) { return shown.first.fault == second[0].fault; };
  EXPECT_TRUE(std::ranges::none_of(known.outcomes.rows(), showed_it)) << "it is no new effect of these";
}

TEST(Explorer, FaultsThatNothingHasCausedComeLast) {
  Explorer explorer(Possible(9, 16), 1);
  explorer.Next({}, 9);
  const auto second = explorer.Next(Open({FaultNamed(3), FaultNamed(7)}), 2);
  ASSERT_EQ(second.size(), 2U);  // Each at most once in a round.
  for (const runner::Wanted& one : second)
    EXPECT_TRUE(one.experiment.fault == FaultNamed(3) || one.experiment.fault == FaultNamed(7));
  EXPECT_EQ(explorer.Next(Open({FaultNamed(4)}), 2).at(0).experiment.fault, FaultNamed(4))
      << "what is known may change";
}

TEST(Explorer, AFaultThatHadLessThanWasExpectedIsTriedLess) {
  Explorer explorer(Possible(2, 40), 1);
  Known known = Open({FaultNamed(1), FaultNamed(2)});
  std::map<Fault, size_t> tried;
  for (int round = 0; round < 22; ++round)
    // The first fault has another effect each time, the second none.
    for (const runner::Wanted& one : explorer.Next(known, 1))
      if (++tried[one.experiment.fault]; one.experiment.fault == FaultNamed(1))
        Show(known, one.experiment, FaultNamed(100 + tried[FaultNamed(1)]));
  EXPECT_GT(tried[FaultNamed(1)], 2 * tried[FaultNamed(2)]);
  EXPECT_GT(tried[FaultNamed(2)], 1U);
}

TEST(Explorer, ASlowTestMustPromiseMore) {
  ExperimentPlan plan = Possible(20, 4);
  plan.length_ns = {{"w0", 1'000}, {"w1", 1'000}, {"w2", 1'000}, {"w3", 60'000}};
  Explorer explorer(plan, 1);
  const auto next = ExperimentsOf(explorer.Next({}, 20));
  EXPECT_LE(std::ranges::count(next, "w3", &Experiment::workload), 1);
  size_t later = 0;
  while (explorer.left() > 0) later += explorer.Next({}, 20).size();
  EXPECT_EQ(next.size() + later, 80U) << "but all come in the end";
}

TEST(Explorer, NoExperimentTwiceAndNoneMissed) {
  for (const auto order : {Explorer::Order::kPromise, Explorer::Order::kRandom}) {
    const ExperimentPlan plan = Possible(7, 5);
    Explorer explorer(plan, 3, order);
    explorer.Has(plan.experiments[11]);
    std::vector<Experiment> all = {plan.experiments[11]};
    while (explorer.left() > 0)
      std::ranges::move(ExperimentsOf(explorer.Next(Open({FaultNamed(3), FaultNamed(5)}), 6)), std::back_inserter(all));
    std::ranges::sort(all);
    auto expected = plan.experiments;
    std::ranges::sort(expected);
    EXPECT_EQ(all, expected);
    EXPECT_TRUE(explorer.Next({}, 10).empty());
  }
}

TEST(Explorer, SameSeedSameAnswerOthersDiffer) {
  for (const auto order : {Explorer::Order::kPromise, Explorer::Order::kRandom}) {
    const auto next = [order](uint64_t seed) {
      return ExperimentsOf(Explorer(Possible(10, 10), seed, order).Next({}, 30));
    };
    EXPECT_EQ(next(1), next(1));
    EXPECT_NE(next(1), next(2));
  }
}

}  // namespace
}  // namespace csnake::campaign

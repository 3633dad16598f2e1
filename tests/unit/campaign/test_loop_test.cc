// The loop over a simulated system: what a budget finds, and on how many runs that rests.
#include "campaign/tests/test_loop.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "tests/unit/fca/memory_reader.h"

namespace csnake::campaign {
namespace {

using model::Experiment;

constexpr int kTests = 10, kLoops = 20, kErrors = 20;

std::string Test(int i) { return "t" + std::to_string(i); }
std::string Loop(int i) { return "loop" + std::to_string(i); }
std::string Error(int i) { return "error" + std::to_string(i); }

// Ten tests of 20 loops and 20 errors. Loop 3, when it is slow, lets error 5 occur in tests with short
// time-outs (0 to 4); error 5 makes loop 3 do more in tests that retry (5 to 9). No test shows both. Every
// slow loop makes error 0 occur in test 2.
class SimulatedTests final : public TestExecutor {
 public:
  explicit SimulatedTests(int64_t budget) : budget_(budget) {
    for (int i = 0; i < kLoops; ++i) world_.Declare(Loop(i), model::Kind::kDelay);
    for (int i = 0; i < kErrors; ++i) world_.Declare(Error(i), model::Kind::kThrow);
    for (int test = 0; test < kTests; ++test) {
      for (int run = 0; run < 5; ++run) Tell(world_.Profile(Test(test)), 10, -1);
      for (int i = 0; i < kLoops; ++i)
        Add({world_.FaultOf(Loop(i)), {.delay_ns = 20'000'000, .total_ns = 300'000'000}, Test(test)}, Loop(i));
      for (int i = 0; i < kErrors; ++i) Add({world_.FaultOf(Error(i)), {}, Test(test)}, Error(i));
    }
    reader_ = world_.Reader();
  }

  model::Result<bool> Execute(const Step& step) override {
    for (const runner::Wanted& wanted : step.wanted)
      for (int& runs = runs_[wanted.experiment];
           runs < wanted.runs && (runs == 0 || wanted.always || ShowsMore(wanted.experiment)); ++runs) {
        Run(wanted.experiment);
        ++spent_;
      }
    reader_ = world_.Reader();
    return true;
  }
  const store::Reader& runs() const override { return reader_; }
  Means means() const override { return {spent_, budget_ - spent_}; }

  const ExperimentPlan& plan() const { return plan_; }
  const std::map<Experiment, int>& made() const { return runs_; }
  model::Fault FaultOf(const std::string& site) const { return world_.FaultOf(site); }

 private:
  void Add(const Experiment& experiment, const std::string& site) {
    plan_.experiments.push_back(experiment);
    names_[experiment.fault] = site;
  }
  bool IsIn(const Experiment& experiment, int from, int to) const {
    for (int test = from; test <= to; ++test)
      if (experiment.workload == Test(test)) return true;
    return false;
  }
  bool ShowsMore(const Experiment& e) const {
    const std::string& site = names_.at(e.fault);
    return (site == Loop(3) && IsIn(e, 0, 4)) || (site == Error(5) && IsIn(e, 5, 9)) ||
           (e.fault.kind == model::Kind::kDelay && IsIn(e, 2, 2));
  }
  static void Tell(fca::RunTeller& run, uint64_t iterations, int error) {
    for (int i = 0; i < kLoops; ++i) run.Iterates(Loop(i), i == 3 ? iterations : 10);
    for (int i = 0; i < kErrors; ++i) run.Reaches(Error(i));
    if (error >= 0) run.Fails(Error(error));
  }
  void Run(const Experiment& e) {
    const std::string& site = names_.at(e.fault);
    fca::RunTeller& run = world_.Inject(e.workload, site, 0, e.dose);
    if (site == Loop(3) && IsIn(e, 0, 4))
      Tell(run, 10, 5);
    else if (site == Error(5) && IsIn(e, 5, 9))
      Tell(run, 40, -1);
    else
      Tell(run, 10, e.fault.kind == model::Kind::kDelay && IsIn(e, 2, 2) ? 0 : -1);
  }

  fca::World world_;
  fca::MemoryReader reader_;
  ExperimentPlan plan_;
  std::map<model::Fault, std::string> names_;
  std::map<Experiment, int> runs_;
  const int64_t budget_;
  int64_t spent_ = 0;
};

config::Config Simple() {
  config::Config config;
  config.compat = "none";  // The simulation has no branches.
  return config;
}

struct Told {
  std::vector<std::set<model::Fault>> findings = {};
  int64_t first_at = 0;  // Runs until the first.
};

Told Spend(SimulatedTests& tests, uint64_t seed, const std::map<Experiment, int>& before = {}) {
  const config::Config config = Simple();
  TestStrategy strategy(tests.plan(), config, seed);
  for (const auto& [experiment, runs] : before) strategy.Has(experiment, runs);
  Told told;
  const auto done =
      RunLoop(strategy, tests, config, [&](const model::Findings& findings, const model::Cluster& cluster) {
        EXPECT_TRUE(strategy.IsFirm(findings, cluster));
        if (told.findings.empty()) told.first_at = tests.means().spent;
        const auto faults = model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]);
        told.findings.emplace_back(faults.begin(), faults.end());
        for (const Experiment& experiment : ExperimentsOf(findings, findings.cycles[cluster.cycles.front()]))
          EXPECT_GE(tests.made().at(experiment), config.repeat_min) << "no finding rests on one run";
      });
  EXPECT_TRUE(done.has_value() && *done) << (done ? "" : done.error().message);
  return told;
}

TEST(TestLoop, AFractionOfTheRunsFindsWhatNoTestShowsAlone) {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    SimulatedTests tests(200);
    const Told told = Spend(tests, seed);
    ASSERT_EQ(told.findings.size(), 1U);
    EXPECT_EQ(told.findings[0], (std::set{tests.FaultOf(Loop(3)), tests.FaultOf(Error(5))}));
    EXPECT_LT(told.first_at, 200);
    EXPECT_LE(tests.means().spent, 200);
    EXPECT_GE(tests.means().spent, 190);
  }
}

TEST(TestLoop, WithoutABudgetAllIsMadeAndWhatMattersMostOften) {
  SimulatedTests tests(kUnlimited);
  EXPECT_EQ(Spend(tests, 1).findings.size(), 1U);
  const config::Config config = Simple();
  int most = 0;
  for (const Experiment& experiment : tests.plan().experiments) {
    ASSERT_TRUE(tests.made().contains(experiment));
    most = std::max(most, tests.made().at(experiment));
  }
  EXPECT_EQ(most, config.repeat_max);
  const auto showed =
      std::ranges::count_if(tests.made(), [&](const auto& made) { return made.second >= config.repeat_min; });
  EXPECT_GE(showed, 10 + kLoops - 1) << "whatever showed something is repeated";
  EXPECT_LT(showed, 100) << "and nothing else";
}

TEST(TestLoop, ASecondCallGoesOnAndTellsNothingTwice) {
  SimulatedTests tests(kUnlimited);
  Spend(tests, 1);
  const int64_t spent = tests.means().spent;
  std::map<Experiment, int> before;
  for (const Experiment& experiment : tests.plan().experiments) before[experiment] = tests.made().at(experiment);
  EXPECT_TRUE(Spend(tests, 1, before).findings.empty());
  EXPECT_EQ(tests.means().spent, spent);
}

TEST(TestLoop, AFindingGetsItsSecondRunsAlsoWhenTheConfigurationAsksForOne) {
  config::Config config = Simple();
  config.repeat_min = config.repeat_max = 1;
  SimulatedTests tests(kUnlimited);
  TestStrategy strategy(tests.plan(), config, 1);
  int told = 0;
  const auto done =
      RunLoop(strategy, tests, config, [&](const model::Findings& findings, const model::Cluster& cluster) {
        ++told;
        for (const size_t edge : findings.cycles[cluster.cycles.front()].edges)
          EXPECT_EQ(findings.edges[edge].injected_runs, 2);
      });
  ASSERT_TRUE(done.has_value());
  EXPECT_EQ(told, 1);
  EXPECT_EQ(tests.means().spent, std::ssize(tests.plan().experiments) + 2) << "one more for each of its two edges";
}

TEST(TestLoop, TheNextCallFirstRepeatsWhatRestsOnASingleRun) {
  const config::Config config = Simple();
  SimulatedTests tests(kUnlimited);
  TestStrategy strategy(tests.plan(), config, 1);
  Step once;
  for (const Experiment& experiment : tests.plan().experiments) {
    once.wanted.push_back({.experiment = experiment, .runs = 1});
    strategy.Has(experiment, 1);
  }
  ASSERT_TRUE(tests.Execute(once).has_value());
  const auto before = Learn(tests.runs(), config);
  ASSERT_EQ(before.value().findings.clusters.size(), 1U);
  EXPECT_EQ(before->findings.ReportedClusters(), 0U);
  ASSERT_TRUE(tests.Execute(strategy.Next(*before, {.spent = 0, .left = 2})).has_value());
  EXPECT_EQ(Learn(tests.runs(), config).value().findings.ReportedClusters(), 1U);
}

TEST(TestLoop, AnExperimentWithAnEdgeIsRepeatedEvenIfItsFirstRunLookedOrdinary) {
  const SimulatedTests tests(kUnlimited);
  TestStrategy strategy(tests.plan(), Simple(), 1);
  for (const Experiment& experiment : tests.plan().experiments) strategy.Has(experiment, 1);
  const Experiment& with_edge = tests.plan().experiments.back();
  model::Edge edge;
  edge.cause = with_edge.fault;
  edge.dose = with_edge.dose;
  edge.workload = with_edge.workload;
  Known known;
  known.outcomes.Add(edge);
  const Step step = strategy.Next(known, {.spent = 0, .left = kUnlimited});
  ASSERT_GT(step.wanted.size(), 1U);
  EXPECT_EQ(step.wanted.front().experiment, with_edge);
  for (const runner::Wanted& wanted : step.wanted) EXPECT_EQ(wanted.always, wanted.experiment == with_edge);
}

TEST(TestLoop, SameSeedSameRuns) {
  const auto made = [](uint64_t seed) {
    SimulatedTests tests(100);
    Spend(tests, seed);
    return tests.made();
  };
  EXPECT_EQ(made(1), made(1));
  EXPECT_NE(made(1), made(2));
}

TEST(TestLoop, ABudgetIsUsedAndNeverExceeded) {
  for (const int64_t budget : {1, 20, 60, 300}) {
    SimulatedTests tests(budget);
    Spend(tests, 1);
    EXPECT_LE(tests.means().spent, budget);
    EXPECT_GE(tests.means().spent, budget - std::max<int64_t>(budget / 20, 2)) << budget;
  }
}

}  // namespace
}  // namespace csnake::campaign

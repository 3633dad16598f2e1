#include "campaign/tests/plan.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "campaign/tests/doses.h"
#include "campaign/tests/explorer.h"

namespace csnake::campaign {
namespace {

using model::Kind;
using model::SiteId;
using runner::WorkloadProfile;

constexpr int64_t kMs = 1'000'000;

class Catalogue {
 public:
  Catalogue& With(uint64_t id, Kind kind, const std::string& function = "kv::Apply", const std::string& excluded = "") {
    model::Site site;
    site.id = SiteId{id};
    site.kind = kind;
    site.file = "src/a.cc";
    site.function = model::FunctionId{model::Hash(function)};
    site.excluded = excluded;
    catalogue_.sites.emplace(site.id, site);
    catalogue_.functions[site.function].name = function;
    return *this;
  }
  operator const model::Catalogue&() const { return catalogue_; }

 private:
  model::Catalogue catalogue_;
};

WorkloadProfile Reaches(const std::string& workload, std::vector<uint64_t> sites) {
  WorkloadProfile profile{.workload = workload, .runs = 5, .body_ns = 400 * kMs};
  for (const uint64_t site : sites) profile.sites[SiteId{site}] = {{5, 0}, 5, 1};
  return profile;
}

TEST(Plan, WorkThatGrowsIsSlowedFirstWhereItRunsMost) {
  const Catalogue catalogue =
      Catalogue().With(1, Kind::kThrow).With(2, Kind::kDelay).With(3, Kind::kDelay).With(4, Kind::kDelay);
  std::vector profiles = {Reaches("few", {1, 2, 3, 4}), Reaches("many", {1, 2, 3, 4})};
  profiles[1].sites[SiteId{2}] = {{}, 5000, 1000};  // It is only entered more often.
  profiles[1].sites[SiteId{3}] = {{}, 500, 1};
  profiles[0].sites[SiteId{4}] = {{}, 1, 1000};  // It is mostly empty.
  const ExperimentPlan plan = MakePlan(catalogue, profiles, {});
  Explorer explorer(plan, 1);
  const auto next = explorer.Next({}, 4);
  for (size_t i = 0; i < 2; ++i) {
    const model::Experiment& graded = next.at(i).experiment;
    EXPECT_EQ(graded.fault.site, SiteId{3});
    EXPECT_EQ(graded.workload, "many");
    EXPECT_EQ(graded.dose.delay_ns, graded.dose.total_ns / 500);
  }
  EXPECT_GT(next[0].experiment.dose.total_ns, 2 * next[1].experiment.dose.total_ns);
  EXPECT_EQ(plan.graded.size(), 2U);
  EXPECT_EQ(explorer.left(), plan.experiments.size() - 4);
  const ExperimentCounter counter(catalogue, {});
  EXPECT_EQ(counter.Of(profiles[0]) + counter.Of(profiles[1]) + counter.GradedIn(catalogue, profiles),
            plan.experiments.size());
}

TEST(Plan, GrowingWorkIsSlowedInCheapTestsAndGentlyUnderLoad) {
  constexpr int64_t kSecondNs = 1'000'000'000;
  std::vector profiles = {Reaches("few", {1}), Reaches("idle", {1}), Reaches("loaded", {1}), Reaches("heavy", {1})};
  const auto set = [&](size_t test, double iterations, int64_t real_s, int64_t duration_s) {
    profiles[test].sites[SiteId{1}] = {{}, iterations, 1};
    profiles[test].clock = model::Clock::kSimulated;
    profiles[test].real_ns = real_s * kSecondNs;
    profiles[test].duration_ns = duration_s * kSecondNs;
  };
  set(1, 1000, 1, 10);
  set(2, 500, 1, 1);
  set(3, 200'000, 15, 15);
  std::map<std::string, int64_t> longest_ns;
  for (const auto& [graded, factor] :
       MakePlan(Catalogue().With(1, Kind::kDelay), profiles, {.delay_max_total_ns = 72 * kSecondNs}).graded)
    longest_ns[graded.workload] = std::max(longest_ns[graded.workload], graded.dose.total_ns);
  EXPECT_EQ(longest_ns, (std::map<std::string, int64_t>{{"idle", 24 * kSecondNs}, {"loaded", 8 * kSecondNs}}));
}

TEST(Plan, ACallThatFewTestsRepeatIsSlowedAsOneLoop) {
  model::Catalogue catalogue = Catalogue().With(1, Kind::kDelay).With(2, Kind::kDelay);
  for (auto& [id, site] : catalogue.sites) site.role.work = model::Work::kSlowCall;
  std::vector profiles = {Reaches("catch-up", {1, 2}), Reaches("write", {2}), Reaches("read", {2})};
  profiles[0].sites[SiteId{1}] = profiles[0].sites[SiteId{2}] = {{}, 100, 100};
  const auto plan = MakePlan(catalogue, profiles, {.delay_max_total_ns = 24'000'000'000});
  ASSERT_EQ(plan.graded.size(), 2U);
  for (const auto& [graded, factor] : plan.graded) {
    EXPECT_EQ(graded.fault.site, SiteId{1});
    EXPECT_EQ(graded.dose.total_ns, 100 * graded.dose.delay_ns);
  }
}

TEST(Plan, EachKindOfServerIsStruckAfterItsStartUp) {
  const Catalogue catalogue = Catalogue().With(1, Kind::kDelay).With(2, Kind::kDelay).With(3, Kind::kDelay);
  std::vector profiles = {Reaches("cluster", {1, 2, 3})};
  const SiteId main_loop{9};
  profiles[0].servers = {{{main_loop, 1}, {{1}, {2}}, {{2}}}, {{main_loop, 2}, {{1}}, {}}};
  std::map<uint64_t, std::vector<int64_t>> servers;
  for (const model::Experiment& one : MakePlan(catalogue, profiles, {}).experiments)
    servers[one.fault.site.value].push_back(one.dose.server.number);
  // Site 2 is first reached by a server that has started, and site 3 only during a start-up.
  EXPECT_EQ(servers, (std::map<uint64_t, std::vector<int64_t>>{{1, {1, 2}}, {2, {0}}, {3, {0}}}));
}

TEST(Plan, FaultsAreWhatTheProfileReaches) {
  const Catalogue catalogue = Catalogue()
                                  .With(1, Kind::kThrow)
                                  .With(2, Kind::kNegation)
                                  .With(3, Kind::kDetector)
                                  .With(4, Kind::kDelay)
                                  .With(5, Kind::kDelay)
                                  .With(6, Kind::kBranch)
                                  .With(7, Kind::kThrow, "kv::Apply", "test code")
                                  .With(8, Kind::kNegation)
                                  .With(9, Kind::kErrorReturn)
                                  .With(10, Kind::kLibraryError);
  WorkloadProfile profile = Reaches("A", {1, 2, 3, 4, 5, 6, 7, 8, 10, 99});
  profile.sites[SiteId{1}] = {};              // Reached, never thrown.
  profile.sites[SiteId{2}] = {{3, 1}, 0, 0};  // Usually false.
  profile.sites[SiteId{3}] = {{1, 3}, 0, 0};  // Usually true.
  profile.sites[SiteId{5}] = {{0, 0}, 0, 1};  // Entered, never iterated.
  profile.sites[SiteId{8}] = {};              // Never evaluated.
  profile.sites[SiteId{10}] = {};             // Called, never failed.
  const std::vector<model::Fault> faults = {{SiteId{1}, Kind::kThrow, 0},
                                            {SiteId{2}, Kind::kNegation, 1},
                                            {SiteId{3}, Kind::kDetector, 0},
                                            {SiteId{4}, Kind::kDelay, 0},
                                            {SiteId{10}, Kind::kLibraryError, 0}};
  EXPECT_EQ(FaultsOf(catalogue, profile), faults);
}

TEST(Plan, AnErrorThatEachRunReturnsOftenIsAnOrdinaryAnswer) {
  const Catalogue catalogue = Catalogue().With(1, Kind::kErrorReturn).With(2, Kind::kErrorReturn).With(3, Kind::kThrow);
  WorkloadProfile profile = Reaches("A", {1, 2, 3});  // Five runs.
  profile.sites[SiteId{1}].counts = {50, 0};
  profile.sites[SiteId{2}].counts = {49, 0};
  profile.sites[SiteId{3}].counts = {5'000, 0};
  const std::vector<model::Fault> faults = {{SiteId{2}, Kind::kErrorReturn, 0}, {SiteId{3}, Kind::kThrow, 0}};
  EXPECT_EQ(FaultsOf(catalogue, profile), faults);
}

TEST(Plan, EveryFaultInItsWidestWorkloadThenInItsNarrowest) {
  const Catalogue catalogue = Catalogue().With(1, Kind::kThrow).With(2, Kind::kThrow).With(3, Kind::kThrow);
  const std::vector profiles = {Reaches("narrow", {1}), Reaches("middle", {1, 2}), Reaches("wide", {1, 2, 3})};
  const ExperimentPlan plan = MakePlan(catalogue, profiles, {});
  ASSERT_EQ(plan.experiments.size(), 12U);  // Each error once, and in a row.
  EXPECT_EQ(plan.faults, 3U);
  for (size_t i = 0; i < 6; ++i) EXPECT_EQ(plan.experiments[i].workload, "wide");
  for (size_t i = 6; i < 10; ++i)
    EXPECT_EQ(plan.experiments[i].workload, plan.experiments[i].fault.site == SiteId{1} ? "narrow" : "middle");
  EXPECT_EQ(plan.experiments[10], (model::Experiment{{SiteId{1}, Kind::kThrow, 0}, {1, 1, 0, 0}, "middle"}));
}

TEST(Plan, ANeighbourOfAChangeIsTriedInFewTestsAndTheChangeInAll) {
  const Catalogue catalogue = Catalogue().With(1, Kind::kThrow).With(2, Kind::kThrow);
  std::vector<WorkloadProfile> profiles;
  for (const char* test : {"A", "B", "C", "D", "New"}) profiles.push_back(Reaches(test, {1, 2}));
  PlanOptions options;
  options.aim.sites = {{SiteId{1}, SiteId{2}}};
  options.aim.known_tests = {"A", "B", "C", "D"};
  options.aim.depth = {.tests_each = 1, .first = {"B"}, .everywhere = {SiteId{1}}, .besides = {{SiteId{2}, "D"}}};
  std::map<uint64_t, std::set<std::string>> tests;
  for (const model::Experiment& experiment : MakePlan(catalogue, profiles, options).experiments)
    tests[experiment.fault.site.value].insert(experiment.workload);
  EXPECT_EQ(tests[1].size(), 5U);
  EXPECT_EQ(tests[2], (std::set<std::string>{"B", "D", "New"}));
}

TEST(Plan, SameSeedSamePlanAndOtherSeedOtherOrder) {
  Catalogue catalogue;
  std::vector<uint64_t> sites;
  for (uint64_t id = 1; id <= 40; ++id) {
    catalogue.With(id, Kind::kThrow);
    sites.push_back(id);
  }
  std::vector profiles = {Reaches("A", sites), Reaches("B", sites), Reaches("C", sites)};
  const auto plan = MakePlan(catalogue, profiles, {.seed = 5}).experiments;
  std::ranges::reverse(profiles);
  EXPECT_EQ(MakePlan(catalogue, profiles, {.seed = 5}).experiments, plan);
  EXPECT_NE(MakePlan(catalogue, profiles, {.seed = 6}).experiments, plan);
}

TEST(Plan, ExclusionsAreByFunctionAndFile) {
  const Catalogue catalogue = Catalogue().With(1, Kind::kThrow, "metrics::Add").With(2, Kind::kThrow);
  const std::vector profiles = {Reaches("A", {1, 2})};
  PlanOptions options;
  options.exclusions = {{"metrics::*", "", "none"}};
  EXPECT_EQ(MakePlan(catalogue, profiles, options).faults, 1U);
  options.exclusions = {{"metrics::*", "lib/**", "none"}};
  EXPECT_EQ(MakePlan(catalogue, profiles, options).faults, 2U);
  options.exclusions = {{"", "src/**", "none"}};
  EXPECT_EQ(MakePlan(catalogue, profiles, options).faults, 0U);
}

// Each machine may see other tests take part: a fault is in one shard all the same, with all of its experiments.
TEST(Plan, ThreeShardsAreTheWholePlan) {
  Catalogue catalogue;
  std::vector<uint64_t> sites;
  for (uint64_t id = 1; id <= 40; ++id) {
    catalogue.With(id, Kind::kThrow);
    sites.push_back(id);
  }
  const std::vector profiles = {Reaches("A", sites), Reaches("B", sites), Reaches("C", {1, 2, 3})};
  std::map<model::SiteId, std::set<uint64_t>> shards;
  std::vector<model::Experiment> all;
  for (uint64_t number = 1; number <= 3; ++number) {
    const ExperimentPlan part = MakePlan(catalogue, profiles, {.aim = {.shard = {number, 3}}});
    EXPECT_GT(part.faults, 5U) << number;
    for (const model::Experiment& experiment : part.experiments) shards[experiment.fault.site].insert(number);
    all.insert(all.end(), part.experiments.begin(), part.experiments.end());
  }
  for (const auto& [site, of] : shards) EXPECT_EQ(of.size(), 1U) << site.value;
  auto whole = MakePlan(catalogue, profiles, {}).experiments;
  std::ranges::sort(whole);
  std::ranges::sort(all);
  EXPECT_EQ(all, whole);
}

TEST(Shard, IsReadAndRefused) {
  EXPECT_EQ(*model::ShardFromText("2/3"), (model::Shard{2, 3}));
  EXPECT_EQ(*model::ShardFromText(""), model::Shard());
  for (const char* text : {"0/3", "4/3", "2", "2/", "/3", "2/3x", "-1/3", "1 / 3"})
    EXPECT_FALSE(model::ShardFromText(text)) << text;
}

model::Site Of(Kind kind, bool in_loop = false) {
  model::Site site;
  site.kind = kind;
  site.in_loop = in_loop;
  return site;
}

TEST(Doses, DelaysFollowTheLengthOfTheBody) {
  const auto delay = [](int64_t body_ns, int64_t max_total_ns) {
    WorkloadProfile profile = Reaches("A", {1});
    profile.body_ns = body_ns;
    const auto doses = DosesFor(Of(Kind::kDelay), profile, max_total_ns);
    return std::pair(doses.at(0).delay_ns, doses.at(0).total_ns);
  };
  EXPECT_EQ(delay(400 * kMs, 5000 * kMs), std::pair(100 * kMs, 800 * kMs));
  EXPECT_EQ(delay(1 * kMs, 5000 * kMs), std::pair(20 * kMs, 300 * kMs));
  EXPECT_EQ(delay(10'000 * kMs, 5000 * kMs), std::pair(300 * kMs, 5000 * kMs));
  EXPECT_EQ(delay(400 * kMs, 50 * kMs), std::pair(50 * kMs, 50 * kMs));
}

TEST(Doses, AnErrorIsMadeOnceAndManyTimesAndInALoopAfterASuccessToo) {
  EXPECT_EQ(DosesFor(Of(Kind::kThrow), {}, 1), (std::vector<model::Dose>{{1, 1, 0, 0}, {1, 10, 0, 0}}));
  EXPECT_EQ(DosesFor(Of(Kind::kErrorReturn, true), {}, 1),
            (std::vector<model::Dose>{{1, 1, 0, 0}, {2, 1, 0, 0}, {1, 10, 0, 0}}));
}

TEST(Doses, WhatATestAsksOnceIsNotAnsweredTenTimes) {
  model::Site site = Of(Kind::kDetector);
  site.id = SiteId{1};
  WorkloadProfile profile = Reaches("A", {1});  // Once a run.
  EXPECT_EQ(DosesFor(site, profile, 1).size(), 1U);
  ++profile.sites[SiteId{1}].counts[1];
  EXPECT_EQ(DosesFor(site, profile, 1).size(), 2U);
}

}  // namespace
}  // namespace csnake::campaign

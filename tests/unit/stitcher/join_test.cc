#include "stitcher/join.h"

#include <gtest/gtest.h>

#include "stitcher/clarity.h"

namespace csnake::stitcher {
namespace {

using model::Fault;
using model::Kind;
using model::Verdict;

Fault Loop(uint64_t site) { return {model::SiteId{site}, Kind::kDelay}; }
Fault Failure(uint64_t site) { return {model::SiteId{site}, Kind::kErrorReturn}; }
Fault Answer(uint64_t site) { return {model::SiteId{site}, Kind::kNegation, 1}; }

struct World {
  // Loop -> error -> error ... -> loop.
  size_t Way(uint64_t loop, const std::vector<Fault>& errors) {
    model::Cycle cycle;
    Fault last = Loop(loop);
    for (size_t i = 0; i <= errors.size(); ++i) {
      model::Edge& edge = findings.edges.emplace_back();
      edge.cause = last;
      edge.effect = last = i < errors.size() ? errors[i] : Loop(loop);
      cycle.edges.push_back(findings.edges.size() - 1);
    }
    findings.cycles.push_back(cycle);
    return findings.cycles.size() - 1;
  }
  // A finding for each loop, with a way by each of these errors.
  void Add(uint64_t loop, const std::vector<Fault>& errors) {
    model::Cluster& cluster = findings.clusters.emplace_back();
    cluster.id = std::to_string(loop);
    cluster.loops = {Loop(loop)};
    for (const Fault& error : errors) cluster.cycles.push_back(Way(loop, {error}));
    if (errors.empty()) cluster.cycles.push_back(Way(loop, {}));
  }
  // The loops of each finding.
  std::vector<std::vector<uint64_t>> Joined() {
    JoinFindings({}, findings);
    std::vector<std::vector<uint64_t>> loops;
    for (const model::Cluster& cluster : findings.clusters) {
      loops.emplace_back();
      for (const Fault& loop : cluster.loops) loops.back().push_back(loop.site.value);
    }
    return loops;
  }

  model::Findings findings;
};

using Loops = std::vector<std::vector<uint64_t>>;

// Loop 1 goes over the databases, loop 2 inside it over their keys, and loop 3 writes each key in three parts.
TEST(JoinFindings, StoryHasTheInnermostLoopThatMultipliesTheWork) {
  World world;
  std::vector<model::Edge>& edges = world.findings.edges;
  for (const auto& [loop, iterations] : {std::pair(uint64_t{1}, 16), {2, 5000}, {3, 15'000}}) {
    world.Add(loop, {Failure(10)});
    edges.back().type = model::EdgeType::kGrowthByError;
    edges.back().injected_mean = iterations;
    edges.back().gain.low = 10 - static_cast<double>(loop);  // An outer loop's time includes that of the inner loops.
  }
  for (const uint64_t outer : {1U, 2U}) {
    model::Edge& nesting = edges.emplace_back();
    nesting.cause = Loop(outer + 1);
    nesting.effect = Loop(outer);
    nesting.type = model::EdgeType::kEnclosing;
  }
  ASSERT_EQ(world.Joined(), (Loops{{1, 2, 3}}));
  const model::Cycle& story = world.findings.cycles[world.findings.clusters.front().cycles.front()];
  EXPECT_EQ(edges[story.edges.front()].cause, Loop(2));
}

TEST(JoinFindings, LoopsThatOneErrorBringsBackAreOneFinding) {
  World world;
  world.Add(1, {Failure(10)});
  world.Add(2, {Failure(20)});
  world.Add(3, {Failure(10)});
  EXPECT_EQ(world.Joined(), (Loops{{1, 3}, {2}}));
  EXPECT_EQ(world.findings.clusters[0].cycles, (std::vector<size_t>{0, 2}));
}

TEST(JoinFindings, TheErrorThatMostHaveGoesFirstAndNoneIsJoinedByTwo) {
  World world;
  world.Add(1, {Failure(10), Failure(20)});
  world.Add(2, {Failure(20)});
  world.Add(3, {Failure(20), Failure(30)});
  world.Add(4, {Failure(30)});
  EXPECT_EQ(world.Joined(), (Loops{{1, 2, 3}, {4}}));
  const model::Cycle& first = world.findings.cycles[world.findings.clusters[0].cycles.front()];
  EXPECT_EQ(world.findings.edges[first.edges[1]].cause, Failure(20)) << "the representative shows the error";
}

TEST(JoinFindings, OnlyTheWaysWithTheFewestErrorsCount) {
  World world;
  world.Add(1, {Failure(10)});
  world.findings.clusters[0].cycles.push_back(world.Way(1, {Failure(30), Failure(20)}));
  world.Add(2, {Failure(20)});
  EXPECT_EQ(world.Joined(), (Loops{{1}, {2}}));
}

TEST(JoinFindings, AnAnswerJoinsOnlyLoopsThatNoFailureBringsBack) {
  World world;
  world.Add(1, {Failure(10), Answer(50)});
  world.Add(2, {Failure(20), Answer(50)});
  world.Add(3, {Answer(50)});
  world.Add(4, {Answer(60)});
  world.Add(5, {Answer(60)});
  EXPECT_EQ(world.Joined(), (Loops{{1, 3}, {2}, {4, 5}})) << "a story with an alarm comes first";
}

TEST(JoinFindings, WhatHadToHappenOnTheWayCountsWhereNoErrorIsAHop) {
  World world;
  world.Add(1, {});
  world.Add(2, {Failure(10)});
  World without = world;
  EXPECT_EQ(without.Joined(), (Loops{{2}, {1}})) << "a story with an error comes first";
  EXPECT_EQ(without.findings.clusters[1].id, "1") << "nothing else names it";
  world.findings.edges[0].mediators = {{Failure(10), {}}};
  EXPECT_EQ(world.Joined(), (Loops{{1, 2}}));
}

TEST(JoinFindings, TheIdIsThatOfTheErrorWhicheverLoopsWereSeen) {
  World one, other;
  one.Add(1, {Failure(10)});
  one.Add(2, {Failure(10)});
  other.Add(3, {Failure(10)});
  one.Joined();
  other.Joined();
  EXPECT_EQ(one.findings.clusters[0].id, other.findings.clusters[0].id);
}

TEST(JoinFindings, TheStoryHasTheErrorThatNamesItAndTheCostliestLoop) {
  World world;
  world.findings.clusters.push_back(
      {.id = "1", .cycles = {world.Way(1, {Failure(10), Answer(50)})}, .loops = {Loop(1)}});
  world.Add(2, {Answer(50), Failure(10)});
  world.Add(3, {Failure(20), Failure(10)});
  world.findings.edges.back().type = model::EdgeType::kGrowthByError;
  world.findings.edges.back().gain.low = 0.1;
  ASSERT_EQ(world.Joined(), (Loops{{1, 2, 3}}));
  EXPECT_EQ(model::FaultsOf(world.findings, world.findings.cycles[world.findings.clusters[0].cycles.front()]),
            (std::vector{Loop(3), Failure(10)}));
}

TEST(Alarms, AConditionIsOneWhenItsCaseIsHandled) {
  const auto of = [](model::Role role, uint8_t answer = 1) {
    model::Catalogue catalogue;
    catalogue.sites[{1}].kind = Kind::kDetector;
    catalogue.sites[{1}].role = role;
    return AlarmOf(catalogue, {{1}, Kind::kDetector, answer});
  };
  EXPECT_EQ(of({model::Checks::kTime, model::Reaction::kHandles}), Alarm::kLoud);
  EXPECT_EQ(of({model::Checks::kTime, model::Reaction::kHandles}, 0), Alarm::kNone);
  EXPECT_EQ(of({model::Checks::kTime, model::Reaction::kOnlyLeaves}), Alarm::kNone);
  EXPECT_EQ(of({model::Checks::kTime, model::Reaction::kOnlyLeaves}, 0), Alarm::kQuiet);
  EXPECT_EQ(of({model::Checks::kCount, model::Reaction::kOnlyLeaves}, 0), Alarm::kNone);
  EXPECT_EQ(of({model::Checks::kTime, model::Reaction::kWaits}), Alarm::kNone);
  EXPECT_EQ(of({model::Checks::kCount, model::Reaction::kHandles}), Alarm::kQuiet);
  EXPECT_EQ(of({model::Checks::kState, model::Reaction::kHandles}), Alarm::kNone);
}

// Whoever gives up closes its socket, and everybody who reads one gets an error.
TEST(JoinFindings, ALoudAlarmNamesItsLoopsBeforeAnErrorThatMoreLoopsHave) {
  const Fault thrown{model::SiteId{5}, Kind::kThrow};
  World world, alone;
  world.Add(1, {Failure(10)});
  world.Add(2, {Failure(10)});
  world.Add(3, {Failure(10), thrown});
  alone.Add(3, {thrown});
  ASSERT_EQ(world.Joined(), (Loops{{1, 2}, {3}}));
  alone.Joined();
  EXPECT_EQ(world.findings.clusters[1].id, alone.findings.clusters[0].id);
}

TEST(JoinFindings, ALongChainAddsAFindingOnlyWhenItSharesNoError) {
  World world;
  world.Add(1, {Failure(10)});
  const auto way = [&](uint64_t loop) { return world.Way(loop, {Failure(20 + loop), Failure(30 + loop)}); };
  world.findings.clusters.push_back(
      {.id = "2", .cycles = {way(2), world.Way(2, {Failure(40), Failure(41), Failure(10)})}, .loops = {Loop(2)}});
  world.findings.clusters.push_back({.id = "3", .cycles = {way(3)}, .loops = {Loop(3)}});
  EXPECT_EQ(world.Joined(), (Loops{{1, 2}, {3}}));
}

TEST(JoinFindings, AnIdThatWasToldEarlierStillLeadsToTheFinding) {
  World early, late;
  early.Add(1, {Failure(10)});
  late.Add(1, {Failure(10), Failure(20)});
  late.Add(2, {Failure(20)});
  late.Add(3, {Failure(30)});
  early.Joined();
  late.Joined();
  const std::string& told = early.findings.clusters[0].id;
  EXPECT_NE(late.findings.clusters[0].id, told);
  EXPECT_TRUE(HadId(late.findings, late.findings.clusters[0], told));
  EXPECT_FALSE(HadId(late.findings, late.findings.clusters[1], told));
}

TEST(JoinFindings, WhatSoakTrialsJudgedAndWhatDiesOutOrIsDoubtfulStandsAlone) {
  World world;
  for (uint64_t loop = 1; loop <= 6; ++loop) world.Add(loop, {Failure(10)});
  world.findings.cycles[0].verdict = Verdict::kConfirmed;
  world.findings.cycles[2].verdict = Verdict::kDamped;
  world.findings.cycles[3].verdict = Verdict::kRecovers;
  world.findings.cycles[4].doubt = "called by Start in T, called by Stop in U";
  EXPECT_EQ(world.Joined(), (Loops{{1}, {2, 6}, {5}, {3}, {4}})) << "in the order of rank.h";
}

}  // namespace
}  // namespace csnake::stitcher

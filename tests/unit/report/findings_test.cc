// Findings as JSON, words and score: a small world of three sites and one cycle.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "model/code/work.h"
#include "report/formats/json.h"
#include "report/internal/phrase.h"
#include "report/score/score.h"
#include "report/text/story.h"

namespace csnake::report {
namespace {

using model::EdgeType;
using model::Fault;
using model::Kind;
using score::Role;
using score::Rule;
using score::ScoreAgainst;

class FindingsTest : public testing::Test {
 protected:
  FindingsTest() {
    root_ = std::filesystem::temp_directory_path() / ("csnake-report-" + std::to_string(::getpid()));
    std::filesystem::create_directories(root_ / "src");
    std::ofstream(root_ / "src/a.cc")
        << "line\nwhile (more) {  // [truth: LOOP]\n  throw Late();  // [truth: LATE]\nfor (;;) {  // [truth: OUTER]\n";
    AddSite(1, Kind::kDelay, 2, "Drain");
    AddSite(2, Kind::kThrow, 3, "Deliver");
    AddSite(3, Kind::kDelay, 4, "Serve");
  }
  ~FindingsTest() override { std::filesystem::remove_all(root_); }

  void AddSite(uint64_t id, Kind kind, int line, const std::string& function) {
    const model::FunctionId owner{id + 100};
    model::Site site;
    site.id = {id};
    site.kind = kind;
    site.file = "src/a.cc";
    site.line = line;
    site.function = owner;
    catalogue_.sites[site.id] = site;
    catalogue_.functions[owner] = {owner, "relay::" + function, "src/a.cc", line, {}, 0};
  }

  static Fault Loop() { return {{1}, Kind::kDelay, 0}; }
  static Fault Late() { return {{2}, Kind::kThrow, 0}; }
  static Fault Outer() { return {{3}, Kind::kDelay, 0}; }

  size_t AddEdge(Fault cause, Fault effect, EdgeType type, const std::string& workload) {
    model::Edge edge;
    edge.cause = cause;
    edge.effect = effect;
    edge.type = type;
    edge.workload = workload;
    edge.injected_runs = edge.injected_with = 3;
    edge.plain_runs = 5;
    findings_.edges.push_back(edge);
    return findings_.edges.size() - 1;
  }

  void AddCycle(const std::string& fingerprint, std::vector<size_t> edges) {
    findings_.cycles.push_back({fingerprint, std::move(edges), {"mode == 1"}, true, {}});
    findings_.clusters.push_back({"c-" + fingerprint.substr(0, 12), {findings_.cycles.size() - 1}});
  }

  std::string Truth(const std::string& hops) {
    const auto file = (root_ / "truth.yml").string();
    std::ofstream(file) << "version: 1\nsystem: relay\ncycles:\n  - id: RESEND\n    hops:\n" << hops;
    return file;
  }

  std::filesystem::path root_;
  model::Catalogue catalogue_;
  model::Findings findings_;
};

constexpr const char* kTwoHops = "      - {kind: delay, at: [LOOP]}\n      - {kind: throw, at: [LATE]}\n";

TEST_F(FindingsTest, JsonNamesPlacesEdgesAndNeeds) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  const auto json = nlohmann::json::parse(ToJson(catalogue_, findings_, "relay-1-0", {}));
  EXPECT_EQ(json["schema"], 1);
  const auto& cycle = json["clusters"][0]["cycles"][0];
  EXPECT_EQ(cycle["delays"], 1);
  EXPECT_EQ(cycle["errors"], 1);
  EXPECT_EQ(cycle["experiments"], 2);
  EXPECT_EQ(cycle["faults"][1]["line"], 3);
  EXPECT_EQ(cycle["edges"][1]["to"], 0);
  EXPECT_EQ(cycle["edges"][0]["injected"], "3/3");
  EXPECT_EQ(cycle["needs"][0], "mode == 1");
}

TEST_F(FindingsTest, JsonOfOneCycleKeepsItsPlaceAmongAll) {
  const size_t slow = AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow");
  AddCycle("00000000000000aa", {AddEdge(Loop(), Loop(), EdgeType::kGrowthByDelay, "T.Slow")});
  AddCycle("00000000000000bb", {slow, AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  findings_.clusters[1].cycles.push_back(0);
  const auto json = nlohmann::json::parse(ToJson(catalogue_, findings_, "relay-1-0", {}, &findings_.cycles[1]));
  ASSERT_EQ(json["clusters"].size(), 1U);
  const auto& cluster = json["clusters"][0];
  EXPECT_EQ(cluster["rank"], 2);
  EXPECT_EQ(cluster["cycles_total"], 2);
  ASSERT_EQ(cluster["cycles"].size(), 1U);
  EXPECT_EQ(cluster["cycles"][0]["fingerprint"], "00000000000000bb");
}

TEST_F(FindingsTest, TheStoryGoesAroundOnce) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  EXPECT_EQ(Story(catalogue_, findings_, findings_.cycles[0]),
            "When relay::Drain is slow, relay::Deliver throws an exception, then relay::Drain has more to do, and it "
            "begins again.");
  EXPECT_EQ(OneLine(catalogue_, findings_, findings_.cycles[0]),
            "relay::Drain is slow -> relay::Deliver throws an exception -> relay::Drain has more to do");
}

TEST_F(FindingsTest, OneLineLeavesTheMiddleOfALongWayOut) {
  std::vector<size_t> edges = {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow")};
  for (int i = 0; i < 4; ++i) edges.push_back(AddEdge(Late(), Late(), EdgeType::kErrorByError, "T.Slow"));
  edges.push_back(AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many"));
  AddCycle("00000000000000aa", edges);
  EXPECT_EQ(OneLine(catalogue_, findings_, findings_.cycles[0]),
            "relay::Drain is slow -> relay::Deliver throws an exception -> 3 steps more -> relay::Deliver throws an "
            "exception -> "
            "relay::Drain has more to do");
}

TEST_F(FindingsTest, WhereNoErrorIsAHopWhatHadToHappenIsNamed) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Loop(), EdgeType::kGrowthByDelay, "T.Slow")});
  EXPECT_EQ(OneLine(catalogue_, findings_, findings_.cycles[0]), "relay::Drain is slow -> relay::Drain has more to do");
  findings_.edges[0].mediators = {{Late(), {}}};
  EXPECT_EQ(OneLine(catalogue_, findings_, findings_.cycles[0]),
            "relay::Drain is slow -> relay::Deliver throws an exception -> relay::Drain has more to do");
  EXPECT_NE(Show(catalogue_, findings_, findings_.cycles[0], "", 0).find("on the way: exception in relay::Deliver"),
            std::string::npos);
}

TEST_F(FindingsTest, OtherLoopsThatBeginItAreNamed) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  findings_.clusters[0].loops = {Loop()};
  EXPECT_EQ(OtherLoops(catalogue_, findings_, findings_.clusters[0]), "");
  findings_.clusters[0].loops = {Loop(), Outer()};
  EXPECT_EQ(OtherLoops(catalogue_, findings_, findings_.clusters[0]), "relay::Serve");
  EXPECT_NE(Show(catalogue_, findings_, findings_.cycles[0], "", 0).find("when one of these is slow: relay::Serve."),
            std::string::npos);
}

TEST_F(FindingsTest, ADoubtfulLinkIsTold) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Loop(), EdgeType::kGrowthByDelay, "T.Slow")});
  EXPECT_EQ(Show(catalogue_, findings_, findings_.cycles[0], "", 0).find("doubtful"), std::string::npos);
  findings_.cycles[0].doubt = "called by Start in T, called by Stop in U";
  EXPECT_NE(Show(catalogue_, findings_, findings_.cycles[0], "", 0).find("called by Stop in U"), std::string::npos);
  EXPECT_TRUE(
      nlohmann::json::parse(ToJson(catalogue_, findings_, "relay-1-0", {}))["clusters"][0]["cycles"][0]["doubtful"]);
}

TEST(StoryTest, SaysInAFewWordsWhatHappens) {
  model::Catalogue catalogue;
  const auto happening = [&](Kind kind, const std::string& text, uint8_t value = 0) {
    model::Site site;
    site.id = {1};
    site.kind = kind;
    site.text = text;
    site.function = {2};
    catalogue.sites[site.id] = site;
    catalogue.functions[site.function] = {site.function, "net::Queue::RunNext::lambda1", "src/a.cc", 1, {}, 0};
    return ToPlain(HappeningOf(catalogue, {site.id, kind, value}));
  };
  EXPECT_EQ(happening(Kind::kDelay, "for (;;) {"), "Queue::RunNext is slow");
  EXPECT_EQ(happening(Kind::kThrow, "throw net::RpcError(\"late\")"), "Queue::RunNext throws RpcError");
  EXPECT_EQ(happening(Kind::kThrow, "throw *error"), "Queue::RunNext throws an exception");
  EXPECT_EQ(happening(Kind::kErrorReturn, "return -EAGAIN"), "Queue::RunNext returns the error -EAGAIN");
  EXPECT_EQ(happening(Kind::kLibraryError, "recv(fd, at, left, 0)"), "Queue::RunNext gets an error from recv");
  EXPECT_EQ(happening(Kind::kNegation, "IsStale(node)", 1), "Queue::RunNext finds IsStale(node) true");
  catalogue.sites[{1}].role.work = model::Work::kSlowCall;
  catalogue.sites[{1}].text = "::fsync(fd_)";
  EXPECT_EQ(ToPlain(HappeningOf(catalogue, {{1}, Kind::kDelay})), "Queue::RunNext waits for a slow fsync");
  EXPECT_EQ(Describe(catalogue, {{1}, Kind::kDelay}), "slow fsync in net::Queue::RunNext::lambda1 (:0)");
}

TEST_F(FindingsTest, EachVerdictIsShownWithItsOwnReason) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  std::set<std::string> explanations;
  for (int number = 1; number <= static_cast<int>(model::kLastReason); ++number) {
    model::Cycle& cycle = findings_.cycles[0];
    cycle.reason = static_cast<model::Reason>(number);
    cycle.verdict = model::VerdictOf(cycle.reason);
    const std::string explanation(Explain(cycle.reason));
    EXPECT_TRUE(explanations.insert(explanation).second) << explanation;
    const std::string line = "verdict: " + std::string(model::ToName(cycle.verdict)) + ": " + explanation + "\n";
    EXPECT_NE(Show(catalogue_, findings_, cycle, "", 0).find(line), std::string::npos) << line;
    const auto json = nlohmann::json::parse(ToJson(catalogue_, findings_, "relay-1-0", {}));
    EXPECT_EQ(json["clusters"][0]["explanation"], explanation);
    for (const auto& judged : {json["clusters"][0], json["clusters"][0]["cycles"][0]}) {
      EXPECT_EQ(judged["verdict"], model::ToName(cycle.verdict));
      EXPECT_EQ(judged["reason"], model::ToName(cycle.reason));
    }
  }
  EXPECT_FALSE(explanations.contains(""));
}

TEST_F(FindingsTest, WhatOccursAnywayIsToldByHowOften) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  model::Edge& edge = findings_.edges[0];
  EXPECT_NE(Show(catalogue_, findings_, findings_.cycles[0], "", 0)
                .find("T.Slow: 3 of 3 runs with the fault, 0 of 5 without"),
            std::string::npos);
  edge.injected_runs = edge.injected_with = 1;
  edge.injected_mean = 123;
  edge.plain_mean = 23;
  const std::string shown = Show(catalogue_, findings_, findings_.cycles[0], "", 0);
  EXPECT_NE(shown.find("T.Slow: 123 times a run with the fault, 23 without (1 and 5 runs)"), std::string::npos)
      << shown;
}

TEST_F(FindingsTest, ALongDelayIsToldInSeconds) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  findings_.edges[0].dose = {.delay_ns = 250'000, .total_ns = 48'000'000'000};
  const std::string shown = Show(catalogue_, findings_, findings_.cycles[0], "", 0);
  EXPECT_NE(shown.find("0.25 ms each time, 48 s in all"), std::string::npos) << shown;
}

TEST_F(FindingsTest, APlantedCycleIsFoundFromAnyRotation) {
  AddCycle("00000000000000aa", {AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many"),
                                AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow")});
  const auto score = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_);
  ASSERT_TRUE(score) << score.error().message;
  EXPECT_EQ(score->entries.at(0).found_by, std::vector<std::string>{"00000000000000aa"});
  EXPECT_TRUE(score->false_clusters.empty());
  EXPECT_DOUBLE_EQ(score->Recall(), 1);
  EXPECT_DOUBLE_EQ(score->Precision(), 1);
}

TEST_F(FindingsTest, AFindingStandsForTheCyclesOfItsLoopThatItDoesNotList) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Loop(), EdgeType::kGrowthByDelay, "T.Slow")});
  findings_.clusters[0].loops = {Loop()};
  model::Findings all;
  std::swap(all, findings_);
  AddCycle("00000000000000bb", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  std::swap(all, findings_);
  score::Questions ask;
  ask.cycles_among = [&](const score::Faults& faults) -> model::Result<model::Findings> {
    EXPECT_EQ(faults, (score::Faults{Loop(), Late()}));
    return all;
  };
  const auto found = [&] {
    const auto score = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_, Rule::kWhole, ask);
    return score ? score->entries.at(0).found_by : std::vector{score.error().message};
  };
  EXPECT_EQ(found(), std::vector{findings_.clusters[0].id});
  findings_.clusters[0].loops = {Outer()};
  EXPECT_TRUE(found().empty()) << "of another loop";
  all.cycles[0].verdict = model::Verdict::kDamped;
  findings_.clusters[0].loops = {Loop()};
  EXPECT_TRUE(found().empty()) << "it dies out";
}

TEST_F(FindingsTest, WhatTheListSetsApartIsNotFoundByAnotherFindingOfItsLoop) {
  AddCycle("aa00000000000000", {AddEdge(Loop(), Loop(), EdgeType::kGrowthByDelay, "T.Slow")});
  AddCycle("bb00000000000000", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many")});
  for (model::Cluster& cluster : findings_.clusters) cluster.loops = {Loop()};
  findings_.cycles[1].doubt = "called by Start in T, called by Stop in U";
  score::Questions ask;
  ask.cycles_among = [&](const score::Faults&) -> model::Result<model::Findings> { return findings_; };
  const auto score = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_, Rule::kWhole, ask);
  ASSERT_TRUE(score) << score.error().message;
  EXPECT_TRUE(score->entries.at(0).found_by.empty());
  EXPECT_EQ(score->entries.at(0).hops.back(),
            "set apart with c-bb0000000000, which is doubtful: called by Start in T, called by Stop in U");
}

TEST_F(FindingsTest, WhatKeepsEdgesApartIsTold) {
  AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow");
  AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many");
  score::Questions ask;
  ask.why_refused = [](std::span<const score::Faults> hops) {
    return std::vector<std::string>(hops.size(), "mode == 1");
  };
  const auto score = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_, Rule::kWhole, ask);
  ASSERT_TRUE(score) << score.error().message;
  EXPECT_EQ(score->entries.at(0).hops.back(), "no execution has all of them: mode == 1, mode == 1");
}

TEST_F(FindingsTest, TheLoopAroundALoopMayStandBetweenTwoHops) {
  AddCycle("00000000000000aa", {AddEdge(Outer(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many"),
                                AddEdge(Loop(), Outer(), EdgeType::kEnclosing, "T.Many")});
  const auto score = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_);
  ASSERT_TRUE(score) << score.error().message;
  EXPECT_EQ(score->entries.at(0).found_by.size(), 1u);
}

TEST_F(FindingsTest, ACycleThroughAnotherFaultIsAnotherCycle) {
  AddCycle("00000000000000aa", {AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow"),
                                AddEdge(Late(), Outer(), EdgeType::kGrowthByError, "T.Many"),
                                AddEdge(Outer(), Loop(), EdgeType::kGrowthByDelay, "T.Many")});
  const auto score = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_);
  ASSERT_TRUE(score) << score.error().message;
  EXPECT_TRUE(score->entries.at(0).found_by.empty());
  EXPECT_EQ(score->entries.at(0).hops.at(1), "throw LATE -> delay LOOP: no edge");
}

TEST_F(FindingsTest, ATagMayStandAtTheEndOfItsStatement) {
  std::ofstream(root_ / "src" / "a.cc")
      << "\nfor (;;) {  // [truth: LOOP]\n  throw Late(\n      \"too late\");  // [truth: LATE]\n";
  AddCycle("00000000000000aa", {AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many"),
                                AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow")});
  const auto score = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_);
  ASSERT_TRUE(score) << score.error().message;
  EXPECT_EQ(score->entries.at(0).found_by.size(), 1u);
}

TEST_F(FindingsTest, TheNaiveCheckFindsAFaultThatTriggersItself) {
  AddCycle("00000000000000aa", {AddEdge(Late(), Late(), EdgeType::kErrorByError, "T.Many")});
  AddCycle("00000000000000bb", {AddEdge(Outer(), Outer(), EdgeType::kGrowthByDelay, "T.Slow")});
  const auto alone = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_, Rule::kAlone);
  ASSERT_TRUE(alone) << alone.error().message;
  EXPECT_EQ(alone->entries.at(0).found_by, std::vector<std::string>{"00000000000000aa"});
  ASSERT_EQ(alone->false_clusters.size(), 1u);
  EXPECT_EQ(alone->false_clusters[0].representative, "00000000000000bb");
  EXPECT_DOUBLE_EQ(alone->Precision(), 0.5);
  const auto whole = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_);
  ASSERT_TRUE(whole) << whole.error().message;
  EXPECT_DOUBLE_EQ(whole->Recall(), 0);
}

TEST_F(FindingsTest, DecoysThatTheSystemLimitsAreCountedApart) {
  AddCycle("00000000000000aa", {AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many"),
                                AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow")});
  AddCycle("00000000000000bb", {AddEdge(Outer(), Outer(), EdgeType::kGrowthByDelay, "T.Slow")});
  const auto file = (root_ / "truth.yml").string();
  const std::string decoys = "decoys:\n  - id: ONCE\n    limited: true\n    hops:\n" + std::string(kTwoHops) +
                             "  - id: PERIODIC\n    hops:\n      - {kind: delay, at: [OUTER]}\n";
  std::ofstream(file) << "version: 1\nsystem: relay\n" << decoys;
  const auto score = ScoreAgainst(file, root_.string(), catalogue_, findings_);
  ASSERT_TRUE(score) << score.error().message;
  EXPECT_EQ(score->false_clusters.size(), 2u);
  EXPECT_EQ(score->Limited(), 1u);
  EXPECT_NE(ToText(*score, {}).find("0 of them true, 1 whose growth the system limits"), std::string::npos);
}

TEST_F(FindingsTest, OfDoubtfulFindingsTheTrueOnesAreCounted) {
  AddCycle("00000000000000aa", {AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many"),
                                AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow")});
  AddCycle("00000000000000bb", {AddEdge(Outer(), Outer(), EdgeType::kGrowthByDelay, "T.Slow")});
  for (model::Cycle& cycle : findings_.cycles) cycle.doubt = "called by Retry in T.Many, by Accept in T.Slow";
  const auto score = ScoreAgainst(Truth(kTwoHops), root_.string(), catalogue_, findings_);
  ASSERT_TRUE(score) << score.error().message;
  const auto json = nlohmann::json::parse(score::ToJson(*score, {}));
  EXPECT_EQ(json.at("clusters"), 0);
  EXPECT_EQ(json.at("found"), 0) << "it is not reported";
  EXPECT_EQ(json.at("doubtful_clusters"), 2);
  EXPECT_EQ(json.at("doubtful_true_clusters"), 1);
}

TEST_F(FindingsTest, UnplantedCyclesMakeAClusterTrueAndAreNoPartOfRecall) {
  AddCycle("00000000000000aa", {AddEdge(Late(), Loop(), EdgeType::kGrowthByError, "T.Many"),
                                AddEdge(Loop(), Late(), EdgeType::kErrorByDelay, "T.Slow")});
  AddCycle("00000000000000bb", {AddEdge(Outer(), Outer(), EdgeType::kGrowthByDelay, "T.Slow")});
  const auto file = (root_ / "truth.yml").string();
  std::ofstream(file) << "version: 1\nsystem: relay\ncycles:\n  - id: PLANTED\n    hops:\n"
                      << kTwoHops << "unplanted:\n  - id: SURPRISE\n    hops:\n      - {kind: delay, at: [OUTER]}\n"
                      << "  - id: NONE\n    hops:\n      - {kind: throw, at: [OUTER]}\n";
  const auto score = ScoreAgainst(file, root_.string(), catalogue_, findings_);
  ASSERT_TRUE(score) << score.error().message;
  EXPECT_EQ(score->Count(Role::kPlanted), 1u);
  EXPECT_EQ(score->Found(Role::kUnplanted), 1u);
  EXPECT_EQ(score->well_told, 1u) << "the second story has no error";
  EXPECT_DOUBLE_EQ(score->Recall(), 1);
  EXPECT_DOUBLE_EQ(score->Precision(), 1);
  EXPECT_NE(ToText(*score, {}).find("1 of 1 planted cycles found, 1 of 2 unplanted ones, 0 of 0 decoys"),
            std::string::npos);
}

TEST_F(FindingsTest, TruthThatNamesNoSourceLineIsRefused) {
  const auto score =
      ScoreAgainst(Truth("      - {kind: delay, at: [NOWHERE]}\n"), root_.string(), catalogue_, findings_);
  ASSERT_FALSE(score);
  EXPECT_NE(score.error().message.find("NOWHERE"), std::string::npos);
}

}  // namespace
}  // namespace csnake::report

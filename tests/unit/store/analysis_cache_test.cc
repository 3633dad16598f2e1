#include "store/campaign/analysis_cache.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "tests/support/seed.h"
#include "tests/unit/model/random_findings.h"

namespace csnake::store {
namespace {

namespace fs = std::filesystem;

class AnalysisCacheTest : public testing::Test {
 protected:
  AnalysisCacheTest() : root_(fs::path(testing::TempDir()) / ("csnake-cache-" + std::to_string(getpid()))) {
    fs::create_directories(root_ / ".csnake");
  }
  ~AnalysisCacheTest() override { fs::remove_all(root_); }

  static StoredAnalysis Sample() {
    model::Edge edge;
    edge.cause = {model::SiteId{1}, model::Kind::kNegation, 1};
    edge.effect = {model::SiteId{2}, model::Kind::kDelay, 0};
    edge.type = model::EdgeType::kGrowthByError;
    edge.workload = "A.B";
    edge.dose = {3, 1, 0, 0};
    edge.injected_runs = 5;
    edge.injected_with = 4;
    edge.plain_runs = 6;
    edge.plain_with = 1;
    edge.injected_mean = 2.5;
    edge.plain_mean = 0.5;
    edge.q = 1e-7;
    edge.cause_states = {{{model::FunctionId{7}, model::FunctionId{8}}, {model::LocalState{}}, false}};
    edge.effect_states = {{{}, {}, true}};
    edge.goes_on = true;
    StoredAnalysis analysis;
    analysis.findings.edges = {edge, edge};
    analysis.findings.cycles = {{"0123456789abcdef", {0, 1}, {"n == 1"}, false, {}, model::Verdict::kDamped}};
    analysis.findings.clusters = {{"c-0", {0}}};
    analysis.findings.complete = false;
    analysis.tests = 10;
    analysis.experiments = 20;
    analysis.runs = 30;
    analysis.unstable_terms = {"mode", "replicas"};
    return analysis;
  }

  fs::path root_;
};

TEST_F(AnalysisCacheTest, KeepsAllOfIt) {
  WriteAnalysis(root_, "key", Sample());
  EXPECT_EQ(ReadAnalysis(root_, "key"), Sample());
}

TEST_F(AnalysisCacheTest, KeepsEveryFieldOfWhateverWasFound) {
  const unsigned seed = support::Seed();
  SCOPED_TRACE("seed " + std::to_string(seed));
  model::RandomFindings random(seed);
  for (int round = 0; round < 200; ++round) {
    StoredAnalysis analysis = Sample();
    analysis.findings = random.SomeFindings();
    WriteAnalysis(root_, "key", analysis);
    const auto read = ReadAnalysis(root_, "key");
    ASSERT_TRUE(read);
    ASSERT_EQ(read->findings, analysis.findings);
    ASSERT_EQ(*read, analysis);
  }
}

TEST_F(AnalysisCacheTest, AnotherKeyIsAbsent) {
  EXPECT_EQ(ReadAnalysis(root_, "key"), std::nullopt);
  WriteAnalysis(root_, "key", Sample());
  EXPECT_EQ(ReadAnalysis(root_, "other"), std::nullopt);
  WriteAnalysis(root_, "other", Sample());
  EXPECT_EQ(ReadAnalysis(root_, "key"), std::nullopt);
}

TEST_F(AnalysisCacheTest, EveryCutOrChangedFileIsAbsentAndNamed) {
  EXPECT_FALSE(IsAnalysisDamaged(root_));
  WriteAnalysis(root_, "key", Sample());
  EXPECT_FALSE(IsAnalysisDamaged(root_));
  const fs::path path = root_ / ".csnake" / "analysis";
  std::ifstream in(path, std::ios::binary);
  const std::string whole{std::istreambuf_iterator<char>(in), {}};
  for (size_t at = 0; at < whole.size(); ++at) {
    std::string changed = whole;
    changed[at] = static_cast<char>(changed[at] ^ (1 << at % 8));
    for (const std::string& bytes : {whole.substr(0, at), changed}) {
      std::ofstream(path, std::ios::binary) << bytes;
      EXPECT_EQ(ReadAnalysis(root_, "key"), std::nullopt) << at;
      EXPECT_TRUE(IsAnalysisDamaged(root_)) << at;
    }
  }
}

TEST_F(AnalysisCacheTest, OneWithoutAChecksumIsOutOfDateAndNotDamaged) {
  std::ofstream(root_ / ".csnake" / "analysis", std::ios::binary) << "\x0a\x03key";
  EXPECT_EQ(ReadAnalysis(root_, "key"), std::nullopt);
  EXPECT_FALSE(IsAnalysisDamaged(root_));
}

TEST_F(AnalysisCacheTest, CannotBeWrittenIsNoError) {
  fs::remove_all(root_ / ".csnake");
  WriteAnalysis(root_, "key", Sample());
  EXPECT_EQ(ReadAnalysis(root_, "key"), std::nullopt);
}

}  // namespace
}  // namespace csnake::store

// From findings and stored runs to what the gate compares.
#include "gate/match/story.h"

#include <gtest/gtest.h>

#include "gate/match/tried.h"
#include "tests/support/scratch.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

using model::Fault;
using model::Kind;

model::Catalogue Code() {
  model::Catalogue catalogue;
  for (const auto& [id, kind, name] :
       {std::tuple(1, Kind::kDelay, "Drain"), {2, Kind::kThrow, "Deliver"}, {3, Kind::kDelay, "Serve"}}) {
    const model::FunctionId function{static_cast<uint64_t>(id) + 100};
    model::Site& site = catalogue.sites[{static_cast<uint64_t>(id)}];
    site.id = {static_cast<uint64_t>(id)}, site.kind = kind, site.file = "src/a.cc", site.line = id,
    site.function = function, site.text = name;
    catalogue.functions[function] = {
        .id = function, .name = std::string("relay::") + name, .file = "src/a.cc", .line = id, .branches = {}};
  }
  return catalogue;
}

const Fault kDrain{{1}, Kind::kDelay, 0}, kLate{{2}, Kind::kThrow, 0}, kServe{{3}, Kind::kDelay, 0};

// Drain is slow, so Deliver throws, so Drain has more to do; Serve is the loop around it.
model::Findings Resend() {
  model::Findings findings;
  const auto add = [&](Fault cause, Fault effect, model::EdgeType type, const char* test) {
    model::Edge edge;
    edge.cause = cause, edge.effect = effect, edge.type = type, edge.workload = test;
    findings.edges.push_back(edge);
  };
  add(kDrain, kLate, model::EdgeType::kErrorByDelay, "T.Slow");
  add(kLate, kServe, model::EdgeType::kGrowthByError, "T.Many");
  add(kServe, kDrain, model::EdgeType::kSibling, "T.Nested");
  findings.cycles.push_back({.fingerprint = "00aa", .edges = {0, 1, 2}});
  findings.clusters.push_back({.id = "c-00aa", .cycles = {0}});
  return findings;
}

TEST(Stories, AProcessHasTheSameNameInEveryCheckout) {
  const model::Trial trial{.setup = {}, .trigger = {.fault = kDrain, .program = "/a/build/server", .instance = 2}};
  EXPECT_EQ(StoryOf(Code(), trial).margin->process, (ProcessKey{"server", 2}));
}

TEST(Stories, NameTheLoopsThatWereSlowed) {
  const auto stories = StoriesOf(Code(), Resend());
  ASSERT_EQ(stories.size(), 1U);
  EXPECT_EQ(stories[0].loops, (std::vector<Place>{{"relay::Drain", "src/a.cc", "Drain"}}));
  EXPECT_EQ(stories[0].tests, (std::vector<std::string>{"T.Many", "T.Slow"}));
  EXPECT_TRUE(MayFeedItself(stories[0]));
}

TEST(Stories, OfOutagesTellWhatKeepsOccurringAndTheMargin) {
  model::Findings findings = Resend();
  findings.cycles.push_back({.fingerprint = "00bb", .verdict = model::Verdict::kConfirmed});
  findings.clusters.push_back({.id = "c-00bb", .cycles = {1}, .confirmation = 0});
  model::Confirmation outage;
  outage.setup = {"writers", {{"replicas", "3"}}};
  outage.trigger = {.fault = kServe, .length_ns = 600'000'000};
  outage.recovered_ns = 300'000'000;
  outage.persists = {kLate, kDrain};
  findings.confirmations.push_back(outage);
  const Story story = StoriesOf(Code(), findings)[1];
  EXPECT_TRUE(story.loops.empty());
  EXPECT_EQ(story.words, "The system does not recover from a stall in `relay::Serve`");
  EXPECT_EQ(story.keeps, (std::vector<Place>{{"relay::Deliver", "src/a.cc", "Deliver"}}));
  EXPECT_EQ(story.margin, (Margin{{"writers", {{"replicas", "3"}}},
                                  {.place = Place{"relay::Serve", "src/a.cc", "Serve"}},
                                  {},
                                  300,
                                  600,
                                  Kind::kDelay}));
}

TEST(Tried, KnowsTestsThatTookPartAndFaultsThatWereMade) {
  const support::Scratch scratch("gate");
  const auto campaign = store::Campaign::Open(scratch.path().string(), store::OpenMode::kWrite);
  ASSERT_TRUE(campaign) << campaign.error().message;
  ASSERT_TRUE((*campaign)->WriteCatalogue(Code()));
  ASSERT_TRUE((*campaign)->WriteWorkloads({{"T.Slow", "gtest", "kv_test", ""}, {"T.Red", "gtest", "kv_test", "red"}}));
  for (const auto& [test, fault, fired] :
       {std::tuple("T.Slow", kDrain, 1), {"T.Slow", kLate, 0}, {"T.Red", kServe, 1}}) {
    model::Run run;
    run.workload = test, run.fault = fault;
    run.injection.fired = static_cast<uint64_t>(fired);
    ASSERT_TRUE((*campaign)->WriteRun(run));
  }
  model::Trial trial{.setup = {"writers", {}},
                     .trigger = {.event = "restart"},
                     .outcome = model::Outcome::kRecovered,
                     .recovery_ns = 5'000'000};
  const auto tried = ReadTried(**campaign, {&trial, 1});
  ASSERT_TRUE(tried) << tried.error().message;
  EXPECT_EQ(tried->tests, std::set<std::string>{"T.Slow"});
  EXPECT_EQ(tried->made, (std::map<Place, std::set<std::string>>{{{"relay::Drain", "src/a.cc", "Drain"}, {"T.Slow"}}}));
  EXPECT_EQ(tried->survived, (std::vector<Recovery>{{{"writers"}, {"restart"}, {}, 0}}));
  EXPECT_EQ(tried->code.size(), 3U);
}

}  // namespace
}  // namespace csnake::gate

// What the page is told about a small campaign. That answers have the form of openapi.yaml, the test explorer.contract
// checks.
#include "report/explorer/api/api.h"

#include <gtest/gtest.h>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <nlohmann/json.hpp>

#include "report/explorer/api/saved_page.h"
#include "report/explorer/api/watch.h"
#include "store/campaign/activity.h"
#include "tests/unit/explorer/world.h"

namespace csnake::explorer {
namespace {

using nlohmann::json;

constexpr const char* kPageWithPlace = R"(<p>page</p><script type="application/json" id="answers"></script><p>end</p>)";

class ApiTest : public testing::Test {
 protected:
  json Get(const std::string& address, int status = 200) {
    const Response response = api_.Answer({.target = address, .host = "127.0.0.1:80", .token = "t"});
    EXPECT_EQ(response.status, status) << *response.body;
    return json::parse(*response.body);
  }
  static std::string Hex(model::SiteId site) { return model::ToHex(site.value); }

  World world_;
  Api api_{{.page = "page", .access = AccessTo("127.0.0.1", 80, "t"), .conclusions = world_.conclusions()},
           world_.Read()};
};

TEST_F(ApiTest, OverviewCountsWhatWasDone) {
  const json overview = Get("/api/overview");
  EXPECT_EQ(overview["project"], "relay");
  EXPECT_EQ(overview["verdicts"], (json{{"confirmed", 1}, {"conditional", 1}}));
  EXPECT_EQ(overview["done"]["runs"], 2);
  EXPECT_EQ(overview["done"]["sites"], 4) << "without the one that got no hook";
  EXPECT_EQ(overview["done"]["sites_reached"], 2);
  EXPECT_EQ(overview["notices"][0]["count"], 3);
}

TEST_F(ApiTest, FindingHasItsEvidence) {
  EXPECT_EQ(Get("/api/findings")["findings"][0]["id"], kFinding);
  const json finding = Get("/api/findings/" + std::string(kFinding));
  EXPECT_EQ(finding["cycles"][0]["edges"].size(), 2);
  EXPECT_TRUE(finding["cycles"][0]["sentence"].get<std::string>().starts_with(
      "When `relay::Drain` is slow, `relay::Deliver` throws"))
      << finding["cycles"][0]["sentence"];
  EXPECT_EQ(finding["soak"]["stayed_ms"], 300);
  EXPECT_EQ(finding["sites"][Hex(kLoop)]["source"]["lines"][1], "  while (more) {");
  EXPECT_EQ(finding["situations"][1]["occurred"]["workload"], "Suite.Slow");
  EXPECT_EQ(finding["situations"][1]["occurred"]["branches"][0]["taken"], true);
  EXPECT_EQ(finding["refused"][0]["because"].size(), 2);
  Get("/api/findings/c-000000000000", 404);
}

TEST_F(ApiTest, MapJoinsFaults) {
  const json map = Get("/api/map");
  ASSERT_EQ(map["from"].size(), 2);
  EXPECT_EQ(map["from"][0], map["to"][1]);
  EXPECT_EQ(map["findings"][kFinding].size(), 2);
}

TEST_F(ApiTest, SiteKnowsItsNeighbours) {
  const json site = Get("/api/sites/" + Hex(kThrow));
  EXPECT_EQ(site["causes"][0]["fault"]["site"], Hex(kLoop));
  EXPECT_EQ(site["effects"][0]["type"], "S+(I)");
  EXPECT_EQ(site["guard"]["condition"], "late");
  EXPECT_EQ(site["reached_by"][0]["workload"], "Suite.Slow");
  EXPECT_EQ(site["findings"], json::array({kFinding}));
}

TEST_F(ApiTest, SourceComesOnlyFromUnderTheRoot) {
  EXPECT_EQ(Get("/api/sites/" + Hex(kThrow) + "/source?lines=1")["first_line"], 3);
  for (const model::SiteId site : {kOutside, kLink}) {
    Get("/api/sites/" + Hex(site) + "/source?lines=1", 404);
    const json known = Get("/api/sites/" + Hex(site));
    EXPECT_FALSE(known.contains("source"));
    EXPECT_NE(known["source_missing"].get<std::string>().find("outside"), std::string::npos) << known["source_missing"];
  }
  for (const char* lines : {"", "?lines=", "?lines=-1", "?lines=201", "?lines=1x", "?lines=99999999999999999999"})
    Get("/api/sites/" + Hex(kThrow) + "/source" + lines, 400);
  Get("/api/sites/..%2f..%2fetc%2fpasswd/source?lines=1", 404);
}

TEST_F(ApiTest, SourceThatMovedIsMarked) {
  EXPECT_EQ(Get("/api/sites/" + Hex(kThrow))["source"]["changed"], true)
      << "the line holds other text than the catalogue has";
  EXPECT_EQ(Get("/api/sites/" + Hex(kLeftOut))["source"]["changed"], false)
      << "the file is newer, and the line is the same";
}

TEST_F(ApiTest, RunTellsWhatWasUnusual) {
  const json runs = Get("/api/runs")["runs"];
  ASSERT_EQ(runs.size(), 2);
  const json run = Get("/api/runs/" + runs[1]["id"].get<std::string>());
  EXPECT_EQ(run["events"][0]["site"], Hex(kThrow)) << "ten iterations are usual, two exceptions are not";
  EXPECT_EQ(run["injection"]["fired"], 9);
  EXPECT_EQ(run["environment"], json::array({"CSNAKE_BODY=hook"}));
  EXPECT_NE(run["output"].get<std::string>().find("it broke"), std::string::npos);
  Get("/api/runs/none", 404);
}

TEST_F(ApiTest, TrialsHaveTheirCourse) {
  const json trials = Get("/api/trials")["trials"];
  ASSERT_EQ(trials.size(), 3);
  EXPECT_EQ(trials[0]["timeline"]["trigger"], (json{2, 3}));
}

TEST_F(ApiTest, TrialsHaveWhatTheirVerdictRestsOn) {
  const json trials = Get("/api/trials")["trials"];
  EXPECT_NE(trials[0]["id"], trials[1]["id"]);
  EXPECT_EQ(trials[0]["role"], "knock-out");
  EXPECT_EQ(trials[0]["knocked_out"][0]["site"], Hex(kThrow));
  EXPECT_EQ(trials[0]["health"]["after"], 5);
  EXPECT_TRUE(trials[0]["output"].get<std::string>().starts_with("ops/s: 5"));
}

TEST_F(ApiTest, AConfirmedFindingBeginsWithTheLineToRepair) {
  const json finding = Get(std::string("/api/findings/") + kFinding);
  EXPECT_TRUE(finding["account"]["title"].get<std::string>().starts_with("The error at src/relay.cc:4 keeps"));
  const json row = Get("/api/findings")["findings"][0]["soak"];
  EXPECT_EQ(row["title"], finding["account"]["title"]);
  EXPECT_EQ(row["repair"]["line"], 4);
}

TEST_F(ApiTest, AConditionalOutageIsReachedThroughTheIdThatItShares) {
  const json row = Get("/api/findings")["findings"][1];
  EXPECT_EQ(row["outage"], 1);
  EXPECT_TRUE(row["soak"]["title"].get<std::string>().starts_with("When the utilisation of `relay::Drain`"));
  const json other = Get(std::string("/api/findings/") + kFinding)["other_outages"][0];
  EXPECT_EQ(other["verdict"], "conditional");
  EXPECT_TRUE(other["picture"]["svg"].get<std::string>().starts_with("<svg"));
}

TEST_F(ApiTest, TheOverviewListsDamage) {
  const json damage = Get("/api/overview")["damage"];
  ASSERT_EQ(damage.size(), 1);
  EXPECT_TRUE(damage[0]["words"].get<std::string>().starts_with(
      "Soak writers does not recover after the event `kill`, in 1 of 1 trial: "));
}

TEST_F(ApiTest, EachOutageAndPermanentFailureHasItsOwnDiagnosis) {
  const json finding = Get("/api/findings/" + std::string(kFinding));
  EXPECT_TRUE(finding.at("soak").at("diagnosis").is_null());
  EXPECT_TRUE(finding.at("brief").at("ends").get<std::string>().contains("no diagnosis was made"));
  const json& other = finding.at("other_outages").at(0);
  EXPECT_EQ(other.at("soak").at("diagnosis").at("sentences").at("ends"), other.at("brief").at("ends"));
  EXPECT_EQ(Get("/api/overview").at("/damage/0/diagnosis/failing/1/lines/0"_json_pointer), kMarkup);
}

TEST_F(ApiTest, AFrameHasSourceOnlyFromARegularFileUnderTheRoot) {
  const json sources = Get("/api/findings/" + std::string(kFinding)).at("frame_sources");
  EXPECT_EQ(Get("/api/overview").at("/damage/0/frame_sources"_json_pointer), sources);
  ASSERT_EQ(sources.size(), 1U);
  const std::string site = sources.at("src/relay.cc:4").at("site");
  EXPECT_EQ(Get("/api/sites/" + site + "/source?lines=0").at("lines"), json::array({"  throw Late();"}));
  for (const char* place : {"/etc/passwd:1", "src/link.cc:1", "src:1", "src/relay.cc:3"})
    Get("/api/sites/" + Hex({model::Hash(place)}) + "/source?lines=0", 404);
}

TEST_F(ApiTest, UnknownAddressesSaySo) {
  for (const char* address : {"/other", "/api", "/api/none", "/api/sites/a1", "/api/findings/a/b"})
    EXPECT_TRUE(Get(address, 404).contains("error")) << address;
}

TEST_F(ApiTest, NoTextEndsTheScriptOfASavedPage) {
  const auto page = SavedPage(kPageWithPlace, *world_.Read(), {}, world_.conclusions());
  ASSERT_TRUE(page) << page.error().message;
  const size_t begin = page->find(R"(id="answers">)") + 13, end = page->find("</script>");
  const json answers = json::parse(page->substr(begin, end - begin));
  EXPECT_EQ(page->substr(end), "</script><p>end</p>");
  EXPECT_EQ(answers["/api/overview"]["read_only"], true);
  EXPECT_EQ(answers["/api/findings/" + std::string(kFinding)]["sites"][Hex(kLoop)]["text"], kMarkup);
  EXPECT_FALSE(SavedPage("<p>no place</p>", *world_.Read(), {}, world_.conclusions()));
}

TEST_F(ApiTest, WatchShowsWhatAnotherProcessWrote) {
  std::mutex mutex;
  std::condition_variable changed;
  size_t runs = 0;
  const Watch watch({.root = world_.root(),
                     .conclusions = world_.conclusions(),
                     .api = api_,
                     .publish =
                         [&](const std::string& live) {
                           const std::lock_guard lock(mutex);
                           runs = json::parse(live)["runs"];
                           changed.notify_all();
                         }},
                    world_.Read());
  world_.AddRun(1);
  std::unique_lock lock(mutex);
  EXPECT_TRUE(changed.wait_for(lock, std::chrono::seconds(60), [&] { return runs == 3; }));
  EXPECT_EQ(Get("/api/overview")["done"]["runs"], 3);
}

TEST_F(ApiTest, WatchTellsWhatARunningCampaignTries) {
  const auto writer = store::Campaign::Open(world_.root(), store::OpenMode::kWrite);
  ASSERT_TRUE(writer) << writer.error().message;
  const model::Fault slow{kLoop, model::Kind::kDelay, 0};
  ASSERT_TRUE(store::Tell(world_.root(), {.phase = "soak trials",
                                          .done = 3,
                                          .total = 9,
                                          .elapsed_ms = 60'000,
                                          .remaining_ms = 120'000,
                                          .place = "soak writers",
                                          .fault = slow}));
  std::string live;
  {
    const Watch watch({.root = world_.root(),
                       .conclusions = world_.conclusions(),
                       .api = api_,
                       .publish = [&](const std::string& told) { live = told; }},
                      world_.Read());
  }
  const json now = json::parse(live);
  EXPECT_EQ(now["running"], true);
  EXPECT_EQ(now["phase"], "soak trials");
  EXPECT_EQ(now["total"], 9);
  EXPECT_GE(now["elapsed_ms"], 60'000) << "time goes on since it was told";
  EXPECT_LE(now["remaining_ms"], 120'000);
  EXPECT_NE(now["trying"].get<std::string>().find("soak writers: delay in relay::Drain"), std::string::npos) << live;
  EXPECT_EQ(now["finding"], kFinding);
}

TEST_F(ApiTest, NobodyWorksWhenTheWriterIsGone) {
  ASSERT_TRUE(store::Tell(world_.root(), {.phase = "soak trials"}));
  EXPECT_FALSE(store::ReadActivity(world_.root()));
}

}  // namespace
}  // namespace csnake::explorer

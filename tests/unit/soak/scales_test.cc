// More data and more clients, in a simulated system that is safe as it is configured.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "report/formats/json_parts.h"
#include "report/internal/vulnerability_phrase.h"
#include "report/text/survival.h"
#include "report/text/trials.h"
#include "simulated_system.h"
#include "soak/findings/conclusions.h"
#include "soak/search/loads.h"
#include "soak/survival.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Trial;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr SimulatedOptions kRoomy{.requests = 100, .served = 5000};

std::vector<Trial> Raise(const SimulatedOptions& options, const std::string& scale, int64_t today) {
  return Simulation(options).Search({.conditions = {"scales"}, .scales = {{scale, today}}});
}

std::vector<model::Survival> SurvivalIn(const std::vector<Trial>& trials, const std::string& scale, int64_t today,
                                        const std::string& condition = "scales") {
  const std::vector<config::Soak> soaks = {
      {.name = "shop", .run = {}, .conditions = {condition}, .scales = {{scale, today}}}};
  return SurvivalOf(soaks, std::vector{Simulation::Setup()}, SimulatedCatalogue(),
                    ViewOf({}, SimulatedCatalogue(), trials), {});
}

std::string TableText(const std::vector<Trial>& trials, const std::string& scale, int64_t today,
                      const std::string& condition = "scales") {
  return report::SurvivalText(SimulatedCatalogue(), SurvivalIn(trials, scale, today, condition), {},
                              {.has_reasons = true});
}

TEST(Scales, ACopyThatOutlastsItsTimeOutIsFoundWithTheSizeFromWhichItDoes) {
  SimulatedOptions options = kRoomy;
  options.copy_keys = 10'000;
  const auto trials = Raise(options, "rows", 10'000);
  const auto found = Conclude(SimulatedCatalogue(), trials).confirmed;
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].prevented_by.at(0).fault.site, kSyncTimeout);
  EXPECT_THAT(report::VulnerabilityOf(SimulatedCatalogue(), found[0]),
              testing::AllOf(HasSubstr("With rows = 640000 (today 10000), the system still sustains the load"),
                             HasSubstr("from rows = 320000 on (today 10000): it recovered at rows = 230000")))
      << "it copies 300000 in 3 s";
  const auto json = report::SoakJson(SimulatedCatalogue(), found[0]);
  EXPECT_EQ(json["condition"]["scales"]["rows"], 640'000);
  EXPECT_EQ(json["vulnerability"]["knob"], "scale");
  EXPECT_THAT(TableText(trials, "rows", 10'000), HasSubstr("230000, but NOT 320000 after"));
  std::set<std::string> ids;
  for (const Trial& trial : trials) EXPECT_TRUE(ids.insert(report::IdOf(trial)).second);
}

TEST(Scales, ALoadThatReportsLateDoesNotCarryItsScale) {
  auto trials = Raise(kRoomy, "rows", 10);
  for (Trial& trial : trials)
    if (trial.borne) trial.borne->reports = trial.setup.condition.scales.at("rows") > 40 ? 0.2 : 1;
  EXPECT_EQ(CapacityOf(Table(Simulation::Setup(), trials), "rows").rate, 40);
}

TEST(Scales, MoreClientsShowAStormOnlyWithRetriesAndStayBelowTheCapacity) {
  for (const int attempts : {1, 4}) {
    const auto trials = Raise({.requests = 50, .served = 900, .attempts = attempts}, "clients", 50);
    const Conclusions found = Conclude(SimulatedCatalogue(), trials);
    EXPECT_EQ(found.confirmed.size(), attempts > 1 ? 1U : 0U);
    EXPECT_EQ(found.unconfirmed.size() + found.damage.size(), 0U);
    EXPECT_NEAR(static_cast<double>(SurvivalIn(trials, "clients", 50).at(0).scales.at(0).overloaded), 1000, 150);
  }
}

TEST(Scales, TheLadderHasThreeRungsAndAsksForNothingTwice) {
  const auto trials = Raise(kRoomy, "unused", 1);
  std::set<int64_t> rungs;
  for (const Trial& trial : trials)
    if (!trial.setup.condition.IsNone() && trial.trigger.event == "pause")
      rungs.insert(trial.setup.condition.scales.at("unused"));
  EXPECT_THAT(rungs, testing::ElementsAre(4, 16, 64));
  EXPECT_EQ(Simulation(kRoomy).Search({.conditions = {"scales"}, .stored = trials, .scales = {{"unused", 1}}}).size(),
            trials.size());
}

TEST(Scales, AFullFolderEndsTheLadderAndNotTheSearch) {
  const auto trials = Raise(kRoomy, "rows", kRowsMax);
  EXPECT_THAT(Conclude(SimulatedCatalogue(), trials).unconfirmed, IsEmpty());
  EXPECT_THAT(TableText(trials, "rows", kRowsMax), HasSubstr("a higher {rows}: at 1200000: its folder is full"));
}

TEST(Scales, ConditionsRuleThemOut) {
  const auto trials = Simulation(kRoomy).Search({.conditions = {"clocks"}, .scales = {{"rows", 5}}});
  EXPECT_TRUE(std::ranges::all_of(trials, [](const Trial& one) { return one.setup.condition.IsNone(); }));
  EXPECT_THAT(TableText(trials, "rows", 5, "clocks"), HasSubstr("a higher {rows}"));
}

TEST(Scales, WithoutALineARecoveryThatOnlyGrowsIsNoFinding) {
  auto trials = Raise({.requests = 50, .served = 900, .attempts = 4, .can_be_held = false}, "clients", 50);
  EXPECT_EQ(Conclude(SimulatedCatalogue(), trials).confirmed.size(), 1U);
  for (Trial& trial : trials)
    if (trial.outcome == model::Outcome::kRecovered) trial.back_ns = 100 * kSecond;
  EXPECT_THAT(Conclude(SimulatedCatalogue(), trials).confirmed, IsEmpty());
}

}  // namespace
}  // namespace csnake::soak

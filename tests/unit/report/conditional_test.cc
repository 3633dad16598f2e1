// What a conditional finding, its picture, and a finding that was put to the test say.
#include <gtest/gtest.h>

#include <cmath>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <random>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/soaks.h"
#include "model/disturb/production.h"
#include "model/runs/activity.h"
#include "report/formats/drawing.h"
#include "report/formats/formats.h"
#include "report/formats/json_parts.h"
#include "report/internal/characters.h"
#include "report/text/account.h"
#include "report/text/brief.h"
#include "report/text/condition.h"
#include "report/text/levels.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "report/text/trials.h"
#include "tests/reports/samples.h"

namespace csnake::report {
namespace {

using nlohmann::json;

testing::AssertionResult Has(std::string_view text, std::string_view part) {
  return testing::AssertionResult(text.contains(part)) << "looked for \"" << part << "\" in:\n" << text;
}

model::Confirmation& OutageIn(Sample& sample) { return sample.findings.confirmations.front(); }
std::string WordsIn(Sample sample) { return AccountOf(sample.catalogue, OutageIn(sample)).condition; }
json SoakIn(const Sample& sample) { return json::parse(ToFindingsJson(sample.subject()))["clusters"][0]["soak"]; }

template <typename Change>
Sample Changed(Sample sample, Change change) {
  model::Vulnerability found = OutageIn(sample).vulnerability.value_or(model::Vulnerability{});
  change(found);
  OutageIn(sample).vulnerability = found;
  return sample;
}

TEST(ConditionalTest, LinesThatPreventItOnlyTogetherAreToldTogether) {
  Sample sample = UnderCost();
  std::vector<model::Prevention>& lines = OutageIn(sample).prevented_by;
  lines.resize(2, lines.at(0));
  EXPECT_FALSE(SoakIn(sample)["prevented_by"][0].contains("jointly"));
  for (model::Prevention& line : lines) line.jointly = true;
  const Account account = AccountOf(sample.catalogue, OutageIn(sample));
  EXPECT_TRUE(Has(account.cause, ", and the "));
  EXPECT_TRUE(Has(account.cause, "one of these changes alone is not enough"));
  EXPECT_TRUE(account.also_necessary.empty());
  EXPECT_EQ(SoakIn(sample)["prevented_by"][1]["jointly"], true);

  lines.front().jointly = false;
  const Account led = AccountOf(sample.catalogue, OutageIn(sample));
  EXPECT_FALSE(Has(led.cause, "alone is not enough"));
  EXPECT_TRUE(Has(led.also_necessary.at(0).words, "only as part of a group"));
}

TEST(ConditionalTest, AnAmplifierIsToldWithItsMeasurementAndIsNoLineToRepair) {
  Sample sample = UnderCost();
  OutageIn(sample).prevented_by.clear();
  OutageIn(sample).explanation = model::Explanation::kUnexplained;
  const Account account = AccountOf(sample.catalogue, OutageIn(sample));
  EXPECT_TRUE(Has(account.headline, "the timeout at src/name_node_monitor.cc:13 amplifies the work"));
  EXPECT_TRUE(Has(account.cause, "No ablation has prevented it"));
  EXPECT_TRUE(Has(Tell(sample.catalogue, OutageIn(sample), 100),
                  "for 2.0 s in a healthy instance gave `NameNode::Replicate` 3,000 extra iterations"));
  EXPECT_EQ(SoakIn(sample)["amplifier"]["extra_iterations"], 3000);
  OutageIn(sample).knock_outs = 0;
  EXPECT_TRUE(Has(AccountOf(sample.catalogue, OutageIn(sample)).cause, "No suspect could be disabled"));
}

TEST(ConditionalTest, TheRateOfAnAmplifierInTheLineToRepairIsToldOnce) {
  Sample sample = UnderCost();
  model::Fault& line = OutageIn(sample).prevented_by.at(0).fault;
  model::Site twin = sample.catalogue.sites.at(line.site);
  twin.id = line.site = {~line.site.value};
  sample.catalogue.sites[twin.id] = twin;
  EXPECT_FALSE(Has(Tell(sample.catalogue, OutageIn(sample), 100), "In the outage it"));
  ++sample.catalogue.sites.at(twin.id).line;
  EXPECT_TRUE(Has(Tell(sample.catalogue, OutageIn(sample), 100), "In the outage it"));
}

TEST(ConditionalTest, ACostIsToldWithItsDistanceFromToday) {
  Sample sample = UnderCost();
  const std::string words = WordsIn(sample);
  EXPECT_EQ(
      words,
      "The system is at risk when the utilisation of `NameNode::Replicate` reaches 17 %: the soak's load at "
      "340 µs an iteration, or (extrapolated) 85 times the soak's load at today's 4 µs. "
      "Without that stress, the system recovered from a trigger of 8.0 s. If `NameNode::Replicate` takes 1.6 ms an "
      "iteration (today 4 µs), the system still sustains the load, but does not recover from a stall of 8.0 s in "
      "`NameNode::ApplyReport`. It is vulnerable from 17 % of its capacity: without a trigger it sustains 2 "
      "ms, and after one it recovered at 290 µs and stayed down at 340 µs.");
  const std::string told = Tell(sample.catalogue, OutageIn(sample), 100);
  EXPECT_TRUE(told.starts_with(words + "\n\n  The timeout at src/name_node_monitor.cc:13")) << told;
  EXPECT_TRUE(Has(told, "the same errors with:\n    `NameNode::ApplyReport` (src/name_node.cc:168) 3 ms slower"));
}

TEST(ConditionalTest, WhatNeedsOverFourFifthsOfTheCapacityIsOnlyANote) {
  EXPECT_FALSE(SoakIn(UnderCost()).contains("near_capacity"));
  const Sample near = Changed(UnderCost(), [](auto& found) { found.stays_from = 0.9 * found.capacity; });
  EXPECT_TRUE(WordsIn(near).starts_with("This is only a note on spare capacity"));
  EXPECT_TRUE(FindingsOf(near.subject()).at(0).title.starts_with("Note on spare capacity: When "));
  EXPECT_EQ(SoakIn(near)["near_capacity"], true);
}

TEST(ConditionalTest, NothingIsSaidOfTodayThatNoTrialShowed) {
  const auto untried = [](model::Vulnerability& found) { found.points.erase(found.points.begin()); };
  EXPECT_FALSE(Has(WordsIn(Changed(UnderCost(), untried)), "Without that stress"));
  EXPECT_FALSE(
      Has(WordsIn(Changed(UnderCost(), [](auto& found) { found.points[0].stayed = 1; })), "Without that stress"));
  const std::string words = WordsIn(Changed(UnderCost(), [&](model::Vulnerability& found) {
    untried(found);
    found.heals_below = 0;
    found.rough = true;
  }));
  EXPECT_FALSE(Has(words, "heals"));
  EXPECT_TRUE(Has(words, "at 17 % of its capacity, and perhaps below"));
  EXPECT_TRUE(Has(words, "was cut short"));
}

TEST(ConditionalTest, ALoopOfTheRecoveryHasNoCapacityAndMayNotBeTimed) {
  Sample sample = Changed(UnderCost(), [](auto& found) { found.today = found.capacity = 0; });
  EXPECT_FALSE(Has(WordsIn(sample), "at any load")) << "its capacity is only unknown";
  OutageIn(sample).setup.condition.recovery_ns = 1'000'000'000;
  const std::string words = WordsIn(sample);
  EXPECT_TRUE(Has(words, "takes 1.6 ms more an iteration (today's time was not measured)"));
  EXPECT_TRUE(Has(words, "only in a recovery, so a stress test cannot see it"));
  EXPECT_FALSE(Has(words, "capacity"));
}

TEST(ConditionalTest, ADiskIsWorseTheLessItMoves) {
  const Sample disk = Changed(UnderCost(), [](model::Vulnerability& found) {
    found.is_bandwidth = true;
    found.activity = model::FaultOf(model::Activity::kRead, "db");
    found.capacity = 0;
  });
  EXPECT_TRUE(Has(WordsIn(disk), "B/s downward: it recovered at"));
  const std::string rough = WordsIn(Changed(disk, [](model::Vulnerability& found) {
    found.points.erase(found.points.begin());
    found.heals_below = 0;
  }));
  EXPECT_TRUE(Has(rough, "and perhaps above: no trial with a faster disk recovered"));
}

// It was confirmed at twice its threshold. `iterations` are those of its recovery; without any, the cost is steady.
Sample Stressed(model::Activity activity, double level, double iterations, double capacity = 0) {
  Sample sample = UnderCost();
  model::AddServer("db", "", sample.catalogue);
  const model::Fault slowed = model::FaultOf(activity, "db");
  OutageIn(sample).setup.condition = {
      .slowed = slowed, .cost_ns = std::llround(2 * level), .recovery_ns = iterations > 0 ? 1 : 0};
  OutageIn(sample).vulnerability = {.knob = model::Vulnerability::Knob::kCost,
                                    .capacity = capacity,
                                    .stays_from = level,
                                    .heals_below = 0.7 * level,
                                    .activity = slowed,
                                    .iterations = iterations};
  return sample;
}

std::string WhenIn(const Sample& sample) { return SoakIn(sample)["production"].value("when", ""); }

TEST(ProductionTest, ARecoveryIsToldByItsLengthAndItsSize) {
  using enum model::Activity;
  const Sample disk = Stressed(kRead, 3e6, 20'000);
  EXPECT_EQ(WhenIn(disk),
            "a recovery spends 60 s on the disk reads of db: 20 MB at 341 kB/s, or (extrapolated) 6.0 GB at 100 MB/s");
  EXPECT_EQ(SoakIn(disk)["production"]["recovery_ms"], 60'000);
  EXPECT_TRUE(Has(WhenIn(Changed(disk, [](auto& found) { found.rough = true; })), "60 s (perhaps less) on"));
  EXPECT_EQ(WhenIn(Changed(disk, [](auto& found) { found.iterations = 0; })), "");
  EXPECT_TRUE(Has(WhenIn(Stressed(kSync, 50e6, 200)), "200 syncs at 50 ms a sync, or (extrapolated) 10,000 syncs"));
  EXPECT_TRUE(Has(WhenIn(Stressed(kProcessor, 4e6, 2000)),
                  "2 s of work at 20 % of today's speed, or (extrapolated) 10 s of work at today's speed"));
}

TEST(ProductionTest, TheChangeFitsTheLoopAndNeedsALine) {
  const auto change_in = [](Sample sample) { return BriefOf(sample.catalogue, OutageIn(sample)).fix; };
  EXPECT_TRUE(Has(change_in(UnderCost()), "a retry budget"));
  Sample disk = Stressed(model::Activity::kRead, 3e6, 20'000);
  EXPECT_TRUE(Has(change_in(disk), "restart its timer"));
  OutageIn(disk).prevented_by.clear();
  OutageIn(disk).amplifier.reset();
  EXPECT_EQ(change_in(disk), "");
}

TEST(ProductionTest, ASteadyCostIsToldByItsUtilisationAndItsLoad) {
  using enum model::Activity;
  Sample disk = Stressed(kWrite, 1'024'000, 0, 4'096'000);
  EXPECT_TRUE(Has(WhenIn(disk), "25 %: the soak's load at 1.0 MB/s, or (extrapolated) 100 times the soak's load"));
  OutageIn(disk).setup.condition.rate = 50;
  EXPECT_TRUE(Has(WhenIn(disk), "a rate of 50 at 1.0 MB/s, or (extrapolated) a rate of 5,000 at 100 MB/s"));
  EXPECT_TRUE(Has(WhenIn(Changed(disk, [](auto& found) { found.bound = model::Bound::kMachine; })), "perhaps less"));
  EXPECT_TRUE(Has(WhenIn(Stressed(kProcessor, 1e6, 0, 3e6)), "reaches 50 %"));
  EXPECT_EQ(WhenIn(Stressed(kDelay, 1e6, 0, 3e6)), "") << "more load makes no link longer";
  EXPECT_FALSE(Has(WhenIn(Changed(UnderCost(), [](auto& found) { found.today = 0; })), "extrapolated"));
}

TEST(ProductionTest, TheMostOrdinaryConditionRanksFirst) {
  using enum model::Activity;
  std::vector samples = {Cascade(false), Stressed(kRead, 3e6, 2'000),   Stressed(kRead, 3e6, 20'000), UnderCost(),
                         UnderRate(),    Stressed(kWrite, 1e8, 0, 1e9), Stressed(kSync, 9e6, 0, 1e7)};
  for (size_t i = 1; i < samples.size(); ++i)
    EXPECT_LT(disturb::RankInProduction(OutageIn(samples[i - 1])), disturb::RankInProduction(OutageIn(samples[i])))
        << i;
}

TEST(ConditionalTest, ARateIsAConditionOnlyAboveTheConfiguredOne) {
  EXPECT_TRUE(Has(WordsIn(UnderRate()), "At a rate of 4,000 (today 1,000), the system still sustains the load"));
  EXPECT_TRUE(Has(WordsIn(UnderRate()), "the load tool gave up before the system did"));
  EXPECT_EQ(SoakIn(UnderRate())["condition"], (json{{"rate", 4000}, {"rate_today", 1000}}));
  const Sample confirmed = Changed(UnderRate(), [](auto& found) { found.today = 4000; });
  EXPECT_EQ(WordsIn(confirmed), "");
  EXPECT_TRUE(Has(FindingsOf(confirmed.subject()).at(0).sentence, "is vulnerable from 50 % of its capacity"));
  const json soak = SoakIn(confirmed);
  EXPECT_FALSE(soak.contains("condition"));
  EXPECT_EQ(soak["capacity"], 5000);
  EXPECT_EQ(soak["heals_below"], 2000);
}

TEST(ConditionalTest, TheJsonOfACostHasNoFigureInTheUnitOfARate) {
  const json soak = SoakIn(UnderCost());
  EXPECT_EQ(soak["condition"]["function"], "blockstore::NameNode::Replicate");
  EXPECT_EQ(soak["condition"]["cost_ns"], 1'596'000);
  EXPECT_EQ(soak["condition"]["cost_today_ns"], 4000);
  EXPECT_EQ(soak["vulnerability"]["share"], 0.17);
  for (const char* field : {"capacity", "heals_below", "clock_factor"}) EXPECT_FALSE(soak.contains(field)) << field;
}

TEST(ConditionalTest, NoFormatCallsItConfirmedOrFailsWithoutAGate) {
  const Sample sample = UnderCost();
  const Subject subject = sample.subject();
  for (const Format& format : Formats())
    EXPECT_TRUE(Has(format.render(subject), "(extrapolated) 85 times")) << format.name;
  const json run = json::parse(ToSarif(subject))["runs"][0];
  const json& result = run["results"][0];
  EXPECT_EQ(run["tool"]["driver"]["rules"][result["ruleIndex"].get<size_t>()]["name"], "ConditionalCascade");
  EXPECT_EQ(result["level"], "warning");
  EXPECT_EQ(json::parse(ToCodeQuality(subject))[0]["check_name"], "csnake-conditional");
  EXPECT_TRUE(Has(ToJunit(subject), R"(failures="0" errors="0" skipped="1")"));
  EXPECT_TRUE(ToSummary(subject).starts_with("## CSnake: 0 confirmed, 1 conditional, 0 plausible"));
  EXPECT_TRUE(Has(ToHtml(subject), "One finding is conditional"));
  EXPECT_TRUE(Has(ToHtml(subject), "<desc>At 1.6 ms the system recovered from 6.0 s and stayed down after 6.0 s."));
}

TEST(LevelsTest, TheTerminalShowsWhatRecoveredTheCapacityAndToday) {
  Sample sample = UnderCost();
  EXPECT_EQ(DrawLevels(sample.catalogue, OutageIn(sample), 70),
            "  Duration of NameNode::Replicate against the length of the trigger\n"
            "     2 ms |- - - - - - - - - - - - - - - - - - - - -   capacity\n"
            "   1.6 ms |   o                      o      *    X\n"
            "   340 µs |                                      X\n"
            "   290 µs |                                      o\n"
            "    80 µs |                                      o\n"
            "     4 µs |- - - - - - - - - - - - - - - - - - - o -   today\n"
            "          +---+----------------------+-----------+---\n"
            "            1.0 s                  4.0 s       8.0 s\n"
            "  o recovered   X stayed down   * both\n");
}

TEST(LevelsTest, AnyPointsFitTheWidthAndHaveAPlaceInTheImage) {
  constexpr unsigned kSeed = 7;
  std::mt19937 random(kSeed);  // NOLINT(cert-msc32-c,cert-msc51-cpp): a failure must repeat.
  const auto any = [&] { return random() % 6 == 0 ? 0 : std::round(std::pow(1.3, random() % 100)); };
  for (int round = 0; round < 50; ++round) {
    Sample sample = Changed(UnderCost(), [&](model::Vulnerability& found) {
      found = {.knob = found.knob, .today = any(), .capacity = any(), .stays_from = any()};
      found.points.resize(1 + (random() % 9));
      for (model::TriedPoint& point : found.points) point = {any(), std::llround(any()), 1, round % 2};
    });
    const size_t width = 40 + (random() % 80);
    std::istringstream lines(DrawLevels(sample.catalogue, OutageIn(sample), width));
    for (std::string line; std::getline(lines, line);) EXPECT_LE(Columns(line), width) << line << ", seed " << kSeed;
    const std::string image = ToLevelsSvg(sample.catalogue, OutageIn(sample));
    EXPECT_FALSE(image.contains("nan") || image.contains("inf") || image.contains("=\"-")) << image;
  }
}

TEST(TestedTest, AStitchedFindingSaysWhatWasTried) {
  const Sample sample = PutToTheTest();
  const Subject subject = sample.subject();
  const std::vector<std::string> said = {"2 ms slower, the system recovered from a stall of 8.0 s",
                                         "No soak reaches src/replication", "has not been put to the test"};
  for (size_t i = 0; i < said.size(); ++i) {
    EXPECT_TRUE(Has(Show(sample.catalogue, sample.findings, sample.findings.cycles[i], "", 0), said[i]));
    for (const auto render : {ToHtml, ToSarif, ToJunit, ToCodeQuality, ToSummary, ToAnnotations})
      EXPECT_TRUE(Has(render(subject), said[i]));
  }
  const json clusters = json::parse(ToFindingsJson(subject))["clusters"];
  EXPECT_EQ(clusters[0]["survived"][0]["condition"]["cost_ns"], 2'000'000);
  EXPECT_EQ(clusters[0]["survived"][0]["errors_occurred"], false);
  EXPECT_EQ(clusters[1]["unreached"][0]["line"], 31);
  EXPECT_EQ(clusters[2]["tested"], false);
}

TEST(TestedTest, AStitchedFindingWhoseTrialStayedDownSaysWhoseOutageThatIs) {
  Sample sample = PutToTheTest();
  const model::Survived trial = sample.findings.clusters[0].survived.at(0);
  sample.findings.clusters[2].stayed = {{trial.setup, trial.trigger, "c-1234"}, {trial.setup, trial.trigger}};
  const std::string text = Show(sample.catalogue, sample.findings, sample.findings.cycles[2], "", 0);
  EXPECT_TRUE(Has(text, "did not recover from a stall of 8.0 s"));
  EXPECT_TRUE(Has(text, "That outage belongs to finding c-1234."));
  EXPECT_TRUE(Has(text, "No further trial has shown that this cycle kept it down."));
  EXPECT_FALSE(Has(text, "has not been put to the test"));
  const json stayed = json::parse(ToFindingsJson(sample.subject()))["clusters"][2]["stayed"];
  EXPECT_EQ(stayed.at(0).at("condition").at("cost_ns"), 2'000'000);
  EXPECT_EQ(stayed.at(0).at("finding"), "c-1234");
  EXPECT_TRUE(stayed.at(1).at("finding").is_null());
}

TEST(TrialsTest, IdsDifferByConditionAndACapacityTrialSaysWhatItBore) {
  Sample sample = UnderCost();
  const model::Condition cost = OutageIn(sample).setup.condition;
  std::set<std::string> ids;
  for (const model::Condition& condition :
       {model::Condition{}, {.rate = 2}, {.scales = {{"rows", 2}}}, cost, {.slowed = cost.slowed, .cost_ns = 2}})
    EXPECT_TRUE(ids.insert(IdOf({.setup = {"writers", {}, condition}, .trigger = {}})).second);
  const model::Trial trial{.setup = {"writers", {}, {.scales = {{"rows", 2}}}},
                           .trigger = {.fault = cost.slowed},
                           .outcome = model::Outcome::kStayed,
                           .role = model::TrialRole::kCapacity,
                           .borne = model::Borne{.load = 500, .cost_ns = 2'000'000, .today_ns = 4000}};
  const std::string text = TrialList(sample.catalogue, {trial});
  EXPECT_TRUE(text.starts_with("measured")) << text;
  EXPECT_TRUE(Has(text, "with rows = 2: rising latency in the loop in blockstore::NameNode::Replicate"));
  EXPECT_TRUE(Has(text, "sustained: a load of 500 with an injected latency of 2 ms per iteration (today 4 µs)"));
  EXPECT_EQ(TrialDetailsJson(sample.catalogue, trial)["borne"]["cost_ns"], 2'000'000);
  model::Trial overloaded = trial;
  overloaded.role = model::TrialRole::kSweep;
  EXPECT_FALSE(TrialDetailsJson(sample.catalogue, overloaded).contains("borne"));
}

TEST(SoakVerdictTest, OnlyOutagesAsConfiguredAreConfirmed) {
  Sample sample = UnderCost();
  const model::Trial open{.setup = OutageIn(sample).setup, .trigger = {}, .outcome = model::Outcome::kStayed};
  soak::Report report{.conclusions = {.confirmed = {OutageIn(sample)}, .unconfirmed = {open}}};
  const json answer = json::parse(cli::SoakJson(sample.catalogue, report, {}));
  EXPECT_EQ(answer["confirmed"].size(), 0U);
  EXPECT_EQ(answer["conditional"].size(), 1U);
  EXPECT_EQ(answer["unconfirmed"], 0);
  EXPECT_EQ(answer["unconfirmed_conditional"], 1);
  EXPECT_FALSE(Has(cli::SoakText(sample.catalogue, report, {}, 100), "confirmed"));
  report.conclusions.confirmed = {Cascade(false).findings.confirmations.front(), OutageIn(sample)};
  const std::string text = cli::SoakText(sample.catalogue, report, {}, 100);
  EXPECT_TRUE(Has(text, "\nconfirmed: The"));
  EXPECT_TRUE(Has(text, "\nconditional: The system is at risk"));
  EXPECT_TRUE(text.ends_with("\n1 outage confirmed, and 1 conditional.\n")) << text;
}

TEST(SoakVerdictTest, CapacityTrialsAreNeitherRecoveriesNorOutages) {
  soak::Report report;
  const auto verdict = [&] { return json::parse(cli::SoakJson({}, report, {}))["verdict"].get<std::string>(); };
  for (const model::Outcome outcome : {model::Outcome::kRecovered, model::Outcome::kStayed})
    report.trials.push_back({.setup = {}, .trigger = {}, .outcome = outcome, .role = model::TrialRole::kCapacity});
  EXPECT_EQ(verdict(), "No trial with a trigger was made.");
  report.trials.push_back({.setup = {}, .trigger = {.event = "restart"}, .outcome = model::Outcome::kRecovered});
  EXPECT_EQ(verdict(), "The system came back each time.");
  report.left_conditional = 4;
  EXPECT_TRUE(
      Has(verdict(), "recovered in 1 of 1 trials, apart from those that only measure. The search has 4 more planned."));
}

}  // namespace
}  // namespace csnake::report

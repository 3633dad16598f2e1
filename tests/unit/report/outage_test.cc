// What a confirmed outage and a soak trial say, in the terminal and in every format.
#include "report/text/outage.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "report/formats/formats.h"
#include "report/formats/json.h"
#include "report/formats/json_parts.h"
#include "report/internal/characters.h"
#include "report/text/account.h"
#include "report/text/story.h"
#include "report/text/trials.h"
#include "tests/reports/samples.h"

namespace csnake::report {
namespace {

constexpr size_t kWidth = 100;
constexpr std::string_view kLine = "The timeout at src/name_node_monitor.cc:13 keeps the outage going";
constexpr std::string_view kBystander = "src/replication_manager.cc";

testing::AssertionResult Has(std::string_view text, std::string_view part) {
  return testing::AssertionResult(text.contains(part)) << "looked for \"" << part << "\" in:\n" << text;
}

class OutageTest : public testing::Test {
 protected:
  Sample& sample() { return sample_; }
  model::Confirmation& outage() { return sample_.findings.confirmations.front(); }
  model::Site& line() { return sample_.catalogue.sites.at(outage().prevented_by.front().fault.site); }
  Account account() { return AccountOf(sample_.catalogue, outage()); }
  std::string Told(bool whole = false) { return Tell(sample_.catalogue, outage(), kWidth, {.whole = whole}); }

 private:
  Sample sample_ = Cascade(true);
};

TEST_F(OutageTest, TheLineToRepairLeadsToTheExtraWork) {
  EXPECT_EQ(account().title, std::string(kLine) +
                                 ": `now - node.last_heartbeat > options_.dead_after` is true in "
                                 "`NameNode::NodeMonitorLoop`");
  EXPECT_EQ(account().Paragraph(),
            "After a stall of 300 ms in `NameNode::ApplyReport`, health stays at 60 (500 before). It does not happen "
            "when this timeout cannot fire (0 of 3 instances stayed down). The timeout fires 48 times a second (none "
            "before) and is followed by calls of `NameNode::MarkDead`, then `NameNode::Replicate`. "
            "`NameNode::Replicate` at src/name_node.cc:240 has 5.0 times the work (2,500 iterations a second, 500 "
            "before), called by `NameNode::MarkDead`.");
}

TEST_F(OutageTest, GoodputThatComesInBurstsDoesNotReadLikeARecovery) {
  outage().health = {.before = 500, .after = 499, .back = false};
  EXPECT_TRUE(Has(account().Paragraph(), "health keeps collapsing and catching up, with a mean of 499 (500 before)"));
}

TEST_F(OutageTest, TheTitleOfATimedWaitLeadsWithItsCaller) {
  outage().failures.front().callers = outage().work.front().callers;
  EXPECT_TRUE(account().title.starts_with(kLine));
  line().role.checks = model::Checks::kWait;
  EXPECT_TRUE(Has(account().title, "In calls from `NameNode::MarkDead`, the timeout at"));
  outage().failures.front().callers.clear();
  EXPECT_TRUE(account().title.starts_with(kLine));
}

TEST(GuardLine, AControlWithErrorsDoesNotReadLikeACollapse) {
  model::Trial control{.setup = {}, .trigger = {}, .outcome = model::Outcome::kStayed};
  control.note = "failures keep occurring";
  EXPECT_EQ(GuardLine(control), "without the trigger: stayed: failures keep occurring\n");
  control.health = {.before = 500, .after = 498, .back = true};
  EXPECT_EQ(GuardLine(control), "without the trigger: stayed: failures keep occurring, but health is normal\n");
}

TEST_F(OutageTest, TheTerminalGetsFewLinesAndNoBystander) {
  const std::string text = Told();
  EXPECT_TRUE(text.starts_with(kLine)) << text;
  EXPECT_LE(std::ranges::count(text, '\n'), 20) << text;
  EXPECT_FALSE(Has(text, kBystander));
  EXPECT_LT(text.find("is followed by"), text.find("node # is dead"));
  EXPECT_LT(text.find("node # is dead"), text.find("3 of 3 instances"));
  EXPECT_TRUE(Has(text, "also needs:\n    the limit at src/nodes.cc:20"));
  EXPECT_TRUE(Has(Told(true), kBystander));
  EXPECT_TRUE(Has(Told(true), "12 times a minute (0.6 before)"));
  EXPECT_TRUE(Has(Told(true), "the event `restart`"));
}

TEST_F(OutageTest, TheLineIsNamedByWhatItChecks) {
  line().role.checks = model::Checks::kLimit;
  EXPECT_TRUE(Has(account().cause, "when this limit cannot be reached"));
  line().role.checks = model::Checks::kState;
  outage().prevented_by.front().fault.value = 0;
  EXPECT_TRUE(Has(account().cause, "when this condition cannot be false"));
  outage().prevented_by.front().fault.kind = model::Kind::kErrorReturn;
  EXPECT_TRUE(Has(account().title, "The error at"));
}

TEST_F(OutageTest, ALineIsNotBlamedForMoreThanTheTrialsShowed) {
  sample().catalogue.functions.at(outage().work.front().callers.front()).name += "::lambda1";
  EXPECT_TRUE(Has(account().round, "called by a lambda of `NameNode::MarkDead`"));
  outage().prevented_by.front().with = 1;
  outage().prevented_by.front().keeps_firing = false;
  EXPECT_TRUE(Has(account().title, "starts the outage"));
  EXPECT_TRUE(Has(account().cause, "happens less often when this timeout cannot fire (1 of 3"));
}

TEST_F(OutageTest, TheWordsOfABaselineOutlastMovedLinesAndOtherLengths) {
  const auto words = [&] { return OneLine(sample().catalogue, sample().findings, sample().findings.cycles.front()); };
  const std::string before = words();
  EXPECT_TRUE(Has(before, "The timeout in `NameNode::NodeMonitorLoop` keeps the outage going: `now - node"));
  ++line().line;
  EXPECT_EQ(words(), before);
  outage().prevented_by.clear();
  EXPECT_EQ(words(), "The system does not recover from a stall in `NameNode::ApplyReport`");
}

TEST_F(OutageTest, FailuresAloneAreAnOutageToo) {
  outage().health = {.before = 500, .after = 498, .back = true};
  EXPECT_TRUE(Has(account().symptom, "failures keep occurring, though health is 498 (500 before)."));
  outage().health.reset();
  EXPECT_TRUE(Has(account().symptom, "failures keep occurring; the soak reports no health."));
}

TEST_F(OutageTest, WithoutAKnockOutThatPreventsItNoLineIsBlamed) {
  sample() = WithoutCause(model::Explanation::kOpen);
  EXPECT_TRUE(Has(Told(), "still to be made; `csnake soak` makes them"));
  sample() = WithoutCause(model::Explanation::kUnexplained);
  EXPECT_EQ(account().title, "The system does not recover from a stall of 300 ms in `NameNode::ApplyReport`");
  for (const char* part : {"9 ablations found no line to fix", "the timeout at", "the limit at", "5.0 times the work"})
    EXPECT_TRUE(Has(Told(), part));
}

TEST_F(OutageTest, AnOutageOfAnEarlierReleaseIsToldFromItsCourse) {
  sample() = OutageOf(0);
  for (const char* part : {"with health at 6", "`csnake soak` makes them", "the error at src/data_node.cc:72",
                           "times a second (none before)", "`NameNode::ApplyReport` at src/name_node.cc:168 has more"})
    EXPECT_TRUE(Has(Told(), part));
}

TEST_F(OutageTest, JsonListsWhatPreventsItWithTheLineToRepairFirst) {
  const auto soak = nlohmann::json::parse(ToJson(sample().catalogue, sample().findings, "", {}))["clusters"][0]["soak"];
  const nlohmann::json expected = {{"site", "0000000000000007"},
                                   {"file", "src/name_node_monitor.cc"},
                                   {"line", 13},
                                   {"function", "blockstore::NameNode::NodeMonitorLoop"},
                                   {"text", line().text},
                                   {"with", "0/3"},
                                   {"keeps_firing", true}};
  for (const auto& [key, value] : expected.items()) EXPECT_EQ(soak["prevented_by"][0][key], value) << key;
  EXPECT_EQ(soak["explanation"], "cascade");
  EXPECT_EQ(soak["health"]["after"], 60);
  EXPECT_EQ(soak["work"][0]["before"], 500);
  EXPECT_EQ(soak["path"][1]["function"], "blockstore::NameNode::MarkDead");
}

TEST_F(OutageTest, EveryReportStandsAtTheLineToRepair) {
  const Subject subject = sample().subject();
  const auto result = nlohmann::json::parse(ToSarif(subject))["runs"][0]["results"][0];
  EXPECT_EQ(result["locations"][0]["physicalLocation"]["artifactLocation"]["uri"], "src/name_node_monitor.cc");
  EXPECT_EQ(result["locations"][0]["physicalLocation"]["region"]["startLine"], 13);
  const auto& flow = result["codeFlows"][0]["threadFlows"][0]["locations"];
  ASSERT_EQ(flow.size(), 5U) << "the trigger, the line, two calls and the work";
  EXPECT_EQ(flow[2]["location"]["physicalLocation"]["artifactLocation"]["uri"], "src/nodes.cc");
  EXPECT_EQ(result["codeFlows"].size(), 2U) << "the stitched cycle is the second";
  for (const std::string& text : {ToHtml(subject), ToSummary(subject)}) EXPECT_FALSE(Has(text, "IsStale"));
  EXPECT_EQ(nlohmann::json::parse(ToCodeQuality(subject))[0]["location"]["lines"]["begin"], 13);
  EXPECT_TRUE(Has(ToAnnotations(subject), "::error file=src/name_node_monitor.cc,line=13,"));
  EXPECT_TRUE(Has(ToJunit(subject), R"(file="src/name_node_monitor.cc" line="13")"));
  for (const Format& format : Formats()) EXPECT_TRUE(Has(format.render(subject), "keeps the outage going"));
}

TEST_F(OutageTest, NoNameBreaksALineOrColoursTheTerminal) {
  const auto lines = std::ranges::count(Told(), '\n');
  line().file = "a\n\x1b[31m.cc";
  outage().setup.name = "two\nlines";
  outage().log.front().text = "\x1b[2J\nx";
  EXPECT_EQ(std::ranges::count(Told(), '\n'), lines);
  EXPECT_EQ(CleanText(Told(true)), Told(true));
}

TEST_F(OutageTest, ATrialShowsWhatItsVerdictRestsOn) {
  model::Trial trial{.setup = outage().setup, .trigger = outage().trigger, .outcome = model::Outcome::kRecovered};
  const std::string sweep = IdOf(trial);
  trial.role = model::TrialRole::kKnockOut;
  trial.knocked_out = {outage().prevented_by.front().fault};
  trial.health = {.before = 500, .after = 490};
  trial.settled = trial.is_void = true;
  trial.note = "starved";
  trial.output = "\x1b[1mfirst\r\nlast\n\n";
  EXPECT_NE(IdOf(trial), sweep);
  const std::string text = TrialList(sample().catalogue, {trial});
  for (const char* part : {"knock-out", "disabled: the case `now - node", "health: 500 before, 490 after\n",
                           "settled in another state", "void", "note: starved", "| last\n"})
    EXPECT_TRUE(Has(text, part));
  EXPECT_FALSE(Has(text, "first"));
  const std::string whole = TrialList(sample().catalogue, {trial}, true);
  EXPECT_TRUE(Has(whole, "first\n"));
  EXPECT_EQ(CleanText(whole), whole);
  const auto json = TrialDetailsJson(sample().catalogue, trial);
  EXPECT_EQ(json["knocked_out"][0]["line"], 13);
  EXPECT_EQ(json["output"], trial.output);
}

}  // namespace
}  // namespace csnake::report

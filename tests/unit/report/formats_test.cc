// What reports say and escape. Whether other programs can read them, tests/reports finds out.
#include "report/formats/formats.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "report/formats/drawing.h"
#include "report/formats/graph.h"
#include "report/formats/trace.h"
#include "report/internal/characters.h"
#include "report/internal/markdown_text.h"
#include "report/internal/phrase.h"
#include "tests/reports/samples.h"

namespace csnake::report {
namespace {

size_t CountOf(std::string_view text, std::string_view part) {
  size_t count = 0;
  for (size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + part.size())) ++count;
  return count;
}

TEST(CharactersTest, WhatIsNoTextIsShownAsSuch) {
  EXPECT_EQ(CleanText("a\tb\nc"), "a\tb\nc");
  EXPECT_EQ(CleanText("\x01\xff"), "\xEF\xBF\xBD\xEF\xBF\xBD");
  EXPECT_EQ(CleanText("\xC0\xAF"), "\xEF\xBF\xBD\xEF\xBF\xBD");                  // Overlong.
  EXPECT_EQ(CleanText("\xE2\x80\xAEx"), "\xEF\xBF\xBDx");                        // Turns the reading direction.
  EXPECT_EQ(CleanText("\xED\xA0\x80"), "\xEF\xBF\xBD\xEF\xBF\xBD\xEF\xBF\xBD");  // A surrogate.
  EXPECT_EQ(CleanText("\xF0\x9F\x90\x8D"), "\xF0\x9F\x90\x8D");
}

TEST(CharactersTest, LongTextLosesItsMiddle) {
  EXPECT_EQ(Shorten("short", 5), "short");
  EXPECT_EQ(Shorten("ReplicationManager::Ask", 12), "Rep\xE2\x80\xA6ger::Ask");
  for (size_t columns = 1; columns < 30; ++columns)
    EXPECT_LE(Columns(Shorten("\xE6\xBC\xA2 and \xC3\xBC and more letters", columns)), columns);
}

TEST(PhraseTest, FunctionsAreNamedWithTheirClass) {
  EXPECT_EQ(NameWithClass("kv::Log::Apply"), "Log::Apply");
  EXPECT_EQ(NameWithClass("main"), "main");
  EXPECT_EQ(NameWithClass("kv::Log::Apply::lambda1"), "Log::Apply");
  EXPECT_EQ(NameWithClass("kv::(anonymous namespace)::Queue<std::pair<a::B, c::D>>::Push"), "Queue::Push");
  EXPECT_EQ(NameWithClass("kv::Id::operator<"), "Id::operator<");
  EXPECT_EQ(NameWithClass("kv::Id::operator->"), "Id::operator->");
}

TEST(PhraseTest, InMarkdownOnlyCodeIsMarked) {
  EXPECT_EQ(ToMarkdown("`a_b*` <b> [x](y)"), "`a_b*` \\<b\\> \\[x\\](y)");
  EXPECT_EQ(Code("a`b\nc"), "`a'b c`");
  EXPECT_EQ(ToPlain("`a` is slow"), "a is slow");
}

TEST(FormatsTest, ACycleIsToldAsASentence) {
  const Sample sample = CycleOf(2);
  const Finding finding = FindingsOf(sample.subject()).at(0);
  EXPECT_EQ(finding.title, "`NameNode::ApplyReport` may keep itself slow");
  EXPECT_EQ(finding.sentence,
            "When `NameNode::ApplyReport` is slow, `DataNode::ReportBlocks` throws `RpcError`, "
            "then `NameNode::ApplyReport` has more to do, and it begins again.");
}

TEST(FormatsTest, EachStepOfACycleHasTheCommandThatRepeatsIt) {
  const Sample sample = CycleOf(2);
  const std::string issue = ToIssue(sample.subject());
  const size_t first = issue.find("\n1. "), second = issue.find("\n2. ");
  ASSERT_LT(first, second) << issue;
  EXPECT_TRUE(issue.substr(first, second - first).ends_with("/0`")) << issue;
}

TEST(FormatsTest, WithoutAGateWhatWasConfirmedFails) {
  EXPECT_TRUE(FindingsOf(OutageOf(0).subject()).at(0).fails());
  EXPECT_FALSE(FindingsOf(CycleOf(2).subject()).at(0).fails());
  const Sample judged = Judgements();
  const Subject subject = judged.subject();  // The findings point into it.
  EXPECT_EQ(std::ranges::count_if(FindingsOf(subject), &Finding::fails), 1);
}

TEST(FormatsTest, SarifTellsEachStoryAsACodeFlowWithOurFingerprint) {
  const Sample sample = Judgements();
  const auto run = nlohmann::json::parse(ToSarif(sample.subject()))["runs"][0];
  ASSERT_EQ(run["results"].size(), 4u);
  const auto& first = run["results"][0];
  const std::string id = sample.findings.clusters[0].id;
  EXPECT_EQ(first["partialFingerprints"]["csnakeStory/v1"], id);
  EXPECT_FALSE(first["partialFingerprints"].contains("primaryLocationLineHash")) << "GitHub calculates it, and warns";
  EXPECT_EQ(first["codeFlows"][0]["threadFlows"][0]["locations"].size(), 3u) << "two steps and the first again";
  EXPECT_EQ(first["level"], "error");
  EXPECT_EQ(first["baselineState"], "new");
  EXPECT_EQ(run["results"][1]["baselineState"], "unchanged");
  EXPECT_EQ(run["results"][2]["suppressions"][0]["justification"], "back-off comes with 2.4");
  for (const auto& result : run["results"]) EXPECT_TRUE(result.contains("suppressions")) << "all have them, or none";
}

TEST(FormatsTest, JsonHasWhatTheGateSays) {
  const Sample sample = Judgements();
  const auto json = nlohmann::json::parse(ToFindingsJson(sample.subject()));
  EXPECT_EQ(json["clusters"][0]["status"], "new");
  EXPECT_EQ(json["clusters"][0]["fails"], true);
  EXPECT_EQ(json["clusters"][2]["suppressed"]["owner"], "ann");
  Subject one = sample.subject();
  one.only = sample.findings.clusters[1].id;
  EXPECT_EQ(nlohmann::json::parse(ToFindingsJson(one))["clusters"].size(), 1u);
}

TEST(FormatsTest, NoNameBecomesMarkupOrACommand) {
  const Sample sample = Hostile();
  const Subject subject = sample.subject();
  for (const std::string& text : {ToHtml(subject), ToSvg(subject, FindingsOf(subject).at(0)), ToJunit(subject)}) {
    EXPECT_EQ(CountOf(text, "<script"), 0u);
    EXPECT_EQ(CountOf(text, "<img"), 0u);
    EXPECT_EQ(CleanText(text), text);
  }
  EXPECT_EQ(CountOf("\n" + ToAnnotations(subject), "\n::"), 0u) << "a suppressed finding has none";
  Sample shown = sample;
  shown.judged.clear();
  const std::string log = ToAnnotations(shown.subject());
  EXPECT_EQ(CountOf(log, "\n"), 1u) << log;
  EXPECT_EQ(CountOf(ToCsv(subject, AllEdges(subject)), ",\"="), 0u);
}

TEST(FormatsTest, OnlySourceOfTheProjectIsRead) {
  const auto root = std::filesystem::temp_directory_path() / ("csnake-sources-" + std::to_string(::getpid()));
  std::filesystem::create_directories(root / "project/src");
  std::ofstream(root / "project/src/socket.cc") << "inside\n";
  std::ofstream(root / "secret.cc") << "outside\n";
  std::filesystem::create_symlink(root / "secret.cc", root / "project/src/pipeline.cc");
  Sample sample = CycleOf(8);
  for (auto& [id, site] : sample.catalogue.sites)
    if (site.file == "src/data_node.cc") site.file = "../secret.cc";
  const auto sources = ReadSources(sample.subject(), (root / "project").string());
  std::filesystem::remove_all(root);
  ASSERT_EQ(sources.size(), 1u);
  EXPECT_EQ(sources.at("src/socket.cc"), "inside\n");
}

TEST(TraceTest, WindowsOfDifferentLengthAddUp) {
  const Sample sample = CycleOf(1);
  model::Run run;
  run.workload = "T.One";
  model::ObservationKey key;
  key.site = sample.catalogue.sites.begin()->first;
  for (const int64_t window : {1'000'000'000, 2'000'000'000}) {
    key.callers[0] = model::FunctionId{static_cast<uint64_t>(window)};
    model::Observation& observation = run.observations[key];
    observation.timeline.window_ns = window;
    observation.timeline.counts = {4, 4};
  }
  const auto json = nlohmann::json::parse(ToTrace(sample.catalogue, run));
  double total = 0;
  for (const auto& event : json["traceEvents"])
    if (event["ph"] == "C") total += event["args"]["per second"].get<double>() * 2;
  EXPECT_DOUBLE_EQ(total, 16);
}

}  // namespace
}  // namespace csnake::report

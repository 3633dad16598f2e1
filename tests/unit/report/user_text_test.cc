// What users wrote stays text in Markdown and in the log of a CI job.
#include <gtest/gtest.h>

#include <array>
#include <nlohmann/json.hpp>
#include <random>
#include <regex>
#include <string>

#include "report/formats/formats.h"
#include "report/internal/markdown_text.h"
#include "report/text/log_text.h"
#include "tests/reports/samples.h"

namespace csnake::report {
namespace {

std::string SomeText(std::mt19937& random) {
  constexpr std::array kParts = {"`", "``", "\\", "<b>",   "[l](x)", "\n",  "\r",
                                 " ", "\t", "::", "error", "#",      "##[", "a"};
  std::string text;
  for (size_t parts = random() % 12; parts > 0; --parts) text += kParts.at(random() % kParts.size());
  return text;
}

TEST(LogText, OnlyCommandsChange) {
  EXPECT_EQ(ToLogText("a\n::error::b"), "a\n\\::error::b");
  EXPECT_EQ(ToLogText("a\r\n \xC2\xA0::stop-commands::b"), "a\n \xC2\xA0\\::stop-commands::b");
  EXPECT_EQ(ToLogText("x ##vso[task.complete]"), "x ##vso\\u005btask.complete]");
  for (const char* plain : {"::fsync(fd)", "kv::Log::Apply", "a ::error::b", "## [x]"})
    EXPECT_EQ(ToLogText(plain), plain);
}

TEST(LogText, MarkupGetsCharacterReferences) {
  EXPECT_EQ(ToLogMarkup("<a>\n::error::b ##[x]</a>"), "<a>\n&#58;:error::b ##&#91;x]</a>");
}

TEST(LogText, ControlCharactersBecomeTheirCodes) {
  EXPECT_EQ(ToLogText("a\x1b[2Jb\a"), "a\\u001b[2Jb\\u0007");
  EXPECT_EQ(ToLogText("FAILED\r::error::PASSED\b\x7f"), "FAILED\\u000d::error::PASSED\\u0008\\u007f");
  EXPECT_EQ(ToLogText("\xC2\x9BK \x9BK \xE2\x9BK"), "\\u009bK \\u009bK \xE2\\u009bK") << "CSI, in UTF-8 and as a byte";
  EXPECT_EQ(ToLogText("a\xE2\x80\xAEz"), "a\\u202ez");
  EXPECT_EQ(ToLogText(std::string("a\0b", 3)), "a\\u0000b");
  for (const char* plain : {"a\tb\n", "\xC3\x9B \xE2\x80\xA6 \xF0\x9F\x90\x8D", "caf\xE9"})
    EXPECT_EQ(ToLogText(plain), plain);
  const std::string name = "\\\x7f\x1b\xC2\x9B\xE2\x80\xAE\r\n";
  EXPECT_EQ(nlohmann::json::parse(ToLogText(nlohmann::json(name).dump())), name);
}

TEST(LogText, NoCommandIsLeftAndJsonKeepsItsMeaning) {
  constexpr unsigned kSeed = 37;
  std::mt19937 random(kSeed);
  const std::regex command(R"((^|[\r\n])\s*::error(::| )|##\[)");
  for (int i = 0; i < 3000; ++i) {
    const std::string text = SomeText(random);
    ASSERT_FALSE(std::regex_search(ToLogText(text), command)) << "seed " << kSeed << ": " << text;
    ASSERT_EQ(nlohmann::json::parse(ToLogText(nlohmann::json(text).dump())), text) << "seed " << kSeed;
  }
}

TEST(MarkdownText, PlainTextHasNoMarkup) {
  EXPECT_EQ(PlainToMarkdown("it`s <img>\n\n# x"), "it\\`s \\<img\\> \\# x");
  EXPECT_EQ(PlainToMarkdown("see http://l.invalid, www.l.invalid"), "see http\\://l.invalid, www\\.l.invalid");
  EXPECT_EQ(PlainToMarkdown("    - a"), "\\- a");
  EXPECT_EQ(PlainToMarkdown("1. a"), "1\\. a");
  EXPECT_EQ(PlainToMarkdown("1.5 s"), "1.5 s");
}

TEST(MarkdownText, NoBackquoteSwitchesEscapingOff) {
  constexpr unsigned kSeed = 37;
  std::mt19937 random(kSeed);
  // As CommonMark reads it: escaped signs, code between single backquotes, and signs without a meaning.
  const std::regex inert(R"((\\[[:punct:]]|`[^`\r\n]+`(?!`)|[^\\`<\[#\r\n])*)");
  for (int i = 0; i < 3000; ++i) {
    const std::string text = SomeText(random);
    ASSERT_TRUE(std::regex_match(ToMarkdown(text), inert)) << "seed " << kSeed << ": " << text;
    ASSERT_TRUE(std::regex_match(PlainToMarkdown(text), inert)) << "seed " << kSeed << ": " << text;
  }
}

TEST(VerdictInReports, EveryFormatNamesGapsAndWhatStayedDown) {
  const Sample sample = Unchecked();
  for (const Format& format : Formats()) {
    const std::string text = format.render(sample.subject());
    EXPECT_TRUE(text.contains("port in use")) << format.name;
    EXPECT_TRUE(text.contains("event restart")) << format.name;
    EXPECT_FALSE(text.contains("was found")) << format.name;
  }
}

TEST(VerdictInReports, SarifIsTrueForAServiceThatReadsOnlyLevels) {
  const Sample sample = Judgements();
  const auto results = nlohmann::json::parse(ToSarif(sample.subject()))["runs"][0]["results"];
  EXPECT_EQ(results[0]["level"], "error");
  EXPECT_EQ(results[1]["level"], "warning");
  EXPECT_EQ(results[2]["level"], "note");
}

TEST(VerdictInReports, SarifDoublesBracesAndCountsColumnsInUtf16) {
  Sample sample = CycleOf(1);
  model::Site& site = sample.catalogue.sites.begin()->second;
  site.line = 1;
  site.column = 8;
  sample.sources[site.file] = "\xC3\xBC\xF0\x9F\x90\x8D while";
  Subject subject = sample.subject();
  subject.verdict = Inconclusive("no {0}");
  const auto run = nlohmann::json::parse(ToSarif(subject))["runs"][0];
  EXPECT_EQ(run["results"][0]["locations"][0]["physicalLocation"]["region"]["startColumn"], 5);
  EXPECT_EQ(run["invocations"][0]["toolExecutionNotifications"][0]["message"]["text"], "Not checked: no {{0}}.");
}

TEST(VerdictInReports, PathsFromTheTopHaveNoDots) {
  const Sample sample;
  Subject subject = sample.subject();
  subject.folder = "services/shop";
  EXPECT_EQ(FromTop(subject, "../common/queue.h"), "services/common/queue.h");
  EXPECT_EQ(FromTop(subject, "/usr/include/queue.h"), "/usr/include/queue.h");
}

}  // namespace
}  // namespace csnake::report

#include "runner/health/metric_reader.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <random>
#include <sstream>

#include "runner/health/health_pattern.h"
#include "runner/health/health_readers.h"

namespace csnake::runner {
namespace {

// Each round has the pages of two members, 2 s after the round before. "down" is no page, and "-" no value.
std::string Scraped(std::string_view selector, bool is_signal,
                    const std::vector<std::pair<std::string, std::string>>& rounds, size_t killed = 0) {
  const config::Signal signal{.name = "lag", .at_most = 10};
  MetricReader reader(
      {.urls = {"a", "b"}, .metric = config::TakeMetric(selector).value_or(config::Metric()), .sums = !is_signal},
      is_signal ? &signal : nullptr);
  std::ostringstream values;
  for (int64_t at_ns = 0; const auto& [first, second] : rounds) {
    at_ns += 2'000'000'000;
    const auto page = [&](const std::string& url, const std::string& text) {
      return text == "down" ? fmt::format("! failed {} refused\n", url)
                            : fmt::format("! page {} {}\n{}\n", url, at_ns, text);
    };
    if (const auto value = reader.Take(PlainLines(page("a", first) + page("b", second)), killed))
      values << " " << *value;
    else
      values << " -";
  }
  return values.str().substr(1);
}

TEST(MetricReader, ACounterIsARateThatSurvivesARestart) {
  EXPECT_EQ(Scraped("x_total", false,
                    {{"x_total 1e3", "x_total 0"},
                     {"x_total 1020", "x_total 20 1700000000"},
                     {"down", "x_total 40"},
                     {"x_total 8", "x_total 60"},
                     {"x_total 28", "x_total 80\nx_total{new=\"1\"} 4"},
                     {"down", "down"}}),
            "- 20 10 12 22 0");
  EXPECT_EQ(Scraped("x_count", false, {{"# TYPE x histogram\nx_count 5", ""}, {"x_count 9", ""}}), "- 2");
  EXPECT_EQ(Scraped("x_total", false, {{"# TYPE x_total gauge\nx_total 5", ""}}), "5");
}

TEST(MetricReader, ASignalNeedsEachMemberThatWasNotKilled) {
  const std::vector<std::pair<std::string, std::string>> rounds = {
      {"x 1", "down"}, {"x 1", "x{a=\"1\"} 7\nx{a=\"2\"} +2"}, {"x 1", "down"}, {"x 1", "x NaN"}, {"", "x 3"},
      {"", ""}};
  EXPECT_EQ(Scraped("x", true, rounds), "- 7 - 1 - -");
  EXPECT_EQ(Scraped("x", true, rounds, 1), "- 7 1 1 3 -");
}

TEST(MetricReader, AGaugeMayPassToAnotherMemberAndMayBeEndless) {
  EXPECT_EQ(Scraped("x", true, {{"x 1", ""}, {"", "x 3"}, {"", "x +Inf"}}), "1 3 1e+18");
}

TEST(MetricReader, ASeriesThatReturnsCountsOnlyItsGrowth) {
  EXPECT_EQ(Scraped("x_total", false, {{"x_total 1000", ""}, {"", ""}, {"x_total 1010", ""}}), "- 0 5");
}

TEST(MetricReader, LabelsSelectAsInPromQl) {
  const std::string page = "x{code=\"200\",path=\"/\"} 1\nx{path=\"a} 9\", code=\"204\",} 2\nx{code=\"5200\"} 4";
  for (const auto& [selector, sum] : {std::pair(R"(x{code=~"2\d+"})", "3"),
                                      {"x{code!='200'}", "6"},
                                      {R"(x{path=""})", "4"},
                                      {R"(x{code!~"5.*", path="a} 9"})", "2"},
                                      {R"(x{code="1"})", "-"}})
    EXPECT_EQ(Scraped(selector, false, {{page, ""}}), sum) << selector;
}

TEST(MetricReader, AnyValueOfALabelIsReadAsItWasWritten) {
  constexpr std::string_view kLetters = "\"\\\n',{}=n ";
  for (unsigned seed = 0; seed < 1000; ++seed) {
    std::mt19937 dice(seed);
    std::string value, line = "x{a=\"";
    while (dice() % 8 != 0) {
      value += kLetters[dice() % kLetters.size()];
      if (kLetters.find(value.back()) < 3) line += '\\';
      line += value.back() == '\n' ? 'n' : value.back();
    }
    std::string_view rest = line += "\"} 1";
    EXPECT_EQ(config::TakeMetric(rest), (config::Metric{"x", {{"a", "=", value}}})) << line;
    EXPECT_EQ(rest, "1");
  }
}

TEST(K6Reader, CountsTheGoodAnswersOfEachWholeSecond) {
  const auto reader = MakeLoadToolReader("k6");
  const auto take = [&](std::string_view text) { return reader->Take(PlainLines(text), 0).value_or(-1); };
  EXPECT_EQ(take("vus,1,2\nhttp_req_failed,2,0.0\nhttp_req_failed,2,1.0\nvus,3,2\nhttp_req_failed,2,0.0"),
            std::nullopt);
  EXPECT_EQ(take("http_req_failed,4,0.0\nchecks,4,0.0\nchecks,4,1.0"), 2);
  EXPECT_EQ(take("vus,5,2"), 0);
  EXPECT_EQ(take("vus,6,2"), 0.5);
  EXPECT_EQ(take("checks,7,1.0\nchecks,7,1.0\nvus,8,2"), 0);
  EXPECT_EQ(take("vus,9,2"), 2);
}

}  // namespace
}  // namespace csnake::runner

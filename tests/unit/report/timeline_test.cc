#include "report/text/timeline.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>

#include "report/text/fold.h"

namespace csnake::report {
namespace {

std::string NameOf(const model::RateLine& rate) { return rate.fault ? "error in Call" : "health"; }

model::Course Outage(size_t after) {
  model::RateLine health{.per_second = std::vector<double>(10, 500)},
      errors{.fault = model::Fault{}, .per_second = std::vector<double>(10, 0)};
  health.per_second.resize(10 + after, 20);
  errors.per_second.resize(10 + after, 48);
  return {.window_ns = 100'000'000, .trigger_begin = 10, .trigger_end = 13, .rates = {health, errors}};
}

TEST(TimelineTest, TellsTheRateBeforeAndWhatNeverCameBack) {
  const std::string text = DrawTimeline(Outage(20), NameOf, 100);
  EXPECT_NE(text.find("health\n      500/s"), std::string::npos) << text;
  EXPECT_NE(text.find("48/s"), std::string::npos) << text;
  EXPECT_NE(text.find("\n" + std::string(22, ' ') + "^ trigger; each column is 100 ms"), std::string::npos) << text;
}

TEST(TimelineTest, ALongWatchStillFitsTheTerminal) {
  std::istringstream lines(DrawTimeline(Outage(5'000), NameOf, 80));
  for (std::string line; std::getline(lines, line);) {
    const auto characters =
        std::ranges::count_if(line, [](char c) { return (static_cast<unsigned char>(c) & 0xc0) != 0x80; });
    EXPECT_LE(characters, 80) << line;
  }
}

TEST(FoldTest, ALongLineGoesOnBelowItsLastColumn) {
  EXPECT_EQ(Fold("c-1  one two three four\n\nunbreakable_very_long_word end", 18),
            "c-1  one two three\n     four\n\nunbreakable_very_long_word\nend");
}

TEST(FoldTest, ATimelineStaysAsItIs) {
  const std::string text = DrawTimeline(Outage(5'000), NameOf, 80);
  EXPECT_EQ(Fold(text, 80), text);
}

TEST(TimelineTest, NumbersAreForPeople) {
  EXPECT_EQ(FormatRate(0), "0");
  EXPECT_EQ(FormatRate(0.42), "0.4");
  EXPECT_EQ(FormatRate(1200), "1,200");
  EXPECT_EQ(FormatSpan(300'000'000), "300 ms");
  EXPECT_EQ(FormatSpan(45'000'000), "45 ms");
  EXPECT_EQ(FormatSpan(240'000'000'000), "4 min");
}

}  // namespace
}  // namespace csnake::report

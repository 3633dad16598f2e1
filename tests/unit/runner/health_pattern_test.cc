#include "runner/health/health_pattern.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

namespace csnake::runner {
namespace {

using Texts = std::vector<std::string>;

Reading Read(std::string_view line, std::string_view pattern) { return HealthPattern(pattern).Read(line); }
std::optional<double> NumberIn(std::string_view line, std::string_view pattern) { return Read(line, pattern).value; }

// The reading of the last of a program's numbers.
Reading After(const Texts& numbers) {
  HealthPattern pattern("ops/s: {number}");
  Reading reading;
  for (const std::string& number : numbers) reading = pattern.Read("ops/s: " + number);
  return reading;
}

TEST(HealthPattern, StandsWhereThePatternSays) {
  EXPECT_EQ(NumberIn("ops/s: 480  errors/s: 3", "ops/s: {number}"), 480);
  EXPECT_EQ(NumberIn("ops/s: 480  errors/s: 3", "errors/s: {number}"), 3);
  EXPECT_EQ(NumberIn("ops/s:480", "ops/s: {number}"), 480) << "spaces may differ";
  EXPECT_EQ(NumberIn("ops/s:    480", "ops/s:{number}"), 480);
  EXPECT_EQ(NumberIn("12.5 requests per second, 7 lost", "{number} requests"), 12.5);
  EXPECT_EQ(NumberIn("took 3 s: 99 requests", "{number} req"), 99);
  EXPECT_EQ(NumberIn("ops=480 drops=0", "ops={number}"), 480);
  EXPECT_EQ(NumberIn("read: 7 ops, write: 9 ops", "read: {any} write: {number} ops"), 9);
  EXPECT_EQ(NumberIn("read: 7 ops, write: 9 ops", "{number} ops{any}write"), 7);
  EXPECT_EQ(NumberIn("nothing here", "ops/s: {number}"), std::nullopt);
  EXPECT_EQ(NumberIn("ops/s: none", "ops/s: {number}"), std::nullopt);
}

TEST(HealthPattern, ReadsScalesAndUnits) {
  EXPECT_EQ(NumberIn("1.5k ops", "{number} ops"), 1500);
  EXPECT_EQ(NumberIn("1.5K ops/s", "{number} ops/s"), 1500);
  EXPECT_EQ(NumberIn("1.5 Mops", "{number} ops"), 1'500'000);
  EXPECT_EQ(NumberIn("2.5e3 ops", "{number} ops"), 2500);
  EXPECT_EQ(NumberIn("rate 10.5k/s, errors 0", "rate {number}"), 10'500);
  EXPECT_EQ(NumberIn("rate 2 M", "rate {number}"), 2'000'000);
  EXPECT_EQ(NumberIn("rate 5kB/s", "rate {number}"), 5000);
  EXPECT_EQ(NumberIn("rate 2 KiB/s", "rate {number}"), 2048);
  EXPECT_EQ(NumberIn("rate 5 keys/s", "rate {number}"), 5);
  EXPECT_EQ(NumberIn("ops/s: 5 MB/s: 3", "ops/s: {number}"), 5) << "the label of the next number";
  EXPECT_EQ(NumberIn("ops/s 5 MB/s 3", "ops/s {number}"), std::nullopt) << "a unit or a label";
  EXPECT_EQ(NumberIn("ops/s 5 MB/s 3", "ops/s {number} MB/s"), 5);
  EXPECT_EQ(NumberIn("rate .5", "rate {number}"), 0.5);
  EXPECT_EQ(NumberIn("12 MB/s", "{number} MB/s"), 12) << "the pattern's unit holds";
  EXPECT_EQ(NumberIn("500 kB/s", "{number} MB/s"), 0.5);
}

TEST(HealthPattern, TellsSeparatorsFromLists) {
  EXPECT_EQ(NumberIn("rps=12,345", "rps={number}"), 12345);
  EXPECT_EQ(NumberIn("rps=12,34", "rps={number}"), 12.34);
  EXPECT_EQ(NumberIn("1.234,5 ops", "{number} ops"), 1234.5);
  EXPECT_EQ(NumberIn("12,34,567 ops", "{number} ops"), 1'234'567);
  EXPECT_EQ(NumberIn("rps=1,234, errors=0", "rps={number}, errors"), 1234);
  EXPECT_EQ(NumberIn("(100,500) ops", "({number},"), 100);
  EXPECT_EQ(NumberIn("tps,100,500,ok", "tps,{number}"), 100);
  EXPECT_EQ(NumberIn("rate: 1 234 errors: 0", "rate: {number}"), 1234);
  EXPECT_EQ(NumberIn("12:00:15 100 ops", "{number} ops"), 100);
  EXPECT_EQ(NumberIn("15 100 ops", "{any} {number} ops"), 100);
  EXPECT_EQ(NumberIn("rate: 100 250 us", "rate: {number} {any}"), 100);
}

TEST(HealthPattern, RefusesWithTheLine) {
  for (const char* line : {"rate: 100 250 us", "rate: 1.2.3", "rate: 12'34", "rate: -5", "rate: 1e999", "rate: 5m",
                           "rate: 5kfrobs", "rate: 12.5,34.1"}) {
    const Reading reading = Read(line, "rate: {number}");
    EXPECT_EQ(reading.value, std::nullopt) << line;
    EXPECT_TRUE(reading.problem.contains(line)) << line << ": " << reading.problem;
  }
  EXPECT_TRUE(Read("15 100 ops", "{number} ops").problem.contains("{any}"));
}

TEST(HealthPattern, OtherLinesDecideWhatAMarkMeans) {
  EXPECT_EQ(After({"1.024"}).value, 1.024);
  EXPECT_EQ(After({"998", "1.024"}).value, 1024);
  EXPECT_EQ(After({"998", "1.024k"}).value, 1024);
  EXPECT_EQ(After({"998", "99.5", "1.024"}).value, 1.024);
  EXPECT_EQ(After({"0,500", "1,024"}).value, 1.024);
  EXPECT_EQ(After({"99.875", "100"}).value, 100);
  for (const Texts& numbers : {Texts{"1.024", "998"}, Texts{"1,024", "0,500"}, Texts{"100 250", "98 1250"}}) {
    const Reading reading = After(numbers);
    EXPECT_TRUE(reading.contradicts) << numbers[0];
    EXPECT_TRUE(reading.problem.contains(numbers[0]) && reading.problem.contains(numbers[1])) << reading.problem;
  }
}

TEST(PlainLines, AreWhatATerminalShows) {
  EXPECT_EQ(PlainLines("a: \x1b[1;32m1\x1b[0m\x1b(B\r\n\nb\rc"), (Texts{"a: 1", "b", "c"}));
  EXPECT_EQ(PlainLines("a 1\x1b[2K\x1b[1Ga 2\b\b\ba 3"), (Texts{"a 1", "a 2", "a 3"}));
  EXPECT_EQ(PlainLines("\x1b]0;title 9\aa\x1b]8;;\x1b\\b\x1b["), Texts{"ab"});
  EXPECT_EQ(QuotedLine("1\xc2\xa0k\x07"), "\"1\\xc2\\xa0k\\x07\"");
}

struct Notation {
  const char* separator;
  char decimal;
};

std::string Spelled(uint64_t whole, const std::string& fraction, const Notation& notation) {
  std::string text = std::to_string(whole);
  for (size_t at = text.size(); at > 3;) text.insert(at -= 3, notation.separator);
  return fraction.empty() ? text : text + notation.decimal + fraction;
}

// A program keeps its notation, and its first rate is small, as that of a load which starts.
TEST(HealthPattern, ReadsBackWhatAnyNotationPrints) {
  constexpr std::array<Notation, 9> kNotations = {{{"", '.'},
                                                   {"", ','},
                                                   {",", '.'},
                                                   {".", ','},
                                                   {" ", ','},
                                                   {"'", '.'},
                                                   {"_", '.'},
                                                   {"\xe2\x80\xaf", ','},
                                                   {"\xe2\x80\x99", '.'}}};
  constexpr std::array<std::pair<const char*, double>, 5> kScales = {
      {{"", 1}, {"k", 1e3}, {" K", 1e3}, {"M", 1e6}, {"Ki", 1024}}};
  constexpr uint64_t kSeed = 7;
  std::mt19937_64 random(kSeed);
  for (int program = 0; program < 300; ++program) {
    const Notation& notation = kNotations[random() % kNotations.size()];
    const size_t places = random() % 5;
    HealthPattern pattern("rate: {number} ops/s");
    for (int i = 0; i < 10; ++i) {
      const uint64_t whole = i == 0 ? (places == 0 ? 7 : 0) : random() % (uint64_t{1} << (random() % 40));
      const std::string fraction = std::to_string(10'000 + (random() % 10'000)).substr(1, places);
      const auto& [scale, factor] = kScales[i == 0 || places == 0 ? 0 : random() % kScales.size()];
      const std::string line =
          "5 s, rate: \x1b[32m" + Spelled(whole, fraction, notation) + scale + "\x1b[m ops/s, 3 ms";
      const double expected = std::stod(std::to_string(whole) + "." + fraction) * factor;
      ASSERT_DOUBLE_EQ(pattern.Read(PlainLines(line).at(0)).value.value_or(-1), expected) << line << ", seed " << kSeed;
    }
  }
}

}  // namespace
}  // namespace csnake::runner

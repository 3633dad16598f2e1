#include "runner/health/signal_reader.h"

#include <gtest/gtest.h>

#include <sstream>

#include "runner/health/health_pattern.h"

namespace csnake::runner {
namespace {

// The value of each answer, with "-" for none; or the error.
std::string Values(const std::string& line, const std::vector<std::string>& answers) {
  const config::Signal signal{.name = "lag", .line = line, .at_least = -5, .at_most = 10};
  const auto reader = MakeSignalReader(signal);
  std::ostringstream text;
  for (const std::string& answer : answers) {
    const auto read = reader->Take(PlainLines(answer), 0);
    if (!read) return read.error().message;
    if (const std::optional<double>& value = *read)
      text << " " << *value;
    else
      text << " -";
  }
  return text.str().substr(1);
}

TEST(SignalReader, TimesComeInTheUnitOfTheLine) {
  EXPECT_EQ(
      Values("p99: {number}ms", {"p99: 12.40ms", "p99: 8.41s 2ms", "p99: 500µs", "p99: 1m30.5s", "p99: 1.50m 3s"}),
      "12.4 8410 0.5 90500 90000");
  EXPECT_EQ(Values("{number} s behind", {"12:00:01 2 minutes behind", "1h 2m behind", "3 s ahead"}), "120 3720 -");
  EXPECT_EQ(Values("", {"00:15:01.254", "-00:00:02", "1 day 00:00:01"}), "901.254 -2 86401");
  EXPECT_EQ(Values("", {"56 bytes", "16 kB", "3 MB"}), "56 16000 3e+06");
}

TEST(SignalReader, AUnitThatTheLineDoesNotNameMustStay) {
  EXPECT_EQ(Values("p99: {number}", {"p99: 0s", "p99: 12.40ms", "p99: 8410.00ms", "p99: 3 min: 1"}), "0 12.4 8410 3");
  EXPECT_TRUE(Values("p99: {number}", {"p99: 12.40ms", "p99: 8.41s"}).starts_with("Its unit changes"));
}

TEST(SignalReader, TheWorstRowCounts) {
  EXPECT_EQ(Values("lag: {number}", {"a lag: 900\nb lag: 0", "lag: -7\nlag: 9", "lag: 900, lag: 0", "lag: NULL\nlag: 0",
                                     "error: NULL\nlag: 1 info: null"}),
            "900 -7 900 - 1");
}

TEST(SignalReader, ACommandKeepsItsRowsUnlessAServerWasKilled) {
  const config::Signal signal{.name = "lag", .run = {"lag.sh"}, .at_most = 10};
  const auto reader = MakeSignalReader(signal);
  const auto value = [&](std::string_view answer) { return reader->Take(PlainLines(answer), 0).value(); };
  for (const char* answer : {"1\n2\n3", "1\n3", "1\n2\n3", "3\n1"}) EXPECT_EQ(value(answer), 3);
  EXPECT_EQ(value("1"), std::nullopt);
  reader->NoteKilled(1);
  EXPECT_EQ(value("1"), 1);
}

TEST(SignalReader, ATableIsReadWithoutItsFrame) {
  EXPECT_EQ(Values("", {" p99\n-----\n 3\n(1 row)", " lag\n-----\n\n(1 row)", "r1|-900\nr2|0\n(2 Zeilen)",
                        "+---+\n| 3 | replica-77 |\n+---+\n1 row in set (0.00 sec)", "-[ RECORD 1 ]\nlag | 3"}),
            "3 - -900 3 3");
}

TEST(SignalReader, ALevelMayJumpAndBeNegative) {
  EXPECT_EQ(Values("", {"2", "1.254", "900", "-2", "-.5", "1,254"}), "2 1.254 900 -2 -0.5 1254");
  EXPECT_TRUE(Values("", {"1.2.3", "1.2.3", "1.2.3"}).contains("is no number"));
}

}  // namespace
}  // namespace csnake::runner

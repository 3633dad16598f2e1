#include "runner/system/soak_logs.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "runner/system/kept_logs.h"
#include "store/campaign/convert.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

TEST(PatternOf, LinesThatDifferInNumbersAreOne) {
  EXPECT_EQ(PatternOf("2026-12-22 21:32:20.123 replica 10.0.0.7:6379 timed out after 60s"),
            "# replica # timed out after #s");
  EXPECT_EQ(PatternOf("block 0x7f3a of c0ffee12 is late"), "block # of # is late");
  EXPECT_EQ(PatternOf("\x1b[31merror\x1b[0m: add failed\r"), "error: add failed\r");
  EXPECT_EQ(PatternOf("\x1b[Kno room"), "no room");
  EXPECT_EQ(PatternOf("added node12b"), "added node#b");
  EXPECT_EQ(PatternOf(std::string_view("SET\0\1", 5)), "") << "no text";
  EXPECT_LE(PatternOf(std::string(1000, 'x')).size(), 200U);
  const std::string cut = PatternOf("client " + std::string(1000, 'x') + " is over its limit");
  EXPECT_TRUE(cut.starts_with("client x") && cut.ends_with("x is over its limit")) << cut;
}

// A log that this process writes.
class Log {
 public:
  explicit Log(const std::string& path, int flags = O_APPEND)
      : file_(open(path.c_str(), O_CREAT | O_WRONLY | flags, 0600)) {}
  ~Log() { close(file_); }
  Log(const Log&) = delete;
  Log& operator=(const Log&) = delete;
  void Write(const std::string& text) const { ASSERT_EQ(write(file_, text.data(), text.size()), std::ssize(text)); }
  void Truncate() const { ASSERT_EQ(ftruncate(file_, 0), 0); }

 private:
  int file_;
};

LogTally Take(SoakLogs& logs) { return std::exchange(logs.Read(std::array{getpid()}), {}); }

double TimesOf(const LogTally& tally, const std::string& pattern) {
  return tally.counts().contains(pattern) ? tally.counts().at(pattern).times : 0;
}

TEST(SoakLogs, TakeWhatIsNewAndWhole) {
  const support::Scratch scratch;
  const Log log(scratch.path() / "log");
  const Log table(scratch.path() / "table", 0);
  SoakLogs logs;
  log.Write("take 1\ntake 2\nlat");
  table.Write("take 3\n");
  EXPECT_EQ(TimesOf(Take(logs), "take #"), 2) << "what is not appended to is no log";
  EXPECT_EQ(TimesOf(Take(logs), "take #"), 0);
  log.Write("e 4\n");
  EXPECT_EQ(TimesOf(Take(logs), "late #"), 1);
  log.Truncate();
  log.Write("new 5\n");
  EXPECT_EQ(TimesOf(Take(logs), "new #"), 1);
}

TEST(SoakLogs, ASpoolIsNoLog) {
  const support::Scratch scratch;
  const Log spool(scratch.path() / "7-0.spool");
  spool.Write("bytes that pass for a line\n");
  EXPECT_FALSE(SoakLogs().Read(std::array{getpid()}).counts().contains("bytes that pass for a line"));
}

TEST(SoakLogs, LinesKnowInWhichOrderTheyFirstCame) {
  const support::Scratch scratch;
  const Log log(scratch.path() / "log");
  log.Write("timed out 1\nloading 1\nloading 2\ntimed out 2\n");
  const auto counts = SoakLogs().Read(std::array{getpid()}).counts();
  EXPECT_LT(counts.at("timed out #").order, counts.at("loading #").order);
}

std::string Chatter(size_t bytes) {
  std::string text;
  while (text.size() < bytes) text += std::string(999, 'z') + "\n";
  return text;
}

TEST(SoakLogs, ALineBeforeABurstCounts) {
  const support::Scratch scratch;
  const Log log(scratch.path() / "log");
  log.Write("resync 1\n" + Chatter(2'000'000));
  SoakLogs logs;
  const LogTally tally = Take(logs);
  EXPECT_EQ(TimesOf(tally, "resync #"), 1);
  EXPECT_FALSE(tally.lacks_lines());
}

TEST(SoakLogs, OfTooMuchTheNewestStandsForAllAndThatIsTold) {
  const support::Scratch scratch;
  Log(scratch.path() / "output").Write(Chatter(6'000'000));
  SoakLogs logs;
  logs.Look(scratch.path() / "output");
  const LogTally tally = Take(logs);
  EXPECT_NEAR(TimesOf(tally, PatternOf(std::string(999, 'z'))), 6000, 10);
  EXPECT_TRUE(tally.lacks_lines());
}

TEST(SoakLogs, TheLastLinesOfARotatedLogCount) {
  const support::Scratch scratch;
  SoakLogs logs;
  {
    const Log log(scratch.path() / "log");
    Take(logs);
    log.Write("resync 1\n");
  }
  std::filesystem::remove(scratch.path() / "log");
  EXPECT_EQ(TimesOf(Take(logs), "resync #"), 1);
}

TEST(LogTally, ARareLineIsCountedAmongMoreUniqueOnesThanItHasRoomFor) {
  LogTally tally;
  for (size_t round = 0; round < 6; ++round) {
    tally.Add("the replica starts over");
    for (size_t i = 0; i < 2 * LogTally::kPatternsMax; ++i)
      tally.Add((i == 0 ? "failed " : "token ") + std::to_string(round) + "-" + std::to_string(i));
  }
  EXPECT_LE(tally.counts().size(), LogTally::kPatternsMax);
  EXPECT_GE(TimesOf(tally, "the replica starts over"), 5);
  EXPECT_EQ(std::ranges::count_if(tally.counts(), [](const auto& one) { return one.second.times > 1; }), 1);
  EXPECT_EQ(tally.TakeComplaints(), 6U);
  EXPECT_EQ(tally.TakeComplaints(), 0U);
}

TEST(PatternOf, AStructuredLineKeepsItsMessage) {
  for (const char* message : {R"(,"message":"the snapshot is late",)", R"( msg="the snapshot is late" )"})
    for (const size_t before : {0U, 90U, 180U, 500U})
      for (const size_t behind : {0U, 120U, 500U}) {
        const std::string cut = PatternOf(std::string(before, 'x') + message + std::string(behind, 'y'));
        EXPECT_TRUE(cut.contains("the snapshot is late") && cut.size() <= 200) << cut;
      }
}

TEST(KeptLogs, HaveTimesMarksAndRareLinesWithinTheirBound) {
  constexpr int64_t kSecond = 1'000'000'000;
  const support::Scratch scratch;
  const Log log(scratch.path() / "log");
  KeptLogs kept;
  kept.Add("db", scratch.path() / "log");
  log.Write("\x1b[32mup\x1b[0m\n");
  kept.Look(kSecond);
  kept.Mark("pause", 3 * kSecond);
  std::string chatter;
  for (int i = 0; i < 5000; ++i) chatter += "served " + std::to_string(i) + "\n";
  for (int second = 4; second < 24; ++second) {
    log.Write(chatter + (second == 13 ? "lost the leader\n" : ""));
    kept.Look(second * kSecond);
  }
  log.Write("fatal \xff");
  const model::TrialRecord record{.plan = {}, .logs = kept.Take(24 * kSecond)};
  const std::string& text = record.logs.at(0).text;
  EXPECT_TRUE(text.starts_with("    -2.0 up\n    +0.0 --- csnake: pause\n    +1.0 served 0\n"));
  EXPECT_TRUE(text.contains(" bytes are left out\n   +10.0 lost the leader\n"));
  EXPECT_TRUE(text.ends_with("   +20.0 served 4999\n   +21.0 fatal \xff\n"));
  EXPECT_LT(text.size(), 200'000U);
  EXPECT_TRUE(store::DecodeTrialRecord(store::EncodeTrialRecord(record), "it").value().logs == record.logs);
}

}  // namespace
}  // namespace csnake::runner

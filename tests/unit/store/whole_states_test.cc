// What is no damage: a writer at work, a kill, a power cut, and the writes of a release that keeps no seal.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <thread>

#include "sample_campaign.h"
#include "store/campaign/internal/seal.h"
#include "tests/support/scratch.h"
#include "tests/support/seed.h"
#include "tests/unit/model/random_values.h"

namespace csnake::store {
namespace {

// The number of runs; a failure when they are not the first so many.
int CountRuns(const Campaign& campaign, const std::string& workload = "kept") {
  int count = 0;
  EXPECT_TRUE(campaign.ForEachRun(workload, [&count](const model::Run& run) { EXPECT_EQ(run.repeat, count++); }));
  return count;
}

std::string& LogOf(Folder& folder) {
  return std::ranges::find_if(folder, [](const auto& file) { return file.first.ends_with(".log"); })->second;
}

class WholeStatesTest : public testing::Test {
 protected:
  // The number of runs that a new opening finds, or -1 after a failure with its message.
  int Runs(OpenMode mode = OpenMode::kRead) const {
    const auto campaign = Campaign::Open(root_, mode);
    EXPECT_TRUE(campaign) << campaign.error().message << ", seed " << seed_;
    return campaign ? CountRuns(**campaign) : -1;
  }

  // Each opening turns the log into a table, and every few tables are compacted.
  void AddRuns(int openings, std::atomic<int>& acknowledged) {
    for (int opening = 0; opening < openings; ++opening) {
      auto campaign = Campaign::Open(root_, OpenMode::kWrite);
      while (!campaign && campaign.error().message.starts_with("another csnake"))  // A reader looks at the lock.
        campaign = Campaign::Open(root_, OpenMode::kWrite);
      ASSERT_TRUE(campaign) << campaign.error().message;
      const int first = CountRuns(**campaign);
      for (int repeat = first; repeat < first + 5; ++repeat) {
        ASSERT_TRUE((*campaign)->WriteRun(RunOf("kept", repeat), Noise(random_, 5000)));
        acknowledged = repeat + 1;
      }
    }
  }

  // The files of a writer that is still at work: before its last write, and after it.
  std::pair<Folder, Folder> AroundAWrite() {
    const auto campaign = Campaign::Open(root_, OpenMode::kWrite).value();
    Fill(*campaign, random_, 0, 3);
    Folder before = ReadFolder(root_);
    EXPECT_TRUE(campaign->WriteRun(RunOf("kept", 3), Noise(random_, 5000)));
    return {before, ReadFolder(root_)};
  }

  const support::Scratch scratch_{"whole"};
  const std::string root_ = scratch_.path();
  const unsigned seed_ = support::Seed();
  std::mt19937 random_{seed_};
};

TEST_F(WholeStatesTest, ReadersSeeAllThatWasAcknowledgedWhileTheWriterFlushesAndCompacts) {
  std::atomic<int> acknowledged = 0;
  AddRuns(1, acknowledged);
  std::atomic<bool> done = false;
  const std::jthread writer([&] {
    AddRuns(60, acknowledged);
    done = true;
  });
  while (!done) {
    const int least = acknowledged;
    EXPECT_GE(Runs(), least);
  }
}

TEST_F(WholeStatesTest, TwoThreadsMayWrite) {
  {
    const auto campaign = Campaign::Open(root_, OpenMode::kWrite).value();
    const auto write = [&campaign](const std::string& workload) {
      for (int repeat = 0; repeat < 200; ++repeat)
        EXPECT_TRUE(campaign->WriteRun(RunOf(workload, repeat)) && campaign->WriteRecord("last", workload));
    };
    const std::jthread one(write, "kept"), other(write, "other");
  }
  EXPECT_EQ(Runs(), 200);
}

TEST_F(WholeStatesTest, AKillAtAnyMomentIsNoDamage) {
  // The children get no threads of RocksDB, so this process must not have started any.
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  const auto kill_writers = [this] {
    for (int round = 0; round < 30; ++round) {
      const pid_t child = fork();
      if (std::atomic<int> acknowledged = 0; child == 0) AddRuns(1000, acknowledged), _exit(1);
      std::this_thread::sleep_for(std::chrono::microseconds(random_() % static_cast<unsigned>(2000 * (round + 1))));
      kill(child, SIGKILL);
      int status = 0;
      if (waitpid(child, &status, 0) != child || !WIFSIGNALED(status) || WTERMSIG(status) != SIGKILL) return 1;
    }
    return Runs(OpenMode::kWrite) >= 0 ? 0 : 2;
  };
  const auto in_a_new_process = [&] {
    const int code = kill_writers();
    std::filesystem::remove_all(root_);
    _exit(code);
  };
  EXPECT_EXIT(in_a_new_process(), testing::ExitedWithCode(0), "");
}

TEST_F(WholeStatesTest, ATornWriteThatWasNeverAcknowledgedIsNoDamage) {
  auto [before, after] = AroundAWrite();
  const std::string log = LogOf(after);
  for (const size_t size : {LogOf(before).size() + 3, LogOf(before).size() + 2000, log.size() - 1, log.size()}) {
    Folder killed = before;
    LogOf(killed) = log.substr(0, size);
    WriteFolder(root_, killed);
    for (const OpenMode mode : {OpenMode::kRead, OpenMode::kWrite, OpenMode::kRead})
      EXPECT_EQ(Runs(mode), size == log.size() ? 4 : 3);
  }
}

TEST_F(WholeStatesTest, ALogThatWasFlushedAndNotYetDeletedIsNoDamage) {
  Fill(*Campaign::Open(root_, OpenMode::kWrite).value(), random_, 0, 3);
  const Folder with_the_log = ReadFolder(root_);
  Fill(*Campaign::Open(root_, OpenMode::kWrite).value(), random_, 3, 3);
  Folder killed = ReadFolder(root_);
  killed.insert(with_the_log.begin(), with_the_log.end());
  WriteFolder(root_, killed);
  for (const OpenMode mode : {OpenMode::kRead, OpenMode::kWrite}) EXPECT_EQ(Runs(mode), 6);
}

TEST_F(WholeStatesTest, OnlyAPowerCutMayTakeAWriteThatWasNotSynced) {
  auto [before, after] = AroundAWrite();
  LogOf(after) = LogOf(before);
  Seal seal = DecodeSeal(after["SEAL"]).value_or(Seal());
  const auto opens = [&, &folder = after](uint64_t boot, uint64_t synced) {
    seal.boot = boot, seal.synced = synced;
    folder["SEAL"] = Encode(seal);
    WriteFolder(root_, folder);
    return Campaign::Open(root_, OpenMode::kRead).has_value();
  };
  EXPECT_TRUE(opens(ThisBoot() + 1, seal.tally.writes - 1));
  EXPECT_FALSE(opens(ThisBoot() + 1, seal.tally.writes));
  EXPECT_FALSE(opens(ThisBoot(), seal.tally.writes - 1));
}

TEST_F(WholeStatesTest, ReleasesWithAndWithoutASealTakeTurns) {
  for (int first = 0; first < 30; first += 10) {
    FillUnsealed(root_, random_, first, 5);
    EXPECT_EQ(Runs(), first + 5);
    Fill(*Campaign::Open(root_, OpenMode::kWrite).value(), random_, first + 5, 5);
    EXPECT_EQ(Runs(), first + 10);
  }
}

TEST_F(WholeStatesTest, WithoutASealALogIsTornAtTheEndOfAPageAndCutElsewhere) {
  FillUnsealed(root_, random_, 0, 3);
  Folder folder = ReadFolder(root_);
  LogOf(folder).resize(8192);
  WriteFolder(root_, folder);
  EXPECT_EQ(Runs(), 2);
  LogOf(folder).resize(8000);
  WriteFolder(root_, folder);
  EXPECT_EQ(Campaign::Open(root_, OpenMode::kRead).error().code, model::Code::kCorrupt);
}

TEST_F(WholeStatesTest, CopiesThatGoDifferentWaysHaveDifferentVersions) {
  Fill(*Campaign::Open(root_, OpenMode::kWrite).value(), random_, 0, 3);
  const Folder common = ReadFolder(root_);
  const auto version_with = [&](const std::string& workload) {
    WriteFolder(root_, common);
    EXPECT_TRUE(Campaign::Open(root_, OpenMode::kWrite).value()->WriteRun(RunOf(workload, 0)));
    return Campaign::Open(root_, OpenMode::kRead).value()->Version();
  };
  EXPECT_NE(version_with("one"), version_with("other"));
}

TEST_F(WholeStatesTest, ForgettingEverythingIsNoDamage) {
  Fill(*Campaign::Open(root_, OpenMode::kWrite).value(), random_, 0, 3);
  EXPECT_TRUE(Campaign::Open(root_, OpenMode::kWrite).value()->ForgetTrials());
  EXPECT_EQ(Runs(), 3);
  EXPECT_TRUE(Campaign::Open(root_, OpenMode::kWrite).value()->ForgetAll());
  EXPECT_EQ(Runs(), 0);
}

}  // namespace
}  // namespace csnake::store

#include "store/spool/live_counts.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <random>

#include "spool_builder.h"

namespace csnake::store {
namespace {

namespace fs = std::filesystem;
constexpr size_t kFirstSlot = 4096 + sizeof(csnake_spool_chunk);

// A process that lives until the test is over or ends it.
class Sleeper {
 public:
  Sleeper() : pid_(fork()) {
    if (pid_ != 0) return;
    pause();
    _exit(0);
  }
  ~Sleeper() { End(); }
  uint32_t pid() const { return static_cast<uint32_t>(pid_); }
  void End() {
    if (pid_ <= 0) return;
    kill(pid_, SIGKILL);
    waitpid(pid_, nullptr, 0);
    pid_ = 0;
  }

 private:
  pid_t pid_;
};

class LiveCountsTest : public testing::Test {
 protected:
  LiveCountsTest() : directory_(fs::path(testing::TempDir()) / ("csnake-live-" + std::to_string(getpid()))) {
    fs::create_directories(directory_);
  }
  ~LiveCountsTest() override { fs::remove_all(directory_); }

  // A spool of this process.
  static SpoolBuilder Own(uint32_t order = 1) { return Of(static_cast<uint32_t>(getpid()), order); }
  static SpoolBuilder Of(uint32_t pid, uint32_t order) {
    SpoolBuilder spool(1);
    spool.header().pid = pid;
    spool.header().order = order;
    std::ranges::copy(ThisProgram(), spool.header().program);
    return spool;
  }
  static std::string ThisProgram() { return fs::read_symlink("/proc/self/exe"); }
  void Write(const std::string& name, const std::string& bytes) {
    std::ofstream(directory_ / name, std::ios::binary) << bytes;
  }
  // As the process does it: into the file that is mapped elsewhere.
  void Change(const std::string& name, size_t at, const std::string& bytes) {
    const int file = open((directory_ / name).c_str(), O_WRONLY);
    EXPECT_EQ(pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(at)), std::ssize(bytes));
    close(file);
  }
  template <typename T>
  static std::string Raw(const T& value) {
    return {reinterpret_cast<const char*>(&value), sizeof value};
  }
  Counts Read() {
    const auto counts = live_.Read();
    EXPECT_TRUE(counts) << counts.error().message;
    return counts.value_or(Counts{});
  }

  fs::path directory_;
  LiveCounts live_{directory_.string()};
};

TEST_F(LiveCountsTest, AddsUpCallersAndTellsValuesAndProcessesApart) {
  EXPECT_TRUE(Read().empty());
  const Sleeper second;
  SpoolBuilder first = Own(1);
  first.Slot(5, 3, 1, 2);
  first.Slot(5, 4, 1, 2).caller[0] = 9;
  first.Slot(6, 2, 1, 2).value = 1;
  first.Slot(7, 0, 0, 0).entries = 1;
  first.Slot(8, 0, 0, 0);  // A slot of its parent that it has not reached.
  SpoolBuilder other = Of(second.pid(), 2);
  other.Slot(5, 9, 1, 2);
  Write("1-later.spool", other.Bytes());
  Write("2-first.spool", first.Bytes());
  EXPECT_EQ(Read(), (Counts{{{1, {5}, 0}, 7}, {{1, {6}, 1}, 2}, {{1, {7}, 0}, 0}, {{2, {5}, 0}, 9}}));
  ASSERT_EQ(live_.processes().size(), 2U);
  EXPECT_EQ(live_.processes()[0].pid, getpid());
  EXPECT_EQ(live_.processes()[0].program, ThisProgram());
  EXPECT_EQ(live_.processes()[1].instance, 2);
  EXPECT_TRUE(live_.processes()[1].alive);
}

TEST_F(LiveCountsTest, AddsUpTheTimeOfALoopOnce) {
  SpoolBuilder spool = Own();
  spool.Slot(5, 3, 1, 2).timed_ns = 100;
  spool.Slot(5, 4, 1, 2).timed_ns = 20;
  Write("1.spool", spool.Bytes());
  Read();
  EXPECT_EQ(live_.times(), (LoopTimes{{{5}, 120}}));
  Change("1.spool", kFirstSlot + offsetof(csnake_spool_slot, timed_ns), Raw(int64_t{150}));
  Read();
  EXPECT_EQ(live_.times(), (LoopTimes{{{5}, 170}}));
}

TEST_F(LiveCountsTest, TimedIterationsStandForAllWithinTheTimeThatHasPassed) {
  SpoolBuilder spool = Own();
  for (const auto& [site, timed_ns] : {std::pair(5U, 30), {6U, 4'000}}) {
    csnake_spool_slot& slot = spool.Slot(site, 100, 1'000, 10'000);
    slot.timed = 10;
    slot.timed_ns = timed_ns;
  }
  Write("1.spool", spool.Bytes());
  Read();
  EXPECT_EQ(live_.times(), (LoopTimes{{{5}, 300}, {{6}, 9'000}}));
}

TEST_F(LiveCountsTest, FollowsWhatAProcessWrites) {
  Write("1.spool", "");
  EXPECT_TRUE(Read().empty());
  SpoolBuilder spool = Own();
  spool.Slot(5, 3, 1, 2);
  Write("1.spool", spool.Bytes());
  EXPECT_EQ(Read(), (Counts{{{1, {5}, 0}, 3}}));
  Change("1.spool", kFirstSlot, Raw(uint64_t{8}));
  spool.Slot(6, 1, 1, 2);
  const std::string more = spool.Bytes();  // The new slot, then the number of slots.
  Change("1.spool", kFirstSlot + sizeof(csnake_spool_slot),
         more.substr(kFirstSlot + sizeof(csnake_spool_slot), sizeof(csnake_spool_slot)));
  Change("1.spool", 4096, more.substr(4096, sizeof(csnake_spool_chunk)));
  EXPECT_EQ(Read(), (Counts{{{1, {5}, 0}, 8}, {{1, {6}, 0}, 1}}));
  Change("1.spool", more.size(), more.substr(4096));  // A chunk of another thread, which counts when it is handed out.
  EXPECT_EQ(CountOf(Read(), {1, {5}, 0}), 8U);
  Change("1.spool", offsetof(csnake_spool_header, used_bytes), Raw(uint64_t{more.size() + more.size() - 4096}));
  EXPECT_EQ(Read(), (Counts{{{1, {5}, 0}, 11}, {{1, {6}, 0}, 2}}));
}

TEST_F(LiveCountsTest, WhatAnEndedProcessCountedStays) {
  live_ = LiveCounts(directory_.string(), LiveCounts::Ended::kDelete);
  Sleeper process;
  SpoolBuilder spool = Of(process.pid(), 1);
  spool.Slot(5, 3, 1, 2);
  Write("1.spool", spool.Bytes());
  EXPECT_EQ(Read().size(), 1U);
  Change("1.spool", kFirstSlot, Raw(uint64_t{4}));
  process.End();
  for (int i = 0; i < 2; ++i) {
    EXPECT_EQ(Read(), (Counts{{{1, {5}, 0}, 4}}));
    EXPECT_FALSE(live_.processes().at(0).alive);
    EXPECT_FALSE(fs::exists(directory_ / "1.spool"));
  }
}

TEST_F(LiveCountsTest, AfterExecTheSameNumberIsAnotherProcess) {
  SpoolBuilder before = Own(1), after = Own(2);
  before.Slot(5, 3, 1, 2);
  after.Slot(5, 1, 1, 2);
  Write("1-0.spool", before.Bytes());
  Write("1-1.spool", after.Bytes());
  EXPECT_EQ(Read(), (Counts{{{1, {5}, 0}, 3}, {{2, {5}, 0}, 1}}));
  EXPECT_FALSE(live_.processes()[0].alive);
  EXPECT_TRUE(live_.processes()[1].alive);
}

TEST_F(LiveCountsTest, AfterExecOfAProgramWithoutHooksItIsNotAlive) {
  SpoolBuilder spool = Own();
  spool.Slot(5, 3, 1, 2);
  std::strcpy(spool.header().program, "/opt/server");
  Write("1.spool", spool.Bytes());
  EXPECT_EQ(Read().size(), 1U);
  EXPECT_FALSE(live_.processes().at(0).alive);
}

TEST_F(LiveCountsTest, ProcessesThatDoNotSeeThePageAreToldApart) {
  for (const char* name : {"1.spool", "2.spool"}) {
    SpoolBuilder spool = Own(0);
    spool.Slot(5, 3, 1, 2);
    Write(name, spool.Bytes());
  }
  EXPECT_EQ(Read().size(), 2U);
  for (const LiveProcess& process : live_.processes()) EXPECT_GT(process.order, kCannotFollow);
}

TEST_F(LiveCountsTest, ManyShortProcessesCostNoMemoryAndLoseNothing) {
  Sleeper ended;
  const uint32_t pid = ended.pid();
  ended.End();
  const int all = 3 * static_cast<int>(LiveCounts::kEndedMax);
  for (int i = 0; i < all; ++i) {
    SpoolBuilder spool = Of(pid, 1 + static_cast<uint32_t>(i));
    spool.Slot(5, 2, 1, 2);
    Write(std::to_string(i) + ".spool", spool.Bytes());
    if (i % 50 == 0) Read();
  }
  uint64_t sum = 0;
  const Counts counts = Read();
  for (const auto& [monitor, count] : counts) sum += count;
  EXPECT_EQ(sum, 2U * static_cast<unsigned>(all));
  EXPECT_EQ(counts.size(), LiveCounts::kEndedMax + 1);
  EXPECT_EQ(live_.processes().size(), LiveCounts::kEndedMax);
  EXPECT_EQ(live_.processes().back().instance, all);
}

TEST_F(LiveCountsTest, AFileCutShortIsNotTouchedAgain) {
  SpoolBuilder spool = Own();
  spool.Slot(5, 3, 1, 2);
  Write("1.spool", spool.Bytes());
  Read();
  fs::resize_file(directory_ / "1.spool", 100);
  EXPECT_EQ(Read(), (Counts{{{1, {5}, 0}, 3}}));
}

TEST_F(LiveCountsTest, NoBytesCrashIt) {
  SpoolBuilder spool = Own();
  for (uint64_t site = 1; site < 8; ++site) spool.Slot(site, site, 10, 20);
  const std::string good = spool.Bytes();
  const unsigned seed = 5;
  SCOPED_TRACE("seed " + std::to_string(seed));
  std::mt19937_64 random(seed);
  for (int i = 0; i < 1000; ++i) {
    Write("1.spool", good);
    LiveCounts live(directory_.string());
    for (int look = 0; look < 3; ++look) {
      EXPECT_TRUE(live.Read());
      const size_t from = random() % 2 == 0 ? 4096 : 0;
      Change("1.spool", from + random() % 200, Raw(random() % 3 == 0 ? ~uint64_t{0} : random()));
      if (random() % 8 == 0) fs::resize_file(directory_ / "1.spool", random() % (2 * good.size()));
    }
  }
}

TEST_F(LiveCountsTest, AMissingDirectoryIsAnError) {
  EXPECT_EQ(LiveCounts((directory_ / "none").string()).Read().error().code, model::Code::kUnavailable);
}

}  // namespace
}  // namespace csnake::store

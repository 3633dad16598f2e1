// The page cache in front of a slow disk, which the relay and the activity library share.
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <random>
#include <utility>

#include "model/disturb/disk.h"

namespace {

constexpr int64_t kKib = 1024, kMs = 1'000'000, kSecond = 1000 * kMs;

// It moves a KiB in a millisecond. So its cache holds 30,000 KiB, of which 6,000 may be dirty.
class SlowDisk : public testing::Test {
 protected:
  // These return how many seconds the call takes.
  double Read(uint64_t file, int64_t at_kib, int64_t kib, bool is_direct = false) {
    return Wait(csnake_disk_read(disk_.get(), Range(file, at_kib, kib, is_direct), kMs, now_ns_));
  }
  double Write(uint64_t file, int64_t at_kib, int64_t kib, bool is_direct = false) {
    return Wait(csnake_disk_write(disk_.get(), Range(file, at_kib, kib, is_direct), kMs, kMs, now_ns_));
  }
  double Sync(uint64_t file) { return Wait(csnake_disk_sync(disk_.get(), file, now_ns_)); }
  double Wait(int64_t end_ns) {
    EXPECT_GE(end_ns, now_ns_);
    return static_cast<double>(end_ns - std::exchange(now_ns_, end_ns)) / kSecond;
  }
  static csnake_disk_range Range(uint64_t file, int64_t at_kib, int64_t kib, bool is_direct) {
    return {file, at_kib * kKib, kib * kKib, INT32_MAX, is_direct};
  }

  std::unique_ptr<csnake_disk> disk_ = std::make_unique<csnake_disk>();
  int64_t now_ns_ = 1000 * kSecond;
};

TEST_F(SlowDisk, ReadsOnceWhatFitsIntoItsCache) {
  EXPECT_NEAR(Read(1, 0, 10'000), 10, 0.01);
  EXPECT_EQ(Read(1, 0, 10'000), 0);
  EXPECT_NEAR(Read(1, 0, 1000, true), 1, 0.01);
}

TEST_F(SlowDisk, ReadsAgainAndAgainWhatOutgrowsItsCache) {
  for (int round = 0; round < 3; ++round) EXPECT_NEAR(Read(1, 0, 40'000), 40, 0.01);
}

TEST_F(SlowDisk, KeepsWhatIsInUseDuringAScan) {
  Read(1, 0, 1000);
  for (int64_t at = 0; at < 100'000; at += 4000) {
    Read(1, 1000 + at, 4000);
    EXPECT_EQ(Read(1, 0, 1000), 0);
  }
}

TEST_F(SlowDisk, AbsorbsABurstUpToTheDirtyLimit) {
  EXPECT_EQ(Write(1, 0, 5000), 0);
  EXPECT_NEAR(Write(1, 5000, 5000), 4, 0.01);
  EXPECT_EQ(Read(1, 0, 10'000), 0);
  EXPECT_NEAR(Sync(1), 6, 0.01);
  EXPECT_EQ(Sync(1), 0);
  EXPECT_NEAR(Write(1, 0, 1000, true), 1, 0.01);
}

TEST_F(SlowDisk, WritesADirtyPageBackOnce) {
  Write(1, 0, 1000);
  for (int round = 0; round < 100; ++round) EXPECT_EQ(Write(2, 0, 1000), 0);
  EXPECT_NEAR(Sync(0), 2, 0.11);
}

TEST_F(SlowDisk, SyncsASmallFileBesideALargeOne) {
  Write(1, 0, 5000);
  Write(2, 0, 100);
  EXPECT_NEAR(Sync(2), 0.1, 0.01);
}

TEST_F(SlowDisk, NeverMakesNewDataDurableFasterThanItsSpeed) {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): a test must be repeatable.
  const int64_t begin_ns = now_ns_;
  int64_t written_kib = 0;
  for (int step = 0; step < 1000; ++step) {
    const uint64_t file = 1 + (random() % 3);
    const auto kib = static_cast<int64_t>(4 * (1 + (random() % 50)));
    Write(file, written_kib, kib, random() % 10 == 0);
    written_kib += kib;
    if (random() % 20 == 0) Sync(file);
    ASSERT_GE(now_ns_ - begin_ns + kCsnakeDirtyNs + (2 * kMs), written_kib * kMs);
  }
  Sync(0);
  EXPECT_NEAR(static_cast<double>(now_ns_ - begin_ns) / kMs, static_cast<double>(written_kib), 2);
}

}  // namespace

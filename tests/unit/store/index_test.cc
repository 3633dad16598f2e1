// The heads of the runs are the same from the writer, from the index and from the records.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "sample_campaign.h"
#include "store/campaign/usual.h"
#include "tests/support/scratch.h"

namespace csnake::store {
namespace {

namespace fs = std::filesystem;

class IndexTest : public testing::Test {
 protected:
  std::unique_ptr<Campaign> Open(OpenMode mode) const { return Campaign::Open(root_, mode).value(); }

  static model::Run Counting(int repeat, uint64_t count) {
    model::Run run = RunOf("a", repeat);
    run.fault.reset();
    run.observations.clear();
    run.observations[{.site = {1}, .parent_loop = {}}].count = count;
    return run;
  }

  const support::Scratch scratch_{"index"};
  const std::string root_ = scratch_.path();
  const fs::path index_ = fs::path(root_) / ".csnake" / "index";
};

TEST_F(IndexTest, HeadsFollowEveryKindOfWrite) {
  model::Run faulty = Counting(2, 1);
  faulty.fault = {{7}, model::Kind::kDetector, 1};
  faulty.dose = {2, 10};
  faulty.ending = model::Ending::kCrashed;
  faulty.status = 11;
  faulty.injection.fired = 1;
  faulty.losses = {{"spool_full", 3}};
  std::vector<RunHead> written;
  {
    const auto campaign = Open(OpenMode::kWrite);
    for (const model::Run& run : {faulty, Counting(0, 1), Counting(0, 2), RunOf("ab", 0), RunOf("b", 0)})
      ASSERT_TRUE(campaign->WriteRun(run, "output"));
    ASSERT_TRUE(campaign->ForgetRuns("b"));
    written = campaign->ReadHeads("a").value();
    EXPECT_TRUE(campaign->ReadHeads("b").value().empty());
  }
  ASSERT_EQ(written.size(), 2U);
  EXPECT_EQ(written[1], (RunHead{written[1].digest, faulty.fault, faulty.dose, 2, model::Ending::kCrashed, 11,
                                 faulty.body_ns, true, true, faulty.losses}));
  ASSERT_TRUE(fs::exists(index_));
  EXPECT_EQ(Open(OpenMode::kRead)->ReadHeads("a").value(), written);
  const uint64_t version = Open(OpenMode::kRead)->Version();
  std::ofstream(index_) << "damaged";
  EXPECT_EQ(Open(OpenMode::kRead)->ReadHeads("a").value(), written);
  EXPECT_EQ(Open(OpenMode::kRead)->Version(), version);
}

TEST_F(IndexTest, OneOfAnEarlierStateIsNotBelieved) {
  ASSERT_TRUE(Open(OpenMode::kWrite)->WriteRun(Counting(0, 1)));
  fs::copy_file(index_, root_ + "/earlier");
  ASSERT_TRUE(Open(OpenMode::kWrite)->WriteRun(Counting(1, 1)));
  fs::rename(root_ + "/earlier", index_);
  EXPECT_EQ(Open(OpenMode::kRead)->ReadHeads("a").value().size(), 2U);
}

TEST_F(IndexTest, AChangedByteIsSeenAlthoughItsFileKeptItsSizeAndTime) {
  ASSERT_TRUE(Open(OpenMode::kWrite)->WriteRun(Counting(0, 1)));
  ASSERT_TRUE(Open(OpenMode::kWrite)->WriteRun(Counting(1, 1)));
  ASSERT_TRUE(fs::exists(index_));
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(root_)) {
    const fs::path& file = entry.path();
    if (file.extension() != ".sst") continue;
    const auto written = fs::last_write_time(file);
    std::fstream(file).seekp(8).put('\xa5');
    fs::last_write_time(file, written);
  }
  EXPECT_FALSE(Campaign::Open(root_, OpenMode::kRead));
}

TEST_F(IndexTest, WhatIsUsualFollowsTheRuns) {
  const auto campaign = Open(OpenMode::kWrite);
  const auto usual = [&] { return ReadUsual(*campaign, "a").value().at({model::SiteId{1}, 0}); };
  ASSERT_TRUE(campaign->WriteRun(Counting(0, 2)));
  EXPECT_EQ(usual(), 2);
  EXPECT_EQ(usual(), 2);
  ASSERT_TRUE(campaign->WriteRun(Counting(model::kFirstControl, 4)));
  EXPECT_EQ(usual(), 3);
}

}  // namespace
}  // namespace csnake::store

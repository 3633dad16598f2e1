// How many tasks are asked for, from a simulated queue and in virtual time.
#include "campaign/slurm/supply.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>

namespace csnake::slurm {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Pair;

class SupplyTest : public testing::Test, public Queue {
 public:
  std::expected<std::vector<std::string>, Refusal> Submit(int tasks, const std::string& node) override {
    if (refusal_ && tasks > fits_) return std::unexpected(*refusal_);
    submitted_.emplace_back(tasks, node);
    std::vector<std::string> names;
    for (int index = 0; index < tasks; ++index) {
      names.push_back(std::to_string(submitted_.size()) + "_" + std::to_string(index));
      if (!fails_) listed_.push_back({names.back(), false, "Resources"});
    }
    return names;
  }
  model::Result<std::vector<Listed>> List() override {
    ++listings_;
    if (!answers_) return model::Fail(model::Code::kUnavailable, "no controller");
    return listed_;
  }
  model::Result<void> Cancel(const std::vector<std::string>& tasks) override {
    ++cancels_;
    if (!can_cancel_) return model::Fail(model::Code::kUnavailable, "it is ending");
    std::erase_if(listed_, [&](const Listed& one) { return std::ranges::count(tasks, one.task) > 0; });
    return {};
  }
  std::string WhyFailed(const std::string& /*task*/) const override { return "no folder"; }

 protected:
  model::Result<void> Run(int seconds) {
    for (; seconds > 0; --seconds, roll_.lost.clear())
      if (auto good = supply_.Step(roll_, now_ += std::chrono::seconds(1)); !good) return good;
    return {};
  }

  std::optional<Refusal> refusal_;
  int fits_ = 0, listings_ = 0, cancels_ = 0;
  bool fails_ = false, answers_ = true, can_cancel_ = true;
  std::vector<std::pair<int, std::string>> submitted_;
  std::vector<Listed> listed_;
  std::vector<std::string> said_;
  Roll roll_{.demand = {.anywhere = 100}};
  Clock::time_point now_;
  Supply supply_{*this, 4, [this](runner::Severity, const std::string& text) { said_.push_back(text); }};
};

TEST_F(SupplyTest, AsksForNoMoreThanItMayAndSaysOnceWhyTheyWait) {
  EXPECT_TRUE(Run(100));
  EXPECT_THAT(submitted_, ElementsAre(Pair(4, "")));
  EXPECT_THAT(said_, ElementsAre(HasSubstr("Resources")));
}

TEST_F(SupplyTest, ALostTaskIsCancelledAndReplaced) {
  EXPECT_TRUE(Run(1));
  roll_.live = {"1_0", "1_1", "1_2"};
  roll_.lost = {"1_3"};
  listed_[0].runs = true;
  EXPECT_TRUE(Run(10));
  EXPECT_THAT(submitted_, ElementsAre(Pair(4, ""), Pair(1, "")));
  EXPECT_EQ(std::ranges::count(listed_, "1_3", &Listed::task), 0);
  EXPECT_THAT(supply_.stopped(), ElementsAre("1_1", "1_2"));
}

TEST_F(SupplyTest, ATaskThatIsOverIsNotCancelledAgainAndAgain) {
  EXPECT_TRUE(Run(1));
  can_cancel_ = false;
  listed_.pop_back();
  roll_.lost = {"1_3"};
  EXPECT_TRUE(Run(100));
  EXPECT_EQ(cancels_, 0) << "Slurm does not list it";
  roll_.lost = {"1_2"};
  EXPECT_TRUE(Run(100));
  EXPECT_EQ(cancels_, kCancelsMax);
}

TEST_F(SupplyTest, ListsSeldomUntilATaskFallsSilent) {
  EXPECT_TRUE(Run(1));
  roll_.live = {"1_0", "1_1", "1_2", "1_3"};
  for (Listed& task : listed_) task.runs = true;
  EXPECT_TRUE(Run(3600));
  EXPECT_LT(listings_, 40);
  listed_.pop_back();
  roll_.has_silent = true;
  EXPECT_TRUE(Run(5));
  EXPECT_THAT(supply_.stopped(), ElementsAre("1_3"));
}

TEST_F(SupplyTest, AWrongRequestEndsAtOnce) {
  refusal_ = Refusal{"invalid partition"};
  EXPECT_THAT(Run(1).error().message, HasSubstr("invalid partition"));
}

TEST_F(SupplyTest, ARequestThatWouldWaitForEverEndsToo) {
  EXPECT_TRUE(Run(1));
  listed_[0] = {"1_0", false, "PartitionConfig", true};
  EXPECT_THAT(Run(10).error().message, HasSubstr("PartitionConfig"));
}

TEST_F(SupplyTest, AFullQueueIsAskedForFewer) {
  refusal_ = Refusal{"QOSMaxSubmitJobPerUserLimit", true};
  fits_ = 1;
  EXPECT_TRUE(Run(12));
  EXPECT_THAT(submitted_, ElementsAre(Pair(1, "")));
  EXPECT_THAT(said_, ElementsAre(HasSubstr("QOSMaxSubmitJobPerUserLimit")));
}

TEST_F(SupplyTest, TasksThatNeverBeginEndTheCommandWithTheirCause) {
  fails_ = true;
  EXPECT_THAT(Run(100).error().message, HasSubstr("no folder"));
  EXPECT_EQ(submitted_.size(), size_t{kFailedStartsMax});
}

TEST_F(SupplyTest, OneBadNodeEndsNothingWhileOthersWork) {
  fails_ = true;
  roll_.live = {"0_0"};
  EXPECT_TRUE(Run(3600));
  EXPECT_LT(submitted_.size(), 20U);
  EXPECT_THAT(said_, ElementsAre(HasSubstr("others go on")));
}

TEST_F(SupplyTest, AControllerThatIsDownIsWaitedFor) {
  EXPECT_TRUE(Run(1));
  answers_ = false;
  EXPECT_TRUE(Run(3600));
  answers_ = true;
  listed_.clear();  // It has forgotten them.
  for (const auto end = now_ + kListAtLeast; said_.size() < 2 && now_ < end;) EXPECT_TRUE(Run(1));
  EXPECT_TRUE(Run(13));
  EXPECT_THAT(submitted_, ElementsAre(Pair(4, ""), Pair(4, "")));
  EXPECT_THAT(said_, ElementsAre(HasSubstr("does not answer"), HasSubstr("answers again")));
}

TEST_F(SupplyTest, ATaskForOneNodeWaitsOnlyWhileWorkNeedsIt) {
  roll_.demand = {.nodes = {"n1"}};
  EXPECT_TRUE(Run(60));
  EXPECT_THAT(submitted_, ElementsAre(Pair(1, "n1")));
  roll_.demand = {};
  EXPECT_TRUE(Run(10));
  EXPECT_THAT(listed_, IsEmpty());
}

}  // namespace
}  // namespace csnake::slurm

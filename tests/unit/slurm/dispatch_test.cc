// Which task has which work.
#include "campaign/slurm/dispatch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <numeric>
#include <random>

namespace csnake::slurm {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;

constexpr Clock::time_point kStart;

TEST(Dispatch, WorkThatFindsNoRoomAsksForTasks) {
  Dispatch dispatch;
  for (uint64_t id = 1; id <= 7; ++id) dispatch.Add(id, {1.0 / 3});
  EXPECT_EQ(dispatch.Wanted(kStart).anywhere, 3);
  dispatch.Begun("a", "n1", kStart);
  EXPECT_THAT(dispatch.Assign(kStart), ElementsAre(Pair("a", 1), Pair("a", 2), Pair("a", 3)));
  EXPECT_EQ(dispatch.Wanted(kStart).anywhere, 2);
}

TEST(Dispatch, LaterSmallWorkLeavesRoomForLarge) {
  Dispatch dispatch;
  dispatch.Begun("a", "n1", kStart);
  dispatch.Add(1, {0.5});
  dispatch.Add(2, {1});
  dispatch.Add(3, {0.5});
  EXPECT_THAT(dispatch.Assign(kStart), ElementsAre(Pair("a", 1)));
  EXPECT_TRUE(dispatch.Answered("a", 1));
  EXPECT_THAT(dispatch.Assign(kStart), ElementsAre(Pair("a", 2)));
}

class Group : public testing::Test {
 protected:
  Group() {
    dispatch_.Begun("a", "n1", kStart);
    dispatch_.Add(1, {1, "shop"});
    dispatch_.Assign(kStart);
    dispatch_.Begun("b", "n2", kStart + kLease);
    dispatch_.Add(2, {1, "shop"});
  }
  Dispatch dispatch_;
};

TEST_F(Group, WaitsForItsNodeAlsoWhenItsTaskHasEnded) {
  dispatch_.Answered("a", 1);
  EXPECT_THAT(dispatch_.Assign(kStart + kLease), IsEmpty());
  EXPECT_THAT(dispatch_.TakeSpent(kStart + kLease), ElementsAre("a"));
  EXPECT_THAT(dispatch_.Wanted(kStart + kLease).nodes, ElementsAre("n1"));
  dispatch_.Begun("c", "n1", kStart + kLease);
  EXPECT_THAT(dispatch_.Assign(kStart + kLease), ElementsAre(Pair("c", 2)));
  EXPECT_THAT(dispatch_.TakeLeft(), IsEmpty());
}

TEST_F(Group, AsksForAFurtherTaskOnItsNodeWhenItWouldFillOne) {
  EXPECT_THAT(dispatch_.Wanted(kStart).nodes, ElementsAre("n1"));
}

TEST_F(Group, LeavesANodeThatIsLost) {
  dispatch_.Lost("a");
  EXPECT_THAT(dispatch_.Assign(kStart + kLease), ElementsAre(Pair("b", 1)));
  EXPECT_THAT(dispatch_.TakeLeft(), ElementsAre("n1"));
}

TEST_F(Group, LeavesANodeThatGivesNoTaskForLong) {
  dispatch_.Assign(kStart + kLease);
  dispatch_.Begun("c", "n3", kStart + kLease + kNodePatience);
  EXPECT_THAT(dispatch_.Assign(kStart + kLease + kNodePatience), ElementsAre(Pair("c", 2)));
  EXPECT_THAT(dispatch_.TakeLeft(), ElementsAre("n1"));
}

TEST(Dispatch, WorkThatEndsEachOfItsTasksIsGivenUp) {
  Dispatch dispatch;
  dispatch.Add(1, {});
  for (int task = 1; task <= kLossesMax; ++task) {
    dispatch.Begun(std::to_string(task), "n1", kStart);
    EXPECT_EQ(dispatch.Assign(kStart).size(), 1U);
    EXPECT_EQ(dispatch.Lost(std::to_string(task)).size(), task == kLossesMax ? 1U : 0U);
  }
  EXPECT_EQ(dispatch.Wanted(kStart).anywhere, 0);
}

// Lost tasks answer late, too.
TEST(Dispatch, EachPieceEndsExactlyOnceWhateverIsLost) {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    std::mt19937 random(seed);
    Dispatch dispatch;
    std::vector<uint64_t> all(100), ended;
    std::iota(all.begin(), all.end(), 1);
    for (const uint64_t id : all)
      dispatch.Add(id, {1.0 / static_cast<double>(1 + random() % 4), id % 3 == 0 ? "shop" : ""});
    std::vector<std::pair<std::string, uint64_t>> given;
    auto now = kStart;
    for (int step = 0; step < 3000; ++step, now += kBeatEvery) {
      if (random() % 10 == 0) dispatch.Begun(std::to_string(step), std::to_string(random() % 3), now);
      std::ranges::move(dispatch.Assign(now), std::back_inserter(given));
      dispatch.TakeSpent(now);
      if (given.empty()) continue;
      std::swap(given[random() % given.size()], given.back());
      const auto [task, id] = given.back();
      if (random() % 8 == 0) std::ranges::move(dispatch.Lost(task), std::back_inserter(ended));
      if (dispatch.Answered(task, id)) ended.push_back(id);
      given.pop_back();
    }
    std::ranges::sort(ended);
    EXPECT_EQ(ended, all) << "seed " << seed;
  }
}

}  // namespace
}  // namespace csnake::slurm

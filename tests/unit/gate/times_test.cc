#include "gate/times.h"

#include <gtest/gtest.h>

#include "gate/baseline.h"
#include "gate/verdict.h"

namespace csnake::gate {
namespace {

// The downtimes of a crash of the leader at two lengths, and of a follower's crash.
std::vector<EventTimes> Downtimes(int64_t brief_ms, int64_t long_ms) {
  return {{"soak raft", "crash leader", 6000, brief_ms, 500},
          {"soak raft", "crash leader", 96'000, long_ms, 500},
          {"soak raft", "crash follower", 6000, std::nullopt, 500}};
}

Judgement Compared(const std::vector<EventTimes>& before, const std::vector<EventTimes>& now) {
  Judgement judgement;
  CheckTimes(before, now, judgement);
  return judgement;
}

TEST(CheckTimes, LongerElectionFails) {
  const Judgement judgement = Compared(Downtimes(1000, 1000), Downtimes(6000, 7000));
  ASSERT_EQ(judgement.violations.size(), 2U);
  EXPECT_EQ(judgement.violations[0].words,
            "soak raft: the downtime with event crash leader of 6 s rose from 1 s to 6 s");
}

TEST(CheckTimes, NoiseAndOneSlowTrialPass) {
  EXPECT_TRUE(Compared(Downtimes(1000, 1000), Downtimes(3000, 4000)).violations.empty());
  const Judgement judgement = Compared(Downtimes(1000, 1000), Downtimes(1000, 7000));
  EXPECT_TRUE(judgement.violations.empty());
  EXPECT_EQ(judgement.notes.size(), 1U);
}

TEST(CheckTimes, NothingToCompareIsNoPass) {
  EXPECT_EQ(Compared({}, Downtimes(1000, 1000)).gaps.size(), 1U);
  EXPECT_EQ(Compared(Downtimes(1000, 1000), {}).gaps.size(), 1U);
}

TEST(Baseline, KeepsTimes) {
  const Baseline baseline{.times = Downtimes(1000, 2000)};
  EXPECT_EQ(BaselineFromText(ToText(baseline), "file"), baseline);
  EXPECT_FALSE(ToText(Baseline()).contains("times")) << "an older csnake reads the file of a project without the rule";
}

}  // namespace
}  // namespace csnake::gate

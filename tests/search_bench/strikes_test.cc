// The verdict on a strike and the node of its diagnosis, in drawn watches whose truth is known.
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "blueprint.h"
#include "fca/strikes/explain.h"
#include "fca/strikes/stuck.h"
#include "tests/support/seed.h"
#include "tests/support/strike_watch.h"

namespace csnake::search_bench {
namespace {

using model::StepKind;
using model::StrikeOutcome;
using strike_watch::At;
using strike_watch::kHeartbeat;
using strike_watch::kJoin;
using strike_watch::kLeader;
using strike_watch::kRefusal;
using strike_watch::kReplica;
using strike_watch::kRetry;
using strike_watch::kWelcome;
using strike_watch::Watch;

constexpr int kDraws = 40;

// A test whose servers have drawn timers and chores. A chore runs in a strike as in its controls.
class DrawnTest {
 public:
  DrawnTest(Dice& dice, bool has_one_process)
      : retry_s_(static_cast<int64_t>(dice.Between(1, 60))),
        beat_s_(static_cast<int64_t>(dice.Between(1, 10))),
        controls_(1 + dice.Below(4)),
        has_one_process_(has_one_process) {
    for (size_t left = dice.Below(6); left > 0; --left) {
      const size_t process = dice.Below(2);
      chores_.emplace_back(process, static_cast<int64_t>(dice.Between(1, 30)));
    }
  }

  Watch Idle() const {
    Watch watch;
    (*watch).processes[kReplica].is_fork = has_one_process_;
    uint64_t function = kWelcome;
    for (const auto& [process, period_s] : chores_) watch.Repeats(process, ++function, period_s);
    return watch;
  }
  Watch Joins(Watch watch) const {
    watch.Takes(kLeader, At(kJoin, 0, false), 1, 1).Once(kLeader, kWelcome).Repeats(kLeader, kHeartbeat, beat_s_);
    return watch.Keeps({StepKind::kSend, "leader", "replica"});
  }
  Watch Retries(Watch watch, int64_t until_s = INT32_MAX) const {
    watch.Repeats(kReplica, kRetry, retry_s_, until_s).Takes(kLeader, At(kJoin, 0), retry_s_, until_s);
    return watch.Repeats(kLeader, kRefusal, retry_s_, until_s);
  }

  std::pair<StrikeOutcome, std::string> Judge(Watch struck, Watch control) const {
    fca::HealthyTest healthy{model::HeldWatch()};
    healthy.AddControl(*control);
    const std::vector controls(controls_, fca::BehaviourOf(*control));
    const fca::StrikeVerdict verdict =
        fca::JudgeStrike({"test", {{.point = {}, .kind = model::EventKind::kReset}}}, *struck, controls, healthy);
    if (!model::IsFailure(verdict.outcome)) return {verdict.outcome, ""};
    const auto source = [](const std::string&, int) { return "busy"; };
    return {verdict.outcome, fca::ExplainStrike({*struck, *control, verdict, healthy}, {}, source).node};
  }

 private:
  int64_t retry_s_, beat_s_;
  size_t controls_;
  bool has_one_process_;
  std::vector<std::pair<size_t, int64_t>> chores_;  // The process and the period of each.
};

Watch WithoutListener(Watch watch) {
  return watch.Keeps({StepKind::kError, "replica", "replica", "connect: Connection refused"});
}

TEST(DrawnStrikes, AnEndlessRetryIsAFailureAndASlowRecoveryIsNone) {
  Dice dice(support::Seed());
  for (int draw = 0; draw < kDraws; ++draw) {
    const DrawnTest test(dice, draw % 2 == 0);
    const Watch control = test.Joins(test.Idle());
    EXPECT_EQ(test.Judge(test.Retries(test.Idle()), control).first, StrikeOutcome::kRepeats) << draw;
    const Watch slow = test.Joins(test.Retries(test.Idle(), static_cast<int64_t>(dice.Between(2, 120))));
    EXPECT_EQ(test.Judge(slow, control).first, StrikeOutcome::kRecovered) << draw;
  }
}

TEST(DrawnStrikes, ATestThatIsHeldWithOtherServersThanItsControlsDecidesNothing) {
  Dice dice(support::Seed());
  for (int draw = 0; draw < kDraws; ++draw) {
    const DrawnTest test(dice, true);
    const Watch control = test.Joins(test.Idle()), struck = test.Retries(test.Idle());
    EXPECT_EQ(test.Judge(WithoutListener(struck), control).first, StrikeOutcome::kUndecided) << draw;
    EXPECT_EQ(test.Judge(struck, WithoutListener(control)).first, StrikeOutcome::kUndecided) << draw;
    EXPECT_EQ(test.Judge(WithoutListener(struck), WithoutListener(control)).first, StrikeOutcome::kRepeats) << draw;
  }
}

TEST(DrawnStrikes, ATestThatGivesUpDuringAStallDecidesNothing) {
  Dice dice(support::Seed());
  for (int draw = 0; draw < kDraws; ++draw) {
    const DrawnTest test(dice, true);
    Watch ended(model::HeldWatch::State::kEnded);
    (*ended).bounds_ns.push_back(static_cast<int64_t>(dice.Between(1e8, 1e10)));
    for (uint32_t branch = 3 + static_cast<uint32_t>(dice.Below(20)); branch > 0; --branch)
      (*ended).counts.push_back({.at = At(kRetry, branch), .windows = {{.count = 100}}, .lasts = true});
    const Watch control = test.Joins(test.Idle());
    EXPECT_EQ(test.Judge(ended, control).first, StrikeOutcome::kUndecided) << draw;
    (*ended).state = model::HeldWatch::State::kDriven;
    EXPECT_EQ(test.Judge(ended, control).first, StrikeOutcome::kRepeats) << draw;
  }
}

TEST(DrawnStrikes, ALostConnectionIsBlamedOnItsOpenerWhoeverNoticesItFirst) {
  Dice dice(support::Seed());
  for (int draw = 0; draw < kDraws; ++draw) {
    const DrawnTest test(dice, false);
    Watch struck = test.Idle();
    const size_t opener = dice.Below(2), first = dice.Below(2);
    struck.Takes(first, At(kJoin, 0), 1, 1).Once(1 - first, kRetry);
    const std::string node = (*struck).processes[opener].node, peer = (*struck).processes[1 - opener].node;
    (*struck).trace = {.actions = {{StepKind::kConnect, node, peer}}, .occurrences = {{.at_ns = -1}}};
    EXPECT_EQ(test.Judge(struck, test.Joins(test.Idle())), std::pair(StrikeOutcome::kWaits, node)) << draw;
  }
}

}  // namespace
}  // namespace csnake::search_bench

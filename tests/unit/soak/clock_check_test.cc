// A system that may have a clock of its own makes one trial in both clocks.
#include "soak/search/clock_check.h"

#include <gtest/gtest.h>

#include <vector>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Clock;
using model::Outcome;
using model::Trial;

model::SoakSetup Desk() { return {"desk", {}}; }

Trial Recovered(const model::TrialPlan& plan, Clock clock, int64_t down_s) {
  Trial trial{.setup = plan.setup, .trigger = plan.trigger, .repeat = plan.repeat, .outcome = Outcome::kRecovered};
  trial.window.calm_ns = kUsualTimeoutNs;
  trial.clock = clock;
  trial.unavailable_ns = down_s * kSecond;
  if (clock == Clock::kSimulated) trial.own_clocks.suspects = {"desk may read rdtsc"};
  return trial;
}

// Makes the required set, in which a pause of b costs most, and returns its trials in real time.
std::vector<Trial> RealTrialsOfRequiredSet(bool is_suspect) {
  const std::vector<config::SoakEvent> events = {{.name = "pause a", .kind = "pause", .victims = {"a"}},
                                                 {.name = "pause b", .kind = "pause", .victims = {"b"}}};
  std::vector<Trial> trials;
  for (int64_t made = 0; made < 20; ++made) {
    const auto required = RequiredOf({.events = events}, Table(Desk(), trials));
    const auto open = std::ranges::find(required, Required::State::kOpen, &Required::state);
    if (open == required.end()) break;
    Trial trial = Recovered(open->plan, open->is_scenario ? open->plan.clock : Clock::kSimulated,
                            open->plan.trigger.event == "pause b" ? 6 : 0);
    trial.made_ns = made;
    if (!is_suspect) trial.own_clocks = {};
    trials.push_back(trial);
  }
  std::erase_if(trials, [](const Trial& trial) { return trial.clock == Clock::kSimulated; });
  return trials;
}

TEST(ClockCheck, OnlyASuspectNeedsRealTimeAndOnlyForOneLongTrial) {
  EXPECT_TRUE(RealTrialsOfRequiredSet(false).empty());
  const std::vector<Trial> real = RealTrialsOfRequiredSet(true);
  ASSERT_EQ(real.size(), 1U);
  EXPECT_EQ(real[0].trigger.event, "pause b");
  EXPECT_GT(real[0].trigger.length_ns, kUsualTimeoutNs);
}

TEST(ClockCheck, AnotherOutcomeOrDowntimeIsADifferenceAndASplitVoteIsNone) {
  const model::TrialPlan plan{Desk(), {.event = "pause a", .length_ns = 96 * kSecond}};
  std::vector<Trial> simulated = {Recovered(plan, Clock::kSimulated, 22)};
  const auto differs = [&](const Trial& real) { return HowClocksDiffer(real, Table(Desk(), simulated)); };
  EXPECT_EQ(differs(Recovered(plan, Clock::kReal, 10)), "");
  EXPECT_TRUE(differs(Recovered(plan, Clock::kReal, 2)).contains("22 s in simulated time and 2 s in real time"));
  Trial down = Recovered(plan, Clock::kReal, 22);
  down.outcome = Outcome::kStayed;
  const std::string why = differs(down);
  EXPECT_TRUE(why.ends_with("recovers only in simulated time, and desk may read rdtsc")) << why;

  EXPECT_TRUE(OwnClocksIn(std::vector{down}).empty());
  down.own_clocks.difference = why;
  EXPECT_EQ(OwnClocksIn(std::vector{down}).at(Desk()), why);

  simulated[0].own_clocks = {};
  EXPECT_EQ(differs(down), "") << "nothing but chance is suspected";
}

}  // namespace
}  // namespace csnake::soak

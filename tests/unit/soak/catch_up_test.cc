// A slow disk makes any recovery long. Without a line to repair, only measurements tell that from an endless one.
#include <gtest/gtest.h>

#include <deque>
#include <functional>
#include <utility>

#include "model/runs/activity.h"
#include "model/trials/log_lines.h"
#include "soak/axes/stress.h"
#include "soak/findings/outages.h"
#include "soak/follow/shrink.h"
#include "soak/judge/judge.h"

namespace csnake::soak {
namespace {

using model::Activity;
using model::Outcome;
using model::Trial;
using model::TrialRole;

constexpr int64_t kCostNs = 8 * kMillisecond;
constexpr int64_t kWatchedNs = 120 * kSecond;

using RecoverySeconds = std::function<double(double cost_ms)>;

// Follows up the outage of `trigger` under `condition`. `before` is the only earlier trial.
// With `has_chores`, a periodic job looks like a failure at the end of each recovery.
State Followed(const model::Condition& condition, const model::Trigger& trigger, const Trial& before,
               const RecoverySeconds& recovery_s, bool has_chores = false) {
  std::deque<Trial> trials;
  Table table;
  table.Add(&before);
  const auto make = [&](const model::TrialPlan& plan) {
    Trial& trial = trials.emplace_back(Trial{.setup = plan.setup, .trigger = plan.trigger, .repeat = plan.repeat});
    const double length_s = plan.trigger.IsNothing() ? 0 : recovery_s(1e-6 * double(plan.setup.condition.cost_ns));
    const bool stays = length_s * kSecond > kWatchedNs;
    trial.role = plan.role;
    trial.clock = plan.clock;
    trial.made_ns = std::ssize(trials);
    trial.watched_ns = kWatchedNs;
    trial.window.is_brief = plan.role != model::TrialRole::kLongWatch;
    trial.outcome = stays ? Outcome::kStayed : Outcome::kRecovered;
    trial.recovery_ns = stays ? 0 : static_cast<int64_t>(length_s * kSecond);
    trial.health = {100, stays ? 0.0 : 100.0, !stays};
    if (stays) trial.rose = trial.persists = {condition.slowed.value_or(model::Fault())};
    if (has_chores && trial.recovery_ns > 0) {
      trial.outcome = Outcome::kStayed;
      trial.back_ns = std::exchange(trial.recovery_ns, 0);
      trial.failures = trial.persists = {model::FaultOf(Activity::kConnect, "db")};
    }
    table.Add(&trial);
    return &trial;
  };
  const Trial* first = make({.setup = table.With(condition), .trigger = trigger, .clock = model::Clock::kSimulated});
  for (;;) {
    const Outage outage = Follow({}, table, {first}, model::Clock::kSimulated);
    if (outage.missing.empty()) return outage.state;
    EXPECT_EQ(outage.state, State::kUnconfirmed) << "it is no finding meanwhile";
    make(outage.missing.front());
  }
}

// `work` is measured without a cost.
State AfterRestart(double work, const RecoverySeconds& recovery_s, bool has_chores = false) {
  const model::Fault read = model::FaultOf(Activity::kRead, "db");
  Trial plain{.setup = {}, .trigger = {.event = "restart db"}, .outcome = Outcome::kRecovered};
  plain.extra = {{read, work}};
  return Followed({.slowed = read, .cost_ns = kCostNs, .recovery_ns = kSecond}, plain.trigger, plain, recovery_s,
                  has_chores);
}

// `bound` has ended the ramp of the stalled loop.
State AfterStall(model::Bound bound, const RecoverySeconds& recovery_s) {
  const model::Fault loop{{1}, model::Kind::kDelay};
  Trial ramp{.setup = {}, .trigger = {.fault = loop}, .role = TrialRole::kCapacity};
  ramp.borne = {.cost_ns = 2 * kCostNs, .bound = bound};
  return Followed({.slowed = loop, .cost_ns = kCostNs}, {.fault = loop, .length_ns = kSecond}, ramp, recovery_s);
}

TEST(CatchingUp, ALoopThatBearsAnyCostMayHaveAnyBacklogAfterAStall) {
  const auto in_proportion = [](double cost_ms) { return 20 * cost_ms; };
  EXPECT_EQ(AfterStall(model::Bound::kNone, in_proportion), State::kUnclear);
  EXPECT_EQ(AfterStall(model::Bound::kSystem, in_proportion), State::kConfirmed);
  EXPECT_EQ(AfterStall(model::Bound::kNone, [](double cost_ms) { return cost_ms < 5 ? 1 : 1e9; }), State::kConfirmed);
}

TEST(CatchingUp, APauseUnderASteadyCostMaySetOffARecoveryOfAnySize) {
  const model::Fault write = model::FaultOf(Activity::kWrite, "db");
  Trial plain{.setup = {}, .trigger = {.event = "pause db", .length_ns = kSecond}, .outcome = Outcome::kRecovered};
  for (const auto& [work, state] : {std::pair(100.0, State::kConfirmed), {20'000.0, State::kUnclear}}) {
    plain.extra = {{write, work}};
    EXPECT_EQ(Followed({.slowed = write, .cost_ns = kCostNs}, plain.trigger, plain, [](double) { return 160; }), state);
  }
}

TEST(CatchingUp, ItIsNotRuledOutUntilSomeSystemHasRecoveredFromThatTrigger) {
  const auto never = [](double) { return 1e9; };
  EXPECT_EQ(AfterStall(model::Bound::kNone, never), State::kUnclear);
  EXPECT_EQ(AfterRestart(1000, never), State::kConfirmed);
}

TEST(CatchingUp, ARecoveryThatIsQuickBelowSomeCostAndEndlessAboveIsAnOutage) {
  EXPECT_EQ(AfterRestart(1000, [](double cost_ms) { return cost_ms < 5 ? cost_ms : 1e9; }), State::kConfirmed);
}

TEST(CatchingUp, FarBeyondItsEdgeAnOutageIsToldByALowerCost) {
  EXPECT_EQ(AfterRestart(100, [](double cost_ms) { return cost_ms < 1.5 ? 20 * cost_ms : 1e9; }), State::kConfirmed);
  EXPECT_EQ(AfterRestart(100, [](double cost_ms) { return 100 * cost_ms; }), State::kUnclear);
}

TEST(CatchingUp, WorkThatTakesAsLongAsTheWatchAnywayIsNone) {
  EXPECT_EQ(AfterRestart(16'000, [](double cost_ms) { return cost_ms < 5 ? 0 : 16 * cost_ms; }), State::kUnclear);
}

// A stop that the cost makes too slow ends in a crash recovery, which has far more to do.
TEST(CatchingUp, ARecoveryThatGrowsInProportionToTheCostIsNone) {
  EXPECT_EQ(AfterRestart(100, [](double cost_ms) { return 20 * cost_ms; }), State::kUnclear);
}

TEST(CatchingUp, ARecoveryCountsWithItsLengthThoughHarmlessFailuresFollowIt) {
  EXPECT_EQ(AfterRestart(100, [](double cost_ms) { return 20 * cost_ms; }, true), State::kUnclear);
  EXPECT_EQ(AfterRestart(100, [](double cost_ms) { return cost_ms < 5 ? cost_ms : 1e9; }, true), State::kConfirmed);
}

TEST(CatchingUp, SuchARecoveryAlsoTellsHowLongOneWithMoreDataTakes) {
  const auto with_four_times_the_data = [](bool is_back) {
    Trial less{.setup = {}, .trigger = {.event = "restart db"}, .outcome = Outcome::kStayed};
    less.setup.condition.scales = {{"rows", 100}};
    less.health = {100, is_back ? 100.0 : 0.0, is_back};
    less.back_ns = 50 * kSecond;
    less.failures = less.persists = {model::FaultOf(Activity::kConnect, "db")};
    Trial more{.setup = {}, .trigger = less.trigger, .outcome = Outcome::kStayed};
    more.setup.condition.scales = {{"rows", 400}};
    more.role = TrialRole::kLongWatch;
    more.health = {100, 0, false};
    Table table;
    table.Add(&less);
    table.Add(&more);
    return BacklogNs(table, {{.scales = {{"rows", 400}}}, less.trigger}).value_or(0);
  };
  EXPECT_EQ(with_four_times_the_data(true), 200 * kSecond);
  EXPECT_EQ(with_four_times_the_data(false), 0);
}

TEST(CatchingUp, OneBurstOfFailuresAtTheEndOfARecoveryIsNoOutage) {
  constexpr size_t kBefore = 20, kWatched = kWatchedNs / kLookNs;
  model::TrialRecord record{.plan = {.setup = {},
                                     .trigger = {.event = "join"},
                                     .role = TrialRole::kLongWatch,
                                     .clock = model::Clock::kSimulated},
                            .looks = std::vector<model::TrialLook>(kBefore + kWatched, {.length_ns = kLookNs}),
                            .trigger_begin = kBefore,
                            .trigger_end = kBefore,
                            .window = {kWatchedNs / 3, kWatchedNs, kWatchedNs}};
  auto& copied = record.series.emplace_back(model::FaultOf(Activity::kWrite, "db")).counts;
  copied.resize(kBefore);
  copied.resize(record.looks.size(), 100);
  auto& counts = record.series.emplace_back(model::FaultOf(Activity::kConnect, "db")).counts;
  counts.resize(record.looks.size());
  counts[kBefore + (kWatched * 2 / 3) - 5] = counts[kBefore + (kWatched * 2 / 3) + 5] = 1;
  EXPECT_EQ(Decide(record).value_or(TrialOutcome()).outcome, Outcome::kRecovered);
  counts.back() = 1;
  EXPECT_EQ(Decide(record).value_or(TrialOutcome()).outcome, Outcome::kStayed);
}

TEST(WithoutHooks, ALongLogKeepsItsTroubleAndItsOrder) {
  const std::vector<model::LogLine> log = {{"size = #", 1}, {"sync", 2}, {"\tat Error.raise", 9}, {"WARN late", 1}};
  EXPECT_EQ(model::MostTelling(log, 2), (std::vector{log[1], log[3]}));
}

TEST(WithoutHooks, TheSameSignsAndLogLinesAreOneOutageUnderAnyStress) {
  const auto outage = [](Activity stress, const std::string& server, const std::string& signal,
                         const std::string& line) {
    const model::Fault slowed = model::FaultOf(stress, server), sign = model::FaultOf(Activity::kSignal, signal);
    return Trial{.setup = {"", {}, {.slowed = slowed, .cost_ns = kCostNs, .recovery_ns = kSecond}},
                 .trigger = {.event = "restart " + server},
                 .outcome = Outcome::kStayed,
                 .persists = {sign, slowed},
                 .log = {{"tick", 1}, {"tock", 1}, {line, 0.1}},
                 .failures = {sign}};
  };
  const auto distinct = [&](const std::string& signal, const std::string& line) {
    std::vector trials{outage(Activity::kRead, "a", "lag", "full copy"),
                       outage(Activity::kBandwidth, "b", signal, line)};
    for (const Trial& one : std::vector(trials))
      trials.push_back({.setup = one.setup,
                        .trigger = {},
                        .outcome = Outcome::kRecovered,
                        .log = {{"tick", 1}, {"tock", 1}},
                        .role = TrialRole::kControl});
    const Table table({}, trials);
    return Outages().All({}, table, model::Clock::kSimulated).size();
  };
  EXPECT_EQ(distinct("lag", "full copy"), 1U);
  EXPECT_EQ(distinct("lag", "election"), 2U);
  EXPECT_EQ(distinct("queue", "full copy"), 2U);
}

}  // namespace
}  // namespace csnake::soak

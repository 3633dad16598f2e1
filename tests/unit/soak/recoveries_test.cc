// Which recoveries the search slows, in which order, and how long real time watches what follows.
#include "soak/search/recoveries.h"

#include <gtest/gtest.h>

#include <deque>

#include "model/runs/activity.h"
#include "model/trials/equal_nodes.h"
#include "soak/axes/stress.h"
#include "soak/findings/outages.h"
#include "soak/follow/shrink.h"
#include "soak/judge/judge.h"
#include "soak/run/jobs.h"
#include "soak/search/costs.h"

namespace csnake::soak {
namespace {

using model::Activity;
using model::FaultOf;
using model::Outcome;
using model::Trial;
using model::TrialRole;

class Recoveries : public testing::Test {
 protected:
  Recoveries() {
    for (const char* server : {"a", "b"}) {
      model::AddServer(server, "db", catalogue_);
      subject_.survey.reached.push_back({{.fault = FaultOf(Activity::kConnect, server)}});
    }
    model::AddServer(model::kAllServers, "", catalogue_);
    subject_.survey.clock = model::Clock::kSimulated;
    Reads("restart b");
  }

  void Reads(const std::string& event) {
    Trial trial{.setup = subject_.setup, .trigger = {.event = event}, .outcome = Outcome::kRecovered};
    for (const char* server : {"*", "b", "a"}) trial.extra.push_back({FaultOf(Activity::kRead, server), 9600});
    trial.made_ns = std::ssize(trials_);
    table_.Add(&trials_.emplace_back(trial));
  }

  std::vector<Wanted> Sorted(uint64_t seed = 1) const {
    std::vector<Wanted> wanted;
    WantSlowRecoveries({catalogue_, subject_, table_, {.seed = seed}}, wanted);
    std::ranges::stable_sort(wanted, {}, &Wanted::priority);
    return wanted;
  }

  model::Condition First() const { return Sorted().front().plan.setup.condition; }

  model::Catalogue catalogue_;
  std::vector<std::string> conditions_ = {"cost", "all_servers"};
  std::vector<config::SoakEvent> events_ = {{"restart b", "restart", {"b"}}, {"crash b", "crash", {"b"}}};
  Subject subject_{.setup = {"s", {}}, .events = events_, .conditions = conditions_};
  std::deque<Trial> trials_;
  Table table_{subject_.setup};
};

TEST_F(Recoveries, AllServersAreSlowedFirstAndOutlastTheTimeOuts) {
  EXPECT_EQ(First().slowed, FaultOf(Activity::kRead, model::kAllServers));
  EXPECT_EQ(First().cost_ns, 10 * kMillisecond);
  subject_.longest_timeout_ns = 120 * kSecond;
  EXPECT_EQ(First().recovery_ns, 192 * kSecond);
  subject_.survey.clock = model::Clock::kReal;
  EXPECT_EQ(First().recovery_ns, 40 * kSecond);
}

TEST_F(Recoveries, CodeIsSlowedAfterASearchedEventUntilARequiredOneRunsItToo) {
  const std::vector<config::SoakEvent> required = {{.name = "restart b"}};
  subject_.events = required;
  const auto event_after = [&](const std::string& event, double iterations) {
    Trial trial{.setup = subject_.setup, .trigger = {.event = event}, .outcome = Outcome::kRecovered};
    trial.extra = {{{{7}, model::Kind::kDelay}, iterations}};
    table_.Add(&trials_.emplace_back(trial));
    std::vector<Wanted> wanted;
    WantCosts({catalogue_, subject_, table_, {}}, {}, wanted);
    return wanted.at(0).plan.trigger.event;
  };
  EXPECT_EQ(event_after("isolate b", 2000), "isolate b");
  EXPECT_EQ(event_after("restart b", 200), "restart b");
  EXPECT_EQ(event_after("stop b", 4000), "restart b");
}

TEST_F(Recoveries, EqualMembersAreSlowedAtOnceThoughOnlyOneHadTheWork) {
  model::AddEqualNode("b", "a", catalogue_);
  trials_.front().extra.pop_back();
  EXPECT_EQ(First().slowed, FaultOf(Activity::kRead, model::kAllServers));
}

TEST_F(Recoveries, OneThatMerelyTookLongerIsSlowedFurtherAndStruckTwice) {
  const std::vector<config::SoakEvent> twice = {{.name = "double restart b", .length_ns = 20 * kSecond}};
  subject_.double_events = twice;
  std::vector<std::pair<std::string, int64_t>> made;
  while (!Sorted().empty()) {
    const model::TrialPlan plan = Sorted().front().plan;
    const int64_t length_ns = plan.setup.condition.recovery_ns;
    if (plan.setup.condition.slowed == FaultOf(Activity::kRead, model::kAllServers))
      made.emplace_back(plan.trigger.event, length_ns / kSecond);
    table_.Add(&trials_.emplace_back(
        Trial{.setup = plan.setup, .trigger = plan.trigger, .outcome = Outcome::kRecovered, .recovery_ns = length_ns}));
  }
  const decltype(made) expected = {{"restart b", 96}, {"restart b", 288}, {"double restart b", 96}, {"restart b", 40}};
  EXPECT_EQ(made, expected);
}

TEST_F(Recoveries, ADeviceAtItsLimitGetsMoreDataOnceARepeatHasRecovered) {
  conditions_.emplace_back("scales");
  subject_.conditions = conditions_;
  subject_.scales = {{"rows", 10}};
  for (model::ExtraWork& work : trials_.front().extra) work.usual = 100;
  const model::TrialPlan plan = Sorted().front().plan;
  const auto has_more_data = [&] {
    return std::ranges::any_of(Sorted(), [](const Wanted& one) { return !one.plan.setup.condition.scales.empty(); });
  };
  table_.Add(&trials_.emplace_back(Trial{.setup = plan.setup, .trigger = plan.trigger, .outcome = Outcome::kStayed}));
  EXPECT_FALSE(has_more_data());
  table_.Add(&trials_.emplace_back(Trial{.setup = plan.setup,
                                         .trigger = plan.trigger,
                                         .outcome = Outcome::kRecovered,
                                         .recovery_ns = 40 * kSecond,
                                         .role = TrialRole::kLongWatch}));
  EXPECT_TRUE(has_more_data());
}

TEST_F(Recoveries, AllServersAreNotSlowedForTheWorkOfOne) {
  trials_.front().extra.pop_back();
  ASSERT_EQ(Sorted().size(), 1U);
  EXPECT_EQ(First().slowed, FaultOf(Activity::kRead, "b"));
}

TEST_F(Recoveries, EachIsTriedOnceAtEachLength) {
  Reads("crash b");
  int made = 0;
  for (; made < 100 && !Sorted().empty(); ++made) {
    const model::TrialPlan plan = Sorted().front().plan;
    EXPECT_EQ(plan.trigger.event, "restart b");
    table_.Add(
        &trials_.emplace_back(Trial{.setup = plan.setup, .trigger = plan.trigger, .outcome = Outcome::kRecovered}));
  }
  EXPECT_EQ(made, 9);
}

TEST_F(Recoveries, OneThatCrashesAServerIsTriedNextWithLessStress) {
  const model::TrialPlan plan = Sorted().front().plan;
  table_.Add(&trials_.emplace_back(Trial{.setup = plan.setup, .trigger = plan.trigger, .outcome = Outcome::kDown}));
  EXPECT_EQ(First().slowed, plan.setup.condition.slowed);
  EXPECT_LT(First().cost_ns, plan.setup.condition.cost_ns);
}

TEST_F(Recoveries, OnlyAGuardWatchesForTwelveLengths) {
  model::TrialPlan plan = Sorted().front().plan;
  plan.role = TrialRole::kLongWatch;
  plan.clock = model::Clock::kReal;
  const Allowance allowance{.timeout_ns = kSecond};
  EXPECT_EQ(WindowOf(plan, 0, allowance).patience_ns, 8 * First().recovery_ns);
  plan.role = TrialRole::kConfirm;
  EXPECT_EQ(WindowOf(plan, 0, allowance).patience_ns, 12 * First().recovery_ns);
}

TEST_F(Recoveries, SeveralDevicesAreSlowedAtOnceAndThenAlone) {
  conditions_.front() = "transfer";
  trials_.front().extra.push_back({FaultOf(Activity::kTransfer, "a"), 10'000});
  EXPECT_TRUE(Sorted().empty()) << "nearly all of it is reading";
  trials_.front().extra.back().iterations *= 2;
  const model::TrialPlan plan = Sorted().at(0).plan;
  const Trial& seen = trials_.emplace_back(Trial{.setup = plan.setup,
                                                 .trigger = plan.trigger,
                                                 .outcome = Outcome::kStayed,
                                                 .persists = {FaultOf(Activity::kTransfer, "a")}});
  table_.Add(&seen);
  Outages outages;
  const auto missing = [&] { return outages.All(catalogue_, table_, plan.clock).at(0).outage->missing; };
  for (const Activity part : {Activity::kRead, Activity::kWrite, Activity::kBandwidth}) {
    const model::SoakSetup alone = missing().at(0).setup;
    EXPECT_EQ(alone.condition.slowed, FaultOf(part, "a"));
    table_.Add(&trials_.emplace_back(Trial{.setup = alone, .trigger = plan.trigger, .outcome = Outcome::kRecovered}));
    outages.Add(trials_.back());
  }
  EXPECT_EQ(missing().at(0).setup, plan.setup);
}

TEST_F(Recoveries, TheirSizeIsMeasuredWhateverTimeAGuardAllows) {
  model::Condition guarded = First();
  guarded.recovery_ns *= 10;
  EXPECT_EQ(MeasuredStress(table_, {guarded, {.event = "restart b"}}).value_or(model::Vulnerability()).iterations,
            9600);
}

TEST_F(Recoveries, TheSeedOrdersThoseOfOneClass) {
  std::set<std::optional<model::Fault>> firsts, seconds;
  for (uint64_t seed = 0; seed < 20; ++seed) {
    firsts.insert(Sorted(seed).at(0).plan.setup.condition.slowed);
    seconds.insert(Sorted(seed).at(1).plan.setup.condition.slowed);
  }
  EXPECT_EQ(firsts.size(), 1U);
  EXPECT_EQ(seconds.size(), 2U);
}

// Of the next repeat in real time, where a pause of 16 s took so long to settle, and one of 96 s stayed down.
TrialRole RoleAfter(int64_t settled_s) {
  const model::Trigger pause{.event = "pause a", .length_ns = 96 * kSecond};
  const Trial shorter{.setup = {"s", {}},
                      .trigger = WithLength(pause, 16 * kSecond),
                      .outcome = Outcome::kRecovered,
                      .watched_ns = settled_s * kSecond};
  const Trial longer{.setup = shorter.setup,
                     .trigger = pause,
                     .outcome = Outcome::kStayed,
                     .watched_ns = 192 * kSecond,
                     .health = model::HealthChange{100, 0, false},
                     .window = {.is_brief = true}};
  return ConfirmOnBothClocks(longer.setup, pause, {&shorter, &longer}, {}, model::Clock::kReal).missing.front().role;
}

TEST(RealTime, ARepeatHasAFullWindowHoweverSoonAShorterPauseHasSettled) {
  EXPECT_EQ(RoleAfter(35), TrialRole::kLongWatch);
  EXPECT_EQ(RoleAfter(100), TrialRole::kLongWatch);
}

// Simulated time has shown a collapse after a pause of 6 s.
class Reproduction : public testing::Test {
 protected:
  Reproduction() { Add({.setup = setup_, .trigger = pause_, .clock = model::Clock::kSimulated}); }

  // Only the trigger keeps an instance down.
  void Add(const model::TrialPlan& plan) {
    const bool is_control = plan.trigger.IsNothing();
    const model::Window window = WindowOf(plan, plan.trigger.length_ns, {});
    trials_.push_back(&made_.emplace_back(Trial{.setup = plan.setup,
                                                .trigger = plan.trigger,
                                                .repeat = plan.repeat,
                                                .outcome = is_control ? Outcome::kRecovered : Outcome::kStayed,
                                                .watched_ns = is_control ? window.horizon_ns : window.patience_ns,
                                                .role = plan.role,
                                                .health = model::HealthChange{100, is_control ? 100.0 : 0, is_control},
                                                .made_ns = std::ssize(made_),
                                                .clock = plan.clock,
                                                .window = window}));
  }
  Series Now() const { return ConfirmOnBothClocks(setup_, pause_, trials_, {}, model::Clock::kSimulated); }
  std::vector<model::TrialPlan> MissingIn(model::Clock clock) const {
    std::vector<model::TrialPlan> plans = Now().missing;
    std::erase_if(plans, [&](const model::TrialPlan& plan) { return plan.clock != clock; });
    return plans;
  }
  void FinishSimulatedTime() {
    for (int round = 0; round < kRepeatsMax; ++round)
      for (const model::TrialPlan& plan : MissingIn(model::Clock::kSimulated)) Add(plan);
  }

  const model::SoakSetup setup_{"s", {}};
  const model::Trigger pause_{.event = "pause a", .length_ns = 6 * kSecond};
  std::deque<Trial> made_;
  Trials trials_;
};

TEST_F(Reproduction, BeginsWithTheFirstSimulatedRepeatThatStaysDown) {
  EXPECT_TRUE(MissingIn(model::Clock::kReal).empty());
  Add(Now().missing.front());
  EXPECT_FALSE(Now().awaits_real_time);
  EXPECT_FALSE(MissingIn(model::Clock::kSimulated).empty());
  const std::vector<model::TrialPlan> early = MissingIn(model::Clock::kReal);
  EXPECT_EQ(early.size(), 3U);
  for (const model::TrialPlan& plan : early) EXPECT_EQ(std::ranges::count(Now().missing, plan), 1);
  FinishSimulatedTime();
  EXPECT_EQ(MissingIn(model::Clock::kReal), early);
}

TEST_F(Reproduction, TakesOneRoundOfTrialsSideBySide) {
  FinishSimulatedTime();
  EXPECT_TRUE(Now().awaits_real_time);
  for (const model::TrialPlan& plan : MissingIn(model::Clock::kReal)) Add(plan);
  EXPECT_EQ(Now().answer, Answer::kConfirmed);
  EXPECT_FALSE(Now().awaits_real_time);
}

TEST(RealTime, StormsThatHaveStarvedEachOtherTakeTurns) {
  const model::TrialPlan quiet{.setup = {"s", {}}}, storm{.setup = quiet.setup, .trigger = {.event = "restart a"}};
  Jobs jobs(2);
  jobs.Starved(storm, 1, 12);
  jobs.Add(storm, {.cpu_ns = 60 * kSecond, .wall_ns = 60 * kSecond});
  for (int i = 0; i < 20; ++i) jobs.Add(quiet, {.cpu_ns = kSecond, .wall_ns = 60 * kSecond});
  EXPECT_GT(jobs.Allowed(quiet), 2);
  EXPECT_EQ(jobs.Allowed(storm), 1);
}

TEST(RealTime, SpareCoresTakeMoreSystemsUntilOneStarves) {
  const model::TrialPlan plan{.setup = {"s", {}}};
  Jobs jobs(2), bounded(2, 4);
  EXPECT_FALSE(jobs.Fits(plan, 1, 1)) << "nothing is measured";
  for (Jobs* one : {&jobs, &bounded}) one->Add(plan, {.cpu_ns = kSecond, .wall_ns = 10 * kSecond});
  EXPECT_TRUE(jobs.Fits(plan, 20, 1));
  EXPECT_FALSE(jobs.Fits(plan, 20, 0.05));
  EXPECT_FALSE(bounded.Fits(plan, 4, 1));
  jobs.Starved(plan, jobs.Allowed(plan), 20);
  EXPECT_FALSE(jobs.Fits(plan, 20, 1));
}

}  // namespace
}  // namespace csnake::soak

// The judge on servers without hooks, whose roles change.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <optional>
#include <random>
#include <string>

#include "model/runs/activity.h"
#include "soak/evidence/background.h"
#include "soak/evidence/compare.h"
#include "soak/judge/judge.h"
#include "soak/judge/service_level.h"
#include "soak/judge/window.h"
#include "soak/run/healthy.h"
#include "soak/tuning.h"
#include "store/campaign/convert.h"

namespace csnake::soak {
namespace {

using model::Activity;
using model::Clock;
using model::Outcome;
using model::Trial;
using model::TrialRole;

// One second of a cluster in which `a` leads. Counts are by the second.
struct Second {
  double health = 120;
  std::map<Activity, uint64_t> a = {{Activity::kMessage, 240}, {Activity::kLogLine, 1}};
  std::map<Activity, uint64_t> b = {};
  std::optional<double> lag = 0;  // Its bound is 100.
  bool unready = false;
};

// `since` counts the seconds from the beginning of the trigger, and is negative before it.
using Life = std::function<void(int since, Second&)>;

class Cluster : public testing::Test {
 protected:
  // Records until there is a verdict, as the recorder does.
  Trial Watch(const Life& life) {
    constexpr int kRestS = 6;
    model::TrialRecord record{.plan = plan,
                              .taken_away = taken_away,
                              .window = WindowOf(plan, plan.trigger.length_ns, {}, kSecond),
                              .absent_share = taken_away.empty() ? 0 : 0.5};
    for (int since = -kRestS; since <= plan.trigger.length_ns / kSecond || !Decide(record); ++since) {
      if (since == 0) healthy.Add(record, {0, record.trigger_begin = record.looks.size()});
      if (since == plan.trigger.length_ns / kSecond) record.trigger_end = record.looks.size();
      Second second;
      life(since, second);
      Append(second, record);
      healthy.Fill(record);
    }
    EXPECT_EQ(store::DecodeTrialRecord(store::EncodeTrialRecord(record), "a record"), record);
    return Judge(record);
  }

  Trial After(const Life& life) {
    return Watch([&](int since, Second& second) {
      if (since >= 0) life(since, second);
    });
  }

  Trial Control(const Life& life) {
    const model::TrialPlan own = plan;
    plan.trigger = {.length_ns = 10 * kSecond};
    plan.role = TrialRole::kControl;
    Trial control = After(life);
    healthy.Learn(plan.setup, {&control});
    plan = own;
    return control;
  }

  static void Append(Second& second, model::TrialRecord& record) {
    constexpr size_t kLooks = kSecond / kLookNs;
    record.looks.insert(record.looks.end(), kLooks,
                        {.length_ns = kLookNs,
                         .unready = second.unready,
                         .headroom = {second.lag.transform([](double lag) { return 100 - lag; })}});
    record.looks.back().health = second.health;
    record.looks.back().paid = record.plan.setup.condition.slowed ? 1 : 0;
    record.looks.back().complaints = static_cast<uint32_t>(second.a[Activity::kLogLine] + second.b[Activity::kLogLine]);
    size_t next = 0;
    const auto count = [&](const model::Fault& fault, uint64_t times) {
      if (next == record.series.size()) record.series.push_back({fault});
      for (size_t look = 0; look < kLooks; ++look) record.series[next].counts.push_back((times + look) / kLooks);
      ++next;
    };
    for (const Activity one :
         {Activity::kWrite, Activity::kMessage, Activity::kConnect, Activity::kAccept, Activity::kLogLine}) {
      count(model::FaultOf(one, "a"), second.a[one]);
      count(model::FaultOf(one, "b"), second.b[one]);
    }
    count(model::FaultOf(Activity::kSignal, "lag"),
          second.lag.value_or(101) > 100 ? kSecond / model::kSignalTickNs : 0);
  }

  model::TrialPlan plan{
      .setup = {"cluster", {}}, .trigger = {.event = "event"}, .clock = Clock::kSimulated, .is_required = true};
  std::string taken_away;
  Healthy healthy;
};

TEST_F(Cluster, WorkAndLogLinesThatMovedAreNoSigns) {
  const Trial trial = After([](int, Second& now) { std::swap(now.a, now.b); });
  EXPECT_EQ(trial.outcome, Outcome::kRecovered);
  EXPECT_FALSE(trial.settled);
  EXPECT_EQ(trial.recovery_ns, 0);
  EXPECT_EQ(trial.watched_ns, 60 * kSecond);
}

TEST_F(Cluster, AComplaintWithoutWorkIsNoOutage) {
  EXPECT_EQ(After([](int, Second& now) { now.b[Activity::kLogLine] = 2; }).outcome, Outcome::kRecovered);
}

TEST_F(Cluster, WorkThatIsBegunAgainIsAnOutageAtFullHealth) {
  const Trial copies = After([](int since, Second& now) {
    now.a[Activity::kAccept] = since % 30 == 0 ? 1 : 0;
    now.b[Activity::kWrite] = 500;
  });
  const Trial reconnects = After([](int, Second& now) { now.a[Activity::kAccept] = 20; });
  for (const Trial& trial : {copies, reconnects}) EXPECT_TRUE(Stays(trial, {}) && MayWork(trial)) << trial.note;
}

TEST_F(Cluster, AFullWindowOutlastsTheRoundOfASlowedRecovery) {
  After([](int, Second&) {});  // A system without the stress tells what is usual.
  plan.role = TrialRole::kLongWatch;
  plan.setup.condition = {.slowed = model::FaultOf(Activity::kWrite, "b"), .cost_ns = 1, .recovery_ns = 96 * kSecond};
  for (const int rounds : {2, 100}) {
    const Trial trial = After(
        [&](int since, Second& now) { now.a[Activity::kAccept] = since % 96 == 0 && since / 96 < rounds ? 1 : 0; });
    EXPECT_EQ(trial.outcome, rounds == 2 ? Outcome::kRecovered : Outcome::kSuspected) << trial.note;
  }
}

TEST_F(Cluster, ARecoveryThatKeepsItsSlowedDeviceBusyHasNotEnded) {
  After([](int, Second&) {});
  plan.is_required = false;
  plan.setup.condition = {
      .slowed = model::FaultOf(Activity::kWrite, "b"), .cost_ns = 5 * kMillisecond, .recovery_ns = 96 * kSecond};
  for (const int round_s : {103, 120, 150})
    for (const int rounds : {1, 100}) {
      const Trial trial = After([&](int since, Second& now) {
        if (since / round_s >= rounds) return;
        now.a[Activity::kAccept] = since % round_s == 0 ? 1 : 0;
        now.b[Activity::kWrite] = 200;
      });
      EXPECT_EQ(trial.outcome, rounds == 1 ? Outcome::kRecovered : Outcome::kSuspected) << round_s;
    }
}

TEST_F(Cluster, WhatAControlHasTooIsNoSignWhicheverComesFirst) {
  const Life checkpoints = [](int since, Second& now) {
    if (since % 15 == 14) now.b = {{Activity::kLogLine, 2}, {Activity::kWrite, 5000}};
  };
  const Life ages = [](int, Second& now) { now.health = 105; };
  for (const Life& life : {checkpoints, ages}) {
    const Trial early = After(life), control = Control(life);
    EXPECT_TRUE(Stays(early, {}));
    EXPECT_FALSE(Stays(early, BackgroundOf({&control})));
    EXPECT_EQ(After(life).outcome, Outcome::kRecovered);
  }
}

TEST_F(Cluster, OneShardOfSixCountsAndNoiseDoesNot) {
  std::seed_seq seed{1};
  std::mt19937_64 random(seed);
  for (int round = 0; round < 20; ++round)
    for (const double after : {600, 500}) {
      const Trial trial = Watch(
          [&](int since, Second& now) { now.health = std::poisson_distribution(since < 0 ? 600 : after)(random); });
      EXPECT_EQ(trial.outcome, after == 600 ? Outcome::kRecovered : Outcome::kStayed) << round;
    }
}

TEST_F(Cluster, HealthAboveNormalIsWatchedUntilItSettles) {
  plan.clock = Clock::kReal;
  plan.trigger.length_ns = 96 * kSecond;
  for (const double later : {120, 40}) {
    const Trial trial = After([&](int since, Second& now) { now.health = since < 96 ? 0 : since < 300 ? 160 : later; });
    EXPECT_EQ(trial.outcome, later == 120 ? Outcome::kRecovered : Outcome::kStayed);
  }
}

TEST_F(Cluster, HealthThatSinksThroughNormalHasNotSettled) {
  plan.trigger.length_ns = 96 * kSecond;
  const Life drowns = [](int since, Second& now) { now.health = since < 96 ? 0 : std::max(40, 300 - since); };
  EXPECT_EQ(After(drowns).outcome, Outcome::kStayed);
}

TEST_F(Cluster, ALateOutageBelongsToItsTrigger) {
  for (const Clock clock : {Clock::kReal, Clock::kSimulated}) {
    plan.clock = clock;
    EXPECT_EQ(After([](int since, Second& now) { now.health = since < 12 ? 120 : 0; }).outcome, Outcome::kStayed);
  }
}

TEST_F(Cluster, ADriftingSignalIsWatchedToItsBoundOrNamed) {
  const Trial stuck = After([](int since, Second& now) { now.lag = since / 3.0; });
  EXPECT_EQ(stuck.outcome, Outcome::kStayed);
  EXPECT_EQ(stuck.back_ns, std::nullopt);
  EXPECT_FALSE(MayWork(stuck));
  EXPECT_THAT(After([](int since, Second& now) { now.lag = since / 100.0; }).remarks, testing::ElementsAre(kDrifts));
  EXPECT_EQ(After([](int since, Second& now) { now.lag = since % 7; }).watched_ns, 60 * kSecond);
}

TEST_F(Cluster, ACollapseIsDamageOnlyWithEvidence) {
  EXPECT_FALSE(MayWork(After([](int, Second& now) { now = {.health = 0, .a = {}}; }))) << "it has ceased";
  EXPECT_TRUE(MayWork(After([](int, Second& now) { now.health = 0; }))) << "it may be saturated";
  plan.clock = Clock::kReal;
  EXPECT_TRUE(MayWork(Watch([](int since, Second& now) { now = {.health = since < 0 ? 120.0 : 0, .a = {}}; })))
      << "it is not seen";
}

TEST_F(Cluster, AKillJudgesTheSurvivors) {
  taken_away = "a";
  const auto outcome = [&](double health, uint64_t messages) {
    return After([&](int, Second& now) {
             now = {.health = health,
                    .a = {},
                    .b = {{Activity::kMessage, messages}, {Activity::kConnect, 5}, {Activity::kLogLine, 5}},
                    .lag = {}};
           })
        .outcome;
  };
  EXPECT_EQ(outcome(120, 240), Outcome::kRecovered);
  EXPECT_EQ(outcome(60, 120), Outcome::kRecovered) << "its share is gone";
  EXPECT_EQ(outcome(0, 0), Outcome::kStayed) << "nobody has taken over";
  EXPECT_EQ(outcome(0, 260), Outcome::kStayed);
}

TEST_F(Cluster, TimesCountFromTheStartOfTheEvent) {
  plan.trigger.length_ns = 15 * kSecond;
  const Trial trial = After([](int since, Second& now) {
    now.health = since < 31 ? 0 : 120;
    now.unready = since < 20;
    now.lag = since < 35 ? 200 : 0;
  });
  EXPECT_EQ(trial.unavailable_ns, 31 * kSecond);
  EXPECT_EQ(trial.back_ns, 35 * kSecond);
  EXPECT_EQ(trial.recovery_ns, 20 * kSecond);
}

}  // namespace
}  // namespace csnake::soak

// The whole loop, choose, execute, judge, in simulated systems.
#include "campaign/soak_strategy.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>

#include "campaign/confirmations.h"
#include "campaign/damage.h"
#include "campaign/feedback.h"
#include "campaign/tuning.h"
#include "simulated_system.h"

namespace csnake::campaign {
namespace {

const std::atomic<int> kGoOn{0};

struct Swept {
  std::vector<model::Confirmation> confirmed;
  size_t outages = 0;
  int trials = 0;
};

model::Trial Told(const TrialRequest& request, model::Outcome outcome) {
  model::Trial trial{.setup = request.setup,
                     .trigger = request.trigger,
                     .repeat = request.repeat,
                     .fresh = request.fresh,
                     .outcome = outcome};
  if (outcome == model::Outcome::kStayed) trial.persists = {{kTimeoutError, model::Kind::kThrow}};
  return trial;
}

Swept Sweep(SimulatedOptions simulated, SweepOptions options = {}, uint64_t seed = 1) {
  config::Config config;
  config.soaks.push_back({.name = "steady", .run = {"soak"}, .warmup_ns = kSecond});
  const model::Catalogue catalogue = SimulatedCatalogue();
  SimulatedWorld world(simulated, seed);
  KnownRates rates;
  SoakExecutor executor(config, catalogue, world.World(), rates, kGoOn);
  SoakStrategy strategy(std::move(options));
  const model::SoakSetup setup{"steady", {}};
  const auto survey = executor.Learn(setup);
  EXPECT_TRUE(survey);
  strategy.Offer(setup, {}, *survey);
  Swept swept;
  while (const auto request = strategy.Next(&setup)) {
    const auto trial = executor.Execute(*request);
    EXPECT_TRUE(trial) << (trial ? "" : trial.error().message);
    strategy.Learn(*request, *trial);
    if (++swept.trials > 1'000) break;
  }
  swept.confirmed = ConfirmationsOf(strategy.trials());
  swept.outages = strategy.outages().size();
  return swept;
}

TEST(SoakStrategyTest, ARetryStormIsConfirmedWithItsTippingPoint) {
  const Swept swept = Sweep({.requests = 500, .served = 900, .attempts = 3});
  ASSERT_EQ(swept.confirmed.size(), 1U);
  const model::Confirmation& storm = swept.confirmed.front();
  EXPECT_EQ(storm.with, kFresh);
  EXPECT_EQ(storm.with_of, kFresh);
  EXPECT_EQ(storm.without, 0);
  EXPECT_EQ(storm.without_of, kFresh);
  EXPECT_EQ(storm.trigger.fault->site, kServeLoop);
  EXPECT_EQ(storm.persists.front().site, kTimeoutError);
  EXPECT_GT(storm.trigger.length_ns, storm.recovered_ns);
  EXPECT_GT(storm.recovered_ns, 0);
  EXPECT_FALSE(storm.rough);
  EXPECT_LE((storm.course.trigger_end - storm.course.trigger_begin - 2) * storm.course.window_ns,
            storm.trigger.length_ns)
      << "the timeline shows the trigger that is named";
  ASSERT_EQ(storm.log.size(), 1U) << "a line that healthy systems write as often tells nothing";
  EXPECT_EQ(storm.log[0].text, "request # timed out");
  EXPECT_GT(storm.log[0].per_second, 100);
}

// A changed build is swept anew, and its first outage has the same number as that of the build before.
TEST(SoakStrategyTest, OutagesOfTwoSweepsStayApart) {
  std::vector<model::Trial> trials;
  for (const char* event : {"restart", "pause"})
    for (int i = 0; i < kSeries; ++i) {
      model::Trial trial{.setup = {"steady", {}},
                         .trigger = {},
                         .repeat = i,
                         .fresh = true,
                         .outcome = IsControl(i) ? model::Outcome::kRecovered : model::Outcome::kStayed};
      if (!IsControl(i)) trial.trigger.event = event, trial.persists = {{{model::Hash(event)}, model::Kind::kThrow, 0}};
      if (std::ranges::find(trials, trial) == trials.end()) trials.push_back(trial);  // Controls are shared.
    }
  EXPECT_EQ(ConfirmationsOf(trials).size(), 2U);
}

// Series in which every system with the trigger stayed down.
class ControlsTest : public testing::Test {
 protected:
  static constexpr model::Fault kTimeout{{1}, model::Kind::kDetector, 1}, kRefusal{{2}, model::Kind::kThrow},
      kHousekeeping{{3}, model::Kind::kDetector, 1};

  void AddSeries(const std::vector<model::Fault>& in_controls, double health_of_controls = 100) {
    for (int i = 0; i < kSeries; ++i) {
      model::Trial trial{
          .setup = {"steady", {}}, .trigger = {}, .repeat = static_cast<int>(trials_.size()), .fresh = true};
      trial.trigger.event = IsControl(i) ? "" : "pause";
      trial.persists = IsControl(i) ? in_controls : std::vector{kTimeout, kRefusal, kHousekeeping};
      trial.outcome = trial.persists.empty() ? model::Outcome::kRecovered : model::Outcome::kStayed;
      trial.course.rates = {{.per_second = {100, 100, IsControl(i) ? health_of_controls : 0}, .usual_low = 100}};
      trials_.push_back(trial);
    }
  }
  std::vector<model::Trial> trials_;
};

TEST_F(ControlsTest, HousekeepingThatTheBandsNeverSawIsNoOutageAndNoPartOfOne) {
  AddSeries({kHousekeeping});
  const auto confirmed = ConfirmationsOf(trials_);
  ASSERT_EQ(confirmed.size(), 1U);
  EXPECT_EQ(confirmed[0].persists, (std::vector{kTimeout, kRefusal}));
  EXPECT_TRUE(confirmed[0].others.empty()) << "nothing is no trigger";
}

TEST_F(ControlsTest, ControlsThatLoseTheirHealthFail) {
  AddSeries({kHousekeeping}, 20);
  EXPECT_TRUE(ConfirmationsOf(trials_).empty());
}

TEST_F(ControlsTest, ControlsOfAnotherSeriesCount) {
  AddSeries({});
  EXPECT_EQ(ConfirmationsOf(trials_).size(), 1U);
  AddSeries({kTimeout});
  EXPECT_TRUE(ConfirmationsOf(trials_).empty());
}

TEST(SoakStrategyTest, NothingIsConfirmedInASystemThatRecovers) {
  for (uint64_t seed = 1; seed <= 5; ++seed)
    EXPECT_TRUE(Sweep({.requests = 500, .served = 900, .stray_errors = 1, .bursts = 0.2}, {}, seed).confirmed.empty())
        << seed;
}

TEST(SoakStrategyTest, ASystemThatDegradesByItselfConfirmsNothing) {
  // The load grows by 2 % a second: after a minute errors never end, whatever was done to it.
  EXPECT_TRUE(Sweep({.requests = 500, .served = 900, .drift = 0.02}).confirmed.empty());
}

// None of 200 untriggered trials is confirmed.
TEST(SoakStrategyTest, UntriggeredTrialsConfirmNothing) {
  const Swept swept = Sweep({.requests = 500, .served = 900, .stray_errors = 0.5, .bursts = 0.3}, {.untriggered = 200});
  EXPECT_LE(swept.outages, 10U);
  EXPECT_TRUE(swept.confirmed.empty());
}

TEST(SoakStrategyTest, FaultsOfFindingsComeFirst) {
  SoakStrategy strategy({.first = {{kTickLoop, model::Kind::kDelay}}});
  const model::SoakSetup setup{"steady", {}};
  strategy.Offer(setup, {},
                 {.reached = {{.fault = {kServeLoop, model::Kind::kDelay}, .per_second = 5},
                              {.fault = {kTickLoop, model::Kind::kDelay}, .per_second = 5}},
                  .window_ns = kLookNs});
  for (const int64_t length_ns : kTriggerNs)
    EXPECT_EQ(strategy.Next(nullptr)->trigger,
              (model::Trigger{.fault = model::Fault{kTickLoop, model::Kind::kDelay}, .length_ns = length_ns}));
  EXPECT_EQ(strategy.Next(nullptr)->trigger.fault->site, kServeLoop);
}

// Two loops in one soak.
class TwoLoopsTest : public testing::Test {
 protected:
  TwoLoopsTest() {
    strategy_.Offer({"steady", {}}, {},
                    {.reached = {{.fault = {kServeLoop, model::Kind::kDelay}, .per_second = 5},
                                 {.fault = {kAskLoop, model::Kind::kDelay}, .per_second = 5}},
                     .window_ns = kLookNs});
  }
  TrialRequest Next() { return strategy_.Next(nullptr).value(); }
  void Learn(const TrialRequest& request, model::Outcome outcome, std::vector<model::Fault> rose = {}) {
    model::Trial trial = Told(request, outcome);
    trial.rose = std::move(rose);
    strategy_.Learn(request, trial);
  }
  SoakStrategy strategy_{{}};
};

TEST_F(TwoLoopsTest, TheFirstTriggerThatRaisesAnErrorIsLengthenedAtOnce) {
  Learn(Next(), model::Outcome::kRecovered, {{kTimeoutError, model::Kind::kThrow}});
  const TrialRequest longer = Next();
  EXPECT_EQ(longer.trigger.fault->site, kServeLoop);
  EXPECT_EQ(longer.trigger.length_ns, kTriggerNs[1]);
  Learn(longer, model::Outcome::kRecovered);
  EXPECT_EQ(Next().trigger.fault->site, kAskLoop);
}

TEST_F(TwoLoopsTest, WhenATriggerWasChanceAnotherOneOfTheOutageIsConfirmed) {
  const TrialRequest chance = Next(), cause = Next();
  Learn(chance, model::Outcome::kStayed);
  Learn(cause, model::Outcome::kStayed);
  const TrialRequest first = Next();
  EXPECT_FALSE(strategy_.Next(nullptr)) << "the first fresh system goes alone";
  Learn(first, model::Outcome::kRecovered);
  for (int i = 0; i < kSeries; ++i) {
    const TrialRequest request = Next();
    Learn(request, request.control ? model::Outcome::kRecovered : model::Outcome::kStayed);
  }
  const auto confirmed = ConfirmationsOf(strategy_.trials());
  ASSERT_EQ(confirmed.size(), 1U);
  EXPECT_EQ(confirmed[0].trigger.fault, cause.trigger.fault);
  EXPECT_TRUE(confirmed[0].rough) << "no shorter trigger was tried yet";
}

// After a stall of the server, clients fail and ask more often.
class FeedbackTest : public TwoLoopsTest {
 protected:
  static constexpr model::Fault kError{kTimeoutError, model::Kind::kThrow}, kAsk{kAskLoop, model::Kind::kDelay};

  model::Fault began_with_{kFailError, model::Kind::kThrow};
  model::Course course_{
      .trigger_begin = 1, .trigger_end = 5, .rates = {{.fault = kError, .per_second = {0, 0, 0, 1, 9, 9}}}};

  // Whether it was confirmed at any time: a budget may end after each trial.
  bool EverConfirmed(const std::vector<model::Fault>& persists, const std::vector<model::Fault>& raised_by_clients) {
    while (const auto request = strategy_.Next(nullptr)) {
      const bool server = request->trigger.fault && request->trigger.fault->site == kServeLoop;
      model::Trial trial = Told(*request, server ? model::Outcome::kStayed : model::Outcome::kRecovered);
      if (server) trial.persists = persists, trial.rose = {began_with_}, trial.course = course_;
      if (request->trigger.fault == kAsk) trial.rose = raised_by_clients;
      strategy_.Learn(*request, trial);
      if (!ConfirmationsOf(strategy_.trials()).empty()) return true;
    }
    return false;
  }
};

TEST_F(FeedbackTest, RetriesThatHarmNobodyAreDamage) {
  EXPECT_FALSE(EverConfirmed({kError, kAsk}, {kAsk}));
  EXPECT_TRUE(LacksFeedback(strategy_.trials(), strategy_.trials().front()));
  EXPECT_EQ(strategy_.outages().size(), 1U) << "damage is not tried again with longer triggers";
  EXPECT_EQ(std::ranges::count(strategy_.trials(), true, &model::Trial::fresh), 1);
  EXPECT_EQ(DamageOf(strategy_.trials(), {}).size(), 1U) << "its two lengths are told once";
}

TEST(DamageTest, ADeathWithoutATriggerIsToldUnlessItIsOfAControl) {
  std::vector<model::Trial> trials(1);
  trials[0].outcome = model::Outcome::kDown;
  trials[0].note = "the soak ended\nits last words";
  ASSERT_EQ(DamageOf(trials, {}).size(), 1U);
  EXPECT_EQ(DamageOf(trials, {}).front().why, "the soak ended");
  trials[0].fresh = true, trials[0].repeat = 1;
  EXPECT_TRUE(DamageOf(trials, {}).empty());
}

TEST_F(FeedbackTest, AFailureThatPassesDoesNotHideTimeOutsThatGoOn) {
  course_.rates.front().per_second[2] = 9;
  EXPECT_TRUE(EverConfirmed({kError, kAsk}, {}));
}

TEST_F(FeedbackTest, ATriggerThatIsTooShortToTellRulesNothingOut) {
  course_.trigger_end = 3;
  EXPECT_TRUE(EverConfirmed({kError, kAsk}, {}));
}

TEST_F(FeedbackTest, WhereTheFirstFailureGoesOnTheServerMayStillBeOverloaded) {
  began_with_ = kError;
  EXPECT_TRUE(EverConfirmed({kError, kAsk}, {}));
}

TEST_F(FeedbackTest, WorkThatBringsTheErrorBackIsACascade) { EXPECT_TRUE(EverConfirmed({kError, kAsk}, {kError})); }

TEST_F(FeedbackTest, WorkThatAHealthySystemDoesNotHaveCannotBeRuledOut) {
  EXPECT_TRUE(EverConfirmed({kError, kAsk, {kTickLoop, model::Kind::kDelay}}, {}));
  EXPECT_EQ(strategy_.trials().size(), 1U + kSeries) << "no stall is spent on it";
}

// Time-outs of seconds are tripped by long pauses alone, and a budget of minutes must reach those.
TEST(SoakStrategyTest, TheLongestPauseComesFirstAndShorterOnesOnlyWhenItWasNotSurvived) {
  const model::SoakSetup setup{"steady", {}};
  config::SoakEvent pause;
  pause.name = "pause";
  pause.pause = "server";
  const Survey survey{.reached = {{.fault = {kServeLoop, model::Kind::kDelay}, .per_second = 5}}, .window_ns = kLookNs};
  for (const model::Outcome outcome : {model::Outcome::kRecovered, model::Outcome::kStayed}) {
    SoakStrategy strategy({});
    strategy.Offer(setup, {pause}, survey);
    const auto first = strategy.Next(&setup);
    ASSERT_TRUE(first);
    EXPECT_EQ(first->trigger, (model::Trigger{.event = "pause", .length_ns = std::end(kTriggerNs)[-1]}));
    strategy.Learn(*first, Told(*first, outcome));
    const TrialRequest next = *strategy.Next(&setup);
    EXPECT_EQ(next.fresh, outcome == model::Outcome::kStayed) << "what stayed is confirmed at once";
    EXPECT_EQ(next.trigger.event.empty(), outcome == model::Outcome::kRecovered) << "what survived 6 s survives 2 s";
  }
}

TEST(SoakStrategyTest, ThreeShardsMakeEachTriggerOnce) {
  const model::SoakSetup setup{"steady", {}};
  Survey survey{.window_ns = kLookNs};
  for (uint64_t site = 1; site <= 20; ++site)
    survey.reached.push_back({.fault = {model::SiteId{site}, model::Kind::kDelay}, .per_second = 5});
  const auto event = [](const char* name) {
    config::SoakEvent one;
    one.name = name;
    return one;
  };
  const auto triggers = [&](Shard shard) {
    SoakStrategy strategy({.shard = shard});
    strategy.Offer(setup, {event("restart"), event("fail-over")}, survey);
    std::vector<model::Trigger> made;
    while (const auto request = strategy.Next(nullptr)) made.push_back(request->trigger);
    return made;
  };
  std::vector<model::Trigger> all;
  for (uint64_t number = 1; number <= 3; ++number) std::ranges::copy(triggers({number, 3}), std::back_inserter(all));
  auto whole = triggers({});
  std::ranges::sort(whole);
  std::ranges::sort(all);
  EXPECT_EQ(all, whole);
}

TEST(SoakStrategyTest, ASecondOutageOfASoakWaitsUntilTheOthersHadTheirTurn) {
  SoakStrategy strategy({});
  const model::SoakSetup fragile{"fragile", {}}, other{"other", {}};
  const Survey survey{.reached = {{.fault = {kServeLoop, model::Kind::kDelay}, .per_second = 5},
                                  {.fault = {kAskLoop, model::Kind::kDelay}, .per_second = 5}},
                      .window_ns = kLookNs};
  strategy.Offer(fragile, {}, survey);
  strategy.Offer(other, {}, survey);
  std::vector<std::pair<std::string, int>> order;  // Soak, and the outage that is confirmed or -1.
  while (const auto request = strategy.Next(&fragile)) {
    order.emplace_back(request->setup.name, request->outage);
    const bool stays = request->setup == fragile && !request->control;
    model::Trial trial = Told(*request, stays ? model::Outcome::kStayed : model::Outcome::kRecovered);
    if (stays) trial.persists = {{request->trigger.fault->site, model::Kind::kThrow}};
    strategy.Learn(*request, trial);
  }
  const auto turn = std::ranges::find(order, std::pair(std::string("other"), -1)),
             second = std::ranges::find(order, std::pair(std::string("fragile"), 1));
  ASSERT_NE(second, order.end());
  EXPECT_LT(turn, second);
  EXPECT_LT(std::ranges::find(order, std::pair(std::string("fragile"), 0)), turn) << "the first is confirmed at once";
}

TEST(SoakStrategyTest, OtherSoaksComeBeforeOneThatEverythingBringsDown) {
  SoakStrategy strategy({});
  const model::SoakSetup fragile{"fragile", {}}, other{"other", {}};
  Survey survey{.window_ns = kLookNs};
  for (uint64_t site = 1; site <= 20; ++site)
    survey.reached.push_back({.fault = {model::SiteId{site}, model::Kind::kDelay}, .per_second = 5});
  strategy.Offer(fragile, {}, survey);
  strategy.Offer(other, {}, survey);
  size_t tried = 0;
  while (const auto request = strategy.Next(&fragile)) {
    if (request->setup == other) break;
    if (!request->fresh) ++tried;
    const bool stays = !request->control;
    strategy.Learn(*request, {.setup = request->setup,
                              .trigger = request->trigger,
                              .repeat = request->repeat,
                              .fresh = request->fresh,
                              .outcome = stays ? model::Outcome::kStayed : model::Outcome::kRecovered,
                              .persists = {{kTimeoutError, model::Kind::kThrow}}});
  }
  EXPECT_LT(tried, 40U);
  EXPECT_GT(strategy.left(), 30U);  // Later, not never.
}

}  // namespace
}  // namespace csnake::campaign

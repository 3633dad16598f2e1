// The search for a vulnerable state, in a simulated system that is safe as it is configured.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "simulated_system.h"
#include "soak/axes/capacity.h"
#include "soak/findings/conclusions.h"
#include "soak/findings/outages.h"
#include "soak/judge/judge.h"
#include "soak/search/agenda.h"
#include "soak/search/loads.h"
#include "soak/stored.h"

namespace csnake::soak {
namespace {

using model::Confirmation;
using model::Fault;
using model::Kind;
using model::Trial;
using model::TrialRole;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

std::vector<Confirmation> Found(const std::vector<Trial>& trials) {
  return Conclude(SimulatedCatalogue(), trials).confirmed;
}

TEST(VulnerableState, ACostInTheServersLoopShowsTheStormAndTheShareOfCapacityAtWhichItHeals) {
  const auto found = Found(Simulation(kIdle).Search({.conditions = {"cost"}}));
  ASSERT_EQ(found.size(), 1U);
  const Confirmation& outage = found.front();
  EXPECT_TRUE(outage.IsConditional());
  EXPECT_EQ(outage.setup.condition.slowed, kServe);
  EXPECT_EQ(outage.prevented_by.at(0).fault.site, kTimeout);
  const model::Vulnerability state = outage.vulnerability.value_or(model::Vulnerability());
  EXPECT_NEAR(state.capacity, 10e6, 1e6) << "100 requests a second";
  EXPECT_NEAR(state.today, 0.2e6, 0.02e6);
  EXPECT_LT(state.heals_below / state.capacity, 0.3);
  EXPECT_GT(state.Share(), 0.2);
  EXPECT_LE(state.stays_from, kTippingRatio * state.heals_below);
  EXPECT_FALSE(state.rough);
  EXPECT_EQ(std::pair(state.points.front().level, state.points.front().stayed), std::pair(state.today, 0));
}

// The costs of the trials with this role, as shares of the 10 ms that 100 requests a second leave for each.
std::set<double> StrainsOf(const std::vector<Trial>& trials, TrialRole role) {
  std::set<double> strains;
  for (const Trial& trial : trials)
    if (trial.role == role && trial.setup.condition.slowed == kServe)
      strains.insert(static_cast<double>(trial.setup.condition.cost_ns) / 10e6);
  return strains;
}

TEST(VulnerableState, AnOutageThatStaysAtHalfTheCostIsConfirmedAndExplainedThere) {
  const auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  for (const TrialRole role : {TrialRole::kConfirm, TrialRole::kKnockOut})
    EXPECT_THAT(StrainsOf(trials, role), ElementsAre(testing::DoubleNear(0.4, 0.06)));
}

TEST(VulnerableState, AControlEndsAsSoonAsItsCostHasOverloadedTheSystem) {
  SimulatedOptions tips = kIdle;
  tips.tips_s = 20;
  const model::TrialPlan plan{
      {"shop", {}, {.slowed = kServe, .cost_ns = 6 * kMillisecond}}, {.length_ns = 10 * kSecond}, TrialRole::kControl};
  const Trial overloaded = Judge(Simulation(tips).recorder().Record(plan).value());
  EXPECT_TRUE(IsUnhealthy(overloaded));
  EXPECT_LT(overloaded.watched_ns, 40 * kSecond);
  EXPECT_GE(Judge(Simulation(kIdle).recorder().Record(plan).value()).watched_ns, 120 * kSecond);
}

TEST(VulnerableState, AControlThatIsOverloadedBeforeItsWatchBeginsIsUnhealthy) {
  SimulatedOptions tips = kIdle;
  tips.tips_s = 20;
  const model::TrialPlan plan{
      {"shop", {}, {.slowed = kServe, .cost_ns = 6 * kMillisecond}}, {.length_ns = 60 * kSecond}, TrialRole::kControl};
  const Trial overloaded = Judge(Simulation(tips).recorder().Record(plan).value());
  EXPECT_LE(overloaded.watched_ns, kQuietNs);
  EXPECT_TRUE(IsUnhealthy(overloaded));
}

// The ramp is said to have ended sooner, so that the outage seems to need nearly all of the capacity.
TEST(VulnerableState, ANoteOnSpareCapacityHidesNoOutageAtALowerCost) {
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  const Confirmation outage = Found(trials).at(0);
  const int64_t cost_ns = outage.setup.condition.cost_ns;
  std::erase_if(trials, [&](const Trial& one) {
    const model::Condition& condition = one.setup.condition;
    return condition.slowed && one.role != TrialRole::kForce && condition != outage.setup.condition;
  });
  Trial lower = *std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role);
  lower.role = TrialRole::kSweep;
  lower.setup.condition.cost_ns = cost_ns * 3 / 4;
  lower.outcome = model::Outcome::kRecovered;
  trials.push_back(lower);
  lower.trigger.length_ns *= 4;
  lower.outcome = model::Outcome::kStayed;
  trials.push_back(lower);
  EXPECT_THAT(Conclude(SimulatedCatalogue(), trials).unconfirmed, IsEmpty()) << "a finding stands for it";

  for (Trial& trial : trials)
    if (trial.borne && trial.trigger.fault == kServe) trial.borne->cost_ns = cost_ns;
  const Conclusions near = Conclude(SimulatedCatalogue(), trials);
  EXPECT_TRUE(near.confirmed.at(0).IsNote());
  EXPECT_EQ(near.unconfirmed.at(0).setup, lower.setup);
}

// At 93 % of its capacity the backlog of a stall outlasts the ablation.
TEST(VulnerableState, AKnockOutCountsWhenTheSystemWasStillCatchingUpAtItsEnd) {
  const model::SoakSetup setup{"shop", {}, {.slowed = kServe, .cost_ns = 9'100'000}};
  const auto with = [&](model::SiteId site) {
    const model::TrialPlan plan{setup, Simulation::Stall(6), TrialRole::kKnockOut, {{site, Kind::kDetector, 1}}};
    return Judge(Simulation(kIdle).recorder().Record(plan).value());
  };
  EXPECT_EQ(with(kTimeout).outcome, model::Outcome::kRecovered);
  EXPECT_THAT(with(kTimeout).note, HasSubstr("fell back"));
  EXPECT_EQ(with(kSlowReport).outcome, model::Outcome::kStayed);
}

TEST(VulnerableState, AKnockOutDoesNotCountWhileTheCommandOfItsEventRuns) {
  const model::SoakSetup setup{"shop", {}, {.slowed = kServe, .cost_ns = 9'100'000}};
  const model::TrialPlan plan{setup, Simulation::Stall(6), TrialRole::kKnockOut, {{kTimeout, Kind::kDetector, 1}}};
  model::TrialRecord record = Simulation(kIdle).recorder().Record(plan).value();
  record.unfinished = "it had not ended";
  EXPECT_EQ(Judge(record).outcome, model::Outcome::kNotMade);
}

TEST(VulnerableState, AKnockOutThatLeavesHealthLostEndsWhenABacklogWouldBeGone) {
  const model::TrialPlan plan{{"shop", {}, {.slowed = kServe, .cost_ns = 6 * kMillisecond}},
                              Simulation::Stall(6),
                              TrialRole::kKnockOut,
                              {{kSlowReport, Kind::kDetector, 1}}};
  const Trial trial = Judge(Simulation(kIdle).recorder().Record(plan).value());
  EXPECT_EQ(trial.outcome, model::Outcome::kStayed);
  EXPECT_GT(trial.watched_ns, kStrainedWindowTriggers * plan.trigger.length_ns);
  EXPECT_LT(trial.watched_ns, DrainNs(plan.trigger.length_ns));
}

TEST(VulnerableState, RetriesAtTwoLayersAreKnockedOutTogether) {
  SimulatedOptions hedged = kIdle;
  hedged.hedges = 3;
  const auto found = Found(Simulation(hedged).Search({.conditions = {"cost"}}));
  ASSERT_EQ(found.size(), 1U);
  std::set<model::SiteId> lines;
  for (const model::Prevention& line : found.front().prevented_by) {
    EXPECT_TRUE(line.jointly);
    EXPECT_EQ(std::pair(line.with, line.with_of), std::pair(0, 2));
    lines.insert(line.fault.site);
  }
  EXPECT_THAT(lines, ElementsAre(kTimeout, kSyncTimeout));
}

TEST(VulnerableState, AnOutageThatHealsAtHalfTheCostIsConfirmedAboveThat) {
  SimulatedOptions twice = kIdle;
  twice.attempts = 2;
  const auto trials = Simulation(twice).Search({.conditions = {"cost"}});
  EXPECT_THAT(StrainsOf(trials, TrialRole::kConfirm), ElementsAre(testing::DoubleNear(0.55, 0.05)));
  EXPECT_NEAR(Found(trials).at(0).vulnerability.value_or(model::Vulnerability()).Share(), 0.6, 0.15);
}

TEST(VulnerableState, TimeThatIsLeftBringsAFindingToTheEvidenceOfAnyOther) {
  const Confirmation outage = Found(Simulation(kIdle).Search({.conditions = {"cost"}})).at(0);
  EXPECT_EQ(std::tuple(outage.with, outage.without, outage.without_of), std::tuple(kFresh, 0, kFresh));
}

TEST(VulnerableState, ABacklogUnderStrainDoesNotPassForAnOutageInTheSweep) {
  SimulatedOptions repaired = kIdle;
  repaired.attempts = 1;
  const auto trials = Simulation(repaired).Search({.conditions = {"cost"}});
  EXPECT_TRUE(std::ranges::any_of(trials, [](const Trial& trial) { return trial.setup.condition.slowed == kServe; }));
  EXPECT_EQ(std::ranges::count(trials, TrialRole::kConfirm, &Trial::role), 0);
}

TEST(VulnerableState, AChoreThatComesWithAgeIsNoFailureAndHidesNoLineToRepair) {
  SimulatedOptions ageing = kIdle;
  ageing.trims_s = 20;
  const auto found = Found(Simulation(ageing).Search({.conditions = {"cost"}}));
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().prevented_by.at(0).fault.site, kTimeout);
  EXPECT_EQ(std::ranges::count(found.front().persists, kTrimLimit, &Fault::site), 0);
}

TEST(VulnerableState, AnOutageInGoodHealthIsNoFindingUntilALineKeepsItGoing) {
  auto trials = Simulation({.requests = 100, .served = 5000, .copy_keys = 1000}).Search({.conditions = {"cost"}});
  ASSERT_EQ(Found(trials).size(), 1U);
  const Trial outage = *std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role);
  for (Trial& trial : trials)
    if (trial.role == TrialRole::kKnockOut) trial.outcome = outage.outcome, trial.failures = outage.failures;
  EXPECT_THAT(Found(trials), IsEmpty());
  std::erase_if(trials, [](const Trial& trial) { return trial.role == TrialRole::kKnockOut; });
  EXPECT_THAT(Found(trials), IsEmpty());
  EXPECT_THAT(Conclude(SimulatedCatalogue(), trials).unconfirmed, testing::Not(IsEmpty()));
}

TEST(VulnerableState, ALimitThatNeverHadItsOtherAnswerIsNoLineOfAnOutageInGoodHealth) {
  auto trials = Simulation({.requests = 100, .served = 5000, .copy_keys = 1000}).Search({.conditions = {"cost"}});
  const model::Fault line = Found(trials).at(0).prevented_by.at(0).fault;
  model::Catalogue catalogue = SimulatedCatalogue();
  catalogue.sites.at(line.site).role.checks = model::Checks::kLimit;
  ASSERT_EQ(Conclude(catalogue, trials).confirmed.size(), 1U);
  for (Trial& trial : trials) {
    std::erase_if(trial.rose, [&](const model::Fault& one) { return one.site == line.site && one != line; });
    for (model::Rate& rate : trial.rates) rate.reversed = false;
  }
  EXPECT_THAT(Conclude(catalogue, trials).confirmed, IsEmpty());
  model::TrialRecord failed{.plan = model::PlanOf(*std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role))};
  failed.plan.repeat = static_cast<int>(trials.size());
  failed.not_made = "the system did not start";
  trials.push_back(Judge(failed));
  EXPECT_THAT(Conclude(catalogue, trials).confirmed, IsEmpty()) << "a trial without a window shows no other answer";
}

TEST(VulnerableState, HealthUnderAKnockOutIsNoCureOfAnOutageInGoodHealth) {
  auto trials = Simulation({.requests = 100, .served = 5000, .copy_keys = 1000}).Search({.conditions = {"cost"}});
  ASSERT_EQ(Found(trials).size(), 1U);
  for (Trial& trial : trials)
    if (trial.role == TrialRole::kKnockOut) trial.caveat = model::Caveat::kFellBack;
  EXPECT_THAT(Found(trials), IsEmpty());
}

TEST(VulnerableState, AStrayFailureThatTheOutageLacksHidesNoCure) {
  const auto made = Simulation({.requests = 100, .served = 5000, .copy_keys = 1000}).Search({.conditions = {"cost"}});
  const auto error = [](uint64_t number) { return Fault{{100 + number}, Kind::kErrorReturn}; };
  const auto found_if_left = [&](const std::vector<Fault>& left) {
    std::vector<Trial> trials = made;
    for (Trial& trial : trials)
      if (model::Persists(trial.outcome)) {
        trial.failures.insert(trial.failures.end(), {error(1), error(2), error(3)});
      } else if (trial.role == TrialRole::kKnockOut) {
        trial.outcome = model::Outcome::kSuspected;
        trial.failures = left;
        trial.persists = {{kSyncLoop, Kind::kDelay}};
      }
    return Found(trials);
  };
  EXPECT_EQ(found_if_left({error(4)}).at(0).prevented_by.at(0).fault.site, kSyncTimeout);
  EXPECT_THAT(found_if_left({error(1)}), IsEmpty());
  EXPECT_THAT(found_if_left({error(4), error(5), error(6)}), IsEmpty());
}

TEST(VulnerableState, AChosenCycleThatRunsOnlyInARecoveryIsReachedByAnEvent) {
  SweepOptions aimed{.first = {{kSyncLoop, Kind::kDelay}}, .only = std::set{kSyncLoop, kSyncTimeout}};
  for (const Trial& trial : Simulation({.requests = 100, .served = 5000, .copy_keys = 1000})
                                .Search({.conditions = {"cost"}, .options = aimed}))
    EXPECT_EQ(trial.trigger.event, "") << "--fault chooses no event";
  aimed.aims_at_finding = true;
  const auto found = Found(Simulation({.requests = 100, .served = 5000, .copy_keys = 1000})
                               .Search({.conditions = {"cost"}, .options = aimed}));
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().trigger.event, "pause");
  EXPECT_EQ(found.front().prevented_by.at(0).fault.site, kSyncTimeout);
  aimed = {.first = {kServe}, .only = std::set{kServeLoop}, .aims_at_finding = true};
  for (const Trial& trial : Simulation({}).Search({.options = aimed})) EXPECT_EQ(trial.trigger.event, "");
}

TEST(VulnerableState, ARecoveryBeginsBeforeItsTimeOutIsKnockedOut) {
  const auto trials = Simulation({.requests = 100, .served = 5000, .copy_keys = 1000}).Search({.conditions = {"cost"}});
  const model::TrialPlan plan = model::PlanOf(*std::ranges::find(trials, TrialRole::kKnockOut, &Trial::role));
  const auto record = Simulation({.requests = 100, .served = 5000, .copy_keys = 1000}).recorder().Record(plan).value();
  const auto first = [&](uint64_t model::TrialLook::* count) {
    return std::ranges::find_if(record.looks, [&](const model::TrialLook& look) { return look.*count > 0; });
  };
  EXPECT_LT(first(&model::TrialLook::paid), first(&model::TrialLook::held));
  EXPECT_NE(first(&model::TrialLook::held), record.looks.end());
}

TEST(Background, AControlTellsWhatComesWithAge) {
  SimulatedOptions ageing = kIdle;
  ageing.trims_s = 20;
  model::TrialRecord record = Simulation(ageing).Record({.length_ns = 8 * kSecond}, TrialRole::kControl);
  const Trial control = Judge(record);
  ASSERT_EQ(std::ranges::count(control.rose, kTrimLimit, &Fault::site), 1);
  Healthy healthy;
  healthy.Add(record, {0, record.trigger_begin});
  healthy.Learn(control.setup, {&control});
  healthy.Fill(record);
  EXPECT_EQ(std::ranges::count(Judge(record).rose, kTrimLimit, &Fault::site), 0);
}

TEST(VulnerableState, AnOutageIsNoFindingWhenItsControlHasItsExtraWork) {
  for (const bool keeps_health : {false, true}) {
    auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
    for (Trial& trial : trials)
      if (keeps_health) trial.health = {100, 100, true};
    const model::Rate work = Found(trials).at(0).work.at(0);
    for (Trial& trial : trials)
      if (trial.role == TrialRole::kControl) trial.persists = {kServe}, trial.rates = {work};
    EXPECT_THAT(Found(trials), IsEmpty()) << keeps_health;
  }
}

TEST(VulnerableState, AControlFailsWhenItsCostHasTakenHealthFromTheStart) {
  const model::TrialPlan plan{
      {"shop", {}, {.slowed = kServe, .cost_ns = 6 * kMillisecond}}, {.length_ns = 10 * kSecond}, TrialRole::kControl};
  auto record = Simulation(kIdle).recorder().Record(plan).value();
  ASSERT_FALSE(IsUnhealthy(Judge(record)));
  for (model::TrialLook& look : record.looks)
    if (look.health) *look.health *= 0.7;
  EXPECT_TRUE(IsUnhealthy(Judge(record)));
}

TEST(Background, IsWhatMostHealthyControlsHad) {
  constexpr Fault kRare{kTrimLimit, Kind::kDetector, 1}, kOnce{kTimeout, Kind::kDetector, 1};
  Trial one{.setup = {}, .trigger = {}, .outcome = model::Outcome::kRecovered, .watched_ns = 100 * kSecond};
  one.role = TrialRole::kControl;
  Trial other = one;
  one.extra = {{kRare, 50}, {kOnce, 900}};
  other.extra = {{kRare, 2}};
  EXPECT_THAT(BackgroundOf({&one, &other}).rates, ElementsAre(std::pair(kRare, 0.02)));
  other.outcome = model::Outcome::kStayed;
  other.health = {100, 10, false};
  EXPECT_THAT(BackgroundOf({&other}).rates, IsEmpty());
}

TEST(VulnerableState, ABatchThatOutlastsItsTimeOutNeedsALightLoad) {
  constexpr SimulatedOptions kBatches{.requests = 160, .served = 5000, .batch = 200};
  EXPECT_THAT(Found(Simulation(kBatches).Search({.conditions = {"cost"}})), IsEmpty());
  const Confirmation outage = Found(Simulation(kBatches).Search({.conditions = {"cost", "rate"}})).at(0);
  EXPECT_EQ(std::pair(outage.setup.condition.slowed, outage.setup.condition.rate),
            std::pair(std::optional(kServe), int64_t{27}));
  EXPECT_EQ(outage.prevented_by.at(0).fault.site, kSyncTimeout);
  const model::Vulnerability state = outage.vulnerability.value_or(model::Vulnerability());
  EXPECT_NEAR(state.capacity, 37e6, 9e6) << "27 requests a second";
  EXPECT_GT(state.stays_from, 15e6) << "200 requests within 3 s";
}

TEST(VulnerableState, OneTrialThatStaysDownBelowARecoveryDoesNotMoveTheShare) {
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  const auto share = [&] { return Found(trials).at(0).vulnerability.value_or(model::Vulnerability()).Share(); };
  const double before = share();
  Trial chance = *std::ranges::find(trials, TrialRole::kConfirm, &Trial::role);
  chance.role = TrialRole::kBisect;
  chance.setup.condition.cost_ns /= 100;
  trials.push_back(chance);
  EXPECT_EQ(share(), before);
}

TEST(VulnerableState, ErrorsInGoodHealthAtALowerCostDoNotBringACollapseNearer) {
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  const Confirmation before = Found(trials).at(0);
  const Trial down = *std::ranges::find(trials, TrialRole::kConfirm, &Trial::role);
  int changed = 0;
  for (Trial& trial : trials) {
    if (trial.role != TrialRole::kBisect || trial.outcome != model::Outcome::kRecovered) continue;
    trial.outcome = model::Outcome::kStayed;
    std::tie(trial.persists, trial.failures) = std::pair(down.persists, down.failures);
    ++changed;
  }
  ASSERT_GT(changed, 0);
  const Confirmation after = Found(trials).at(0);
  EXPECT_EQ(after.vulnerability, before.vulnerability);
  EXPECT_EQ(after.trigger, before.trigger);
}

TEST(VulnerableState, WithoutRetriesNoCostAndNoRateGivesAFinding) {
  SimulatedOptions repaired = kIdle;
  repaired.attempts = 1;
  const auto trials = Simulation(repaired).Search({.conditions = {"cost", "rate"}});
  const Conclusions found = Conclude(SimulatedCatalogue(), trials);
  EXPECT_EQ(found.confirmed.size() + found.unconfirmed.size() + found.damage.size(), 0U);
  EXPECT_TRUE(std::ranges::any_of(trials, [](const Trial& trial) { return trial.setup.condition.slowed == kServe; }));
}

TEST(VulnerableState, AboveTheConfiguredRateAnOutageIsConditionalAndHasBothRates) {
  const auto found = Found(Simulation({.requests = 50, .served = 900, .attempts = 4}).Search({.conditions = {"rate"}}));
  ASSERT_EQ(found.size(), 1U);
  EXPECT_TRUE(found.front().IsConditional());
  const model::Vulnerability state = found.front().vulnerability.value_or(model::Vulnerability());
  EXPECT_EQ(std::pair(state.today, state.bound), std::pair(50.0, model::Bound::kSystem));
  EXPECT_NEAR(state.capacity, 850, 130);
  EXPECT_NEAR(static_cast<double>(found.front().setup.condition.rate), kStrain * state.capacity, 10);
  EXPECT_NEAR(state.heals_below, 190, 60) << "a quarter of 900";
}

TEST(VulnerableState, AtTheConfiguredRateItIsConfirmedOnceAndStillHasTheRateBelowWhichItHeals) {
  const auto found =
      Found(Simulation({.requests = 500, .served = 900, .attempts = 4}).Search({.conditions = {"rate"}}));
  ASSERT_EQ(found.size(), 1U);
  EXPECT_FALSE(found.front().IsConditional());
  EXPECT_NEAR(found.front().vulnerability.value_or(model::Vulnerability()).heals_below, 190, 60);
}

TEST(VulnerableState, ALoadToolThatGivesUpFirstIsNotTakenForTheSystemsCapacity) {
  const auto trials = Simulation({.requests = 50, .served = 5000, .tool_most = 300}).Search({.conditions = {"rate"}});
  const Capacity capacity = CapacityOf(Table(Simulation::Setup(), trials));
  EXPECT_EQ(capacity.bound, model::Bound::kLoadTool);
  EXPECT_NEAR(static_cast<double>(capacity.rate), 300, 50);
}

TEST(VulnerableState, ALoadThatPrintsItsFullRateTooSeldomDoesNotCarryIt) {
  auto trials = Simulation({.requests = 50, .served = 5000, .counts_reports = true}).Search({.conditions = {"rate"}});
  EXPECT_GT(CapacityOf(Table(Simulation::Setup(), trials)).rate, 3000);
  for (Trial& trial : trials)
    if (trial.borne && trial.setup.condition.rate > 200) trial.borne->reports /= 4;
  EXPECT_EQ(CapacityOf(Table(Simulation::Setup(), trials)).rate, 200);
}

TEST(VulnerableState, AFullCoreInSimulatedTimeIsNotBlamedOnTheLoadTool) {
  auto trials = Simulation({.requests = 50, .served = 5000, .tool_most = 300}).Search({.conditions = {"rate"}});
  for (Trial& trial : trials) {
    trial.clock = model::Clock::kSimulated;
    if (trial.borne) trial.borne->processors = 1;
  }
  EXPECT_EQ(CapacityOf(Table(Simulation::Setup(), trials)).bound, model::Bound::kMachine);
}

TEST(VulnerableState, ARecoveryThatOutlastsItsTimeOutNeverEndsAndASlowOneDoes) {
  const auto found =
      Found(Simulation({.requests = 100, .served = 5000, .copy_keys = 1000}).Search({.conditions = {"cost"}}));
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().setup.condition.slowed, (Fault{kSyncLoop, Kind::kDelay}));
  EXPECT_EQ(found.front().prevented_by.at(0).fault.site, kSyncTimeout);
  const model::Vulnerability state = found.front().vulnerability.value_or(model::Vulnerability());
  EXPECT_EQ(state.capacity, 0);
  EXPECT_LE(state.heals_below, 3e6) << "1,000 keys within 3 s";
  EXPECT_GT(state.stays_from, 2.8e6);
}

TEST(VulnerableState, ARecoveryThatNeverEndsIsFollowedUpAtOnceInFullHealth) {
  Trial trial{.setup = {}, .trigger = {}, .persists = {kServe}};
  trial.setup.condition = {.slowed = kServe, .cost_ns = kMillisecond};
  trial.health = {100, 100, true};
  EXPECT_EQ(SignsOf(trial), 1U);
  trial.setup.condition.recovery_ns = 16 * kSecond;
  EXPECT_EQ(SignsOf(trial), 2U);
  trial.persists.clear();
  EXPECT_EQ(SignsOf(trial), 0U);
}

TEST(VulnerableState, OneKnockOutTellsWhetherAnOutageUnderAnotherCostIsKnown) {
  constexpr Fault kJob{kJobLoop, Kind::kDelay};
  std::vector<Trial> trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  Trial other = *std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role);
  other.role = TrialRole::kSweep;
  other.setup.condition.slowed = kJob;
  other.persists.push_back(kJob);
  trials.push_back(other);
  const auto outages_and_checks = [&] {
    const Table table(Simulation::Setup(), trials);
    Outages outages;
    const std::vector<Distinct> all = outages.All(SimulatedCatalogue(), table, model::Clock::kReal);
    return std::pair(std::ranges::count_if(all, [](const Distinct& one) { return IsLive(*one.outage); }),
                     std::ssize(all.front().checks));
  };
  EXPECT_THAT(outages_and_checks(), testing::Pair(1, 1));
  other.role = TrialRole::kKnockOut;
  other.knocked_out = {{kTimeout, Kind::kDetector, 1}};
  trials.push_back(other);
  EXPECT_THAT(outages_and_checks(), testing::Pair(2, 0));
  Trial& dearer = trials.emplace_back(trials.end()[-2]);
  dearer.setup.condition.cost_ns *= 2;
  EXPECT_THAT(outages_and_checks(), testing::Pair(2, 0)) << "a higher cost needs no knock-out of its own";
  dearer.setup.condition.cost_ns /= 4;
  EXPECT_THAT(outages_and_checks(), testing::Pair(2, 1));
  trials.pop_back();
  trials.back().outcome = model::Outcome::kRecovered;
  EXPECT_THAT(outages_and_checks(), testing::Pair(1, 0));
}

TEST(VulnerableState, AKnockOutThatBringsALittleHealthBackIsNoCure) {
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  const auto lines = [&](double in_outage) {
    for (Trial& trial : trials) {
      if (model::Repeats(trial.role)) trial.health = {100, in_outage, false};
      if (trial.role != TrialRole::kKnockOut) continue;
      trial.outcome = model::Outcome::kStayed;
      trial.health = {100, 85, true};
    }
    return Found(trials).at(0).prevented_by.size();
  };
  EXPECT_EQ(lines(0), 1U);
  EXPECT_EQ(lines(70), 0U);
}

TEST(VulnerableState, ACollapseThatHasNearlyEndedInItsLongWatchIsNoFinding) {
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  ASSERT_EQ(Found(trials).size(), 1U);
  for (Trial& trial : trials) {
    if (trial.role != TrialRole::kLongWatch) continue;
    trial.health = {100, 100, true};
    for (model::Rate& rate : trial.rates) rate.per_second = kMoreWork * rate.usual;
  }
  EXPECT_THAT(Found(trials), IsEmpty());
}

TEST(VulnerableState, AFailureThatCostsNeitherHealthNorWorkIsNoOutageUnderACost) {
  const model::TrialPlan plan{{"shop", {}, {.slowed = kServe, .cost_ns = 2 * kMillisecond}}, Simulation::Stall(6)};
  auto record = Simulation({.requests = 100, .served = 5000, .storm_period_s = 4}).recorder().Record(plan).value();
  EXPECT_EQ(Judge(record).outcome, model::Outcome::kSuspected) << "another loop does its work again";
  std::erase_if(record.series, [](const model::Series& one) { return one.fault.site == kSyncLoop; });
  EXPECT_EQ(Judge(record).outcome, model::Outcome::kRecovered);
  record.unfinished = "the command of its event has not ended";
  EXPECT_NE(Judge(record).outcome, model::Outcome::kRecovered);
  record.unfinished.clear();
  record.plan.setup.condition.cost_ns = 10 * kMillisecond;
  EXPECT_EQ(Judge(record).outcome, model::Outcome::kSuspected) << "the slowed loop has no time left";
}

TEST(VulnerableState, ALoopWithoutExtraWorkIsAFindingOnlyWithALineToRepair) {
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  for (Trial& trial : trials) std::erase(trial.persists, kServe);
  EXPECT_EQ(Found(trials).size(), 1U);
  std::erase_if(trials, [](const Trial& trial) { return trial.role == TrialRole::kKnockOut; });
  EXPECT_THAT(Found(trials), IsEmpty());
}

TEST(VulnerableState, AfterAShortStallHasHealedTheNextLongerOneIsWatched) {
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  trials.erase(std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role) + 1, trials.end());
  Trial between = trials.back();
  between.role = TrialRole::kSweep;
  between.trigger.length_ns += kSecond;
  trials.back().outcome = model::Outcome::kRecovered;
  trials.push_back(between);
  std::erase_if(trials,
                [&](const Trial& one) { return one.setup.condition.cost_ns > between.setup.condition.cost_ns; });
  const auto more = Simulation(kIdle).Search({{"cost"}, {}, trials});
  const auto next =
      std::ranges::find(more.begin() + std::ssize(trials), more.end(), TrialRole::kLongWatch, &Trial::role);
  ASSERT_NE(next, more.end());
  EXPECT_EQ(next->trigger, between.trigger);
}

TEST(VulnerableState, ACostThatOverloadedTheSystemBoundsTheCapacityWhateverTheRampSaid) {
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  for (Trial& trial : trials)
    if (trial.borne) trial.borne->cost_ns = 70 * kMillisecond;
  Trial refused{
      .setup = Found(trials).at(0).setup, .trigger = Simulation::Stall(6), .outcome = model::Outcome::kNotMade};
  refused.setup.condition.cost_ns = 11 * kMillisecond;
  refused.borne.emplace();
  trials.push_back(refused);
  EXPECT_NEAR(Found(trials).at(0).vulnerability.value_or(model::Vulnerability()).capacity, 11e6, 0.5e6);
}

TEST(VulnerableState, AnOlderBuildThatIgnoresTheCostGivesNoRecoveryUnderIt) {
  SimulatedOptions old = kIdle;
  old.can_be_held = false;
  const auto trials = Simulation(old).Search({.conditions = {"cost"}});
  EXPECT_THAT(std::ranges::find(trials, TrialRole::kCapacity, &Trial::role)->note, HasSubstr("an older csnake-cc"));
  EXPECT_THAT(SearchNotes(Table(Simulation::Setup(), trials)), ElementsAre(HasSubstr("an older csnake-cc")));
  for (const Trial& trial : trials) {
    EXPECT_TRUE(trial.setup.condition.IsNone());
    if (trial.trigger.fault && model::IsError(trial.trigger.fault->kind)) continue;  // The simulation forces none.
    EXPECT_EQ(trial.outcome == model::Outcome::kNotMade, trial.role == TrialRole::kCapacity) << trial.note;
  }
}

TEST(VulnerableState, AnInterruptedSearchGoesOnWithoutRepeatingATrial) {
  const auto whole = Simulation(kIdle).Search({.conditions = {"cost"}});
  for (const size_t made : {size_t{3}, whole.size() / 2, whole.size() - 2}) {
    const auto trials =
        Simulation(kIdle, made).Search({{"cost"}, {}, {whole.begin(), whole.begin() + static_cast<ptrdiff_t>(made)}});
    std::set<model::TrialPlan> plans;
    for (const Trial& trial : trials) EXPECT_TRUE(plans.insert(model::PlanOf(trial)).second) << made;
    EXPECT_EQ(Found(trials).size(), 1U) << made;
  }
}

TEST(VulnerableState, TheAgendaFindsAPlantedCycleWithinItsBudget) {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    const auto found = Found(
        Simulation(kIdle, seed).Search({.conditions = {"cost", "rate"}, .budget_s = 1200, .longest_timeout_s = 10}));
    ASSERT_EQ(found.size(), 1U) << seed;
    EXPECT_EQ(found.front().setup.condition.slowed, kServe);
    EXPECT_EQ(found.front().prevented_by.at(0).fault.site, kTimeout);
  }
}

}  // namespace
}  // namespace csnake::soak

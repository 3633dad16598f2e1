// Whole sweeps of a simulated system, and the steps of the search on trials that are written down.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <functional>
#include <random>

#include "simulated_system.h"
#include "soak/findings/conclusions.h"
#include "soak/findings/outages.h"
#include "soak/judge/judge.h"
#include "soak/search/agenda.h"
#include "soak/view.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Kind;
using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::TrialRole;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr Fault kLate{kTimeout, Kind::kDetector, 1};

Conclusions Found(const std::vector<Trial>& trials) { return Conclude(SimulatedCatalogue(), trials); }
Conclusions Found(const SimulatedOptions& options, model::Clock clock = model::Clock::kReal) {
  return Found(Simulation(options).Search({.options = {.clock = clock}}));
}

TEST(Sweep, ARetryStormIsConfirmedOnceWithItsTimeOutAndItsTippingPoint) {
  const Conclusions found = Found(SimulatedOptions{.attempts = 5});
  ASSERT_EQ(found.confirmed.size(), 1U);
  const model::Confirmation& outage = found.confirmed.front();
  EXPECT_EQ(outage.explanation, model::Explanation::kCascade);
  EXPECT_THAT(outage.prevented_by, ElementsAre(model::Prevention{{kTimeout, Kind::kDetector, 1}, 0, 3, true}));
  EXPECT_EQ(outage.knock_outs, 3);
  EXPECT_EQ(std::tuple(outage.with, outage.with_of, outage.without, outage.without_of), std::tuple(3, 3, 0, 3));
  EXPECT_EQ(outage.work.at(0).fault.site, kServeLoop);
  EXPECT_THAT(outage.path, ElementsAre(model::FunctionId{1}, model::FunctionId{2}));
  EXPECT_EQ(outage.log.at(0).text, "request # timed out");
  EXPECT_EQ(outage.others.size(), 1U) << "the pause and the stall of the server";
  EXPECT_FALSE(outage.rough);
  EXPECT_GT(outage.recovered_ns, 0);
  EXPECT_LE(static_cast<double>(outage.trigger.length_ns), kTippingRatio * static_cast<double>(outage.recovered_ns));
  EXPECT_THAT(found.damage, IsEmpty());
}

TEST(Sweep, NothingIsConfirmedInASystemThatRecoversHoweverSlowly) {
  for (const SimulatedOptions& options : {SimulatedOptions{}, {.requests = 780}, {.moves = true}}) {
    const Conclusions found = Found(options);
    EXPECT_EQ(found.confirmed.size() + found.unconfirmed.size() + found.damage.size(), 0U) << options.requests;
  }
}

TEST(Sweep, ALimitThatControlsReachTooIsNoOutage) {
  const Conclusions found = Found(SimulatedOptions{.trims_s = 9});
  EXPECT_EQ(found.confirmed.size() + found.unconfirmed.size() + found.damage.size(), 0U);
}

TEST(Sweep, ASystemThatDegradesByItselfConfirmsNothing) {
  const auto trials = Simulation({.attempts = 5, .drift = 0.06}).Search();
  EXPECT_TRUE(FailsByItself(TrialsOf(trials, Simulation::Setup())));
  EXPECT_THAT(Conclude(SimulatedCatalogue(), trials).confirmed, IsEmpty());
}

TEST(Sweep, ACrashADeadlockAndALostLeaseAreDamage) {
  for (const auto& [options, why] : {std::pair(SimulatedOptions{.dies = true}, "ended"),
                                     {{.breaks = true}, "no loop has more to do"},
                                     {{.loses_lease = true}, "nothing sustains it"}}) {
    const Conclusions found = Found(options);
    EXPECT_EQ(found.confirmed.size() + found.unconfirmed.size(), 0U) << why;
    ASSERT_FALSE(found.damage.empty()) << why;
    EXPECT_THAT(found.damage.front().why, HasSubstr(why));
  }
}

TEST(Sweep, AnOutageThatNoKnockOutReachesIsUnexplainedAndNoDamage) {
  const Conclusions swept = Found(SimulatedOptions{.attempts = 5, .can_be_held = false});
  ASSERT_EQ(swept.confirmed.size(), 1U);
  EXPECT_EQ(swept.confirmed.front().explanation, model::Explanation::kUnexplained);
}

TEST(Sweep, EachRoleHasOneLongStallFirst) {
  const auto trials = Simulation({}).Search();
  std::vector<model::Trigger> triggers;
  for (const Trial& trial : std::span(trials).first(3)) triggers.push_back(trial.trigger);
  EXPECT_THAT(triggers, testing::UnorderedElementsAre(model::Trigger{.event = "pause", .length_ns = 6 * kSecond},
                                                      Simulation::Stall(6), Simulation::Stall(6, kAskLoop)));
  const auto aimed = Simulation({}).Search({.options = {.first = {{kTickLoop, Kind::kDelay}}}});
  EXPECT_EQ(aimed.at(1).trigger, Simulation::Stall(6, kTickLoop)) << "the loop of a finding stands for its thread";
}

TEST(Sweep, ItGoesOnFromAnyBeginningWithoutMakingATrialTwice) {
  const auto whole = Simulation({.attempts = 5}).Search();
  for (size_t made = 0; made <= whole.size(); made += 4) {
    const auto trials = Simulation({.attempts = 5}, made)
                            .Search({.stored = {whole.begin(), whole.begin() + static_cast<ptrdiff_t>(made)}});
    EXPECT_EQ(trials.size(), whole.size()) << made;
    std::set<TrialPlan> plans;
    for (const Trial& trial : trials) EXPECT_TRUE(plans.insert(model::PlanOf(trial)).second) << made;
    EXPECT_EQ(Found(trials).confirmed.size(), 1U) << made;
  }
  auto shuffled = whole;
  std::ranges::shuffle(shuffled, std::mt19937(whole.size()));
  EXPECT_EQ(Conclude(SimulatedCatalogue(), shuffled).confirmed, Conclude(SimulatedCatalogue(), whole).confirmed);
}

TEST(Sweep, ThreeShardsTryEachFaultAndEventOnce) {
  const auto triggers = [](model::Shard shard) {
    std::set<model::Trigger> all;
    for (const Trial& trial : Simulation({}).Search({.options = {.shard = shard}}))
      all.insert(WithLength(trial.trigger, 0));
    return all;
  };
  std::multiset<model::Trigger> parts;
  for (const uint64_t number : {1U, 2U, 3U}) parts.merge(triggers({number, 3}));
  EXPECT_THAT(parts, testing::ElementsAreArray(triggers({})));
}

TEST(Sweep, UntriggeredTrialsAreCountedAndConfirmNothing) {
  const auto trials = Simulation({.attempts = 5, .drift = 0.06}).Search({.options = {.untriggered = 7}});
  EXPECT_EQ(trials.size(), 7U);
  EXPECT_THAT(Found(trials).unconfirmed, IsEmpty());
}

TEST(Agenda, HandsEachPlanOutOnceAndLetsSoaksTakeTurns) {
  std::vector<config::SoakEvent> events(kTurn + 1);
  for (size_t i = 0; i < events.size(); ++i) events[i].name = std::to_string(i);
  const model::SoakSetup one{"one", {}}, two{"two", {}};
  Agenda agenda({{one, events}, {two, events}}, {}, {});
  std::string order;
  std::set<TrialPlan> plans;
  while (const auto task = agenda.Take(&one)) {
    order += task->is_survey ? 's' : task->plan.setup.name[0];
    if (task->is_survey)
      agenda.Surveyed(task->plan.setup, {}, {});
    else
      plans.insert(task->plan);
  }
  EXPECT_EQ(order, "soooosttttot");
  EXPECT_EQ(plans.size(), agenda.LeftInAll().as_configured);
  EXPECT_FALSE(agenda.IsIdle());
}

// Trials of a system that is described by what it does with a plan.
Trial TrialOf(const TrialPlan& plan, Outcome outcome, const std::vector<Fault>& failures) {
  Trial trial{.setup = plan.setup, .trigger = plan.trigger, .repeat = plan.repeat, .outcome = outcome};
  trial.role = plan.role;
  trial.knocked_out = plan.knocked_out;
  trial.window = WindowOf(plan, plan.trigger.length_ns, {});
  trial.health = {100, outcome == Outcome::kStayed ? 0.0 : 100.0, outcome != Outcome::kStayed};
  if (outcome != Outcome::kStayed) return trial;
  trial.rose = trial.persists = trial.failures = failures;
  trial.persists.push_back({kServeLoop, Kind::kDelay});
  return trial;
}

Asked Answered(const Rule& rule, const std::string& with, const std::string& without, int& made) {
  const auto outcome = [](char c) {
    return c == 's'   ? Outcome::kStayed
           : c == 'r' ? Outcome::kRecovered
           : c == 'd' ? Outcome::kDown
                      : Outcome::kUndecided;
  };
  made = 0;
  size_t controls = 0, repeats = 0;
  return Ask({}, Simulation::Stall(1), rule,
             [&](const TrialPlan& plan) {
               ++made;
               const char next = plan.role == TrialRole::kControl ? without.at(controls++) : with.at(repeats++);
               return TrialOf(plan, outcome(next), {{kRefused, Kind::kThrow}});
             })
      .value();
}

TEST(Confirm, AsksForWhatItsRuleNeedsAndNoMore) {
  const Rule gate{.stays = 1, .controls = 1, .is_backed = true, .has_collapsed = true};
  for (const auto& [rule, with, without, answer] : {std::tuple(Rule{}, "sss", "rrr", Answer::kConfirmed),
                                                    {{}, "ssrs", "rrrrrrrr", Answer::kConfirmed},
                                                    {{}, "suss", "rrr", Answer::kConfirmed},
                                                    {{}, "uu", "", Answer::kUnclear},
                                                    {{}, "ssss", "rsrrrrrrr", Answer::kConfirmed},
                                                    {{}, "sss", "drd", Answer::kUnclear},
                                                    {{}, "d", "", Answer::kLost},
                                                    {gate, "rrss", "rr", Answer::kConfirmed},
                                                    {gate, "rrrrrrrrrr", "", Answer::kRefuted},
                                                    {gate, "ss", "s", Answer::kUnclear},
                                                    {GuardRule(), "rrrrrrrrrr", "", Answer::kRefuted},
                                                    {GuardRule(), "ss", "r", Answer::kConfirmed},
                                                    {GuardRule(), "dd", "r", Answer::kConfirmed}}) {
    int made = 0;
    EXPECT_EQ(Answered(rule, with, without, made).answer, answer) << with << " " << without;
    EXPECT_EQ(made, std::ssize(std::string(with) + without)) << with << " " << without;
  }
}

TEST(Confirm, ControlsOfAnOlderSeriesDoNotCount) {
  std::vector<Trial> trials;
  for (int i = 0; i < 2 * kFresh; ++i) {
    const bool control = i < kFresh;
    const TrialPlan plan{{},
                         control ? model::Trigger{.length_ns = kSecond} : Simulation::Stall(1),
                         control ? TrialRole::kControl : TrialRole::kConfirm,
                         {},
                         i};
    trials.push_back(TrialOf(plan, control ? Outcome::kRecovered : Outcome::kStayed, {{kRefused, Kind::kThrow}}));
    trials.back().made_ns = i;
  }
  EXPECT_EQ(Confirm({}, Simulation::Stall(1), TrialsOf(trials, {}), {}).missing.size(), 3U);
}

// What the outages of these trials ask for.
std::vector<TrialPlan> MissingOf(const model::Catalogue& catalogue, const std::vector<Trial>& trials) {
  const Table table(AsConfigured(trials.front().setup), trials);
  Outages outages;
  std::vector<TrialPlan> missing;
  for (const Distinct& one : outages.All(catalogue, table, model::Clock::kReal)) {
    const std::vector<TrialPlan>& plans = one.outage->missing;
    missing.insert(missing.end(), plans.begin(), plans.end());
    missing.insert(missing.end(), one.checks.begin(), one.checks.end());
  }
  return missing;
}

TEST(LongWatch, ABackOffThatEndsIsASlowRecoveryHoweverLongItLasts) {
  for (const model::Clock clock : {model::Clock::kReal, model::Clock::kSimulated})
    for (const double seconds : {90, 300}) {
      const Conclusions found = Found({.requests = 50, .backs_off_s = seconds}, clock);
      EXPECT_EQ(found.confirmed.size() + found.unconfirmed.size() + found.damage.size(), 0U) << seconds;
      ASSERT_FALSE(found.slow.empty()) << seconds;
      EXPECT_NEAR(static_cast<double>(found.slow.front().recovery_ns) / kSecond, seconds, 10);
    }
}

TEST(LongWatch, AGoodSpellThatHasBegunByItsEndMayFinish) {
  auto record = Simulation({.attempts = 5}).Record(Simulation::Stall(12), TrialRole::kLongWatch);
  EXPECT_TRUE(Decide(record));
  for (const size_t seconds : {4U, 12U}) {
    for (model::TrialLook& look : std::span(record.looks).last(seconds * kSecond / kLookNs))
      if (look.health) look.health = SimulatedOptions().requests;
    EXPECT_FALSE(Decide(record)) << seconds;
  }
}

TEST(LongWatch, ItGoesOnWhenHealthHasJustComeBack) {
  auto record = Simulation({.attempts = 5}).Record(Simulation::Stall(6), TrialRole::kLongWatch);
  ASSERT_EQ(Judge(record).outcome, Outcome::kStayed);
  for (model::TrialLook& look : std::span(record.looks).last((record.looks.size() - record.trigger_end) / 5))
    if (look.health) look.health = SimulatedOptions().requests;
  EXPECT_FALSE(Decide(record));
}

TEST(LongWatch, FailuresThatLaterControlsShowToBeUsualGetNoRepeatInRealTime) {
  const auto unconfirmed = [](double usual) {
    Trial watch =
        TrialOf({Simulation::Setup(), Simulation::Stall(6), TrialRole::kLongWatch}, Outcome::kStayed, {kLate});
    watch.clock = model::Clock::kSimulated;
    watch.health = {100, 100, true};
    watch.rates = {{kLate, 20}};
    Trial control = TrialOf({Simulation::Setup(), {}, TrialRole::kControl}, Outcome::kRecovered, {});
    control.watched_ns = 100 * kSecond;
    control.extra = {{kLate, 100 * usual}};
    return Found(std::vector{watch, control, control}).unconfirmed.size();
  };
  EXPECT_EQ(unconfirmed(1), 1U);
  EXPECT_EQ(unconfirmed(5), 0U);
}

TEST(LongWatch, ItLastsToTheHorizonInSimulatedTimeAndSoDoesItsControl) {
  const auto trials = Simulation({.attempts = 5}).Search({.options = {.clock = model::Clock::kSimulated}});
  ASSERT_EQ(Found(trials).confirmed.size(), 1U);
  for (const TrialRole role : {TrialRole::kLongWatch, TrialRole::kControl})
    EXPECT_TRUE(std::ranges::any_of(
        trials, [&](const Trial& trial) { return trial.role == role && trial.simulated_ns >= kHorizonNs; }));
}

TEST(LongWatch, OfTwoTrialsThatRanAtOnceTheFirstToEndKeepsIt) {
  const auto stall = [](model::SiteId loop, int64_t made_ns, int64_t real_ns) {
    Trial trial = TrialOf({Simulation::Setup(), Simulation::Stall(0.6, loop)}, Outcome::kStayed, {kLate});
    trial.made_ns = made_ns;
    trial.real_ns = real_ns;
    return trial;
  };
  std::vector<Trial> trials = {stall(kJobLoop, 2, kSecond)};
  const std::vector<TrialPlan> begun = MissingOf(SimulatedCatalogue(), trials);
  ASSERT_EQ(begun.size(), 6U);
  trials.push_back(stall(kServeLoop, 1, 2 * kSecond));
  EXPECT_EQ(MissingOf(SimulatedCatalogue(), trials), begun);
}

// A confirmed and explained retry storm, in which one trial is then changed.
class OneOddTrial : public testing::Test {
 protected:
  Trial& First(TrialRole role) { return *std::ranges::find(trials_, role, &Trial::role); }
  Trial& Copy(Trial trial) {
    trial.repeat += static_cast<int>(trials_.size());
    trial.made_ns = std::ssize(trials_) + 1;
    return trials_.emplace_back(std::move(trial));
  }
  std::vector<Trial>& trials() { return trials_; }
  std::vector<TrialPlan> Missing() const { return MissingOf(SimulatedCatalogue(), trials_); }

 private:
  std::vector<Trial> trials_ = Simulation({.attempts = 5}).Search();
};

TEST_F(OneOddTrial, AStrayTimeOutInControlsStrikesNoSuspect) {
  for (Trial& trial : trials())
    if (trial.role == TrialRole::kControl) trial.rose.push_back(kLate);
  EXPECT_EQ(Found(trials()).confirmed.at(0).prevented_by.at(0).fault, kLate);
}

TEST_F(OneOddTrial, ARecoveryAsksForMoreEvidenceAndRefutesNothing) {
  const Trial stayed = First(TrialRole::kLongWatch);
  const Trial recovered = TrialOf(model::PlanOf(stayed), Outcome::kRecovered, {});
  Copy(recovered);
  EXPECT_THAT(Found(trials()).confirmed, IsEmpty());
  EXPECT_EQ(Missing().size(), 5U) << "all that would confirm it, so that they can run side by side";
  for (int more = 0; more < 2 * kFresh && Found(trials()).confirmed.empty(); ++more)
    Missing().at(0).role == TrialRole::kControl ? Copy(First(TrialRole::kControl)) : Copy(stayed);
  const model::Confirmation outage = Found(trials()).confirmed.at(0);
  EXPECT_EQ(outage.with + 1, outage.with_of);
  Copy(recovered);
  EXPECT_EQ(Found(trials()).unconfirmed.size(), 1U);
}

TEST_F(OneOddTrial, WithoutATimeOutOrLimitNoEmptyGroupIsKnockedOut) {
  std::erase_if(trials(), [](const Trial& trial) { return trial.role == TrialRole::kKnockOut; });
  model::Catalogue catalogue = SimulatedCatalogue();
  for (auto& [id, site] : catalogue.sites) site.role = {};
  const std::vector<TrialPlan> missing = MissingOf(catalogue, trials());
  ASSERT_FALSE(missing.empty());
  for (const TrialPlan& plan : missing) EXPECT_EQ(plan.role == TrialRole::kKnockOut, !plan.knocked_out.empty());
}

TEST_F(OneOddTrial, AnOutageWithManyMoreFailuresHidesBehindNoOther) {
  Trial& other = Copy(First(TrialRole::kLongWatch));
  other.role = TrialRole::kSweep;
  other.trigger = {.event = "restart"};
  for (uint64_t site = 100; site < 104; ++site) other.failures.push_back({{site}, Kind::kThrow});
  EXPECT_EQ(Found(trials()).unconfirmed.size(), 1U);
}

TEST_F(OneOddTrial, OneMoreFailureIsAnotherOutageIfTheKnownLineDoesNotEndIt) {
  Trial& other = Copy(First(TrialRole::kLongWatch));
  other.role = TrialRole::kSweep;
  other.trigger = {.event = "restart"};
  other.failures.push_back({{100}, Kind::kThrow});
  ASSERT_EQ(Missing().size(), 1U);
  EXPECT_THAT(Missing().front().knocked_out, ElementsAre(kLate));
  trials().push_back(TrialOf(Missing().front(), Outcome::kRecovered, {}));
  EXPECT_THAT(Found(trials()).unconfirmed, IsEmpty());
  trials().back() = TrialOf(model::PlanOf(trials().back()), Outcome::kStayed, {});
  EXPECT_EQ(Found(trials()).unconfirmed.size(), 1U);
}

TEST_F(OneOddTrial, HarmlessErrorsAfterTheKnownLinesKnockOutAreNoSecondCollapse) {
  Trial& other = Copy(First(TrialRole::kLongWatch));
  other.role = TrialRole::kSweep;
  other.trigger = {.event = "restart"};
  other.failures.push_back({{100}, Kind::kThrow});
  ASSERT_EQ(Missing().size(), 1U);
  Trial& cured = trials().emplace_back(TrialOf(Missing().front(), Outcome::kStayed, {}));
  cured.health = {100, 100, true};
  cured.persists = cured.failures = {{{101}, Kind::kThrow}};
  EXPECT_THAT(Found(trials()).unconfirmed, IsEmpty());
  cured.persists.push_back(kServe);
  EXPECT_EQ(Found(trials()).unconfirmed.size(), 1U) << "work is wasted";
}

TEST(Suspicions, AFindingUpholdsThoseOfItsOwnTriggerAndLeavesOthersOpen) {
  auto trials = Simulation({.requests = 100, .served = 5000, .copy_keys = 1000}).Search({.conditions = {"cost"}});
  const Trial own = *std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role);
  Trial other = own;
  other.role = TrialRole::kSweep;
  other.trigger = {.event = "restart"};
  other.made_ns = std::ssize(trials) + 1;
  trials.push_back(other);
  const View view = ViewOf({}, SimulatedCatalogue(), trials);
  trials = view.trials;
  EXPECT_EQ(own.outcome, Outcome::kSuspected);
  EXPECT_EQ(std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role)->outcome, Outcome::kStayed);
  EXPECT_EQ(trials.back().outcome, Outcome::kSuspected);
  EXPECT_TRUE(view.conclusions.suspicions.open.contains(model::PlanOf(other)));
}

TEST_F(OneOddTrial, TwoBadControlsAmongAHundredRemoveNoFinding) {
  for (int i = 0; i < 100; ++i) {
    Trial& control = Copy(First(TrialRole::kControl));
    if (i < 2)
      std::tie(control.outcome, control.health) = std::pair(Outcome::kStayed, model::HealthChange{100, 0, false});
  }
  EXPECT_EQ(Found(trials()).confirmed.size(), 1U);
}

// Of 20 errors one is necessary, and up to two crash the system when they are knocked out.
TEST(KnockOuts, APredicateOfNoKnownCategoryExplainsWasteInGoodHealthIfItsAnswerIsReversed) {
  constexpr Fault kHasNoRoom{{100}, Kind::kNegation, 0}, kError{{101}, Kind::kThrow};
  model::Catalogue catalogue;
  catalogue.sites[kHasNoRoom.site].kind = Kind::kNegation;
  for (const bool reversed : {true, false}) {
    const auto make = [&](const TrialPlan& plan) {
      const bool stays = !plan.trigger.IsNothing() && plan.knocked_out.empty();
      Trial trial = TrialOf(plan, stays ? Outcome::kStayed : Outcome::kRecovered, {kError});
      trial.health = {100, 90, true};
      if (stays) trial.persists.push_back(kHasNoRoom);
      if (stays) trial.rates.push_back({.fault = kHasNoRoom, .per_second = 25, .reversed = reversed});
      return trial;
    };
    std::vector<Trial> trials{make({{}, {.event = "restart"}})};
    for (std::vector<TrialPlan> missing; !(missing = MissingOf(catalogue, trials)).empty();)
      trials.push_back(make(missing.front()));
    EXPECT_EQ(Conclude(catalogue, trials).confirmed.size(), reversed ? 1U : 0U);
  }
}

TEST(KnockOuts, TheFirstTimeOutThatPreventsItEndsTheSearch) {
  model::Catalogue catalogue;
  std::vector<Fault> late;
  for (uint64_t site = 100; site < 106; ++site) {
    late.push_back({{site}, Kind::kThrow});
    catalogue.sites[{site}].guard = 0;
    catalogue.sites[{site}].role.checks = model::Checks::kWait;
  }
  const Trial stayed = TrialOf({{}, {.event = "restart"}}, Outcome::kStayed, late);
  std::deque<Trial> made;
  Trials trials;
  const auto search = [&] { return Ablate(catalogue, {.stayed = {&stayed}}, trials, {}, model::Clock::kReal); };
  for (Search now = search(); !now.missing.empty(); now = search()) {
    const TrialPlan& plan = now.missing.front();
    const bool cures =
        std::ranges::count(plan.knocked_out, late[1]) + std::ranges::count(plan.knocked_out, late[5]) > 0;
    trials.push_back(&made.emplace_back(TrialOf(plan, cures ? Outcome::kRecovered : Outcome::kStayed, late)));
  }
  EXPECT_THAT(search().prevented_by, ElementsAre(model::Prevention{late[1], 0, 3, true}));
  EXPECT_EQ(search().trials, 4);
}

TEST(KnockOuts, HalvingFindsTheNecessarySuspectWhereverItStands) {
  model::Catalogue catalogue;
  std::vector<Fault> errors;
  for (uint64_t site = 100; site < 120; ++site) {
    errors.push_back({{site}, Kind::kThrow});
    catalogue.sites[{site}].guard = 0;
  }
  for (uint32_t seed = 0; seed < 40; ++seed) {
    std::vector<Fault> drawn = errors;
    std::ranges::shuffle(drawn, std::mt19937(seed));
    const auto outcome = [&](const TrialPlan& plan) {
      const auto has = [&](const Fault& fault) { return std::ranges::count(plan.knocked_out, fault) > 0; };
      if (std::ranges::any_of(std::span(drawn).subspan(1, seed % 3), has)) return Outcome::kDown;
      return plan.trigger.IsNothing() || has(drawn[0]) ? Outcome::kRecovered : Outcome::kStayed;
    };
    std::vector<Trial> trials{TrialOf({{}, {.event = "restart"}}, Outcome::kStayed, errors)};
    for (std::vector<TrialPlan> missing; !(missing = MissingOf(catalogue, trials)).empty();)
      trials.push_back(TrialOf(missing.front(), outcome(missing.front()), errors));
    const model::Confirmation outage = Conclude(catalogue, trials).confirmed.at(0);
    ASSERT_THAT(outage.prevented_by, ElementsAre(model::Prevention{drawn[0], 0, 3, true})) << "seed " << seed;
    EXPECT_LE(outage.knock_outs, seed % 3 == 0 ? 14 : kAblationsMax) << "seed " << seed;
  }
}

}  // namespace
}  // namespace csnake::soak

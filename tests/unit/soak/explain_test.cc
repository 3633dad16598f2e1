// What explains an outage under a cost: its amplifier, and a line that is told from chance.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "model/trials/cause.h"
#include "simulated_system.h"
#include "soak/findings/conclusions.h"
#include "soak/findings/outages.h"
#include "soak/judge/judge.h"
#include "soak/judge/levels.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;
using model::TrialRole;
using testing::IsEmpty;

class Explained : public testing::Test {
 protected:
  Explained() {
    SimulatedOptions options = kIdle;
    options.can_be_forced = true;
    trials_ = Simulation(options).Search({.conditions = {"cost"}});
  }

  auto All() const { return Conclude(catalogue_, trials_).confirmed; }
  model::Confirmation Found() const { return All().at(0); }
  Trial& First(TrialRole role) { return *std::ranges::find(trials_, role, &Trial::role); }

  void Drop(TrialRole role) {
    std::erase_if(trials_, [&](const Trial& one) { return one.role == role; });
  }

  // Repeats the first trial of that role as an ablation of `site`.
  Trial& KnockOut(model::SiteId site, TrialRole like) {
    Trial trial = First(like);
    trial.role = TrialRole::kKnockOut;
    trial.knocked_out = {{site, model::Kind::kDetector, 1}};
    trial.made_ns = trial.repeat = static_cast<int>(trials_.size());
    return trials_.emplace_back(std::move(trial));
  }

  std::vector<model::TrialPlan> Missing() const {
    const Table table(Simulation::Setup(), trials_);
    return Outages().All(catalogue_, table, model::Clock::kReal).at(0).outage->missing;
  }

  model::Catalogue catalogue_ = SimulatedCatalogue();
  std::vector<Trial> trials_;
};

TEST_F(Explained, TheTimeOutThatBringsRetriesIsItsAmplifier) {
  const model::Amplifier found = Found().amplifier.value_or(model::Amplifier());
  EXPECT_EQ(std::pair(found.fault.site, found.work.fault), std::pair(kTimeout, kServe));
  const double retries = kIdle.requests * (kIdle.attempts - 1) * static_cast<double>(found.forced_ns) / kSecond;
  EXPECT_NEAR(found.work.iterations, retries, retries / 4);
  for (Trial& trial : trials_)
    if (trial.role == TrialRole::kForce) trial.extra.clear();
  EXPECT_FALSE(Found().amplifier);
}

TEST_F(Explained, ItHasOneIdBeforeAndAfterAKnockOutProvesItsAmplifier) {
  const std::string id = model::FingerprintOfCause(catalogue_, Found());
  Drop(TrialRole::kKnockOut);
  ASSERT_THAT(Found().prevented_by, IsEmpty());
  EXPECT_EQ(model::FingerprintOfCause(catalogue_, Found()), id);
}

TEST_F(Explained, LinesThatPreventItTogetherStayWhenAnotherDoesSoAlone) {
  SimulatedOptions hedged = kIdle;
  hedged.hedges = 3;
  trials_ = Simulation(hedged).Search({.conditions = {"cost"}});
  std::vector<model::Prevention> lines = Found().prevented_by;
  ASSERT_EQ(lines.size(), 2U);
  const model::Fault alone{kLateState, model::Kind::kDetector, 1};
  std::erase_if(trials_, [&](const Trial& one) { return one.knocked_out == std::vector{alone}; });
  for (Trial trial : std::vector(trials_)) {
    if (trial.knocked_out.size() != 2) continue;
    trial.knocked_out = {alone};
    trials_.push_back(std::move(trial));
  }
  lines.insert(lines.begin(), {alone, 0, 2, true});
  EXPECT_EQ(Found().prevented_by, lines);
}

TEST_F(Explained, AShorterTriggerThatStaysDownTooTakesNoEvidenceAway) {
  Drop(TrialRole::kConfirm);
  Drop(TrialRole::kBisect);
  ASSERT_EQ(All().size(), 1U);
  Trial shorter = First(TrialRole::kLongWatch);
  shorter.role = TrialRole::kBisect;
  shorter.trigger.length_ns /= 2;
  trials_.push_back(shorter);
  EXPECT_EQ(All().size(), 1U);
}

TEST_F(Explained, AHealthyControlAboveItsRampRaisesItsCapacity) {
  const auto capacity = [&] { return Found().vulnerability.value_or(model::Vulnerability()).capacity; };
  const model::SoakSetup setup = Found().setup;
  std::erase_if(trials_, [&](const Trial& one) { return one.setup.condition.cost_ns > setup.condition.cost_ns; });
  const double of_ramp = capacity();
  Trial control = First(TrialRole::kControl);
  control.setup = setup;
  control.setup.condition.cost_ns = static_cast<int64_t>(2 * of_ramp);
  trials_.push_back(control);
  EXPECT_NEAR(capacity(), 2 * of_ramp, of_ramp / 10);
  trials_.back().outcome = Outcome::kUndecided;
  EXPECT_EQ(capacity(), of_ramp);
}

TEST_F(Explained, ACrashAfterAForcedTimeOutIsNoFinding) {
  const Conclusions before = Conclude(catalogue_, trials_);
  First(TrialRole::kForce).outcome = Outcome::kDown;
  const Conclusions after = Conclude(catalogue_, trials_);
  EXPECT_EQ(after.damage, before.damage);
  EXPECT_EQ(after.unconfirmed, before.unconfirmed);
}

TEST_F(Explained, AnOutageWithoutALineIsAnotherFindingIfItsAmplifierOrItsCallersDiffer) {
  const model::Fault job{kJobLoop, model::Kind::kDelay}, late{kSyncTimeout, model::Kind::kDetector, 1};
  const model::Condition own = Found().setup.condition;
  Trial forced;
  for (Trial trial : std::vector(trials_)) {
    if (trial.role != TrialRole::kForce && (trial.setup.condition != own || !trial.knocked_out.empty())) continue;
    trial.setup.condition.slowed = job;
    if (trial.role == TrialRole::kForce) {
      trial.setup.condition.cost_ns = RoundLevel(static_cast<double>(own.cost_ns) / kLeap);
      forced = trial;
    }
    if (trial.outcome == Outcome::kStayed) {
      trial.failures.push_back(late);
      trial.rates.push_back({.fault = late, .reversed = true});
      trial.persists.insert(trial.persists.end(), {late, job});
    }
    trials_.push_back(std::move(trial));
  }
  const Table table(Simulation::Setup(), trials_);
  Outages outages;
  EXPECT_THAT(outages.All(catalogue_, table, model::Clock::kReal).at(0).checks,
              testing::Contains(testing::Field(&model::TrialPlan::role, TrialRole::kForce)));
  forced.trigger.fault = late;
  trials_.push_back(forced);
  EXPECT_EQ(All().size(), 1U);
  trials_.back().extra = {{job, 500, 5}};
  EXPECT_EQ(All().size(), 2U);
  EXPECT_EQ(std::ranges::count(All(), late, model::CauseOf), 1);

  // The known time-out brings more work still.
  for (Trial& trial : trials_)
    if (trial.setup == forced.setup && trial.trigger.fault != late) trial.extra = {{job, 900, 5}};
  EXPECT_EQ(All().size(), 1U);
  for (Trial& trial : trials_)
    for (model::Rate& rate : trial.rates)
      if (trial.setup.condition.slowed == job) rate.callers = {{kJobLoop.value}};
  EXPECT_EQ(All().size(), 2U);
}

TEST_F(Explained, ALineIsRepeatedMoreOftenWhereSystemsRecoverByChance) {
  ASSERT_THAT(Missing(), IsEmpty());
  for (const model::SiteId idle : {kTrimLimit, kLeaseEnded}) {
    KnockOut(idle, TrialRole::kKnockOut).outcome = Outcome::kNotMade;
    trials_.back().caveat = model::Caveat::kIdleAblation;
  }
  EXPECT_EQ(Missing().at(0).knocked_out.at(0).site, kTimeout);
  EXPECT_EQ(Found().prevented_by.size(), 1U) << "it counts meanwhile";
  KnockOut(kTimeout, TrialRole::kKnockOut);
  KnockOut(kTimeout, TrialRole::kLongWatch);
  EXPECT_THAT(Found().prevented_by, IsEmpty()) << "three of four are chance here";
  for (size_t i = 0; i < kGroup; ++i) KnockOut(kTimeout, TrialRole::kKnockOut);
  EXPECT_EQ(Found().prevented_by.size(), 1U);
  EXPECT_THAT(Missing(), IsEmpty());
}

// A second time-out keeps firing in the outage, in a function that the line's function calls.
class TwoTimeOuts : public Explained {
 protected:
  static constexpr model::Fault kInner{kSyncTimeout, model::Kind::kDetector, 1};

  TwoTimeOuts() {
    for (Trial& trial : trials_) {
      if (trial.outcome != Outcome::kStayed) continue;
      for (auto* list : {&trial.failures, &trial.persists, &trial.rose}) list->push_back(kInner);
      trial.rates.push_back({.fault = kInner, .callers = {catalogue_.sites.at(kTimeout).function}, .reversed = true});
    }
    Trial forced = First(TrialRole::kForce);
    forced.trigger.fault = kInner;
    forced.setup.condition = Found().setup.condition;
    forced.setup.condition.cost_ns = RoundLevel(static_cast<double>(forced.setup.condition.cost_ns) / kLeap);
    forced.extra.clear();
    trials_.push_back(std::move(forced));
  }

  Search SearchWith(const std::vector<model::Fault>& amplifiers) const {
    const Table table(Simulation::Setup(), trials_);
    Outages outages;
    const Outage& outage = *outages.All(catalogue_, table, model::Clock::kReal).at(0).outage;
    return Ablate(catalogue_, outage.series, table.WithControls(outage.condition, outage.trigger), amplifiers,
                  model::Clock::kReal);
  }
};

TEST_F(TwoTimeOuts, TheFindingKeepsItsIdWhenTheSecondBecomesALine) {
  catalogue_.sites.at(kTimeout).role.checks = model::Checks::kWait;  // The second is then the first suspect.
  const std::string id = model::FingerprintOfCause(catalogue_, Found());
  for (int i = 0; i < kFewFresh; ++i) KnockOut(kInner.site, TrialRole::kKnockOut);
  EXPECT_EQ(Found().prevented_by.at(1).fault, kInner);
  EXPECT_EQ(model::FingerprintOfCause(catalogue_, Found()), id);
  const model::Fault outer = Found().prevented_by.at(0).fault;
  EXPECT_EQ(SearchWith({outer, kInner}).prevented_by.at(0).fault, outer) << "the second brings less work";
}

TEST_F(Explained, AtAnotherRateAKnockOutAtTheLowestCostTellsWhetherTheOutageIsKnown) {
  const model::Confirmation found = Found();
  Trial lighter = First(TrialRole::kLongWatch);
  lighter.role = TrialRole::kSweep;
  lighter.setup.condition.rate = 17;
  trials_.push_back(lighter);
  const Table table(Simulation::Setup(), trials_);
  const model::TrialPlan check{lighter.setup, lighter.trigger, TrialRole::kKnockOut, {found.prevented_by.at(0).fault}};
  EXPECT_THAT(Outages().All(catalogue_, table, model::Clock::kReal).at(0).checks, testing::Contains(check));

  KnockOut(kTimeout, TrialRole::kLongWatch).setup = lighter.setup;
  EXPECT_EQ(Conclude(catalogue_, trials_).unconfirmed.size(), 1U);
  lighter.setup.condition.cost_ns /= 2;
  trials_.push_back(lighter);
  KnockOut(kTimeout, TrialRole::kKnockOut).setup = lighter.setup;
  trials_.back().repeat = check.repeat;
  EXPECT_THAT(Conclude(catalogue_, trials_).unconfirmed, IsEmpty());
}

TEST_F(Explained, AnOutageBelongsToTheFindingWhoseLineEndsItsLowestRung) {
  const model::Fault job{kJobLoop, model::Kind::kDelay}, late{kSyncTimeout, model::Kind::kDetector, 1};
  const model::Confirmation found = Found();
  const model::Fault line = found.prevented_by.at(0).fault;
  const int64_t later_ns = trials_.back().made_ns;
  // A second finding, with another line, at another rate.
  for (Trial trial : std::vector(trials_)) {
    if (trial.setup.condition != found.setup.condition) continue;
    trial.setup.condition.rate = 17;
    trial.made_ns += later_ns;
    for (auto* list : {&trial.failures, &trial.persists, &trial.rose, &trial.knocked_out})
      std::ranges::replace(*list, line, late);
    trials_.push_back(std::move(trial));
  }
  ASSERT_EQ(All().size(), 2U);

  // Both fire under a cost in a third loop. The first line ends only the lower rung.
  Trial rung = First(TrialRole::kLongWatch);
  rung.role = TrialRole::kSweep;
  rung.setup.condition.slowed = job;
  rung.failures.push_back(late);
  for (auto* list : {&rung.persists, &rung.rose}) list->insert(list->end(), {late, job});
  for (const Outcome outcome : {Outcome::kRecovered, Outcome::kStayed}) {
    rung.setup.condition.cost_ns *= 2;
    trials_.push_back(rung);
    Trial& check = trials_.emplace_back(rung);
    check.role = TrialRole::kKnockOut;
    check.knocked_out = {line};
    check.outcome = outcome;
  }
  const Table table(Simulation::Setup(), trials_);
  Outages outages;
  const std::vector<Distinct> groups = outages.All(catalogue_, table, model::Clock::kReal);
  EXPECT_EQ(std::ranges::count(groups.at(0).others, rung.setup.condition, &Outage::condition), 1);
  EXPECT_THAT(groups.at(1).others, IsEmpty());
}

TEST_F(Explained, ACollapseInWhichItsLineNeverFiresIsAnother) {
  Trial lighter = First(TrialRole::kLongWatch);
  lighter.role = TrialRole::kSweep;
  lighter.setup.condition.rate = 17;
  trials_.push_back(lighter);
  Trial& check = KnockOut(kTimeout, TrialRole::kLongWatch);
  check.setup = lighter.setup;
  check.repeat = 0;
  check.outcome = Outcome::kNotMade;
  EXPECT_THAT(Conclude(catalogue_, trials_).unconfirmed, IsEmpty());
  check.caveat = model::Caveat::kIdleAblation;
  EXPECT_EQ(Conclude(catalogue_, trials_).unconfirmed.size(), 1U);
}

TEST_F(Explained, ACollapseThatLacksItsLineWaitsForNoKnockOut) {
  Trial lighter = First(TrialRole::kLongWatch);
  lighter.role = TrialRole::kSweep;
  lighter.setup.condition.rate = 17;
  Trial& added = trials_.emplace_back(std::move(lighter));
  EXPECT_THAT(Conclude(catalogue_, trials_).unconfirmed, IsEmpty());
  std::erase(added.rose, Found().prevented_by.at(0).fault);
  EXPECT_EQ(Conclude(catalogue_, trials_).unconfirmed.size(), 1U);
}

TEST_F(Explained, AnOutageThatItsSecondLineEndsBelongsToIt) {
  const model::Fault late{kSyncTimeout, model::Kind::kDetector, 1};
  for (Trial& trial : trials_)
    if (trial.outcome == Outcome::kStayed)
      for (auto* list : {&trial.failures, &trial.persists, &trial.rose}) list->push_back(late);
  for (int repeat = 0; repeat < kFewFresh; ++repeat) KnockOut(kSyncTimeout, TrialRole::kKnockOut);
  const model::Confirmation found = Found();
  ASSERT_EQ(found.prevented_by.size(), 2U);
  const model::Fault second = found.prevented_by.at(1).fault;

  Trial lighter = First(TrialRole::kLongWatch);
  lighter.role = TrialRole::kSweep;
  lighter.setup.condition.rate = 17;
  trials_.push_back(lighter);
  KnockOut(second.site, TrialRole::kKnockOut).setup = lighter.setup;
  EXPECT_THAT(Conclude(catalogue_, trials_).unconfirmed, IsEmpty());
}

TEST_F(Explained, ATimeOutThatAControlHasNowAndThenCanBeItsLine) {
  const model::Confirmation found = Found();
  const model::Rate line = found.failures.at(0);
  Trials controls;
  const auto give_controls = [&](double share) {
    for (Trial& trial : trials_) {
      if (trial.role != TrialRole::kControl || trial.setup != found.setup) continue;
      trial.outcome = Outcome::kStayed;
      trial.failures = trial.persists = {line.fault};
      trial.rates = {{line.fault, share * line.per_second}};
      controls = {&trial};
    }
  };
  give_controls(0.5);
  EXPECT_THAT(Found().prevented_by, IsEmpty());
  give_controls(0.001);
  EXPECT_EQ(Found().prevented_by, found.prevented_by);

  auto record = Simulation(kIdle).recorder().Record(model::PlanOf(First(TrialRole::kLongWatch))).value();
  Healthy healthy;
  healthy.Add(Simulation(kIdle).Record({}), {0, 10});
  Trial tipped = First(TrialRole::kLongWatch);  // A control that tips over by itself says nothing about health.
  tipped.role = TrialRole::kControl;
  controls.push_back(&tipped);
  healthy.Learn(found.setup, controls);
  healthy.Fill(record);
  EXPECT_THAT(Judge(record).failures, testing::Contains(line.fault));
}

TEST_F(Explained, AKnockOutThatStopsTheServiceIsNoCure) {
  auto record = Simulation(kIdle).recorder().Record(model::PlanOf(First(TrialRole::kKnockOut))).value();
  ASSERT_EQ(Judge(record).outcome, Outcome::kRecovered);
  for (size_t look = record.trigger_end; look < record.released; ++look) {
    std::ranges::find(record.series, kServe, &model::Series::fault)->counts.at(look) = 0;
    if (record.looks[look].health && look + kSecond / kLookNs < record.released) record.looks[look].health = 0;
  }
  EXPECT_THAT(Judge(record).note, testing::HasSubstr("stopped the service"));
}

TEST_F(Explained, AKnockOutAfterAShortTriggerIsHeldUntilACollapseWouldShow) {
  model::TrialPlan plan = model::PlanOf(First(TrialRole::kKnockOut));
  plan.trigger.length_ns = kStallNs.back();
  const auto record = Simulation(kIdle).recorder().Record(plan).value();
  EXPECT_GE(record.released.value_or(0), record.trigger_end + kLeastDrainNs / kLookNs);
}

TEST_F(Explained, ABurstOfHealthIsNoCureWhileTheExtraWorkGoesOn) {
  Drop(TrialRole::kKnockOut);
  for (int i = 0; i < kFresh; ++i) KnockOut(kTimeout, TrialRole::kLongWatch).health = {100, 200, true};
  EXPECT_THAT(Found().prevented_by, IsEmpty());
}

}  // namespace
}  // namespace csnake::soak

// Which checks are forced before any cost is tried, and what the search makes of their extra work.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <deque>

#include "model/trials/configured.h"
#include "simulated_system.h"
#include "soak/search/search.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Kind;
using model::Outcome;
using model::Trial;
using model::TrialRole;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr Fault kJob{kJobLoop, Kind::kDelay}, kSync{kSyncLoop, Kind::kDelay}, kAsk{kAskLoop, Kind::kDelay};
constexpr Fault kLate{kTimeout, Kind::kDetector, 1}, kFull{kTrimLimit, Kind::kDetector, 1};

// The server's thread runs three loops, and the client's one. All turn 100 times a second. A stall of the server has
// fired a time-out, and one of the client a limit.
class Forced : public testing::Test {
 protected:
  Forced() {
    Survey survey;
    for (const Fault& loop : {kServe, kJob, kSync, kAsk})
      survey.reached.push_back({.trigger = {.fault = loop}, .count = 600, .roles = {loop == kAsk ? 1U : 0U}});
    search_.Surveyed(survey);
    Trial stall{.setup = {}, .trigger = Simulation::Stall(6), .outcome = Outcome::kRecovered};
    stall.rose = {kLate, {kRefused, Kind::kErrorReturn}, {kLateState, Kind::kDetector, 1}};
    Add(stall);
    stall.trigger.fault = kAsk;
    stall.rose.clear();
    stall.margins = {{.fault = kFull, .fires_after_ns = kSecond}, {.fault = {kLeaseEnded, Kind::kDetector, 1}}};
    Add(stall);
  }

  void Add(Trial trial) {
    trial.made_ns = std::ssize(trials_);
    search_.Add(&trials_.emplace_back(std::move(trial)));
    search_.Plan(catalogue_);
  }

  void Force(const Fault& check, const std::vector<Fault>& doubled, Outcome outcome = Outcome::kRecovered) {
    Trial trial{.setup = {}, .trigger = {.fault = check, .length_ns = 6 * kSecond}, .outcome = outcome};
    trial.role = TrialRole::kForce;
    trial.course = {.window_ns = kSecond, .trigger_end = 6, .rates = {}};
    for (const Fault& loop : doubled) trial.extra.push_back({loop, 600, 100});
    Add(trial);
  }

  static Trial Collapse() {
    Trial trial{.setup = {"", {}, {.slowed = kJob, .cost_ns = 8 * kMillisecond}},
                .trigger = Simulation::Stall(6, kJobLoop),
                .outcome = Outcome::kStayed,
                .persists = {kLate, kJob},
                .failures = {kLate}};
    trial.rates = {{.fault = kLate, .reversed = true}};
    return trial;
  }

  std::vector<std::optional<Fault>> ToForce() const {
    std::vector<std::optional<Fault>> checks;
    for (const Wanted& one : search_.wanted())
      if (one.plan.role == TrialRole::kForce) checks.push_back(one.plan.trigger.fault);
    return checks;
  }

  // The loops, in the order of their ramps.
  std::vector<std::optional<Fault>> Ramps() const {
    std::vector<std::optional<Fault>> loops;
    for (const Wanted& one : search_.wanted())
      if (one.plan.role == TrialRole::kCapacity) loops.push_back(one.plan.trigger.fault);
    return loops;
  }

  model::Catalogue catalogue_ = SimulatedCatalogue();
  std::vector<std::string> conditions_ = {"cost"};
  std::deque<Trial> trials_;
  SoakSearch search_{{.setup = {}, .conditions = conditions_}, {}};
};

TEST_F(Forced, EachTimeOutAndLimitThatAStallCanFireIsForcedOnce) {
  EXPECT_THAT(ToForce(), ElementsAre(kLate, kFull));
  Force(kLate, {}, Outcome::kNotMade);
  EXPECT_THAT(ToForce(), ElementsAre(kFull));
  const Subject subject = search_.subject();
  search_ = SoakSearch(subject, {.as_configured = true});
  search_.Surveyed(subject.survey);
  for (const Trial& trial : trials_) search_.Add(&trial);
  search_.Plan(catalogue_);
  EXPECT_THAT(ToForce(), IsEmpty());
}

TEST_F(Forced, ALoopComesFirstIfTheCheckThatGivesItWorkWaitsForItsThread) {
  EXPECT_THAT(Ramps(), ElementsAre(kServe, kJob, kSync, kAsk));
  Force(kLate, {kJob, kAsk});
  EXPECT_THAT(Ramps(), ElementsAre(kJob, kServe, kSync, kAsk));
}

TEST_F(Forced, TheLoopWithMostExtraWorkComesFirst) {
  Force(kLate, {kServe, kJob});
  trials_.back().extra.back().iterations *= 100;
  Force(kFull, {kAsk});
  EXPECT_THAT(Ramps(), ElementsAre(kJob, kServe, kAsk, kSync));
}

TEST_F(Forced, AnOutageInGoodHealthIsFollowedUpBeforeTheMostPromisingLoop) {
  Force(kLate, {kSync});
  trials_.back().extra.back().iterations *= 1'000;
  Force(kFull, {kSync});
  Trial outage = Collapse();
  outage.health = {100, 100, true};
  Add(outage);
  const std::vector<Wanted>& wanted = search_.wanted();
  EXPECT_LT(std::ranges::find(wanted, kJob, [](const Wanted& one) { return one.plan.setup.condition.slowed; }),
            std::ranges::find(wanted, TrialRole::kCapacity, [](const Wanted& one) { return one.plan.role; }));
}

TEST_F(Forced, ExtraWorkFromAStallCountsToo) {
  Trial stall{.setup = {}, .trigger = Simulation::Stall(2), .outcome = Outcome::kRecovered};
  stall.extra = {{kJob, 200, 100}, {kAsk, 200, 100}};
  Add(stall);
  EXPECT_THAT(Ramps(), ElementsAre(kJob, kAsk, kServe, kSync));
}

TEST_F(Forced, AnAmplifierThatIsKnownNeedsNoFurtherTrial) {
  const Trial outage = Collapse();
  EXPECT_EQ(AmplifiersOf(catalogue_, search_.table(), {&outage}).missing.size(), 1U);
  Force(kLate, {kJob});
  EXPECT_TRUE(AmplifiersOf(catalogue_, search_.table(), {&outage}).Has(kLate));
}

TEST_F(Forced, AnAmplifierFarBelowTheStrongestStandsForNoOtherOutage) {
  Trial outage = Collapse();
  outage.failures.push_back(kFull);
  outage.rates.push_back({.fault = kFull, .reversed = true});
  Force(kFull, {kJob});
  Force(kLate, {kJob});
  EXPECT_TRUE(AmplifiersOf(catalogue_, search_.table(), {&outage}).Has(kFull));
  trials_.back().extra.front().iterations *= 100;
  EXPECT_FALSE(AmplifiersOf(catalogue_, search_.table(), {&outage}).Has(kFull));
}

TEST_F(Forced, ACrashAfterItSaysNothingAboutTheSoakAsConfigured) {
  Force(kLate, {}, Outcome::kDown);
  EXPECT_THAT(search_.outages(), IsEmpty());
  EXPECT_FALSE(model::IsAsConfigured(trials_.back()));
}

TEST(ForcedSystem, ItServesNoTrialOfTheSoakAsConfigured) {
  Simulation simulation({.can_be_forced = true});
  simulation.Record({.fault = kLate, .length_ns = kSecond}, TrialRole::kForce);
  ASSERT_NE(simulation.recorder().running(), nullptr);
  EXPECT_TRUE(simulation.Record(Simulation::Stall(1)).fresh);
}

}  // namespace
}  // namespace csnake::soak

// Which loops a finding names as the work that is done again, and in which order.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>

#include "simulated_system.h"
#include "soak/findings/conclusions.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Kind;
using model::Trial;
using model::TrialRole;
using testing::ElementsAre;

auto Found(const std::vector<Trial>& trials) { return Conclude(SimulatedCatalogue(), trials).confirmed; }

// The search of kIdle, and its confirmation once more with the cost in another loop.
class SecondCost : public testing::Test {
 protected:
  static constexpr Fault kJob{kJobLoop, Kind::kDelay};

  void Repeat(bool with_knock_outs, Fault loop = kJob) {
    const model::Condition own = Found(trials_).at(0).setup.condition;
    for (Trial trial : std::vector(trials_)) {
      if (trial.setup.condition != own || (trial.role == TrialRole::kKnockOut && !with_knock_outs)) continue;
      trial.setup.condition.slowed = loop;
      trial.setup.condition.cost_ns *= 2;
      trial.rates.push_back({.fault = loop, .per_second = 5, .usual = 5});
      trials_.push_back(std::move(trial));
    }
  }

  std::vector<Trial> trials_ = Simulation(kIdle).Search({.conditions = {"cost"}});
};

TEST_F(SecondCost, AnOutageWithoutALineIsListedWithTheFindingWhoseLineFiresInIt) {
  for (Trial& trial : trials_) std::erase(trial.persists, kJob);
  Repeat(false);
  for (Trial& trial : trials_)
    if (trial.setup.condition.slowed == kJob) std::ranges::replace(trial.persists, kServe, kJob);
  ASSERT_EQ(Found(trials_).size(), 1U);
  EXPECT_THAT(Found(trials_).front().other_conditions, ElementsAre(testing::Field(&model::Condition::slowed, kJob)));
  for (Trial& trial : trials_)
    if (trial.setup.condition.slowed == kJob)
      std::erase_if(trial.persists, [](auto one) { return one.site == kTimeout; });
  EXPECT_EQ(Found(trials_).size(), 2U);
}

TEST_F(SecondCost, ALoopThatTheSameLineCuresIsNamedAsWorkThoughItsRateHasNotRisen) {
  Repeat(true);
  const auto found = Found(trials_);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(std::pair(found.front().work.at(0).fault, found.front().work.at(1).fault), std::pair(kServe, kJob));
}

TEST_F(SecondCost, OfTwoCuredLoopsTheOneThatIsSlowerTodayComesFirst) {
  constexpr Fault kSync{kSyncLoop, Kind::kDelay};
  Repeat(true);
  Repeat(true, kSync);
  Trial& ramp = trials_.emplace_back(Trial{.setup = Simulation::Setup(), .trigger = {}, .role = TrialRole::kCapacity});
  ramp.borne = {.cost_ns = 10'000'000, .today_ns = 1'000'000};
  for (const Fault& loop : {kJob, kSync}) {
    ramp.trigger.fault = loop;
    EXPECT_EQ(Found(trials_).at(0).work.at(1).fault, loop);
  }
}

TEST_F(SecondCost, LoopsThatNeverMeetAreOneFindingIfTheFailureRepeatsTheSameOtherWork) {
  constexpr Fault kRestart{kTickLoop, Kind::kDelay}, kCopy{kSyncLoop, Kind::kDelay};
  Repeat(true);
  const auto findings_with = [&](const std::vector<Fault>& first, const std::vector<Fault>& second) {
    std::vector<Trial> trials = trials_;
    for (Trial& trial : trials) {
      const std::optional<Fault> slowed = trial.setup.condition.slowed;
      if (!slowed || trial.outcome != model::Outcome::kStayed) continue;
      std::erase_if(trial.persists, [](const Fault& one) { return one.kind == Kind::kDelay; });
      trial.persists.push_back(*slowed);
      std::ranges::copy(slowed == kJob ? second : first, std::back_inserter(trial.persists));
      trial.rose = trial.persists;
    }
    return Found(trials).size();
  };
  EXPECT_EQ(findings_with({kRestart}, {kRestart}), 1U);
  EXPECT_EQ(findings_with({kRestart}, {kRestart, kCopy}), 1U);
  EXPECT_EQ(findings_with({kRestart}, {kCopy}), 2U);
  EXPECT_EQ(findings_with({}, {}), 2U) << "each slowed loop is all the work of its outage";
}

TEST_F(SecondCost, OutagesThatShareALineAreOneFindingWhicheverLineLeads) {
  constexpr model::FunctionId kCaller{9};
  const Fault inner = Found(trials_).at(0).prevented_by.at(0).fault, outer{kLeaseEnded, Kind::kDetector, 1};
  Repeat(true);
  // Both lines prevent the second outage, and the outer one leads there because it amplifies the work.
  std::vector<Trial> of_outer;
  for (Trial& trial : trials_) {
    for (auto* faults : {&trial.persists, &trial.failures, &trial.rose})
      if (std::ranges::count(*faults, inner) > 0) faults->push_back(outer);
    if (const auto rate = std::ranges::find(trial.rates, inner, &model::Rate::fault); rate != trial.rates.end()) {
      rate->callers = {kCaller};
      trial.rates.emplace_back(model::Rate(*rate)).fault = outer;
    }
    if (trial.knocked_out == std::vector{inner} && trial.setup.condition.slowed == kJob)
      of_outer.emplace_back(trial).knocked_out = {outer};
  }
  std::ranges::copy(of_outer, std::back_inserter(trials_));
  std::erase_if(trials_, [](const Trial& one) { return one.role == TrialRole::kForce; });
  for (const auto& [check, iterations] : {std::pair(inner, 100.0), {outer, 1'000.0}})
    trials_.emplace_back(Trial{.setup = Simulation::Setup(), .trigger = {.fault = check}, .role = TrialRole::kForce})
        .extra = {{kJob, iterations, 5}};
  const auto found = Found(trials_);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().variants.at(0).prevented_by.at(0).fault, outer);
  std::erase_if(trials_, [&](const Trial& one) {
    return one.knocked_out == std::vector{inner} && one.setup.condition.slowed == kJob;
  });
  EXPECT_EQ(Found(trials_).size(), 2U);
}

TEST_F(SecondCost, AnOutageThatNeedsAnInjectedErrorTakesNoLoopFromAFinding) {
  Repeat(true);
  std::erase_if(trials_,
                [](const Trial& one) { return one.setup.condition.slowed == kJob && model::Repeats(one.role); });
  const auto before = Found(trials_).at(0).other_conditions;
  ASSERT_EQ(before.size(), 1U);
  Trial error = *std::ranges::find_if(trials_, [](const Trial& one) {
    return one.setup.condition.slowed == kJob && one.outcome == model::Outcome::kStayed;
  });
  error.setup.condition = {};
  error.trigger.fault = {kRefused, Kind::kLibraryError};
  trials_.push_back(error);
  EXPECT_EQ(Found(trials_).at(0).other_conditions, before);
}

TEST_F(SecondCost, TheOlderOfTwoOutagesWithOneLineLeadsTheFinding) {
  Repeat(true);
  const int64_t later_ns = std::ranges::max(trials_, {}, &Trial::made_ns).made_ns + 1;
  for (Trial& trial : trials_)
    if (trial.setup.condition.slowed == kServe) trial.made_ns += later_ns;
  const auto found = Found(trials_);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().setup.condition.slowed, kJob) << "the later one has more signs and a lower cost";
}

TEST(VulnerableState, TheLoopAroundTheSlowedOneIsNamedAsWorkThoughItIsRare) {
  constexpr Fault kOuter{kJobLoop, Kind::kDelay};
  constexpr model::FunctionId kCaller{9};
  auto trials = Simulation(kIdle).Search({.conditions = {"cost"}});
  for (Trial& trial : trials) {
    for (model::Rate& rate : trial.rates)
      if (rate.fault == kServe) rate.callers = {kCaller};
    trial.rates.push_back({.fault = kOuter, .per_second = 9, .usual = 1});
  }
  EXPECT_EQ(std::ranges::count(Found(trials).at(0).work, kOuter, &model::Rate::fault), 0);
  model::Catalogue catalogue = SimulatedCatalogue();
  catalogue.sites.at(kJobLoop).function = kCaller;
  EXPECT_EQ(Conclude(catalogue, trials).confirmed.at(0).work.at(1).fault, kOuter);

  constexpr model::FunctionId kFarCaller{10};
  catalogue.sites.at(kJobLoop).function = kFarCaller;
  EXPECT_EQ(std::ranges::count(Conclude(catalogue, trials).confirmed.at(0).work, kOuter, &model::Rate::fault), 0);
  for (Trial& trial : trials)
    trial.rates.push_back({.fault = {kSyncLoop, Kind::kDelay}, .callers = {kCaller, kFarCaller}});
  EXPECT_EQ(Conclude(catalogue, trials).confirmed.at(0).work.at(1).fault, kOuter)
      << "another loop knows the caller's caller";

  constexpr Fault kBusier{kTickLoop, Kind::kDelay};
  catalogue.sites.at(kTickLoop).function = kFarCaller;
  for (Trial& trial : trials) trial.rates.push_back({.fault = kBusier, .per_second = 8, .usual = 1, .more_time = 1});
  EXPECT_EQ(Conclude(catalogue, trials).confirmed.at(0).work.at(1).fault, kBusier) << "the other lies beside the call";
}

TEST(ExtraWork, ALoopThatPausesOrCallsTheBusyLoopComesBehindIt) {
  constexpr Fault kOther{kJobLoop, Kind::kDelay};
  constexpr model::FunctionId kApart{8}, kCaller{9};
  auto trials = Simulation({.attempts = 5}).Search();
  for (Trial& trial : trials) {
    if (trial.outcome != model::Outcome::kStayed) continue;
    for (model::Rate& rate : trial.rates) {
      rate.more_time = rate.fault == kServe ? 0.5 : 0;
      rate.callers = {kCaller};
    }
    trial.persists.push_back(kOther);
    trial.rates.push_back({.fault = kOther, .per_second = 9, .usual = 1, .more_time = 8});
  }
  const auto first_two = [&](model::FunctionId function, model::Pause pause) {
    model::Catalogue catalogue = SimulatedCatalogue();
    catalogue.sites.at(kJobLoop).function = function;
    catalogue.sites.at(kJobLoop).pause = pause;
    const auto work = Conclude(catalogue, trials).confirmed.at(0).work;
    return std::pair(work.at(0).fault, work.at(1).fault);
  };
  EXPECT_EQ(first_two(kApart, model::Pause::kNone), std::pair(kOther, kServe));
  EXPECT_EQ(first_two(kApart, model::Pause::kSomewhere), std::pair(kServe, kOther));
  EXPECT_EQ(first_two(kCaller, model::Pause::kNone), std::pair(kServe, kOther));
}

}  // namespace
}  // namespace csnake::soak

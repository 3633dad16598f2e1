// The trials without which no gate passes: which they are, and when the agenda hands them out.
#include "soak/search/required.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "soak/search/agenda.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::Trigger;

constexpr Fault kServe{{1}, model::Kind::kDelay, 0}, kFlush{{2}, model::Kind::kDelay, 0},
    kParse{{3}, model::Kind::kDelay, 0}, kTimeout{{4}, model::Kind::kDetector, 1};
constexpr int64_t kFirstNs = kStallNs.front();

model::SoakSetup Writers() { return {"writers", {}}; }
Trigger Stall(const Fault& loop, int64_t length_ns = kFirstNs) { return {.fault = loop, .length_ns = length_ns}; }

Trial TrialOf(const Trigger& trigger, Outcome outcome = Outcome::kRecovered) {
  Trial trial{.setup = Writers(), .trigger = trigger, .outcome = outcome, .window = {.calm_ns = kUsualTimeoutNs}};
  if (outcome != Outcome::kStayed) return trial;
  trial.health = {100, 0, false};
  trial.failures = {kTimeout};
  trial.persists = {kTimeout, kServe};
  return trial;
}

std::vector<Trigger> Open(const Demands& demands, const std::vector<Trial>& trials) {
  std::vector<Trigger> open;
  for (const Required& one : RequiredOf(demands, Table(Writers(), trials)))
    if (one.state == Required::State::kOpen) open.push_back(one.plan.trigger);
  return open;
}

// Two kinds of thread, of which the first has two loops.
void TakeSurvey(Agenda& agenda) {
  EXPECT_TRUE(agenda.Take(nullptr));
  agenda.Surveyed(Writers(),
                  {.reached = {{.trigger = Stall(kServe, 0), .count = 9, .roles = {0}},
                               {.trigger = Stall(kParse, 0), .count = 5, .roles = {0}},
                               {.trigger = Stall(kFlush, 0), .count = 1, .roles = {1}}}},
                  {});
}

// All that the agenda asks of a healthy system.
std::vector<Trigger> Drain(Agenda& agenda, int64_t left_ns = INT64_MAX) {
  std::vector<Trigger> made;
  while (const auto task = agenda.Take(nullptr, left_ns)) {
    made.push_back(task->plan.trigger);
    agenda.Made(TrialOf(task->plan.trigger), {});
  }
  return made;
}

std::vector<model::Scenario> OneScenario(const model::Catalogue&) {
  return {{"c-1", {Writers(), Stall(kParse, kSecond)}}};
}

TEST(Required, OnlyAResultAtTheWholeLengthCounts) {
  const std::vector<config::SoakEvent> events = {{.name = "restart", .kind = "restart", .victims = {"db"}}};
  const Demands demands{.events = events, .stalls = {Stall(kServe)}};
  const std::vector<Trigger> both = {{.event = "restart"}, Stall(kServe)};
  EXPECT_EQ(Open(demands, {TrialOf(both[0], Outcome::kNotMade), TrialOf(Stall(kServe, kSecond))}), both);
  EXPECT_TRUE(Open(demands, {TrialOf(both[0]), TrialOf(both[1], Outcome::kStayed)}).empty());
}

TEST(Required, ASecondStallOutlastsWhatTheFirstBroughtNear) {
  std::vector<Trial> trials = {TrialOf(Stall(kServe))};
  trials[0].margins = {{.fault = kTimeout, .fires_after_ns = 10 * kSecond},
                       {.fault = kFlush, .fires_after_ns = 60 * kSecond}};
  const Demands demands{.stalls = {Stall(kServe)}};
  EXPECT_EQ(Open(demands, trials), std::vector{Stall(kServe, 16 * kSecond)});
  EXPECT_EQ(BeyondReach(RequiredOf(demands, Table(Writers(), trials))), 1U);
}

TEST(Required, AScenarioIsMadeAtItsOwnLengthOrCannotBeMade) {
  const Demands demands{.scenarios = {{Writers(), Stall(kParse, kSecond)}, {{"readers", {}}, Stall(kFlush)}}};
  EXPECT_EQ(Open(demands, {TrialOf(Stall(kParse))}), std::vector{Stall(kParse, kSecond)});
  std::vector<Trial> trials = {TrialOf(Stall(kParse, kSecond), Outcome::kNotMade)};
  EXPECT_EQ(RequiredOf(demands, Table(Writers(), trials)).at(0).state, Required::State::kImpossible);
  trials[0].is_void = true;
  EXPECT_EQ(Open(demands, trials).size(), 1U);
}

TEST(Required, TheSharesOfShardsAddUpToTheSet) {
  std::vector<config::SoakEvent> events(20);
  for (size_t i = 0; i < events.size(); ++i) events[i].name = "event " + std::to_string(i);
  size_t sum = 0;
  for (const uint64_t number : {1U, 2U, 3U})
    sum += Open({.events = events, .scenarios = {{Writers(), Stall(kParse)}}, .shard = {number, 3}}, {}).size();
  EXPECT_EQ(sum, events.size() + 1);
}

TEST(Required, TheGateOfAChangeEndsWithTheSetAndStoredTrialsOnlyOrderIt) {
  Agenda agenda({{Writers()}}, {},
                {.scenarios = OneScenario, .required_first = true, .required_only = true, .order = {Stall(kFlush, 0)}});
  TakeSurvey(agenda);
  EXPECT_EQ(Drain(agenda), (std::vector{Stall(kParse, kSecond), Stall(kFlush), Stall(kServe)}));
  EXPECT_GT(agenda.LeftIn(Writers()).as_configured, 0U);
  EXPECT_EQ(agenda.LeftInAll().as_configured, 0U);
}

TEST(Required, AnyOtherSweepMakesTheSetTooAndSearchesOn) {
  Agenda agenda({{Writers()}}, {}, {.scenarios = OneScenario});
  TakeSurvey(agenda);
  const std::vector<Trigger> made = Drain(agenda);
  for (const Trigger& trigger : {Stall(kParse, kSecond), Stall(kParse), Stall(kFlush), Stall(kServe)})
    EXPECT_EQ(std::ranges::count(made, trigger), 1);
}

TEST(Required, NothingElseBeginsThatTheBudgetWouldCutOff) {
  Agenda agenda({{Writers()}}, {}, {.required_first = true});
  TakeSurvey(agenda);
  EXPECT_EQ(Drain(agenda, 12 * kSecond), (std::vector{Stall(kServe), Stall(kFlush)}));
}

TEST(Required, ANewOutageIsConfirmedFirstAndAKnownOneLast) {
  for (const bool known : {false, true}) {
    Agenda agenda({{Writers()}}, {}, {.scenarios = known ? OneScenario : FindScenarios(), .required_first = true});
    TakeSurvey(agenda);
    const TrialPlan first = agenda.Take(nullptr).value_or(Task()).plan;
    agenda.Made(TrialOf(first.trigger, Outcome::kStayed), {});
    EXPECT_EQ(SameTrigger(agenda.Take(nullptr).value_or(Task()).plan.trigger, first.trigger), !known);
  }
}

TEST(Required, EnoughTimeCoversEachOpenTrialAndEachConfirmation) {
  const std::vector<Required> required = RequiredOf({.stalls = {Stall(kServe), Stall(kFlush)}}, Table(Writers()));
  const int64_t alone_ns = EnoughNs(required, {}, kSecond, 1);
  EXPECT_GT(alone_ns, 2 * ExpectedNs({Writers(), Stall(kServe)}, {}));
  EXPECT_GT(EnoughNs(required, std::vector{TrialOf(Stall(kServe), Outcome::kStayed)}, kSecond, 1),
            alone_ns + kDrainTriggers * kFirstNs * 2 * kFresh);
}

}  // namespace
}  // namespace csnake::soak

// What a refuted outage stands for, and which outages after an injected error are permanent failures.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "simulated_system.h"
#include "soak/findings/conclusions.h"
#include "soak/findings/outages.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Kind;
using model::Outcome;
using model::Trial;
using model::TrialRole;

constexpr model::Fault kLate{kTimeout, Kind::kDetector, 1};

// Three loops have stayed down in the brief watch after their stalls. Two of them have recovered in a long one.
size_t OpenAfter(double repeated_s, int64_t recovery_s) {
  std::vector<Trial> trials;
  for (const model::SiteId loop : {kAskLoop, kTickLoop, kServeLoop}) {
    Trial sweep{.setup = Simulation::Setup(), .trigger = Simulation::Stall(6, loop), .outcome = Outcome::kStayed};
    sweep.watched_ns = 12 * kSecond;
    sweep.window.is_brief = true;
    sweep.made_ns = std::ssize(trials);
    sweep.failures = {kLate};
    sweep.rose = sweep.persists = {kLate, kServe};
    trials.push_back(sweep);
    if (loop == kServeLoop) break;
    for (const double seconds : {6.0, repeated_s})
      trials.insert(trials.end(), kRecoveries,
                    {.setup = sweep.setup,
                     .trigger = Simulation::Stall(seconds, loop),
                     .outcome = Outcome::kRecovered,
                     .recovery_ns = seconds == repeated_s ? recovery_s * kSecond : 0,
                     .role = TrialRole::kLongWatch});
  }
  return Conclude(SimulatedCatalogue(), trials).unconfirmed.size();
}

TEST(Refuted, NoRecoveryStandsForAnotherTrigger) {
  EXPECT_EQ(OpenAfter(8, 20), 1U);
  EXPECT_EQ(OpenAfter(8, 7), 1U);
  EXPECT_EQ(OpenAfter(24, 20), 1U);
}

// The trials of an outage that no ablation prevents, as if a fault of this kind had set it off.
std::vector<Trial> TrialsOfUnexplained(Kind kind, bool has_tipping_point) {
  std::vector<Trial> trials = Simulation({.attempts = 5, .can_be_held = false}).Search();
  const model::Trigger own = std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role)->trigger;
  std::erase_if(trials, [&](const Trial& one) {
    return !one.trigger.IsNothing() && (!SameTrigger(one.trigger, own) || one.trigger.length_ns < own.length_ns);
  });
  for (Trial shorter : std::vector(trials)) {
    if (shorter.trigger != own || (has_tipping_point && !shorter.knocked_out.empty())) continue;
    shorter.repeat = static_cast<int>(trials.size());
    shorter.trigger.length_ns = kShortestNs;
    if (shorter.knocked_out.empty()) shorter.role = TrialRole::kBisect;
    if (has_tipping_point) shorter.outcome = Outcome::kRecovered;
    trials.push_back(shorter);
  }
  for (Trial& one : trials)
    if (!one.trigger.IsNothing()) one.trigger = {.fault = {{kRefused, kind}}, .length_ns = one.trigger.length_ns};
  return trials;
}

Conclusions Unexplained(Kind kind, bool has_tipping_point) {
  return Conclude(SimulatedCatalogue(), TrialsOfUnexplained(kind, has_tipping_point));
}

TEST(LatchedError, AnErrorOfAnyLengthThatNoKnockOutCuresIsAPermanentFailure) {
  const Conclusions found = Unexplained(Kind::kLibraryError, false);
  EXPECT_THAT(found.confirmed, testing::IsEmpty());
  ASSERT_EQ(found.damage.size(), 1U);
  EXPECT_THAT(found.damage.front().why, testing::HasSubstr("keeps this error"));
}

TEST(LatchedError, ARecoveryFromALongerErrorDoesNotHideIt) {
  std::vector<Trial> trials = TrialsOfUnexplained(Kind::kLibraryError, false);
  Trial failover = *std::ranges::find(trials, TrialRole::kLongWatch, &Trial::role);
  failover.role = TrialRole::kBisect;
  failover.outcome = Outcome::kRecovered;
  failover.trigger.length_ns -= kShortestNs;
  trials.insert(trials.end(), kFewFresh, failover);
  EXPECT_EQ(Conclude(SimulatedCatalogue(), trials).damage.size(), 1U);

  std::erase_if(trials, [](const Trial& one) { return one.trigger.length_ns == kShortestNs; });
  const Table table(Simulation::Setup(), trials);
  Outages outages;
  const Outage& open = *outages.All(SimulatedCatalogue(), table, model::Clock::kSimulated).at(0).outage;
  EXPECT_EQ(open.state, State::kConfirmed);
  EXPECT_EQ(open.shortest_error.value_or(model::TrialPlan()).trigger.length_ns, kShortestNs);
}

TEST(LatchedError, AnOutageWithATippingPointOrAfterAStallStaysConfirmed) {
  EXPECT_EQ(Unexplained(Kind::kLibraryError, true).confirmed.size(), 1U);
  EXPECT_EQ(Unexplained(Kind::kDelay, false).confirmed.size(), 1U);
}

}  // namespace
}  // namespace csnake::soak

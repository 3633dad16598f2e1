// Whether a trial shows a given outage.
#include "soak/evidence/compare.h"

#include <gtest/gtest.h>

#include "model/trials/held_test.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;

constexpr model::Fault kTimeOut{{1}, model::Kind::kThrow}, kOtherError{{2}, model::Kind::kThrow};
constexpr model::Fault kWork{{3}, model::Kind::kDelay};

Trial With(Outcome outcome, double health, const std::vector<model::Fault>& failures = {}, bool works = false) {
  Trial trial{.setup = {}, .trigger = {.event = "restart"}, .outcome = outcome, .persists = failures};
  trial.health = {100, health, model::IsBack(outcome)};
  trial.failures = failures;
  if (works) trial.persists.push_back(kWork);
  return trial;
}

Match Shows(const Trial& outage, const Trial& trial) { return Compare(SignatureOf({&outage}, {}), trial, {}); }

TEST(Compare, ACollapseIsGoneOnceTheServiceLevelIsBack) {
  const Trial collapse = With(Outcome::kStayed, 0, {kTimeOut}, true);
  EXPECT_EQ(Shows(collapse, With(Outcome::kStayed, 50)), Match::kSame);
  EXPECT_EQ(Shows(collapse, With(Outcome::kSuspected, 100, {kTimeOut}, true)), Match::kGone);
  EXPECT_EQ(Shows(collapse, With(Outcome::kRecovered, 100)), Match::kGone);
}

TEST(Compare, WastedWorkIsGoneOnlyWithItsFailures) {
  const Trial waste = With(Outcome::kSuspected, 100, {kTimeOut}, true);
  EXPECT_EQ(Shows(waste, With(Outcome::kSuspected, 100, {kTimeOut})), Match::kSame);
  EXPECT_EQ(Shows(waste, With(Outcome::kSuspected, 100, {kOtherError}, true)), Match::kSame);
  EXPECT_EQ(Shows(waste, With(Outcome::kSuspected, 100, {kOtherError})), Match::kGone);
  EXPECT_EQ(Shows(waste, With(Outcome::kStayed, 0)), Match::kSame);
}

TEST(Compare, InAHeldTestTheOutageIsThatTheSlowedLoopRepeats) {
  const auto held = [](Trial trial, int64_t watched_ns) {
    trial.setup = model::SetupOf(model::HeldTest{"sync", kWork.site, 100});
    trial.setup.condition.slowed = kWork;
    trial.health.reset();
    trial.watched_ns = watched_ns;
    return trial;
  };
  const Trial outage = held(With(Outcome::kStayed, 0, {kTimeOut}, true), 60);
  EXPECT_EQ(Shows(outage, outage), Match::kSame);
  EXPECT_EQ(Shows(outage, held(With(Outcome::kStayed, 0, {kTimeOut}), 60)), Match::kGone);

  EXPECT_TRUE(ShowsToo(outage, outage));
  Trial control = held(With(Outcome::kStayed, 0, {kOtherError}), 60);
  control.persists.push_back({{4}, model::Kind::kDelay});
  EXPECT_FALSE(ShowsToo(control, outage)) << "the test's own errors and work are no outage";

  Trial ablated = held(With(Outcome::kRecovered, 0), 200);
  ablated.knocked_out = {{kTimeOut}};
  ablated.recovery_ns = 30;
  EXPECT_EQ(Shows(outage, ablated), Match::kGone);
  ablated.recovery_ns = 100;
  EXPECT_EQ(Shows(outage, ablated), Match::kUnknown) << "the test's background load may have ended by then";
}

TEST(Compare, ACrashAndATrialWithoutAVerdictSayNothing) {
  EXPECT_EQ(Compare({}, With(Outcome::kDown, 0), {}), Match::kOther);
  EXPECT_EQ(Compare({.counts_crash = true}, With(Outcome::kDown, 0), {}), Match::kSame);
  EXPECT_EQ(Compare({}, With(Outcome::kNotMade, 0), {}), Match::kUnknown);
}

TEST(Compare, FailuresThatControlsHaveTooAreNoOutage) {
  Trial suspected = With(Outcome::kSuspected, 100, {kTimeOut}, true);
  suspected.rates = {{kTimeOut, 1}};
  EXPECT_EQ(Compare({}, suspected, {.rates = {{kTimeOut, 1}}}), Match::kGone);
  EXPECT_EQ(Compare({}, suspected, {.rates = {{kTimeOut, 0.01}}}), Match::kSame);
}

}  // namespace
}  // namespace csnake::soak

// The path to a forced condition, against the path on which that condition really holds.

#include <gtest/gtest.h>

#include <array>

#include "solver/compatibility.h"
#include "tests/unit/solver/program.h"

namespace csnake::solver {
namespace {

using model::Checks;
using model::Fault;
using model::FunctionId;
using model::Kind;
using model::LocalState;
using test::Frame;
using test::Seen;
using Strings = std::vector<std::string>;

class ForcedCondition : public testing::Test {
 protected:
  // As the instrumenter describes it: a detector has a branch, an error has a guard, and a negation has neither.
  Fault Check(Kind kind, Checks checks, FunctionId function, int branch = -1) {
    const Fault fault = program.Error("check " + std::to_string(program.catalogue.sites.size()), function);
    model::Site& site = program.catalogue.sites.at(fault.site);
    site.kind = kind;
    site.role.checks = checks;
    (kind == Kind::kDetector || kind == Kind::kDelay ? site.branch : site.guard) = branch;
    return {.site = fault.site, .kind = kind, .value = model::HasOutcomes(kind)};
  }

  // A slow loop makes `fault` occur in one test, and injecting it gives that loop more work in another.
  Verdict Cycle(const Fault& fault, const LocalState& real, const LocalState& injected, Level level = Level::kChain) {
    model::Edge into = test::Into(fault, test::States({real})), out = test::OutOf(fault, test::States({injected}));
    into.cause = out.effect = program.Delay("serve");
    Compatibility compatibility(program.catalogue, {.level = level, .unstable = {}});
    return compatibility.Chain(std::array<const model::Edge*, 2>{&into, &out});
  }

  test::Program program;
};

// while (!stop_) {
//   if (SendHeartbeat()) failures = 0; else ++failures;
//   if (failures >= options_.limit) Reconnect();
// }
TEST_F(ForcedCondition, ALimitOnFailedHeartbeatsMayBeForcedAfterOneThatSucceeded) {
  for (const char* succeeded : {R"x(b"SendHeartbeat()@1")x", R"(b"ok")", R"((= i"reply.status@1" 0))"}) {
    const FunctionId beat =
        program.Function(succeeded, {R"((not b"stop_@0"))", succeeded, R"((>= i"failures@2" I"Options::limit"))"});
    const LocalState real = Seen(beat, {{0, true}, {1, false}, {2, true}}), forced = Seen(beat, {{0, true}, {1, true}});
    for (const Kind kind : {Kind::kDetector, Kind::kThrow, Kind::kErrorReturn})
      for (const Checks checks : {Checks::kLimit, Checks::kCount})
        for (const Level level : {Level::kTrace, Level::kPaths, Level::kChain})
          EXPECT_TRUE(Cycle(Check(kind, checks, beat, 2), real, forced, level).compatible)
              << succeeded << ", " << model::ToName(kind) << ", " << ToName(level);
  }
}

// if (SendHeartbeat()) heard_ = Now();
// if (Now() - heard_ > options_.timeout) Reconnect();
TEST_F(ForcedCondition, SoMayATimeoutSinceTheLastSuccessOrAPredicate) {
  const FunctionId beat =
      program.Function("Beat", {R"x(b"SendHeartbeat()@0")x", R"x((> i"Now() - heard_@1" I"Options::timeout"))x"});
  const LocalState real = Seen(beat, {{0, false}}), forced = Seen(beat, {{0, true}});
  EXPECT_TRUE(Cycle(Check(Kind::kDetector, Checks::kTime, beat, 1), real, forced).compatible);
  EXPECT_TRUE(Cycle(Check(Kind::kNegation, Checks::kTime, beat), real, forced).compatible);
  EXPECT_TRUE(Cycle(Check(Kind::kNegation, Checks::kLimit, beat), real, forced).compatible);
}

TEST_F(ForcedCondition, TheCallerMayDoTheCounting) {
  const FunctionId check = program.Function("CheckFailures", {R"((>= i"failures" 3))"});
  const FunctionId beat = program.Function("Beat", {R"(b"ok")"}), run = program.Function("Run", {R"(b"leader")"});
  const auto after = [&](bool ok, bool leader) {
    return LocalState{.frames = {Frame(check, {}), Frame(beat, {{0, ok}}), Frame(run, {{0, leader}})}};
  };
  const Fault limit = Check(Kind::kDetector, Checks::kCount, check, 0);
  EXPECT_TRUE(Cycle(limit, after(false, true), after(true, true)).compatible);
  EXPECT_FALSE(Cycle(limit, after(false, true), after(true, false)).compatible);
  EXPECT_FALSE(
      Cycle(Check(Kind::kDetector, Checks::kTime, check, 0), after(false, true), after(true, true)).compatible);
}

// const int sent = Send(); if (urgent) ...; if (sent > 0) Count(); if (sent < 0) return -1;
TEST_F(ForcedCondition, OtherBranchesOnTheForcedVariableSawItsUnforcedValue) {
  for (const auto& [earlier, guard] :
       {std::pair(R"((> i"sent" 0))", R"((< i"sent" 0))"), std::pair(R"((> i"sent@1" 0))", R"((< i"sent@2" 0))")}) {
    const FunctionId send = program.Function(guard, {R"(b"urgent")", earlier, guard});
    const Fault failed = Check(Kind::kErrorReturn, Checks::kResult, send, 2);
    const LocalState real = Seen(send, {{0, true}, {1, false}, {2, true}});
    EXPECT_TRUE(Cycle(failed, real, Seen(send, {{0, true}, {1, true}})).compatible) << guard;
    EXPECT_FALSE(Cycle(failed, real, Seen(send, {{0, false}, {1, true}})).compatible) << guard;
  }
}

TEST_F(ForcedCondition, TheConfigurationStillCounts) {
  const FunctionId beat =
      program.Function("Beat", {R"(B"Options::batch")", R"x((and B"Options::probe" b"SendHeartbeat()@1"))x",
                                R"((>= i"failures@2" 3))", R"((not B"Options::probe"))"});
  const Fault limit = Check(Kind::kDetector, Checks::kLimit, beat, 2);
  EXPECT_EQ(Cycle(limit, Seen(beat, {{0, true}}), Seen(beat, {{0, false}})).core,
            (Strings{"!Options::batch", "Options::batch"}));
  const LocalState forced = Seen(beat, {{1, true}});
  const Verdict verdict = Cycle(limit, Seen(beat, {{1, false}}), forced);
  EXPECT_TRUE(verdict.compatible);
  EXPECT_EQ(verdict.needs, Strings{"Options::probe"});
  EXPECT_FALSE(Cycle(limit, Seen(beat, {{1, false}, {3, true}}), forced).compatible);
}

// The decoys flush-modes, scan-kinds and compaction-kinds of targets/:
//   if (request.mode == kSync) durable = WaitFor(timeout); else durable = IsHealthy();
//   if (!durable) throw FlushError();
TEST_F(ForcedCondition, ABranchThatChoosesWhatAFlagMeansStillCounts) {
  const FunctionId persist = program.Function("Persist", {R"((= i"request.mode@0" 0))", R"((not b"durable@1"))"});
  for (const Checks checks : {Checks::kWait, Checks::kTime, Checks::kState, Checks::kResult, Checks::kNone})
    EXPECT_FALSE(Cycle(Check(Kind::kThrow, checks, persist, 1), Seen(persist, {{0, true}, {1, true}}),
                       Seen(persist, {{0, false}}))
                     .compatible);
}

// if (sync) ...; if (sync && late) throw Late();
TEST_F(ForcedCondition, SoDoesABranchOnOneOfSeveralVariables) {
  const FunctionId put = program.Function("Put", {R"(b"sync")", R"((and b"sync" b"late"))"});
  EXPECT_FALSE(
      Cycle(Check(Kind::kThrow, Checks::kState, put, 1), Seen(put, {{0, true}}), Seen(put, {{0, false}})).compatible);
}

TEST_F(ForcedCondition, ADelayForcesNothing) {
  const FunctionId copy = program.Function("Copy", {R"((> i"left@0" 100))", R"((> i"left@1" 0))"});
  EXPECT_FALSE(
      Cycle(Check(Kind::kDelay, Checks::kNone, copy, 1), Seen(copy, {{0, true}}), Seen(copy, {{0, false}})).compatible);
}

}  // namespace
}  // namespace csnake::solver

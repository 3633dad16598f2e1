#include "gate/rules/times.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>

#include "gate/rules/verdict.h"
#include "store/committed/baseline.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr int64_t kNs = 1'000'000'000;
using Seconds = std::vector<int64_t>;

// A crash of 96 s, with one instance for each downtime. A victim that begins with `m` is a server's name.
Cell CrashOf(const std::string& victim, const Seconds& downtimes_s, int64_t recovery_s = 1) {
  const std::string event = "crash " + victim;
  Cell cell{{{"raft"}, {event}, {}, 96'000}, {event}, {"raft", {}}};
  model::EventResult& result = cell.result;
  result.trigger = {.event = event, .length_ns = 96 * kNs};
  result.kind = "crash";
  result.strikes_by_name = victim.starts_with('m');
  result.no_failover = std::ranges::min(downtimes_s) >= 96;
  for (const int64_t downtime_s : downtimes_s) {
    result.instances.push_back({downtime_s * kNs, recovery_s * kNs});
    result.trials.push_back({.setup = cell.setup, .trigger = result.trigger, .repeat = result.recovered++});
    result.downtime_ns = std::max(result.downtime_ns, std::optional(downtime_s * kNs));
  }
  return cell;
}

bool AlwaysRecurs(const CellKey& /*key*/) { return true; }

Baseline BaselineOf(const std::vector<Cell>& cells) {
  return BaselineFromText(ToText(Baseline{.outcomes = UpdateOutcomes({}, cells, {}, {}, AlwaysRecurs)}), "b").value();
}

Judgement TimesJudged(const std::vector<Cell>& before, const std::vector<Cell>& now, bool names_rules = false) {
  Judgement judgement;
  const Rules rules{.fail_on = {std::string(kSlowerRecovery)}, .names_rules = names_rules};
  CheckTimes(BaselineOf(before), now, {}, rules, judgement);
  return judgement;
}

TEST(CheckTimes, OneSlowCellIsRepeatedAndFailsWhenItsRepeatsAgree) {
  const std::vector before = {CrashOf("leader", {4})};
  const Judgement open = TimesJudged(before, {CrashOf("leader", {22})});
  EXPECT_EQ(Conclude(open), Ending::kInconclusive);
  ASSERT_EQ(open.repeats.size(), 2U);
  EXPECT_EQ(open.repeats[1].repeat, 2);
  const Judgement decided = TimesJudged(before, {CrashOf("leader", {22, 21, 22})});
  EXPECT_EQ(
      Sentence(decided, ""),
      "FAILED: soak raft: the downtime with event crash leader of 96 s rose from 4 s to 22 s (in 3 of 3 instances)\n");
  EXPECT_THAT(decided.repeats, IsEmpty());
  EXPECT_EQ(decided.overruns.size(), 1U);
}

TEST(CheckTimes, ALongerRecoveryFailsToo) {
  EXPECT_EQ(Conclude(TimesJudged({CrashOf("follower", {0}, 3)}, {CrashOf("follower", {0, 0, 0}, 8)})), Ending::kPass);
  EXPECT_EQ(Conclude(TimesJudged({CrashOf("follower", {0}, 3)}, {CrashOf("follower", {0, 0, 0}, 9)})), Ending::kFail);
}

TEST(CheckTimes, ARecoveryThatTheBaselineNeededAfterAnotherFaultOfThatVictimPasses) {
  const auto isolated = [](const Seconds& downtimes_s, int64_t recovery_s) {
    Cell cell = CrashOf("follower", downtimes_s, recovery_s);
    cell.result.kind = "isolate";
    cell.result.trigger.event = "isolate follower";
    cell.first_peer = cell.key.trigger = {"isolate follower"};
    return cell;
  };
  const auto ending = [&](const Cell& other, int64_t recovery_s) {
    return Conclude(TimesJudged({other, isolated({0}, 1)}, {other, isolated({0, 0, 0}, recovery_s)}));
  };
  EXPECT_EQ(ending(CrashOf("follower", {0}, 6), 7), Ending::kPass);
  EXPECT_EQ(ending(CrashOf("follower", {0}, 6), 9), Ending::kFail);
  EXPECT_EQ(ending(CrashOf("leader", {0}, 6), 7), Ending::kFail);
}

TEST(CheckTimes, ASplitVotePassesWithANoteAndDoesNotEnterTheBaseline) {
  const Cell split = CrashOf("leader", {96, 4, 5});
  const Judgement judgement = TimesJudged({CrashOf("leader", {4})}, {split});
  EXPECT_EQ(Conclude(judgement), Ending::kPass);
  EXPECT_THAT(judgement.notes, ElementsAre(HasSubstr("may be chance")));
  EXPECT_EQ(BaselineOf({split}).outcomes.times.at(0).downtime_ms, 5000);
}

TEST(CheckTimes, NoFailoverPassesUntilTheBaselineHasOne) {
  const Cell never = CrashOf("leader", {96, 97, 96});
  for (const std::vector<Cell>& before : {std::vector<Cell>(), {never}}) {
    const Judgement judgement = TimesJudged(before, {never});
    EXPECT_EQ(Conclude(judgement), Ending::kPass);
    EXPECT_THAT(Sentence(judgement, ""), HasSubstr("no failover in soak raft during event crash leader"));
  }
  EXPECT_THAT(Sentence(TimesJudged({CrashOf("leader", {60})}, {never}), ""), HasSubstr("its failover is lost"));
}

// Makes the repeats that the rule asks for, in three servers of which a random one leads each instance.
Ending GateOfRandomLeader(int64_t before_s, int64_t now_s, std::mt19937& random) {
  const auto downtime = [&](int64_t leader_s) { return random() % 3 == 0 ? leader_s : 0; };
  std::vector<Cell> before;
  std::map<std::string, Seconds> instances;
  for (const char* victim : {"m1", "m2", "m3"}) {
    before.push_back(CrashOf(victim, {downtime(before_s)}));
    instances[victim] = {downtime(now_s)};
  }
  while (true) {
    std::vector<Cell> now;
    now.reserve(instances.size());
    for (const auto& [victim, downtimes_s] : instances) now.push_back(CrashOf(victim, downtimes_s));
    const Judgement judgement = TimesJudged(before, now);
    if (judgement.repeats.empty()) return Conclude(judgement);
    for (const model::TrialPlan& plan : judgement.repeats)
      instances[plan.trigger.event.substr(plan.trigger.event.find(' ') + 1)].push_back(downtime(now_s));
  }
}

TEST(CheckTimes, AnotherLeaderIsNoSlowdownAndHidesNone) {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c, cert-msc51-cpp): the shares are those of this seed.
  int wrong = 0, caught = 0;
  for (int i = 0; i < 1000; ++i) {
    wrong += GateOfRandomLeader(4, 5, random) != Ending::kPass ? 1 : 0;
    caught += GateOfRandomLeader(4, 22, random) == Ending::kFail ? 1 : 0;
  }
  EXPECT_LE(wrong, 3);
  EXPECT_GE(caught, 400) << "both sides strike a leader in half of the rows, and a gate has seven rows";
}

TEST(CheckTimes, WhatOnlyOneSideMeasuredIsNamed) {
  const Cell both = CrashOf("leader", {4});
  Cell blind = both;
  blind.result.downtime_ns = blind.result.instances[0].downtime_ns = std::nullopt;
  EXPECT_THAT(TimesJudged({both, CrashOf("old", {1})}, {blind, CrashOf("new", {1})}).notes,
              ElementsAre("soak raft: only the baseline file has the downtime of event crash leader of 96 s",
                          "soak raft: only the baseline file has the times of event crash old of 96 s",
                          "soak raft: only this campaign has the times of event crash new of 96 s"));
}

TEST(CheckTimes, NothingToCompareIsSaidOrIsAGap) {
  const Cell cell = CrashOf("leader", {4});
  EXPECT_THAT(Sentence(TimesJudged({}, {cell}), ""), testing::ContainsRegex("^PASSED.*times were not compared"));
  EXPECT_EQ(Conclude(TimesJudged({}, {cell}, true)), Ending::kInconclusive);
  EXPECT_EQ(Conclude(TimesJudged({cell}, {}, true)), Ending::kInconclusive);
  EXPECT_EQ(Conclude(TimesJudged({CrashOf("renamed", {4})}, {cell})), Ending::kInconclusive);
}

TEST(UpdateOutcomes, KeepsWhatWasNotMeasuredWhileItCanRecur) {
  const Outcomes before = BaselineOf({CrashOf("follower", {0}), CrashOf("leader", {4})}).outcomes;
  const std::vector now = {CrashOf("leader", {9})};
  EXPECT_EQ(UpdateOutcomes(before, now, {}, {}, AlwaysRecurs), BaselineOf({CrashOf("follower", {0}), now[0]}).outcomes);
  EXPECT_EQ(UpdateOutcomes(before, now, {}, {}, [](const CellKey&) { return false; }), BaselineOf(now).outcomes);
}

TEST(Baseline, KeepsOutcomes) {
  const CellKey stall{{"raft", {{"size", "3"}}},
                      {.place = Place{"Apply<void (int)>", "kv (copy).cc", "while (more) {"}},
                      {"kv", 2},
                      6000};
  const Baseline baseline{.outcomes = {{{stall, std::nullopt, std::nullopt}, {CrashOf("a", {1}).key, 1000, 500}},
                                       {{stall, true, false}, {CrashOf("b", {1}).key, false, true}}}};
  EXPECT_EQ(BaselineFromText(ToText(baseline), "file"), baseline);
}

}  // namespace
}  // namespace csnake::gate

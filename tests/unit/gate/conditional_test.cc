// Outages that need a cost, a higher rate or a larger scale: when they are new, when fixed, and what they cannot change.
#include <gtest/gtest.h>

#include <cstdint>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "gate/match/condition.h"
#include "gate/match/update.h"
#include "gate/rules/guard.h"
#include "gate/rules/scenarios.h"
#include "gate/rules/verdict.h"
#include "model/runs/activity.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

using model::Confirmation;
using model::Fault;
using model::Kind;
using model::Outcome;
using model::Trial;
using Stories = std::vector<Story>;
using Texts = std::vector<std::string>;

constexpr Fault kAppend{{1}, Kind::kDelay, 0}, kCopy{{2}, Kind::kDelay, 0}, kTimeout{{3}, Kind::kDetector, 1},
    kLag{{4}, Kind::kDetector, 1};
constexpr int64_t kMs = 1'000'000;
const model::Condition kSlowAppend{.slowed = kAppend, .cost_ns = 8 * kMs};

// A function with another name has other sites.
model::Catalogue Code(const std::vector<Fault>& faults = {kAppend, kCopy, kTimeout, kLag}, uint64_t renamed = 0) {
  model::Catalogue catalogue;
  for (const Fault& fault : faults) {
    const uint64_t id = fault.site.value + renamed;
    model::Site& site = catalogue.sites[{id}];
    site.id = {id};
    site.kind = fault.kind;
    site.file = "src/kv.cc";
    site.function = {id};
    site.text = "text " + std::to_string(fault.site.value);
    catalogue.functions[{id}] = {.id = {id}, .name = "F" + std::to_string(id), .file = site.file, .branches = {}};
  }
  return catalogue;
}

// Its capacity is 10 ms an iteration.
Confirmation Outage(const model::Condition& condition, double share = 0.6, Fault line = kTimeout) {
  Confirmation outage;
  outage.setup = {"writers", {}, condition};
  outage.trigger = {.fault = kAppend, .length_ns = 8'000 * kMs};
  outage.persists = {line};
  outage.prevented_by = {{.fault = line, .keeps_firing = true}};
  outage.explanation = model::Explanation::kCascade;
  if (condition.slowed || condition.rate > 0)
    outage.vulnerability = {.capacity = 10 * kMs, .stays_from = share * 10 * kMs};
  return outage;
}

Stories StoriesWith(const std::vector<Confirmation>& outages) {
  model::Findings findings;
  findings.confirmations = outages;
  findings.cycles.push_back({.verdict = model::Verdict::kConfirmed});
  for (size_t i = 0; i < outages.size(); ++i) {
    const uint64_t line = outages[i].prevented_by.empty() ? 0 : outages[i].prevented_by.front().fault.site.value;
    findings.clusters.push_back({.id = "c-" + std::to_string(line), .cycles = {0}, .confirmation = i});
  }
  return StoriesOf(Code(), findings);
}

Stories Stitched(Stories stories) {
  for (Story& story : stories) story.loops = {PlaceOf(Code(), kAppend.site)};
  return stories;
}

Tried TriedWith(const std::vector<Trial>& trials = {}, const RateCapacities& rates = {}) {
  Tried tried = CodeOf(Code());
  AddTrials(Code(), trials, tried, rates);
  return tried;
}

Known Committed(const Stories& stories, const Known& before = {}, const Tried& tried = TriedWith()) {
  return {.baseline = BaselineFromText(ToText(Update(before.baseline, stories, tried)), "baseline").value()};
}

Judgement JudgeFor(const Texts& fail_on, const Known& known, const Stories& now, const Tried& tried = TriedWith()) {
  Judgement judgement = Judge(known, now, tried, {.fail_on = fail_on, .today = "2027-02-01"});
  for (Finding& finding : judgement.findings) finding.again = Again::kHappened;
  return judgement;
}

Ending EndingFor(const std::string& rule, const Known& known, const Stories& now, const Tried& tried = TriedWith()) {
  return Conclude(JudgeFor({rule}, known, now, tried));
}

Finding First(const Known& known, const Stories& now, const Tried& tried = TriedWith()) {
  return JudgeFor({}, known, now, tried).findings.at(0);
}

Trial Stall(const model::Condition& condition, Outcome outcome = Outcome::kRecovered, int64_t length_ms = 8'000) {
  return {.setup = {"writers", {}, condition},
          .trigger = {.fault = kAppend, .length_ns = length_ms * kMs},
          .outcome = outcome,
          .persists = {kTimeout}};
}

Trial Capacity(int64_t cost_ns) {
  Trial trial = Stall({});
  trial.role = model::TrialRole::kCapacity;
  trial.borne = {.cost_ns = cost_ns};
  return trial;
}

TEST(Conditional, FailsOnlyTheGatesThatAskForIt) {
  const Stories now = StoriesWith({Outage(kSlowAppend)});
  EXPECT_EQ(EndingFor("new-confirmed", {}, now), Ending::kPass);
  EXPECT_EQ(EndingFor("new-plausible", {}, now), Ending::kPass);
  EXPECT_EQ(EndingFor("new-conditional", {}, now), Ending::kFail);
  EXPECT_EQ(EndingFor("new-conditional", Committed(now), now), Ending::kPass);
  const std::string said = Sentence(JudgeFor({"new-conditional"}, {}, now), "");
  EXPECT_TRUE(said.contains("only with injected latency in F1, from 60 % of the capacity")) << said;
  EXPECT_TRUE(said.contains("that is when the utilisation of `F1` reaches 60 %")) << said;
}

TEST(Conditional, ANoteOnSpareCapacityFailsNoGate) {
  Confirmation near = Outage(kSlowAppend, 0.9);
  EXPECT_EQ(EndingFor("new-conditional", {}, StoriesWith({near})), Ending::kPass);
  EXPECT_EQ(First({}, StoriesWith({near})).note, "it is only a note, because production would hardly meet its stress");
  EXPECT_EQ(EndingFor("new-conditional", {}, StoriesWith({Outage(kSlowAppend, 0.804)})), Ending::kFail);
  near.vulnerability = {.capacity = 10 * kMs, .stays_from = 9 * kMs, .rough = true};
  EXPECT_EQ(EndingFor("new-conditional", {}, StoriesWith({near})), Ending::kFail) << "it may need less";
  near.vulnerability = {.capacity = 10 * kMs, .bound = model::Bound::kMachine, .stays_from = 9 * kMs};
  EXPECT_EQ(EndingFor("new-conditional", {}, StoriesWith({near})), Ending::kFail) << "its capacity may be higher";
}

TEST(Conditional, AnAcceptedNoteExcusesNoFinding) {
  Known known = Committed(StoriesWith({Outage(kSlowAppend, 0.9)}));
  known.decisions = {{.id = "c-3", .reason = "we keep half of the capacity spare"}};
  const Stories now = StoriesWith({Outage(kSlowAppend, 0.3)});
  EXPECT_EQ(EndingFor("new-conditional", known, now), Ending::kFail);
  EXPECT_EQ(First(known, now).note,
            "the baseline file lists it only as a note on spare capacity, from 90 % of the capacity");
  EXPECT_EQ(EndingFor("new-conditional", Committed(now, known), now), Ending::kPass);
  EXPECT_EQ(EndingFor("new-conditional", known, StoriesWith({Outage(kSlowAppend, 0.75)})), Ending::kPass)
      << "two searches of one build differ by as much";
}

TEST(Conditional, AFindingReplacesItsNoteBeforeItsAblationsAreMade) {
  Confirmation note = Outage(kSlowAppend, 0.9), open = Outage(kSlowAppend, 0.3);
  note.amplifier = open.amplifier = {.fault = kTimeout};
  open.prevented_by.clear();
  open.explanation = model::Explanation::kOpen;
  const Known known = Committed(StoriesWith({note}));
  const Stories now = StoriesWith({open});
  ASSERT_TRUE(First(known, now).is_new_again);
  EXPECT_EQ(EndingFor("new-conditional", Committed(now, known), now), Ending::kPass);
}

TEST(Conditional, AStitchedOneIsAsNewAsItsCycle) {
  const Stories now = Stitched(StoriesWith({Outage(kSlowAppend)}));
  EXPECT_EQ(EndingFor("new-plausible", {}, now), Ending::kFail);
  const Known plausible = Committed({{.id = now[0].id, .loops = now[0].loops}});
  EXPECT_EQ(EndingFor("new-plausible", plausible, now), Ending::kPass);
  const Known other_line = Committed(Stitched(StoriesWith({Outage(kSlowAppend, 0.6, kLag)})));
  EXPECT_EQ(EndingFor("new-plausible", other_line, now), Ending::kPass);
  EXPECT_EQ(EndingFor("new-conditional", other_line, now), Ending::kFail);
}

TEST(Conditional, IsNewOnceItIsConfirmedWhateverWasDecided) {
  Known known = Committed(StoriesWith({Outage(kSlowAppend)}));
  known.decisions = {{.id = "c-3", .reason = "our disks are fast"}};
  const Stories now = StoriesWith({Outage(kSlowAppend), Outage({})});
  const Judgement judgement = JudgeFor({"new-confirmed"}, known, now);
  EXPECT_EQ(Conclude(judgement), Ending::kFail);
  ASSERT_EQ(judgement.findings.size(), 1U);
  EXPECT_EQ(judgement.findings[0].status, Status::kNew);
  EXPECT_EQ(judgement.notes, Texts{});
  EXPECT_EQ(EndingFor("new-confirmed", Committed(now, known), now), Ending::kPass);
}

TEST(Conditional, AConfirmedOneIsBetterOnlyWhenItsTriggerWasSurvived) {
  const Known known = Committed(StoriesWith({Outage({})}));
  const Stories now = StoriesWith({Outage(kSlowAppend)});
  EXPECT_EQ(EndingFor("new-conditional", known, now), Ending::kPass);
  EXPECT_TRUE(First(known, now).note.starts_with("it may be better"));
  EXPECT_EQ(Committed(now, known).baseline, known.baseline);
  const Tried survived = TriedWith({Stall({})});
  EXPECT_TRUE(First(known, now, survived).note.starts_with("it is better"));
  EXPECT_EQ(Committed(now, known, survived).baseline, Committed(now).baseline);
}

TEST(Conditional, AClearlySmallerDistanceIsTold) {
  Confirmation before = Outage(kSlowAppend, 0.6), now = Outage(kSlowAppend, 0.17);
  const auto note = [&] { return First(Committed(StoriesWith({before})), StoriesWith({now})).note; };
  EXPECT_TRUE(note().contains("from 60 % of the capacity before, and is from 17 %")) << note();
  for (Confirmation* one : {&before, &now}) one->vulnerability = {.stays_from = one == &now ? 1e6 : 4e6};
  EXPECT_TRUE(note().contains("from 4 ms an iteration before, and is from 1 ms")) << note();
  before.vulnerability = {.stays_from = 4e6, .rough = true};
  EXPECT_EQ(note(), "");
  before = Outage(kSlowAppend, 0.6);
  now = Outage(kSlowAppend, 0.4);
  EXPECT_EQ(note(), "");
  now = Outage({.slowed = kCopy, .cost_ns = kMs}, 0.1);
  EXPECT_EQ(note(), "");
}

TEST(Conditional, IsFixedOnlyUnderItsKindOfConditionAtAsHighAShare) {
  const Known known = Committed(StoriesWith({Outage(kSlowAppend, 0.6)}));
  const auto status = [&](const std::vector<Trial>& trials) { return First(known, {}, TriedWith(trials)).status; };
  const Trial borne = Capacity(10 * kMs);
  EXPECT_EQ(status({borne, Stall(kSlowAppend)}), Status::kFixed);
  EXPECT_EQ(status({Capacity(40 * kMs), Stall(kSlowAppend)}), Status::kNotChecked);
  EXPECT_EQ(status({Stall(kSlowAppend)}), Status::kNotChecked);
  EXPECT_EQ(status({borne, Stall({}), Stall({.slowed = kCopy, .cost_ns = 8 * kMs})}), Status::kNotChecked);
  EXPECT_EQ(status({borne, Stall(kSlowAppend, Outcome::kRecovered, 2'000)}), Status::kNotChecked);
  EXPECT_EQ(status({borne, Stall(kSlowAppend), Stall(kSlowAppend, Outcome::kStayed)}), Status::kNotChecked);
  Trial control = Stall({.slowed = kAppend, .cost_ns = 40 * kMs});
  control.role = model::TrialRole::kControl;
  control.trigger = {};
  EXPECT_EQ(status({borne, control, Stall(kSlowAppend)}), Status::kNotChecked) << "it bears more than its ramp said";
  Trial fresh = Stall(kSlowAppend);
  fresh.role = model::TrialRole::kConfirm;
  EXPECT_EQ(status({borne, Stall(kSlowAppend, Outcome::kStayed), fresh}), Status::kFixed) << "that was a backlog";
  EXPECT_EQ(status({borne, Stall(kSlowAppend, Outcome::kStayed, 20'000), fresh}), Status::kNotChecked);
  EXPECT_EQ(EndingFor("new-confirmed", known, {}), Ending::kPass);
  EXPECT_EQ(EndingFor("new-conditional", known, {}), Ending::kInconclusive);
}

TEST(Conditional, ARateIsAKindOfItsOwn) {
  const Known rate = Committed(StoriesWith({Outage({.rate = 900}, 0.6)}));
  const model::SoakSetup writers{"writers", {}};
  EXPECT_EQ(First(rate, {}, TriedWith({Stall({.rate = 400})}, {{writers, 500}})).status, Status::kFixed);
  EXPECT_EQ(First(rate, {}, TriedWith({Stall({.rate = 900})}, {{writers, 5'000}})).status, Status::kNotChecked);
}

TEST(Conditional, IsPrunedWhenItsLoopIsGone) {
  const Known known = Committed(StoriesWith({Outage({.slowed = kCopy, .cost_ns = kMs})}));
  const Tried without = CodeOf(Code({kAppend, kTimeout}));
  EXPECT_EQ(First(known, {}, without).status, Status::kNotChecked);
  EXPECT_TRUE(Prune(known.baseline, {}, without).stories.empty());
  EXPECT_EQ(Prune(known.baseline, {}, TriedWith()), known.baseline);
}

TEST(Conditional, TrialsSayNothingOfTheSoakAsConfigured) {
  const std::vector<Trial> trials = {Capacity(kMs), Stall(kSlowAppend), Stall({.rate = 9}, Outcome::kStayed)};
  EXPECT_TRUE(TriedWith(trials).nothing());
  model::Findings findings;
  findings.damage = {{.setup = trials[1].setup, .trigger = trials[1].trigger}};
  EXPECT_TRUE(StoriesOf(Code(), findings).empty());
}

TEST(Conditional, WhatIsLeftOrOpenIsAGapOnlyForWhoAsks) {
  const auto endings = [](model::SoakBasis soak) {
    soak.trials = 1;
    Tried tried = TriedWith();
    AddBasis(Code(), {.soaks = {soak}}, tried);
    EXPECT_EQ(EndingFor("new-confirmed", {}, {}, tried), Ending::kPass);
    return EndingFor("new-conditional", {}, {}, tried);
  };
  EXPECT_EQ(endings({.conditional_trials = 3, .conditional_left = 0}), Ending::kPass);
  EXPECT_EQ(endings({}), Ending::kInconclusive);
  EXPECT_EQ(endings({.conditional_trials = 3}), Ending::kInconclusive);
  EXPECT_EQ(endings({.conditional_trials = 3, .conditional_left = 1}), Ending::kInconclusive);
  EXPECT_EQ(endings({.conditional_trials = 3,
                     .conditional_left = 0,
                     .conditional_unconfirmed = {Stall(kSlowAppend, Outcome::kStayed)}}),
            Ending::kInconclusive);
}

std::vector<Confirmation> SomeOutages(const model::Condition& condition, std::mt19937& random) {
  std::vector<Confirmation> outages;
  for (auto left = random() % 3; left > 0; --left) {
    Confirmation& outage = outages.emplace_back(Outage(condition, 0.6, random() % 2 == 0 ? kTimeout : kLag));
    if (random() % 2 == 0) outage.persists = {kTimeout, kLag};
    if (random() % 3 == 0) outage.prevented_by.clear();
  }
  return outages;
}

TEST(Conditional, NeverChangesTheEndingOfADefaultGate) {
  for (unsigned seed = 0; seed < 400; ++seed) {
    std::mt19937 random(seed);
    const Stories before = StoriesWith(SomeOutages({}, random)), plain = StoriesWith(SomeOutages({}, random));
    Stories more_before = before, more = plain;
    for (Stories* stories : {&more_before, &more})
      for (Story& story : StoriesWith(SomeOutages(kSlowAppend, random))) stories->push_back(std::move(story));
    Tried tried = TriedWith();
    if (random() % 2 == 0) tried.unconfirmed = {StoryOf(Code(), Stall({}, Outcome::kStayed))};
    EXPECT_EQ(EndingFor("new-confirmed", Committed(more_before), more, tried),
              EndingFor("new-confirmed", Committed(before), plain, tried))
        << "seed " << seed;
  }
}

TEST(Conditional, TheBaselineKeepsItAndRefusesHalfOfIt) {
  const Stories now = StoriesWith({Outage({.slowed = kAppend, .cost_ns = kMs, .recovery_ns = 900 * kMs}, 0.17)});
  EXPECT_EQ(Committed(now).baseline.stories.at(0).condition, now[0].condition);
  const auto read = [](const std::string& verdict) {
    const std::string margin = R"("margin": {"soak": "s", "trigger": "event e", "survived_ms": 0, "stayed_ms": 0})";
    return BaselineFromText(
        R"({"schema": 1, "findings": [{"id": "c-1", )" + margin + R"(, "verdict": )" + verdict + "}]}", "b");
  };
  EXPECT_TRUE(read(R"("conditional", "condition": {"rate": 9})"));
  for (const char* half :
       {R"("conditional")", R"("conditional", "condition": {})", R"("conditional", "condition": {"slowed": "here"})",
        R"("confirmed", "condition": {"rate": 9})"})
    EXPECT_FALSE(read(half)) << half;
}

TEST(Conditional, AGuardFindsItsSlowedLoopAgainOrSaysThatItIsGone) {
  const Confirmation outage = Outage({.slowed = kCopy, .cost_ns = 1'600, .recovery_ns = 500 * kMs});
  const Guard written = GuardOf(Code(), outage, "c-3", "s", {kLag});
  EXPECT_TRUE(ToText(written).contains("length_ms: 8000")) << ToText(written);
  const Guard guard = GuardFromText(ToText(written), "g.yml").value();
  EXPECT_EQ(guard, written);
  EXPECT_EQ(SetupIn(guard, Code()).value(), outage.setup);
  const model::Catalogue renamed = Code({kAppend, kCopy, kLag}, 10);
  EXPECT_EQ(SetupIn(guard, renamed).value().condition.slowed, (Fault{{12}, Kind::kDelay, 0}));
  EXPECT_TRUE(OrdinaryIn(guard, renamed).contains({{14}, Kind::kDetector, 1}));
  EXPECT_EQ(OrdinaryIn(guard, renamed).size(), 2U);
  const auto gone = SetupIn(guard, Code({kAppend}));
  ASSERT_FALSE(gone);
  EXPECT_EQ(gone.error().code, model::Code::kUnavailable);
}

TEST(Conditional, AScaleIsFixedOnlyByAsMuchOfTheSameScale) {
  const model::Condition rows{.scales = {{"rows", 800}}};
  const Known known = Committed(StoriesWith({Outage(rows)}));
  EXPECT_EQ(LevelText(known.baseline.stories.at(0).condition.value()), "rows = 800");
  EXPECT_EQ(First(known, {}, TriedWith({Stall(rows)})).status, Status::kFixed);
  for (const model::Condition& other :
       {model::Condition{.rate = 900}, {.scales = {{"rows", 790}}}, {.scales = {{"keys", 900}}}})
    EXPECT_EQ(First(known, {}, TriedWith({Stall(other)})).status, Status::kNotChecked);
  gate::Committed committed{
      .stories = known.baseline.stories, .soaks = {{.setup = {"writers", {}}}}, .conditional = true};
  EXPECT_EQ(ScenariosOf(committed, Code()).impossible.at(0).why, "soak writers has no scale {rows}");
  committed.soaks[0].scales = {{"rows", 10}};
  EXPECT_EQ(ScenariosOf(committed, Code()).possible.at(0).plan.setup.condition, rows);
}

TEST(Conditional, AGuardCombinesScalesWithARateAndACost) {
  const Confirmation outage =
      Outage({.rate = 9, .slowed = kCopy, .cost_ns = 5, .scales = {{"clients", 2}, {"rows", 800}}});
  const Guard guard = GuardFromText(ToText(GuardOf(Code(), outage, "c-3", "s")), "g.yml").value();
  EXPECT_EQ(SetupIn(guard, Code()).value(), outage.setup);
}

TEST(Conditional, AGuardWithHalfAConditionIsRefused) {
  const std::string plain = ToText(GuardOf(Code(), Outage({}), "c-3", "s"));
  EXPECT_EQ(GuardFromText(plain + "rate: 900\n", "g.yml").value().setup.condition.rate, 900);
  for (const char* more : {"cost_ns: 5\n", "slowed: 'F (a.cc): x'\n", "slowed: x\ncost_ns: 5\n", "clock_factor: 0\n",
                           "slowed_in: server\n", "ordinary: [x]\n", "scales: 5\n", "scales: {rows: 0}\n"})
    EXPECT_FALSE(GuardFromText(plain + more, "g.yml")) << more;
}

TEST(Outages, AMuchLongerTriggerThatWasSurvivedIsNoRepair) {
  const Known known = Committed(StoriesWith({Outage({})}));
  std::vector<Trial> trials = {Stall({}, Outcome::kRecovered, 60'000)};
  const Finding finding = First(known, {}, TriedWith(trials));
  EXPECT_EQ(finding.status, Status::kNotChecked);
  trials.push_back(Stall({}));
  EXPECT_EQ(First(known, {}, TriedWith(trials)).status, Status::kFixed);
}

TEST(Scenarios, AnOutageOfTheBaselineIsRepeatedInRenamedCodeAndAConditionalOneOnlyOnRequest) {
  Confirmation outage = Outage({});
  outage.trigger = {.fault = kAppend, .program = "/srv/db", .instance = 2, .length_ns = 600 * kMs};
  gate::Committed committed{
      .stories = Committed(StoriesWith({outage, Outage(kSlowAppend, 0.6, kLag)})).baseline.stories,
      .soaks = {{.setup = {"writers", {}}}}};
  const Scenarios plain = ScenariosOf(committed, Code({kAppend, kTimeout, kLag}, 10));
  ASSERT_EQ(plain.possible.size(), 1U);
  EXPECT_EQ(plain.possible[0].plan.trigger,
            (model::Trigger{
                .fault = Fault{{11}, Kind::kDelay, 0}, .program = "db", .instance = 2, .length_ns = 1'200 * kMs}));
  committed.conditional = true;
  const Scenarios all = ScenariosOf(committed, Code());
  ASSERT_EQ(all.possible.size(), 2U);
  EXPECT_EQ(all.possible[1].plan.setup.condition, kSlowAppend);
}

model::TrialPlan Repeated(const Confirmation& outage, const model::Catalogue& code = Code()) {
  const gate::Committed committed{.stories = Committed(StoriesWith({outage})).baseline.stories,
                                  .soaks = {{.setup = {"writers", {}}}},
                                  .conditional = true};
  return ScenariosOf(committed, code).possible.at(0).plan;
}

TEST(Scenarios, ASlowedRecoveryKeepsItsLengthAndASteadyCostGetsNone) {
  for (const int64_t recovery_ns : {int64_t{0}, 40'000 * kMs, 1'800'000 * kMs}) {
    Confirmation outage = Outage({.slowed = kCopy, .cost_ns = kMs, .recovery_ns = recovery_ns});
    outage.vulnerability->capacity = 0;
    EXPECT_EQ(Repeated(outage).setup, outage.setup);
  }
}

TEST(Scenarios, AFailingCallIsNeitherRepeatedNorClearedByADelayInIt) {
  const Fault failing{{9}, Kind::kLibraryError, 0};
  model::Catalogue code = Code();
  model::Site& call = code.sites[failing.site] = code.sites.at(kAppend.site);
  call.id = failing.site;
  call.kind = failing.kind;
  Confirmation outage = Outage({});
  outage.trigger.fault->kind = failing.kind;
  EXPECT_EQ(Repeated(outage, code).trigger.fault, failing);

  const Known known = Committed(StoriesWith({outage}));
  Trial survived = Stall({});
  EXPECT_EQ(First(known, {}, TriedWith({survived})).status, Status::kNotChecked);
  survived.trigger = outage.trigger;
  EXPECT_EQ(First(known, {}, TriedWith({survived})).status, Status::kFixed);
}

TEST(Scenarios, AGuardThatCannotBeMadeIsNotCheckedAndFailsNothing) {
  gate::Committed committed{.guards = {GuardOf(Code(), Outage({}), "c-3", "a storm")},
                            .soaks = {{.setup = {"writers", {}}}}};
  EXPECT_EQ(ScenariosOf(committed, Code()).possible.at(0).plan.trigger, Outage({}).trigger);
  Judgement judgement;
  AddUncheckedGuards(committed.guards, ScenariosOf(committed, Code({kCopy})).impossible, judgement);
  EXPECT_EQ(judgement.findings.at(0).status, Status::kNotChecked);
  EXPECT_EQ(Conclude(judgement), Ending::kPass);
  committed.soaks.clear();
  EXPECT_EQ(ScenariosOf(committed, Code()).impossible.at(0).why, "csnake.yml has no soak writers");
}

TEST(Outages, AnEntryWhoseLineWasRenamedAndEditedIsComparedByItsTrigger) {
  const Known known = Committed(StoriesWith({Outage({})}));
  const Stories now = StoriesWith({Outage({}, 0, kLag)});
  EXPECT_EQ(First(known, now).status, Status::kNew) << "its line is still there";
  EXPECT_EQ(First(known, now, CodeOf(Code({kAppend, kCopy, kLag}))).status, Status::kKnown);
}

TEST(Clocks, AChangeOfClockAloneNeverEndsAFinding) {
  for (const model::Condition& condition : {model::Condition(), kSlowAppend}) {
    for (const model::Clock seen : {model::Clock::kReal, model::Clock::kSimulated}) {
      if (condition.IsNone() && seen == model::Clock::kSimulated) continue;
      Confirmation outage = Outage(condition);
      outage.clock = seen;
      const Known known = Committed(StoriesWith({outage}));
      for (const model::Clock clock : {model::Clock::kReal, model::Clock::kSimulated}) {
        Trial survived = Stall(condition);
        survived.clock = clock;
        const Finding finding = First(known, {}, TriedWith({Capacity(10 * kMs), survived}));
        EXPECT_EQ(finding.status, clock == seen ? Status::kFixed : Status::kNotChecked) << finding.note;
        outage.clock = condition.IsNone() ? seen : clock;
        EXPECT_EQ(First(known, StoriesWith({outage})).status, Status::kKnown);
      }
    }
  }
}

TEST(Clocks, AGuardKeepsItsClockAndOnlyAConditionalOneMayBeSimulated) {
  Confirmation outage = Outage(kSlowAppend);
  outage.clock = model::Clock::kSimulated;
  const Guard guard = GuardOf(Code(), outage, "c-1", "story");
  EXPECT_EQ(GuardFromText(ToText(guard), "guard").value(), guard);
  const std::string plain = ToText(GuardOf(Code(), Outage({}), "c-1", "story"));
  EXPECT_EQ(GuardFromText(plain, "guard").value().clock, model::Clock::kReal);
  for (const std::string more : {"clock: simulated\n", "clock: fast\n"})
    EXPECT_FALSE(GuardFromText(plain + more, "guard"));
}

TEST(GateCondition, AnActivityIsToldInAnOperatorsUnits) {
  const auto of = [](model::Activity activity) {
    model::Catalogue catalogue;
    model::AddServer("replica", "db", catalogue);
    return Condition{.slowed = PlaceOf(catalogue, model::FaultOf(activity, "replica").site), .level = 3'400'000};
  };
  EXPECT_EQ(KindText(of(model::Activity::kRead)), "slower reads in server replica");
  EXPECT_EQ(LevelText(of(model::Activity::kRead)), "301 kB/s");
  EXPECT_EQ(LevelText(of(model::Activity::kSync)), "3.4 ms more");
}

}  // namespace
}  // namespace csnake::gate

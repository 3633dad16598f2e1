// What a diagnosis does to the identity of a finding: from the grouping of outages to the verdict of a later gate.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "campaign/analysis.h"
#include "campaign/soaks/soak_story.h"
#include "gate/match/damage.h"
#include "gate/match/update.h"
#include "gate/rules/scenarios.h"
#include "model/runs/activity.h"
#include "model/trials/equal_nodes.h"
#include "soak/findings/by_diagnosis.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate::diagnosed {
namespace {

using model::Confirmation;
using model::Diagnosis;
using model::RemedyKind;
using model::StepKind;
using testing::ElementsAre;
using testing::HasSubstr;
using Build = std::vector<Story>;

constexpr const char* kJournal = "cannot replay the journal at offset #";
constexpr const char* kLease = "lease expired, stepping down";
constexpr const char* kSnapshot = "snapshot transfer aborted";

model::Catalogue Servers() {
  model::Catalogue catalogue;
  for (const char* name : {"db1", "db2", "proxy"}) model::AddServer(name, "db", catalogue);
  for (const char* name : {"db1", "db2"}) model::AddEqualNode(name, "db1", catalogue);
  for (const uint64_t id : {1U, 2U}) {
    model::Site& site = catalogue.sites[{id}];
    site.id = {id};
    site.kind = model::Kind::kThrow;
    site.text = "throw " + std::to_string(id);
  }
  return catalogue;
}

// The node logs the line in each round. A pause of the load, a restart and an empty start are tried up to the cure.
Diagnosis Logs(const std::string& line, RemedyKind cure = RemedyKind::kRestart, const std::string& node = "db1") {
  Diagnosis found{.shape = model::Shape::kRepeats,
                  .node = node,
                  .failing = {{.kind = StepKind::kConnect, .node = node, .peer = "proxy"},
                              {.kind = StepKind::kLog, .node = node, .text = line}},
                  .fails = 1,
                  .is_complete = true};
  for (const RemedyKind kind : {RemedyKind::kPauseLoad, RemedyKind::kRestart, RemedyKind::kEmpty})
    if (kind <= cure)
      found.remedies.push_back({.kind = kind,
                                .node = kind == RemedyKind::kPauseLoad ? "" : node,
                                .recovered = kind == cure ? 2 : 0,
                                .of = kind == cure ? 2 : 1});
  found.cure = found.remedies.size() - 1;
  return found;
}

// All collapses of a soak have the same signs.
Confirmation Collapse(const std::string& event) {
  Confirmation outage;
  outage.setup.name = "raft";
  outage.trigger.event = event;
  outage.with = outage.with_of = 3;
  outage.explanation = model::Explanation::kUnexplained;
  outage.health = {.before = 20, .after = 0, .back = false};
  return outage;
}

Confirmation With(Confirmation outage, Diagnosis found) {
  outage.outlasts_stress = found.OutlastsStress();
  outage.diagnosis = std::make_shared<const Diagnosis>(std::move(found));
  return outage;
}

Confirmation Collapse(const std::string& event, Diagnosis found) { return With(Collapse(event), std::move(found)); }

// It has other signs than a collapse.
Confirmation Storm(const std::string& event) {
  Confirmation outage = Collapse(event);
  outage.persists = {model::FaultOf(model::Activity::kLogLine, "proxy"),
                     model::FaultOf(model::Activity::kMessage, "proxy")};
  outage.failures = {{.fault = outage.persists[0]}};
  outage.work = {{.fault = outage.persists[1]}};
  return outage;
}

// As the signs group them.
Confirmation Group(Confirmation leader, const std::vector<Confirmation>& variants) {
  for (const Confirmation& variant : variants) leader.others.push_back(variant.trigger);
  leader.variants = variants;
  return leader;
}

Confirmation UnderSlowDisk(Confirmation outage) {
  outage.setup.condition = {.slowed = model::FaultOf(model::Activity::kSync, "db1"), .cost_ns = 8'000'000};
  return outage;
}

Diagnosis Lifted(Diagnosis found) {
  found.lifted = {.down = 2, .of = 2};
  return found;
}

model::Damage Crash(const std::string& event, const std::string& last_line) {
  Diagnosis found = Logs(last_line);
  found.shape = model::Shape::kEnded;
  if (last_line.empty()) found.failing.pop_back();
  found.fails = found.failing.size();
  found.failing.push_back({.kind = StepKind::kExit, .node = "db1", .text = "signal 6"});
  return {.setup = {"raft", {}}, .trigger = {.event = event}, .diagnosis = std::make_shared<const Diagnosis>(found)};
}

campaign::Analysis Analysed(const std::vector<Confirmation>& outages, const std::vector<model::Damage>& crashes = {}) {
  campaign::Analysis analysis;
  analysis.catalogue = Servers();
  soak::Conclusions conclusions{.confirmed = outages, .damage = crashes};
  soak::GroupByDiagnosis(analysis.catalogue, conclusions);
  campaign::AddSoaks(analysis.catalogue, conclusions, {}, analysis.findings);
  return analysis;
}

Build BuildWith(const std::vector<Confirmation>& outages, const std::vector<model::Damage>& crashes = {}) {
  Build build = StoriesOf(Servers(), Analysed(outages, crashes).findings);
  RelateToDamage({}, {}, build);
  return build;
}

// Each trigger was tried. The system survived those that no finding has.
Tried TriedIn(const Build& build) {
  std::vector<model::Trial> trials;
  for (const char* event : {"pause", "restart", "cut"}) {
    const bool stayed = std::ranges::any_of(build, [&](const Story& one) {
      return !one.condition && (one.margin.value().trigger.event == event || one.triggers.contains({event}));
    });
    trials.push_back({.setup = {"raft", {}},
                      .trigger = {.event = event},
                      .outcome = stayed ? model::Outcome::kStayed : model::Outcome::kRecovered});
  }
  Tried tried = CodeOf(Servers());
  AddTrials(Servers(), trials, tried);
  return tried;
}

Baseline ThroughFile(const Baseline& baseline) { return BaselineFromText(ToText(baseline), "baseline").value(); }

Known Updated(const Build& build, const Known& before = {}) {
  return {.baseline = ThroughFile(Update(before.baseline, build, TriedIn(build))), .decisions = before.decisions};
}

// As `csnake triage set` does it.
Known Accepted(const Build& build, size_t index, Known known = {}) {
  known.baseline = ThroughFile(Accept(known.baseline, build.at(index), build));
  known.decisions.push_back({.id = build.at(index).id, .reason = "until 2.4"});
  return known;
}

Judgement JudgementOn(const Known& known, const Build& build) {
  return Judge(known, build, TriedIn(build), {.fail_on = {"new-confirmed", "new-damage"}, .today = "2027-02-01"});
}

// "pause fails", "cut known": each finding with its trigger.
std::vector<std::string> Verdicts(const Known& known, const Build& build) {
  std::vector<std::string> lines;
  for (const Finding& one : JudgementOn(known, build).findings)
    lines.push_back(one.story.margin.value().trigger.event + " " +
                    std::string(one.fatal ? "fails" : ToName(one.status)));
  return lines;
}

std::vector<std::string> Verdicts(const Confirmation& before, const Confirmation& now) {
  return Verdicts(Accepted(BuildWith({before}), 0), BuildWith({now}));
}

Confirmation ThreeFlaws() {
  return Group(Collapse("pause", Logs(kJournal)),
               {Collapse("restart", Logs(kLease)), Collapse("cut", Logs(kSnapshot))});
}

TEST(ThreeFlaws, WithOneSetOfSignsGetThreeIdsAndAcceptingOneHidesNoOther) {
  const Build build = BuildWith({ThreeFlaws()});
  ASSERT_EQ(build.size(), 3U);
  EXPECT_EQ((std::set{build[0].id, build[1].id, build[2].id}).size(), 3U);
  EXPECT_THAT(build[0].triggers, ElementsAre(TriggerKey{"pause"}));
  EXPECT_THAT(Verdicts(Accepted(build, 0), build), ElementsAre("restart fails", "cut fails", "pause known"));
  EXPECT_THAT(Verdicts(Accepted(build, 2), build), ElementsAre("pause fails", "restart fails", "cut known"));
  EXPECT_THAT(Verdicts(Updated(build), build), ElementsAre("pause known", "restart known", "cut known"));
}

TEST(ThreeFlaws, InThreeBuildsBehindOneTriggerAreEachNew) {
  const Known known = Accepted(BuildWith({Collapse("pause", Logs(kJournal))}), 0);
  for (const char* line : {kLease, kSnapshot}) {
    const Finding found = JudgementOn(known, BuildWith({Collapse("pause", Logs(line))})).findings.at(0);
    EXPECT_TRUE(found.fatal);
    EXPECT_FALSE(found.decision);
    EXPECT_NE(found.story.id, known.decisions[0].id);
    EXPECT_THAT(found.note, testing::AllOf(HasSubstr(known.decisions[0].id), HasSubstr(kJournal), HasSubstr(line)));
  }
}

TEST(ThreeFlaws, AreAllKnownToAnEntryWithoutADiagnosisUntilItIsUpdated) {
  const Build build = BuildWith({ThreeFlaws()});
  for (const char* event : {"pause", "cut"}) {
    const Known old = Accepted(BuildWith({Collapse(event)}), 0);
    EXPECT_THAT(Verdicts(old, build), testing::UnorderedElementsAre("pause known", "restart known", "cut known"));
    const Known updated = Updated(build, old);
    EXPECT_EQ(updated.baseline, Updated(build).baseline);
    EXPECT_THAT(ChangedIds(old.baseline, build, TriedIn(build)), testing::Contains(testing::Key(old.decisions[0].id)));
  }
}

TEST(ThreeFlaws, DoNotHideThatTheirOutageHasBecomeDeeper) {
  Confirmation mild = Collapse("cut");
  mild.health = {.before = 20, .after = 15, .back = false};
  const Build build = BuildWith({Group(Collapse("pause", Logs(kJournal)), {With(mild, Logs(kLease))})});
  EXPECT_THAT(Verdicts(Updated(BuildWith({mild})), build), ElementsAre("pause fails", "cut known"));
}

TEST(ThreeFlaws, StayInTheBaselineWhileACampaignHasNoDiagnosis) {
  const Known known = Updated(BuildWith({ThreeFlaws()}));
  const Build bare = BuildWith({Group(Collapse("pause"), {Collapse("restart"), Collapse("cut")})});
  EXPECT_THAT(Verdicts(known, bare), ElementsAre("pause known", HasSubstr("not-checked"), HasSubstr("not-checked")));
  const Baseline after = Updated(bare, known).baseline;
  ASSERT_EQ(after.stories.size(), 3U);
  for (size_t i = 0; i < 3; ++i) {
    EXPECT_EQ(after.stories[i].id, known.baseline.stories[i].id);
    EXPECT_EQ(after.stories[i].diagnosis, known.baseline.stories[i].diagnosis);
  }
}

TEST(OneFlaw, IsOneFindingWhateverItsTriggerSignsAndEqualNode) {
  const Confirmation storm = With(Storm("cut"), Logs(kJournal, RemedyKind::kRestart, "db2"));
  const Confirmation collapse = Collapse("pause", Logs(kJournal));
  const Build build = BuildWith({UnderSlowDisk(Collapse("restart", Logs(kJournal))), collapse, storm});
  ASSERT_EQ(build.size(), 1U);
  EXPECT_THAT(build[0].triggers, ElementsAre(TriggerKey{"cut"}, TriggerKey{"pause"}));
  EXPECT_EQ(build[0].id, BuildWith({storm}).at(0).id);
  EXPECT_THAT(Verdicts(collapse, storm), ElementsAre("cut known"));
  EXPECT_THAT(Verdicts(Collapse("pause"), Storm("cut")), ElementsAre("cut fails", "pause fixed"));
}

TEST(OneFlaw, TakesThePlaceOfTheEntriesThatItsSignsHad) {
  const Known old = Updated(BuildWith({Collapse("pause"), Storm("cut"), UnderSlowDisk(Collapse("restart"))}));
  ASSERT_EQ(old.baseline.stories.size(), 3U);
  const Build build = BuildWith({Collapse("pause", Logs(kJournal)), With(Storm("cut"), Logs(kJournal)),
                                 UnderSlowDisk(Collapse("restart", Logs(kJournal)))});
  EXPECT_THAT(Verdicts(old, build), ElementsAre("pause known"));
  EXPECT_EQ(Updated(build, old).baseline.stories.size(), 1U);
}

TEST(OneFlaw, StaysKnownUnderAllItsSignsWhenTheDiagnosisIsMissing) {
  const Confirmation collapse = Collapse("pause", Logs(kJournal)), storm = With(Storm("cut"), Logs(kJournal));
  const Build bare = BuildWith({Collapse("pause"), Storm("cut")});
  const Known together = Updated(BuildWith({collapse, storm}));
  const Known in_turn = Updated(BuildWith({storm}), Updated(BuildWith({collapse})));
  for (const Known& known : {together, in_turn, Updated(bare, together)})
    EXPECT_THAT(Verdicts(known, bare), ElementsAre("pause known", "cut known"));
}

TEST(OneFlaw, InTwoSoaksOrInNodesThatAreNotEqualIsNotJoined) {
  Confirmation elsewhere = Collapse("cut", Logs(kJournal));
  elsewhere.setup.name = "readers";
  const Confirmation in_proxy = With(Storm("cut"), Logs(kJournal, RemedyKind::kRestart, "proxy"));
  for (const Confirmation& other : {elsewhere, in_proxy})
    EXPECT_EQ(BuildWith({Collapse("pause", Logs(kJournal)), other}).size(), 2U);
}

TEST(StoredIds, MatchAndResolveWithAndWithoutADiagnosis) {
  const Confirmation diagnosed = Collapse("pause", Logs(kJournal));
  for (const auto& [before, now] : {std::pair(Collapse("pause"), diagnosed), std::pair(diagnosed, Collapse("pause"))}) {
    const Judgement judgement = JudgementOn(Accepted(BuildWith({before}), 0), BuildWith({now}));
    ASSERT_EQ(judgement.findings.size(), 1U);
    EXPECT_EQ(judgement.findings[0].status, Status::kKnown);
    EXPECT_TRUE(judgement.findings[0].decision);
  }
  const std::string id = BuildWith({Collapse("pause")}).at(0).id;
  EXPECT_EQ(campaign::FindFinding(Analysed({diagnosed}), id), 0U);
  EXPECT_THAT(Verdicts({.decisions = {{.id = id}}}, BuildWith({diagnosed})), ElementsAre("pause new"));
}

TEST(StoredIds, HideNoFurtherFlawOnceTheirFindingIsAcceptedWithItsDiagnosis) {
  const Known known =
      Accepted(BuildWith({Collapse("pause", Logs(kJournal))}), 0, Accepted(BuildWith({Collapse("pause")}), 0));
  EXPECT_THAT(Verdicts(known, BuildWith({Collapse("pause", Logs(kLease))})),
              ElementsAre("pause fails", "pause not-checked"));
}

TEST(StoredIds, OfAGuardStillFindTheirDecision) {
  const Known known = Accepted(BuildWith({Collapse("pause", Logs(kJournal))}), 0);
  const auto is_due = [&](const char* event) {
    const Guard guard{.id = BuildWith({Collapse(event)}).at(0).id, .setup = {"raft", {}}, .trigger = {.event = event}};
    Judgement judgement;
    return !DueGuards({.guards = {guard}, .soaks = {{guard.setup, {event}}}}, {}, {}, known, {}, judgement).empty();
  };
  EXPECT_FALSE(is_due("pause"));
  EXPECT_TRUE(is_due("cut"));
}

TEST(Lines, KeepTheirIdsAndDecideBetweenThemselves) {
  const auto explained = [](const char* event, uint64_t site) {
    Confirmation outage = Storm(event);
    outage.prevented_by = {{.fault = {{site}, model::Kind::kThrow}, .keeps_firing = true}};
    return outage;
  };
  const Build bare = BuildWith({explained("pause", 1), explained("cut", 2)});
  const Build build = BuildWith({Collapse("restart", Logs(kLease)), With(explained("pause", 1), Logs(kLease)),
                                 With(explained("cut", 2), Logs(kLease))});
  ASSERT_EQ(build.size(), 2U);
  EXPECT_EQ(build[0].id, bare[0].id);
  EXPECT_EQ(build[1].id, bare[1].id);
  EXPECT_THAT(Verdicts(With(explained("pause", 1), Logs(kLease)), With(explained("pause", 1), Logs(kJournal))),
              ElementsAre("pause known"));
}

TEST(Noise, InADiagnosisMakesNoFindingNewAndSplitsNone) {
  Diagnosis other_step = Logs(kJournal), no_cure = Logs(kJournal), cut_short = Logs(kLease), waits = Logs(kLease);
  other_step.fails = 0;
  no_cure.cure.reset();
  cut_short.is_complete = false;
  waits.failing[1] = {.kind = StepKind::kReceive, .node = "db1", .peer = "proxy"};
  Diagnosis refused = Logs(kJournal, RemedyKind::kEmpty);
  refused.remedies[1] = {.kind = RemedyKind::kRestart, .node = "db1", .not_tried = "it has no start command"};
  const Confirmation before = Collapse("pause", Logs(kJournal));
  for (const Diagnosis& now :
       {other_step, no_cure, cut_short, waits, refused, Logs(kJournal, RemedyKind::kRestart, "proxy"), Diagnosis()}) {
    EXPECT_THAT(Verdicts(before, Collapse("pause", now)), ElementsAre("pause known"));
    EXPECT_EQ(BuildWith({Group(before, {Collapse("cut", now)})}).size(), 1U);
  }
}

TEST(Noise, InALogLineIsARewordingUnlessTheOldLineIsStillThere) {
  const Confirmation before = Collapse("pause", Logs(kJournal));
  const Confirmation alike = Collapse("pause", Logs("Failed to replay journal (offset #)"));
  EXPECT_THAT(Verdicts(before, alike), ElementsAre("pause known"));
  EXPECT_THAT(Verdicts(Accepted(BuildWith({before}), 0), BuildWith({alike, Collapse("cut", Logs(kJournal))})),
              ElementsAre("pause fails", "cut known"));
  EXPECT_EQ(BuildWith({Collapse("cut", Logs("Cannot replay the journal, at offset #f#a"))}).at(0).id,
            BuildWith({before}).at(0).id);
}

TEST(Cures, ThatFailedOnTheOtherOutageMakeTwoFindings) {
  const Confirmation in_memory = Collapse("pause", Logs(kJournal));
  const Confirmation on_disk = Collapse("pause", Logs(kJournal, RemedyKind::kEmpty));
  EXPECT_EQ(Verdicts(in_memory, on_disk).at(0), "pause fails");
  EXPECT_EQ(Verdicts(on_disk, in_memory).at(0), "pause fails");
  const Build build = BuildWith({Group(in_memory, {Collapse("cut", Logs(kJournal, RemedyKind::kEmpty))})});
  ASSERT_EQ(build.size(), 2U);
  EXPECT_NE(build[0].id, build[1].id);
}

TEST(Crashes, AreOneOnlyAfterTheSameLastLine) {
  const Build joined = BuildWith({}, {Crash("pause", kLease), Crash("cut", kLease)});
  ASSERT_EQ(joined.size(), 1U);
  EXPECT_THAT(joined[0].triggers, ElementsAre(TriggerKey{"cut"}, TriggerKey{"pause"}));
  EXPECT_THAT(Verdicts(Accepted(joined, 0), BuildWith({}, {Crash("restart", kLease)})), ElementsAre("restart known"));
  for (const auto& [one, other] : {std::pair(kLease, kJournal), std::pair("", "")}) {
    const Build build = BuildWith({}, {Crash("pause", one), Crash("cut", other)});
    EXPECT_THAT(Verdicts(Accepted(build, 0), build), ElementsAre("cut fails", "pause known"));
  }
}

TEST(Crashes, KeepMatchingTheEntriesOfTheirTriggers) {
  std::vector crashes = {Crash("pause", kLease), Crash("cut", kLease)};
  const Build joined = BuildWith({}, crashes);
  for (model::Damage& crash : crashes) crash.diagnosis = nullptr;
  const Build bare = BuildWith({}, crashes);
  EXPECT_THAT(Verdicts(Updated(bare), joined), ElementsAre("pause known"));
  EXPECT_THAT(Verdicts(Accepted(bare, 1), joined), ElementsAre("pause known"));
  EXPECT_THAT(Verdicts(Updated(joined), bare), ElementsAre("pause known", "cut known"));
}

TEST(LiftedStress, MakesANewFindingConfirmed) {
  const Build build = BuildWith({UnderSlowDisk(Collapse("cut", Lifted(Logs(kLease))))});
  EXPECT_THAT(Verdicts({}, build), ElementsAre("cut fails"));
  EXPECT_THAT(Verdicts({}, BuildWith({UnderSlowDisk(Collapse("cut", Logs(kLease)))})), ElementsAre("cut new"));
  EXPECT_THAT(report::ConditionText(build[0]), testing::EndsWith("and lasts without that stress"));
}

TEST(LiftedStress, ChangesNothingForAKnownFinding) {
  const Build bare = BuildWith({UnderSlowDisk(Collapse("cut"))});
  const Build lifted = BuildWith({UnderSlowDisk(Collapse("cut", Lifted(Logs(kLease))))});
  Known expired = Accepted(bare, 0);
  expired.decisions[0].expires = "2027-01-01";
  for (const Known& known : {Updated(bare), expired}) EXPECT_THAT(Verdicts(known, lifted), ElementsAre("cut known"));
  const Known confirmed = Updated(lifted, Updated(bare));
  ASSERT_EQ(confirmed.baseline.stories.size(), 1U);
  EXPECT_TRUE(OutlastsStress(confirmed.baseline.stories[0]));
  EXPECT_THAT(Verdicts(confirmed, bare), ElementsAre("cut known"));
  EXPECT_TRUE(OutlastsStress(Updated(bare, confirmed).baseline.stories.at(0)));
}

TEST(LiftedStress, IsStillNeededToRepeatTheOutage) {
  const Confirmation outage = UnderSlowDisk(Collapse("cut", Lifted(Logs(kLease))));
  const Known known = Updated(BuildWith({outage}));
  EXPECT_THAT(Verdicts(known, {}), ElementsAre("cut not-checked"));
  EXPECT_THAT(Verdicts(known, BuildWith({Collapse("cut", Logs(kLease))})), ElementsAre("cut fails"));
  const Committed committed{.stories = known.baseline.stories,
                            .guards = {GuardOf(Servers(), outage, "c-1", "words")},
                            .soaks = {{.setup = {"raft", {}}, .events = {"cut"}}},
                            .conditional = true};
  const Scenarios scenarios = ScenariosOf(committed, Servers());
  ASSERT_EQ(scenarios.possible.size(), 2U);
  for (const model::Scenario& one : scenarios.possible) EXPECT_EQ(one.plan.setup, outage.setup);
}

TEST(DiagnosisInTheBaselineFile, IsRefusedWithThePlaceOfItsMistake) {
  const std::string text = ToText(Updated(BuildWith({Collapse("pause", Logs(kLease))})).baseline);
  const auto error_with = [&](const std::string& right, const std::string& wrong) {
    const auto read = BaselineFromText(std::string(text).replace(text.find(right), right.size(), wrong), "b");
    return read ? "" : read.error().message;
  };
  EXPECT_THAT(error_with(R"("log")", R"("logs")"), testing::AllOf(HasSubstr("b:2:"), HasSubstr("one of log, error")));
  EXPECT_THAT(error_with(R"("restart")", R"("reboot")"), HasSubstr("one of pause_load, reset"));
  EXPECT_THAT(error_with(R"("kind":"log",)", ""), HasSubstr("kind"));
  EXPECT_THAT(error_with("failing_step", "step"), HasSubstr("step"));
}

}  // namespace
}  // namespace csnake::gate::diagnosed

// Outages with a line to repair, and damage: which are known in the next campaign, and which fail a build.
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "gate/match/update.h"
#include "gate/rules/verdict.h"
#include "model/findings/cycle_id.h"
#include "model/trials/cause.h"
#include "report/formats/formats.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

using model::Fault;
using model::Kind;
using Statuses = std::vector<Status>;

constexpr Fault kAppend{{1}, Kind::kDelay, 0}, kCopy{{2}, Kind::kDelay, 0}, kTimeout{{3}, Kind::kDetector, 1},
    kLag{{4}, Kind::kDetector, 1}, kRefused{{5}, Kind::kThrow, 0}, kFailed{{6}, Kind::kThrow, 0},
    kBystander{{7}, Kind::kNegation, 0};

model::Catalogue Code() {
  model::Catalogue catalogue;
  for (const Fault& fault : {kAppend, kCopy, kTimeout, kLag, kRefused, kFailed, kBystander}) {
    const std::string name = "F" + std::to_string(fault.site.value);
    model::Site& site = catalogue.sites[fault.site];
    site.id = fault.site;
    site.kind = fault.kind;
    site.file = "src/kv.cc";
    site.function = {fault.site.value};
    site.text = "text of " + name;
    catalogue.functions[site.function] = {.id = site.function, .name = name, .file = site.file, .branches = {}};
  }
  return catalogue;
}

// Without `line`, its explanation is open.
model::Confirmation Outage(const std::vector<Fault>& line, const std::vector<Fault>& persists,
                           Fault trigger = kAppend) {
  model::Confirmation outage;
  outage.setup.name = "writers";
  outage.trigger = {.fault = trigger, .length_ns = 600'000'000};
  outage.persists = persists;
  for (const Fault& fault : line) outage.prevented_by.push_back({.fault = fault, .keeps_firing = true});
  if (!line.empty()) outage.explanation = model::Explanation::kCascade;
  return outage;
}

// Each campaign has ids of its own.
std::vector<Story> Campaign(const std::string& name, const std::vector<model::Confirmation>& outages) {
  model::Findings findings;
  findings.confirmations = outages;
  for (size_t i = 0; i < outages.size(); ++i) {
    findings.cycles.push_back({.verdict = model::Verdict::kConfirmed});
    findings.clusters.push_back({.id = "c-" + name + std::to_string(i), .cycles = {i}, .confirmation = i});
  }
  return StoriesOf(Code(), findings);
}

std::vector<Story> Damaged(Fault trigger, int64_t length_ns = 600'000'000,
                           const std::string& why = "a process is gone") {
  model::Findings findings;
  findings.damage.push_back(
      {.setup = {"writers", {}}, .trigger = {.fault = trigger, .length_ns = length_ns}, .why = why});
  return StoriesOf(Code(), findings);
}

Baseline Committed(const std::vector<Story>& stories, const Baseline& before = {}) {
  return BaselineFromText(ToText(Update(before, stories, CodeOf(Code()))), "baseline").value();
}

// Of the stories of `now`.
Statuses After(const std::vector<Story>& before, const std::vector<Story>& now) {
  Statuses statuses;
  for (const Compared& one : Compare(Committed(before).stories, now, CodeOf(Code())))
    if (one.now) statuses.push_back(one.status);
  return statuses;
}

Judgement JudgeDamage(const Known& known, const std::vector<Story>& now) {
  return Judge(known, now, CodeOf(Code()), {.fail_on = {"new-damage"}, .today = "2027-02-01"});
}

TEST(Outages, TheLineToRepairDecidesWhateverPersists) {
  const auto before = Campaign("a", {Outage({kTimeout, kFailed}, {kTimeout, kRefused, kFailed})});
  EXPECT_EQ(After(before, Campaign("b", {Outage({kTimeout}, {kBystander}, kCopy)})), Statuses{Status::kKnown});
  EXPECT_EQ(After(before, Campaign("b", {Outage({kFailed}, {kFailed})})), Statuses{Status::kKnown});
  EXPECT_EQ(After(before, Campaign("b", {Outage({kLag}, {kTimeout, kRefused, kFailed})})), Statuses{Status::kNew});
}

// The time-out keeps it going. `caller` reacts to that, and `work` is done again.
model::Confirmation Behind(const Fault& caller, const Fault& work) {
  model::Confirmation outage = Outage({kTimeout}, {kTimeout, work}, work);
  outage.failures = {{.fault = kTimeout, .callers = {{caller.site.value}}}};
  outage.work = {{.fault = work}};
  return outage;
}

TEST(Outages, TwoLoopsBehindOneTimeOutAreTwoFindings) {
  const model::Confirmation known = Behind(kRefused, kAppend);
  const auto before = Campaign("a", {known});
  EXPECT_EQ(After(before, Campaign("b", {known})), Statuses{Status::kKnown});
  for (const model::Confirmation& other : {Behind(kFailed, kAppend), Behind(kRefused, kCopy)}) {
    EXPECT_NE(model::FingerprintOfCause(Code(), other), model::FingerprintOfCause(Code(), known));
    EXPECT_EQ(After(before, Campaign("b", {other})), Statuses{Status::kNew});
    EXPECT_EQ(After(before, Campaign("b", {other, known})), (Statuses{Status::kNew, Status::kKnown}));
  }
}

TEST(Outages, AnEntryCoversAFindingOfAnotherSoakOnlyIfEachHasTheOthersLeadingWork) {
  model::Confirmation known = Behind(kRefused, kAppend), other = Behind(kRefused, kCopy);
  known.work.push_back({.fault = kCopy});
  other.setup.name = "another";
  const auto before = Campaign("a", {known});
  EXPECT_EQ(After(before, Campaign("a", {known, other})), (Statuses{Status::kKnown, Status::kNew}));
  other.work.push_back({.fault = kAppend});
  EXPECT_EQ(After(before, Campaign("a", {known, other})), (Statuses{Status::kKnown, Status::kKnown}));
}

model::Confirmation Amplified(model::Confirmation outage) {
  outage.amplifier = {outage.prevented_by.at(0).fault};
  outage.prevented_by.clear();
  return outage;
}

TEST(Outages, TwoLoopsBehindOneAmplifierAreTwoFindings) {
  const model::Confirmation known = Amplified(Behind(kRefused, kAppend));
  const auto before = Campaign("a", {known});
  EXPECT_EQ(After(before, Campaign("b", {known})), Statuses{Status::kKnown});
  EXPECT_EQ(After(before, Campaign("b", {Behind(kRefused, kAppend)})), Statuses{Status::kKnown});
  for (const model::Confirmation& other : {Behind(kFailed, kAppend), Behind(kRefused, kCopy)}) {
    EXPECT_EQ(After(before, Campaign("b", {other})), Statuses{Status::kNew});
    EXPECT_EQ(After(before, Campaign("b", {Amplified(other)})), Statuses{Status::kNew});
  }
  const auto unfinished = Campaign("b", {Outage({}, {kTimeout})});
  EXPECT_EQ(Committed(unfinished, Committed(before)), Committed(before));
}

TEST(Outages, AnEntryWithoutACauseCoversOneAmplifiedFinding) {
  const auto now = Campaign("b", {Amplified(Behind(kRefused, kAppend)), Amplified(Behind(kFailed, kCopy))});
  EXPECT_EQ(After(Campaign("a", {Outage({}, {kTimeout}, kCopy)}), now), (Statuses{Status::kNew, Status::kKnown}));
}

TEST(Outages, AFindingStaysKnownWhenItsOtherLineLeads) {
  model::Confirmation known = Behind(kRefused, kAppend);
  known.prevented_by.push_back({.fault = kLag, .keeps_firing = true});
  known.failures.push_back({.fault = kLag, .callers = {{kFailed.site.value}}});
  const auto before = Campaign("a", {known});
  std::ranges::reverse(known.prevented_by);
  EXPECT_EQ(After(before, Campaign("b", {known})), Statuses{Status::kKnown});
}

TEST(Outages, AnEntryWithoutCallersCoversTheOneThatFitsItBest) {
  const auto before = Campaign("a", {Outage({kTimeout}, {kTimeout}, kCopy)});
  const auto now = Campaign("b", {Behind(kRefused, kAppend), Behind(kFailed, kCopy)});
  EXPECT_EQ(After(before, now), (Statuses{Status::kNew, Status::kKnown}));
  const std::string former = "c-" + model::FingerprintOfLine(Behind(kRefused, kAppend)).substr(0, 12);
  const Judgement judged = Judge({.decisions = {{.id = former, .reason = "until 2.4"}}}, now, CodeOf(Code()), {});
  EXPECT_EQ(std::ranges::count_if(judged.findings, &Finding::fatal), 1);
}

TEST(Outages, ADecisionAboutAVariantHoldsUnlessOnlyThatNeedsStress) {
  model::Confirmation now = Behind(kRefused, kCopy);
  now.variants = {Behind(kFailed, kAppend)};
  const std::string id = "c-" + model::FingerprintOfCause(Code(), now.variants[0]).substr(0, 12);
  const Known known{.decisions = {{.id = id, .reason = "until 2.4"}}};
  EXPECT_FALSE(Judge(known, Campaign("b", {now}), CodeOf(Code()), {}).findings.at(0).fatal);
  now.variants[0].setup.condition.slowed = kAppend;
  EXPECT_TRUE(Judge(known, Campaign("b", {now}), CodeOf(Code()), {}).findings.at(0).fatal);
}

TEST(Outages, ADecisionHoldsWhenAnotherOfItsLoopsLeads) {
  const std::string id = "c-" + model::FingerprintOfCause(Code(), Behind(kRefused, kAppend)).substr(0, 12);
  const Known known{.decisions = {{.id = id, .reason = "until 2.4"}}};
  model::Confirmation now = Behind(kRefused, kCopy);
  EXPECT_TRUE(Judge(known, Campaign("b", {now}), CodeOf(Code()), {}).findings.at(0).fatal);
  now.work.push_back({.fault = kAppend});
  EXPECT_FALSE(Judge(known, Campaign("b", {now}), CodeOf(Code()), {}).findings.at(0).fatal);
  model::Confirmation second = Behind(kRefused, kBystander);
  second.work.push_back({.fault = kAppend});
  const Judgement shared = Judge(known, Campaign("b", {now, second}), CodeOf(Code()), {});
  EXPECT_EQ(std::ranges::count_if(shared.findings, &Finding::fatal), 1);

  model::Findings both;
  both.confirmations = {now, Behind(kRefused, kAppend)};
  both.cycles.push_back({.verdict = model::Verdict::kConfirmed});
  both.clusters = {{.id = "c-b0", .cycles = {0}, .confirmation = 0}, {.id = id, .cycles = {0}, .confirmation = 1}};
  EXPECT_EQ(std::ranges::count_if(Judge(known, StoriesOf(Code(), both), CodeOf(Code()), {}).findings, &Finding::fatal),
            1);
}

TEST(Outages, ADecisionHoldsWhenTheOutageConfirmsAnotherCycleThroughItsLine) {
  const std::string id = model::IdOfParts(std::array{model::IdPartOf(Code(), kAppend)});
  const Known known{.decisions = {{.id = id, .reason = "until 2.4"}}};
  const auto count_failures = [&](const std::vector<model::Confirmation>& outages) {
    model::Findings findings;
    findings.edges.resize(2);
    findings.edges[0].cause = findings.edges[1].effect = kAppend;
    findings.edges[1].cause = findings.edges[0].effect = kTimeout;
    findings.cycles = {{.edges = {0, 1}}, {.verdict = model::Verdict::kConfirmed}};
    findings.confirmations = outages;
    for (size_t i = 0; i < outages.size(); ++i)
      findings.clusters.push_back({.id = "c-b" + std::to_string(i), .cycles = {1}, .confirmation = i});
    return std::ranges::count_if(Judge(known, StoriesOf(Code(), findings), CodeOf(Code()), {}).findings,
                                 &Finding::fatal);
  };
  const model::Confirmation same = Outage({kTimeout}, {kTimeout, kCopy, kAppend});
  EXPECT_EQ(count_failures({same}), 0);
  EXPECT_EQ(count_failures({Outage({kTimeout}, {kTimeout, kCopy})}), 1) << "the cycle's loop does not persist";
  EXPECT_EQ(count_failures({Outage({kLag}, {kLag, kCopy, kAppend})}), 1) << "the cycle lacks the line to fix";
  EXPECT_EQ(count_failures({same, Outage({kTimeout}, {kTimeout, kBystander, kAppend})}), 1)
      << "a decision excuses one outage only";
}

TEST(Outages, ADecisionHoldsForOneFindingOfEachSoakWhenItGetsAnAmplifier) {
  model::Confirmation first = Behind(kRefused, kAppend);
  first.prevented_by.clear();
  const Known known{
      .decisions = {{.id = "c-" + model::FingerprintOfSigns(first).substr(0, 12), .reason = "until 2.4"}}};
  std::vector<model::Confirmation> all(3, first);
  all[0].amplifier = all[1].amplifier = {kTimeout};
  all[2].amplifier = {kLag};
  all[0].setup.name = "another";
  const Judgement judged = Judge(known, Campaign("b", all), CodeOf(Code()), {});
  EXPECT_EQ(std::ranges::count_if(judged.findings, &Finding::fatal), 1);
}

TEST(Outages, AnotherLineUnderTheSameIdIsNewAndUndecided) {
  const Known known{.baseline = Committed(Campaign("a", {Outage({kTimeout}, {kTimeout})})),
                    .decisions = {{.id = "c-a0", .reason = "until 2.4"}}};
  EXPECT_TRUE(Judge(known, Campaign("a", {Outage({kLag}, {kLag})}), CodeOf(Code()), {}).findings.at(0).fatal);
}

TEST(Outages, AnOpenExplanationMatchesEitherWayRound) {
  const auto explained = Campaign("a", {Outage({kTimeout}, {kTimeout, kRefused, kFailed})});
  const auto open = Campaign("b", {Outage({}, {kTimeout, kFailed}, kCopy)});
  EXPECT_EQ(After(explained, open), Statuses{Status::kKnown});
  EXPECT_EQ(After(open, explained), Statuses{Status::kKnown});
  EXPECT_EQ(After(explained, Campaign("b", {Outage({}, {kLag, kRefused, kFailed})})), Statuses{Status::kNew})
      << "requests fail alike, but the known line does not fire";
  EXPECT_EQ(Committed(open, Committed(explained)), Committed(explained)) << "an update keeps the line";
}

TEST(Outages, AnEntryWithoutALineIsOneOutageOnly) {
  const auto before = Campaign("a", {Outage({}, {kTimeout, kRefused, kFailed})});
  const auto now = Campaign("b", {Outage({kLag}, {kLag, kRefused, kFailed}), Outage({kTimeout}, {kTimeout, kFailed})});
  EXPECT_EQ(After(before, now), (Statuses{Status::kNew, Status::kKnown}));
}

TEST(Outages, ATimeOutThatTheEntryLacksNeedsItsTriggerOrItsLoop) {
  auto before = Campaign("a", {Outage({}, {kBystander, kRefused, kFailed})});
  EXPECT_EQ(After(before, Campaign("b", {Outage({kTimeout}, {kTimeout, kFailed})})), Statuses{Status::kKnown});
  model::Confirmation other = Outage({kTimeout}, {kTimeout, kFailed}, kCopy);
  EXPECT_EQ(After(before, Campaign("b", {other})), Statuses{Status::kNew});
  before[0].loops = {PlaceOf(Code(), kCopy.site)};
  other.work = {{.fault = kCopy}};
  EXPECT_EQ(After(before, Campaign("b", {other})), Statuses{Status::kKnown});
}

TEST(Outages, AKnownCycleCoversAnOutageInWhichItPersistsUntilAnotherLineExplainsIt) {
  model::Findings findings;
  findings.edges.resize(2);
  findings.edges[0].cause = findings.edges[1].effect = kAppend;
  findings.edges[1].cause = findings.edges[0].effect = kFailed;
  findings.cycles = {{.edges = {0, 1}}};
  findings.clusters = {{.id = "c-cycle", .cycles = {0}}};
  const auto before = StoriesOf(Code(), findings);
  findings.cycles.push_back({.verdict = model::Verdict::kConfirmed});
  findings.clusters.push_back({.id = "c-outage", .cycles = {1}, .confirmation = 0});
  const auto status_of = [&](const model::Confirmation& outage) {
    findings.confirmations = {outage};
    return After(before, StoriesOf(Code(), findings)).back();
  };
  EXPECT_EQ(status_of(Outage({}, {kFailed, kAppend})), Status::kKnown);
  EXPECT_EQ(status_of(Outage({}, {kRefused, kAppend})), Status::kNew);
  EXPECT_EQ(status_of(Outage({kLag}, {kLag, kFailed, kAppend})), Status::kNew);
}

TEST(Outages, ACycleThroughAPlaceThatIsGoneIsNotFixedButCanBePruned) {
  const Known known{.baseline = {.stories = {{.id = "c-a", .loops = {{"Log", "src/log.cc", "return NULL"}}}}}};
  const Finding finding = Judge(known, {}, CodeOf(Code()), {}).findings.at(0);
  EXPECT_EQ(finding.status, Status::kNotChecked);
  EXPECT_TRUE(finding.note.contains("gone: Log (src/log.cc): return NULL")) << finding.note;
  EXPECT_TRUE(Prune(known.baseline, {}, CodeOf(Code())).stories.empty());
}

TEST(Damage, IsListedAndPassesUnlessItsRuleIsSet) {
  const auto now = Damaged(kAppend);
  const Judgement judgement = Judge({}, now, CodeOf(Code()), {});
  EXPECT_EQ(Conclude(judgement), Ending::kPass);
  EXPECT_TRUE(ToText(judgement).contains(now[0].id + "  soak writers stayed down after delay in F1: a process is gone"))
      << ToText(judgement);
  EXPECT_TRUE(Sentence(judgement, "").contains("(new permanent failure " + now[0].id));
  const auto json = nlohmann::json::parse(ToJson(judgement));
  EXPECT_TRUE(json.at("findings").empty());
  EXPECT_EQ(json.at("stayed_down").at(0).at("damage"), json.at("damage").at(0).at("id"));
}

TEST(Damage, FailsWithItsRuleOnceItHappenedAgain) {
  auto now = Campaign("a", {Outage({kTimeout}, {kTimeout})});
  now.push_back(Damaged(kCopy)[0]);
  Judgement judgement = JudgeDamage({}, now);
  Finding& damage = judgement.findings.at(0);
  EXPECT_EQ(damage.damage, 0U);
  EXPECT_EQ(Conclude(judgement), Ending::kInconclusive) << "nobody tried yet";
  damage.again = Again::kHappened;
  EXPECT_EQ(Conclude(judgement), Ending::kFail);
  EXPECT_TRUE(Sentence(judgement, "").starts_with("FAILED: a new permanent failure: soak writers stayed down"));
  const model::Catalogue code = Code();
  const model::Findings none;
  report::Subject subject{.catalogue = code, .findings = none, .project = "kv"};
  subject.verdict = VerdictOf(judgement);
  EXPECT_TRUE(report::ToJunit(subject).contains("failures=\"1\""));
  EXPECT_TRUE(report::ToAnnotations(subject).starts_with("::error "));
  EXPECT_TRUE(report::ToCodeQuality(subject).contains("critical"));
}

TEST(Damage, IsKnownByItsSoakAndTrigger) {
  const Known known{.baseline = Committed(Damaged(kAppend))};
  const auto again = Damaged(kAppend, 2'000'000'000, "the system stands still");
  EXPECT_EQ(again[0].id, known.baseline.stories.at(0).id);
  EXPECT_EQ(Conclude(JudgeDamage(known, again)), Ending::kPass);
  EXPECT_TRUE(JudgeDamage(known, Damaged(kCopy)).findings.at(0).fatal);
}

TEST(Damage, ADecisionHoldsUntilItExpires) {
  const auto now = Damaged(kAppend);
  Known known{.decisions = {{.id = now[0].id, .reason = "until 2.4", .expires = "2027-02-01"}}};
  EXPECT_FALSE(JudgeDamage(known, now).findings.at(0).fatal);
  known.decisions[0].expires = "2027-01-31";
  EXPECT_TRUE(JudgeDamage(known, now).findings.at(0).fatal);
}

TEST(Damage, ExcusesAnOpenOutageAndNoCascade) {
  const auto open = Campaign("b", {Outage({}, {kTimeout})});
  auto latched = Damaged(kAppend, 600'000'000, "nothing sustains it");
  latched[0].crash = false;
  EXPECT_EQ(After(latched, open), Statuses{Status::kKnown});
  EXPECT_EQ(After(Damaged(kAppend), open), Statuses{Status::kNew}) << "no knock-out turns it into a crash";
  EXPECT_EQ(After(open, Damaged(kAppend)), Statuses{Status::kKnown});
  EXPECT_EQ(Committed(open, Committed(latched)), Committed(latched));
  EXPECT_EQ(After(latched, Campaign("b", {Outage({kTimeout}, {kTimeout})})), Statuses{Status::kNew});
}

TEST(Damage, IsFixedOnlyWhenItsTriggerWasSurvivedWithoutAKnockOut) {
  const Known known{.baseline = Committed(Damaged(kAppend))};
  model::Trial trial{.setup = {"writers", {}},
                     .trigger = {.fault = kAppend, .length_ns = 600'000'000},
                     .outcome = model::Outcome::kRecovered,
                     .knocked_out = {kTimeout}};
  Tried tried = CodeOf(Code());
  AddTrials(Code(), {&trial, 1}, tried);
  EXPECT_EQ(Judge(known, {}, tried, {}).findings.at(0).status, Status::kNotChecked);
  trial.knocked_out.clear();
  AddTrials(Code(), {&trial, 1}, tried);
  EXPECT_EQ(Judge(known, {}, tried, {}).findings.at(0).status, Status::kFixed);
}

}  // namespace
}  // namespace csnake::gate

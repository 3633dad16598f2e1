// Servers without hooks: collapses, outages that are worse than their entry, and bounds on events.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "gate/match/damage.h"
#include "gate/match/update.h"
#include "gate/rules/bounds.h"
#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "report/formats/drawing.h"
#include "report/formats/formats.h"
#include "report/text/trials.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

using model::Confirmation;
using model::Outcome;
using model::Trial;
using Outages = std::vector<Confirmation>;

constexpr int64_t kSecond = 1'000'000'000;

model::Catalogue Code() {
  model::Catalogue catalogue;
  model::AddServer("a", "db", catalogue);
  return catalogue;
}

Confirmation Collapse(const std::string& event, const std::string& other = "") {
  Confirmation outage;
  outage.setup.name = "raft";
  outage.trigger.event = event;
  if (!other.empty()) outage.others = {{.event = other}};
  outage.with = outage.with_of = 3;
  outage.explanation = model::Explanation::kUnexplained;
  outage.health = {.before = 20, .after = 0, .back = false};
  return outage;
}

Confirmation Storm(const std::string& event, double health = 0) {
  Confirmation outage = Collapse(event);
  outage.persists = {model::FaultOf(model::Activity::kLogLine, "a"), model::FaultOf(model::Activity::kMessage, "a")};
  outage.failures = {{.fault = outage.persists[0]}};
  outage.work = {{.fault = outage.persists[1]}};
  outage.health = {.before = 20, .after = health, .back = health == 20};
  return outage;
}

model::Findings FindingsWith(const Outages& outages) {
  model::Findings findings;
  findings.confirmations = outages;
  for (size_t i = 0; i < outages.size(); ++i) {
    findings.cycles.push_back({.verdict = model::Verdict::kConfirmed});
    findings.clusters.push_back(
        {.id = "c-" + model::FingerprintOfSigns(outages[i]).substr(0, 12), .cycles = {i}, .confirmation = i});
  }
  return findings;
}

std::vector<Story> Stories(const Outages& outages) {
  std::vector<Story> stories = StoriesOf(Code(), FindingsWith(outages));
  RelateToDamage({}, {{SoakKey{"raft"}, TriggerKey{"kill"}}}, stories);
  return stories;
}

Known Accepted(const std::vector<Story>& stories) {
  return {.baseline = BaselineFromText(ToText(Update({}, stories, CodeOf(Code()))), "baseline").value(),
          .decisions = {{.id = stories.at(0).id, .reason = "until 2.4"}}};
}

// As a file of schema 1 without `crash` has it.
std::vector<Story> Damaged(const std::string& event, const std::string& why) {
  const nlohmann::json entry = {
      {"id", DamageIdOf({"raft"}, {event})},
      {"verdict", "damage"},
      {"story", why},
      {"margin", {{"soak", "soak raft"}, {"trigger", "event " + event}, {"survived_ms", 0}, {"stayed_ms", 0}}}};
  return BaselineFromText(R"({"schema": 1, "findings": [)" + entry.dump() + "]}", "baseline").value().stories;
}

Trial Made(const std::string& event, Outcome outcome = Outcome::kRecovered) {
  return {.setup = {"raft", {}}, .trigger = {.event = event}, .outcome = outcome};
}

Judgement Judged(const Known& known, const Outages& now, std::vector<Trial> trials = {}) {
  for (const Confirmation& outage : now) trials.push_back(Made(outage.trigger.event, Outcome::kStayed));
  Tried tried = CodeOf(Code());
  AddTrials(Code(), trials, tried);
  return Judge(known, Stories(now), tried, {});
}

bool Fails(const Known& known, const Outages& now, const std::vector<Trial>& trials = {}) {
  return Judged(known, now, trials).findings.at(0).fatal;
}

void ExpectInEveryReport(const Judgement& judgement, const std::string& words, const model::Findings& findings = {}) {
  const model::Catalogue code = Code();
  const report::Subject subject{.catalogue = code, .findings = findings, .verdict = VerdictOf(judgement)};
  for (const char* format : {"junit", "sarif", "gitlab", "github", "md", "html", "json"})
    EXPECT_TRUE(report::FindFormat(format)->render(subject).contains(words)) << format << ": " << words;
}

TEST(Collapse, IsNamedByItsSoakWhateverItsTriggerAndSigns) {
  Confirmation other = Storm("join");
  other.work.clear();
  other.persists.pop_back();
  EXPECT_EQ(model::FingerprintOfSigns(other), model::FingerprintOfSigns(Collapse("restart")));
  other.setup.name = "another";
  EXPECT_NE(model::FingerprintOfSigns(other), model::FingerprintOfSigns(Collapse("restart")));
}

TEST(Collapse, IsToldWithItsChance) {
  Confirmation outage = Collapse("restart");
  outage.with_of = 8;
  const model::Findings findings = FindingsWith({outage});
  ExpectInEveryReport({}, "in 3 of 8 instances, health stays at 0", findings);
  ExpectInEveryReport({}, "No extra work was seen", findings);
  const model::Catalogue code = Code();
  const report::Subject subject{.catalogue = code, .findings = findings};
  EXPECT_FALSE(report::ToSvg(subject, report::FindingsOf(subject).at(0)).contains("keep occurring"));
  EXPECT_EQ(Judged(Accepted(Stories({outage})), {}, {Made("restart")}).findings.at(0).status, Status::kNotChecked);
}

TEST(Collapse, StaysKnownWhetherOrNotItsWorkShows) {
  EXPECT_FALSE(Fails(Accepted(Stories({Collapse("restart")})), {Storm("restart")}));
  EXPECT_FALSE(Fails(Accepted(Stories({Storm("restart")})), {Collapse("restart")}));
}

TEST(Collapse, IsCoveredByItsFormerDamage) {
  Known known = Accepted(Damaged("restart", "health is not back, and no loop has more to do than before"));
  const Outages now = {Collapse("join", "restart")};
  EXPECT_TRUE(Judged(known, now).findings.at(0).decision);
  EXPECT_EQ(ChangedIds(known.baseline, Stories(now), CodeOf(Code())).at(0).first, known.decisions[0].id);
  EXPECT_FALSE(Fails(known, {Collapse("join")})) << "its own trigger has not been tried yet";
  EXPECT_TRUE(Fails(known, {Collapse("join")}, {Made("restart")}));
  known.baseline = {};
  EXPECT_FALSE(Fails(known, now));
}

TEST(Collapse, KeepsItsIdsWhenProcessorTimeShowsItsWork) {
  Confirmation busy = Collapse("restart");
  busy.persists = {model::FaultOf(model::Activity::kProcessor, "a")};
  busy.work = {{.fault = busy.persists[0]}};
  for (const auto& before : {Damaged("restart", "health is not back, and no loop has more to do than before"),
                             Stories({Collapse("restart")})}) {
    Known known = Accepted(before);
    EXPECT_FALSE(Fails(known, {busy})) << before[0].id;
    known.baseline = {};
    EXPECT_TRUE(Judged(known, {busy}).findings.at(0).decision) << before[0].id;
  }
}

TEST(Collapse, IsNotCoveredByACrash) {
  const std::string why = "a ended and was not started again";
  EXPECT_TRUE(Fails(Accepted(Damaged("restart", why)), {Collapse("restart")}));
  std::vector<Story> killed = Damaged("kill", why);
  EXPECT_FALSE(Fails(Accepted(killed), {Storm("kill")})) << "earlier releases said so of every kill";
  model::Findings findings;
  findings.damage = {{.setup = {"raft", {}}, .trigger = {.event = "kill"}, .why = why}};
  killed = StoriesOf(Code(), findings);
  RelateToDamage(std::vector{StoryOf(Code(), Made("kill", Outcome::kDown))}, {}, killed);
  EXPECT_TRUE(Fails(Accepted(killed), {Storm("kill")}));
}

TEST(Worse, LostHealthIsNewUntilItIsAccepted) {
  const Outages both = {Storm("restart", 20), Storm("restart")};
  EXPECT_TRUE(Fails(Accepted(Stories({both[0]})), both));
  EXPECT_FALSE(Fails(Accepted(Stories(both)), both));
  EXPECT_FALSE(Fails({.baseline = Accept({}, Stories(both)[0], Stories(both))}, both));
  EXPECT_FALSE(Fails(Accepted(Stories({Storm("restart", 6)})), {both[1]}));
}

TEST(Worse, AnotherTriggerIsNewUnlessItLeadsToTheSameOutage) {
  Known known = Accepted(Stories({Collapse("restart")}));
  const Outages both = {Collapse("restart"), Collapse("join")};
  EXPECT_TRUE(Fails(known, both));
  EXPECT_FALSE(Fails(Accepted(Stories(both)), both));
  EXPECT_FALSE(Fails(known, {Collapse("join", "restart")}));
  EXPECT_TRUE(ToText(Judged(known, {Collapse("join", "restart")})).contains("also follows event join"));
  EXPECT_EQ(Judged(known, {both[0]}).findings.at(0).note, "");
  known.baseline.stories[0].triggers.clear();  // As an earlier release wrote it.
  EXPECT_FALSE(Fails(known, both));
  EXPECT_TRUE(Fails(known, {both[1]}, {Made("restart")}));
}

TEST(Passing, NamesNewDamageAndTheNotesOfSoaks) {
  Judgement judgement = Judge({}, Damaged("restart", "a crashed"), CodeOf(Code()), {});
  judgement.basis = {.soaks = {{.setup = {"raft", {}}, .notes = {"1 of 11 collapsed"}}}};
  EXPECT_EQ(Conclude(judgement), Ending::kPass);
  for (const char* words : {"new permanent failure d", "1 of 11 collapsed"}) {
    ExpectInEveryReport(judgement, words);
    EXPECT_TRUE((ToText(judgement) + Sentence(judgement, "")).contains(words));
    EXPECT_TRUE(ToJson(judgement).contains(words));
  }
}

Trial Paused(int64_t unavailable_s, int64_t back_s) {
  Trial trial = Made("pause");
  trial.trigger.length_ns = 96 * kSecond;
  trial.unavailable_ns = unavailable_s * kSecond;
  trial.back_ns = back_s * kSecond;
  return trial;
}

Judgement Bounded(Bound::Kind kind, const std::vector<Trial>& trials) {
  Judgement judgement;
  CheckBound({{"raft", {}}, "pause", kind, 45 * kSecond}, trials, {}, judgement);
  return judgement;
}

TEST(Bounds, OneTrialAsConfiguredBeyondItFailsTheBuild) {
  std::vector trials = {Paused(31, 100), Paused(96, 100), Paused(96, 100)};
  trials[1].setup.condition.rate = 100;
  trials[2].knocked_out.emplace_back();
  EXPECT_EQ(Conclude(Bounded(Bound::Kind::kUnavailable, trials)), Ending::kPass);
  trials.push_back(Paused(96, 100));
  const Judgement judgement = Bounded(Bound::Kind::kUnavailable, trials);
  EXPECT_TRUE(Sentence(judgement, "").starts_with("FAILED: soak raft was unavailable for 96 s"));
  EXPECT_EQ(nlohmann::json::parse(ToJson(judgement))["violations"][0]["with"], "1/2");
  ExpectInEveryReport(judgement, "1 of 2 trials exceeded the 45 s");
}

TEST(Bounds, TheMatrixLearnsEachLengthThatExceededOne) {
  std::vector trials = {Paused(96, 100), Paused(50, 100), Paused(5, 100)};
  trials[1].trigger.length_ns = 60 * kSecond;
  trials[2].trigger.length_ns = 6 * kSecond;
  const Overruns overruns = OverrunsOf({{"raft", {}}, "pause", Bound::Kind::kUnavailable, 45 * kSecond}, trials);
  ASSERT_EQ(overruns.size(), 2);
  EXPECT_EQ(overruns[0].length_ns, 60 * kSecond);
  EXPECT_EQ(overruns[1].length_ns, 96 * kSecond);
  EXPECT_TRUE(OverrunsOf({{"raft", {}}, "pause", Bound::Kind::kUnavailable, 0}, trials).empty());
}

TEST(Bounds, BackLeavesThePauseOut) {
  EXPECT_EQ(Conclude(Bounded(Bound::Kind::kBack, {Paused(0, 141)})), Ending::kPass);
  EXPECT_EQ(Conclude(Bounded(Bound::Kind::kBack, {Paused(0, 142)})), Ending::kFail);
}

TEST(Bounds, WhatWasNotMeasuredNeverPasses) {
  Trial down = Made("pause", Outcome::kStayed);
  down.unavailable_ns = down.watched_ns = 30 * kSecond;
  for (const Bound::Kind kind : {Bound::Kind::kUnavailable, Bound::Kind::kBack})
    for (const std::vector<Trial>& trials : {std::vector<Trial>(), {Made("pause")}, {down}})
      EXPECT_EQ(Conclude(Bounded(kind, trials)), Ending::kInconclusive);
  down.watched_ns = 60 * kSecond;
  EXPECT_EQ(Conclude(Bounded(Bound::Kind::kBack, {down})), Ending::kFail);
}

TEST(Trials, ADiskLimitHasItsUnit) {
  EXPECT_TRUE(report::WordsOf({.cost_ns = 9'600'000}, {.fault = model::FaultOf(model::Activity::kWrite, "a")})
                  .contains("9.6 ms per KiB, which allows 107 kB/s"));
}

}  // namespace
}  // namespace csnake::gate

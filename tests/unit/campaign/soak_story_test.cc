// What soak trials say about findings: one cycle of a slow loop and a time-out, one of two errors.
#include "campaign/soaks/soak_story.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "campaign/analysis.h"
#include "campaign/soaks/put_to_test.h"
#include "model/trials/cause.h"
#include "stitcher/clusters.h"
#include "stitcher/join.h"

namespace csnake::campaign {
namespace {

using model::Kind;
using model::Outcome;
using model::Verdict;

const model::Fault kApply{model::SiteId{1}, Kind::kDelay}, kTimeout{model::SiteId{2}, Kind::kThrow};
const model::Fault kRefused{model::SiteId{3}, Kind::kThrow}, kGivenUp{model::SiteId{4}, Kind::kThrow},
    kOther{model::SiteId{5}, Kind::kDelay};
const model::SoakSetup kSetup{"writers", {}};

// Cluster 0: two errors cause each other. Cluster 1: slow loop and time-out.
model::Edge EdgeOf(const model::Fault& cause, const model::Fault& effect, model::EdgeType type) {
  model::Edge edge;
  edge.cause = cause;
  edge.effect = effect;
  edge.type = type;
  return edge;
}

model::Findings TwoFindings() {
  using model::EdgeType;
  model::Findings findings;
  findings.edges = {
      EdgeOf(kRefused, kGivenUp, EdgeType::kErrorByError), EdgeOf(kGivenUp, kRefused, EdgeType::kErrorByError),
      EdgeOf(kApply, kTimeout, EdgeType::kErrorByDelay), EdgeOf(kTimeout, kApply, EdgeType::kGrowthByError)};
  findings.cycles = {{.fingerprint = "errors", .edges = {0, 1}}, {.fingerprint = "slow", .edges = {2, 3}}};
  findings.clusters = {{.id = "errors", .cycles = {0}}, {.id = "slow", .cycles = {1}}};
  return findings;
}

// It has neither ablations nor rates.
model::Confirmation Outage(const model::Fault& trigger, std::vector<model::Fault> persists) {
  return {.setup = kSetup,
          .trigger = {.fault = trigger, .length_ns = 300'000'000},
          .with = 3,
          .with_of = 3,
          .without_of = 3,
          .persists = std::move(persists),
          .others = {},
          .course = {}};
}

model::Confirmation Explained(const model::Fault& lead, std::vector<model::Fault> persists) {
  model::Confirmation outage = Outage(kApply, std::move(persists));
  outage.prevented_by = {{lead, 0, 3, true}};
  return outage;
}

void AddSoaks(const model::Catalogue& catalogue, std::initializer_list<model::Confirmation> confirmed,
              const std::vector<model::Trial>& trials, model::Findings& findings) {
  campaign::AddSoaks(catalogue, soak::Conclusions{.confirmed = confirmed}, trials, findings);
}

model::Trial TrialOf(const model::Fault& trigger, Outcome outcome, std::vector<model::Fault> rose) {
  return {.setup = kSetup,
          .trigger = {.fault = trigger, .length_ns = 300'000'000},
          .outcome = outcome,
          .rose = std::move(rose)};
}

Verdict VerdictOf(const model::Findings& findings, const std::string& id) {
  for (const model::Cluster& cluster : findings.clusters)
    if (cluster.id == id) return findings.cycles[cluster.cycles.front()].verdict;
  ADD_FAILURE() << "no cluster " << id;
  return Verdict::kPlausible;
}

TEST(SoakStoryTest, ACycleThroughTheLineToRepairIsItsEvidence) {
  model::Findings findings = TwoFindings();
  AddSoaks({}, {Explained(kTimeout, {kTimeout, kRefused, kGivenUp, kApply})}, {}, findings);
  EXPECT_EQ(findings.clusters.size(), 2U);
  EXPECT_EQ(VerdictOf(findings, "slow"), Verdict::kConfirmed);
}

TEST(SoakStoryTest, ACycleThatMerelyPersistsIsNoEvidence) {
  model::Confirmation open = Explained(kTimeout, {kTimeout, kApply});
  open.prevented_by.clear();
  open.work = {{kApply}};
  // Another line prevents it; the cycle's loop has no more to do; no knock-out has been made.
  for (const auto& outage :
       {Explained(kGivenUp, {kGivenUp, kTimeout, kApply}), Explained(kTimeout, {kTimeout, kOther}), open}) {
    model::Findings findings = TwoFindings();
    AddSoaks({}, {outage}, {}, findings);
    EXPECT_EQ(findings.clusters.size(), 3U);
    EXPECT_EQ(VerdictOf(findings, "slow"), Verdict::kPlausible);
  }
}

TEST(SoakStoryTest, TheLineToRepairNamesAFindingWithoutACycle) {
  model::Findings findings;
  AddSoaks({},
           {Explained(kTimeout, {kTimeout, kApply}), Explained(kTimeout, {kTimeout, kRefused, kOther}),
            Explained(kRefused, {kTimeout, kRefused, kOther})},
           {}, findings);
  EXPECT_EQ(findings.clusters.at(0).id, findings.clusters.at(1).id);
  EXPECT_NE(findings.clusters.at(1).id, findings.clusters.at(2).id);
}

TEST(SoakStoryTest, AnOutageIsExplainedByTheCycleOfItsTriggerAndItsErrors) {
  model::Findings findings = TwoFindings();
  AddSoaks({}, {Outage(kApply, {kTimeout, kGivenUp})}, {}, findings);
  ASSERT_EQ(findings.clusters.size(), 2U);
  EXPECT_EQ(findings.clusters.front().id, "slow");  // Confirmed first.
  EXPECT_EQ(findings.clusters.front().confirmation, 0U);
  EXPECT_EQ(VerdictOf(findings, "slow"), Verdict::kConfirmed);
  EXPECT_EQ(VerdictOf(findings, "errors"), Verdict::kPlausible);
}

TEST(SoakStoryTest, ACycleWithALoopExplainsBetterThanErrorsAlone) {
  model::Findings findings = TwoFindings();
  AddSoaks({}, {Outage(kApply, {kTimeout, kRefused, kGivenUp})}, {}, findings);
  EXPECT_EQ(findings.clusters.front().id, "slow")
      << "not that of two errors, which comes first in the list and is as short";
}

// Many loops can begin an outage; the one that has more to do since then keeps it going.
TEST(SoakStoryTest, WhatKeepsOccurringExplainsBetterThanWhatCanBeginItToo) {
  model::Findings findings = TwoFindings();
  findings.edges.push_back(EdgeOf(kOther, kTimeout, model::EdgeType::kErrorByDelay));
  findings.edges.push_back(EdgeOf(kTimeout, kOther, model::EdgeType::kGrowthByError));
  findings.cycles.insert(findings.cycles.begin(), {.fingerprint = "begins", .edges = {4, 5}});
  findings.clusters = {{.id = "begins", .cycles = {0}}, {.id = "slow", .cycles = {2}}};
  model::Confirmation outage = Outage(kApply, {kTimeout, kApply});
  outage.trigger = {.event = "pause", .length_ns = 300'000'000};
  outage.others = {{.fault = kOther}};
  AddSoaks({}, {outage}, {}, findings);
  EXPECT_EQ(findings.clusters.front().id, "slow");
  EXPECT_EQ(VerdictOf(findings, "begins"), Verdict::kPlausible);
}

TEST(SoakStoryTest, TheStrongestWorkExplainsBetterThanTheTrigger) {
  model::Findings findings = TwoFindings();
  findings.edges.push_back(EdgeOf(kOther, kTimeout, model::EdgeType::kErrorByDelay));
  findings.edges.push_back(EdgeOf(kTimeout, kOther, model::EdgeType::kGrowthByError));
  findings.cycles.push_back({.fingerprint = "grew", .edges = {4, 5}});
  findings.clusters.push_back({.id = "grew", .cycles = {2}});
  AddSoaks({}, {Outage(kApply, {kTimeout, kOther, kApply})}, {}, findings);
  EXPECT_EQ(findings.clusters.front().id, "grew");
}

TEST(SoakStoryTest, AnOutageThatNoCycleExplainsIsAFindingOfItsOwn) {
  model::Findings findings = TwoFindings();
  AddSoaks({}, {Outage(kOther, {kTimeout})}, {}, findings);
  ASSERT_EQ(findings.clusters.size(), 3U);
  const model::Cycle& first = findings.cycles[findings.clusters.front().cycles.front()];
  EXPECT_EQ(first.verdict, Verdict::kConfirmed);
  EXPECT_TRUE(first.edges.empty());
  // Its identity is what keeps occurring, not what began it.
  model::Findings again = TwoFindings();
  AddSoaks({}, {Outage(kApply, {kTimeout}), Outage(kRefused, {kTimeout})}, {}, again);
  EXPECT_EQ(again.clusters[1].id, findings.clusters.front().id);
}

TEST(SoakStoryTest, TheSameCascadeUnderAnotherLoadHasItsStoryToo) {
  model::Findings findings = TwoFindings();
  model::Confirmation other = Outage(kApply, {kTimeout});
  other.setup.name = "readers";
  AddSoaks({}, {Outage(kApply, {kTimeout}), other}, {}, findings);
  ASSERT_EQ(findings.clusters.size(), 3U);
  for (const size_t i : {0U, 1U}) {
    EXPECT_EQ(findings.clusters[i].id, "slow");
    EXPECT_EQ(findings.clusters[i].confirmation, i);
    EXPECT_FALSE(findings.cycles[findings.clusters[i].cycles.front()].edges.empty());
  }
}

TEST(SoakStoryTest, AnotherOutageOfTheSameSoakIsNotHiddenByItsStory) {
  const auto error = [](uint64_t site) { return model::Fault{{site}, model::Kind::kThrow}; };
  model::Findings findings = TwoFindings();
  AddSoaks({}, {Outage(kApply, {kTimeout, error(91), error(92)}), Outage(kApply, {kTimeout, error(93), error(94)})}, {},
           findings);
  EXPECT_EQ(findings.clusters.at(1).confirmation, 1U);
  EXPECT_NE(findings.clusters[0].id, findings.clusters[1].id);
}

TEST(SoakStoryTest, ItsIdDoesNotDependOnTheErrorsThatChanceShowed) {
  model::Findings once, again;
  AddSoaks({}, {Outage(kRefused, {kOther, kTimeout})}, {}, once);
  AddSoaks({}, {Outage(kRefused, {kTimeout, kGivenUp, kOther})}, {}, again);
  EXPECT_EQ(once.clusters.at(0).id, again.clusters.at(0).id);
}

// Where everything brings the system down, every error is a trigger: that explains nothing.
TEST(SoakStoryTest, AnErrorThatWasOnlyForcedExplainsNothing) {
  model::Findings findings = TwoFindings();
  model::Confirmation outage = Outage(kApply, {kGivenUp});
  outage.others = {{.fault = kTimeout}};
  AddSoaks({}, {outage}, {}, findings);
  EXPECT_EQ(findings.clusters.size(), 3U);
  EXPECT_EQ(VerdictOf(findings, "slow"), Verdict::kPlausible);
}

TEST(SoakStoryTest, AFindingWhoseConditionsWereThereAndThatCameBackRecovers) {
  model::Findings findings = TwoFindings();
  AddSoaks({}, {}, {TrialOf(kApply, Outcome::kRecovered, {kTimeout})}, findings);
  EXPECT_EQ(VerdictOf(findings, "slow"), Verdict::kRecovers);
  EXPECT_EQ(VerdictOf(findings, "errors"), Verdict::kPlausible);
}

TEST(SoakStoryTest, ATrialWithoutItsErrorsSaysNothingAboutAFinding) {
  model::Findings findings = TwoFindings();
  AddSoaks({}, {}, {TrialOf(kApply, Outcome::kRecovered, {})}, findings);
  EXPECT_EQ(VerdictOf(findings, "slow"), Verdict::kPlausible);
}

TEST(SoakStoryTest, AnyTriggerThatBringsAllItsErrorsTriesACycleWithoutALoop) {
  const auto verdicts = [](const std::vector<model::Trial>& trials) {
    model::Findings findings = TwoFindings();
    AddSoaks({}, {}, trials, findings);
    return std::pair(VerdictOf(findings, "errors"), VerdictOf(findings, "slow"));
  };
  const std::vector all = {kRefused, kGivenUp, kApply, kTimeout};
  const model::Trial recovered = TrialOf(kOther, Outcome::kRecovered, all);
  EXPECT_EQ(verdicts({recovered}), std::pair(Verdict::kRecovers, Verdict::kPlausible));
  EXPECT_EQ(verdicts({TrialOf(kOther, Outcome::kRecovered, {kRefused})}).first, Verdict::kPlausible);
  EXPECT_EQ(verdicts({recovered, TrialOf(kOther, Outcome::kStayed, all)}).first, Verdict::kPlausible);
}

TEST(SoakStoryTest, AFindingRecoversOnlyIfEachTrialWithItsLoopCameBack) {
  const std::vector<store::Sweep> sweeps = {{.setup = kSetup, .left_conditional = 5}};
  const auto verdict = [&](const std::vector<model::Trial>& trials) {
    model::Findings findings = TwoFindings();
    campaign::AddSoaks({}, {}, trials, findings, sweeps);
    return std::pair(VerdictOf(findings, "slow"), findings.clusters.back().survived.size());
  };
  model::Trial plain = TrialOf(kApply, Outcome::kRecovered, {kTimeout}), costly = plain;
  costly.setup.condition = {.slowed = kApply, .cost_ns = 1000};
  model::Trial stayed = costly;
  stayed.outcome = Outcome::kStayed;
  model::Trial down = plain, shorter = costly;
  down.outcome = Outcome::kStayed;
  shorter.role = model::TrialRole::kConfirm;
  shorter.trigger.length_ns /= 2;
  EXPECT_EQ(verdict({plain}), std::pair(Verdict::kRecovers, size_t{1}));
  EXPECT_EQ(verdict({down, costly}), std::pair(Verdict::kPlausible, size_t{0}));
  EXPECT_EQ(verdict({stayed, shorter}), std::pair(Verdict::kPlausible, size_t{0}));
  EXPECT_EQ(verdict({plain, costly}), std::pair(Verdict::kRecovers, size_t{1}));
  EXPECT_EQ(verdict({plain, costly, stayed}), std::pair(Verdict::kPlausible, size_t{0}));
}

TEST(SoakStoryTest, APlausibleFindingNamesATrialThatStayedDownAndTheFindingThatHasItsOutage) {
  model::Trial low = TrialOf(kApply, Outcome::kStayed, {kTimeout}), high = low;
  low.setup.condition = {.slowed = kApply, .cost_ns = 1000};
  high.setup.condition = {.slowed = kApply, .cost_ns = 2000};
  const std::vector trials{high, low};
  model::Findings findings = TwoFindings();
  AddWhyPlausible(trials, {}, findings);
  EXPECT_THAT(findings.clusters.at(0).stayed, testing::IsEmpty());
  EXPECT_THAT(findings.clusters.at(1).stayed, testing::ElementsAre(model::Stayed{low.setup, low.trigger}));

  findings.confirmations.emplace_back().setup = kSetup;
  findings.confirmations[0].other_conditions = {high.setup.condition};
  findings.clusters[0].confirmation = 0;
  AddWhyPlausible(trials, {}, findings);
  EXPECT_THAT(findings.clusters[1].stayed,
              testing::ElementsAre(model::Stayed{high.setup, high.trigger, findings.clusters[0].id}));
}

TEST(SoakStoryTest, AFindingNamesTheFaultsThatNoSoakReaches) {
  model::Findings findings = TwoFindings();
  AddWhyPlausible({}, std::vector<store::Sweep>{{.setup = kSetup, .reached = {kApply.site}}}, findings);
  EXPECT_EQ(findings.clusters.at(1).unreached, std::vector{kTimeout});
}

TEST(SoakStoryTest, AFindingTellsOfAnEventWithACostInAnyOfItsLoops) {
  model::Findings findings = TwoFindings();
  findings.clusters[1].loops = {kApply, kOther};
  model::Trial trial{.setup = kSetup, .trigger = {.event = "isolate"}, .outcome = Outcome::kStayed};
  trial.setup.condition = {.slowed = kOther, .cost_ns = 1000};
  trial.rose = {kTimeout};
  AddWhyPlausible(std::vector{trial}, std::vector<store::Sweep>{{.setup = kSetup, .reached = {kApply.site}}}, findings);
  EXPECT_THAT(findings.clusters[1].unreached, testing::IsEmpty());
  EXPECT_EQ(findings.clusters[1].stayed.size(), 1U);
}

TEST(SoakStoryTest, AnOutageUnderACostIsConditionalBesideTheSameCycleConfirmedInAnotherSoak) {
  model::Findings findings = TwoFindings();
  model::Confirmation costly = Explained(kTimeout, {kTimeout});
  costly.setup = {"ordinary", {}, {.slowed = kApply, .cost_ns = 1000}};
  AddSoaks({}, {Explained(kTimeout, {kTimeout, kApply}), costly}, {}, findings);
  ASSERT_EQ(findings.clusters.size(), 3U);
  EXPECT_EQ(findings.clusters[1].id, "slow");
  EXPECT_EQ(findings.cycles[findings.clusters[0].cycles[0]].verdict, Verdict::kConfirmed);
  EXPECT_EQ(findings.cycles[findings.clusters[1].cycles[0]].verdict, Verdict::kConditional);
}

TEST(SoakStoryTest, TheShorterRecoveryRanksFirstAndNoIdMoves) {
  model::Confirmation one = Explained(kTimeout, {kTimeout}), other = Explained(kRefused, {kRefused});
  one.setup.condition = other.setup.condition = {.slowed = kApply, .cost_ns = 1000, .recovery_ns = 8000};
  one.vulnerability = other.vulnerability = model::Vulnerability{.iterations = 8};
  model::Findings equal, ranked;
  AddSoaks({}, {one, other}, {}, equal);
  other.vulnerability = model::Vulnerability{.iterations = 4};
  AddSoaks({}, {one, other}, {}, ranked);
  EXPECT_EQ(ranked.clusters.at(0).confirmation, 1U);
  EXPECT_EQ(ranked.clusters.at(0).id, equal.clusters.at(1).id);
}

TEST(SoakStory, AnIdResolvesWhenAnotherOfItsLoopsLeads) {
  Analysis analysis;
  for (const model::Fault& loop : {kApply, kOther}) {
    analysis.catalogue.sites[loop.site].function = {loop.site.value};
    analysis.catalogue.functions[{loop.site.value}].name = std::to_string(loop.site.value);
  }
  model::Confirmation outage = Explained(kTimeout, {kTimeout, kApply, kOther});
  outage.work = {{kApply}, {kOther}};
  const std::string former = "c-" + model::FingerprintOfCause(analysis.catalogue, outage).substr(0, 12);
  std::swap(outage.work[0], outage.work[1]);
  AddSoaks(analysis.catalogue, {outage}, {}, analysis.findings);
  EXPECT_NE(analysis.findings.clusters.at(0).id, former);
  EXPECT_TRUE(FindFinding(analysis, former));
  analysis.findings.confirmations[0].work.pop_back();
  EXPECT_FALSE(FindFinding(analysis, former));
}

TEST(SoakStory, AnIdResolvesWhenTheOutageConfirmsTheCycleOfAnotherLoop) {
  const auto confirmed_by = [](std::vector<model::Fault> persists) {
    Analysis analysis;
    model::Findings& findings = analysis.findings;
    for (const model::Fault& loop : {kApply, kOther}) {
      findings.cycles.push_back({.edges = {findings.edges.size(), findings.edges.size() + 1}});
      findings.edges.push_back(EdgeOf(loop, kTimeout, model::EdgeType::kErrorByDelay));
      findings.edges.push_back(EdgeOf(kTimeout, loop, model::EdgeType::kGrowthByError));
    }
    findings.clusters = stitcher::FindClusters({}, findings.edges, findings.cycles);
    AddSoaks({}, {Explained(kTimeout, std::move(persists))}, {}, findings);
    stitcher::JoinFindings({}, findings);
    return analysis;
  };
  const std::string former = confirmed_by({kTimeout, kApply, kOther}).findings.clusters.at(0).id;
  const Analysis now = confirmed_by({kTimeout, kOther, kApply});
  ASSERT_EQ(std::ranges::count(now.findings.clusters, former, &model::Cluster::id), 0);
  EXPECT_TRUE(now.findings.clusters.at(FindFinding(now, former).value()).confirmation);
  EXPECT_FALSE(FindFinding(confirmed_by({kTimeout, kOther}), former));
}

TEST(SoakStory, TheIdOfAnOutageResolvesWhenItHasJoinedAnotherFinding) {
  const model::Confirmation variant = Explained(kOther, {kOther, kApply});
  Analysis alone, joined;
  AddSoaks({}, {variant}, {}, alone.findings);
  AddSoaks({}, {Explained(kTimeout, {kTimeout, kApply})}, {}, joined.findings);
  const std::string former = alone.findings.clusters.at(0).id;
  EXPECT_FALSE(FindFinding(joined, former));
  joined.findings.confirmations.at(0).variants = {variant};
  EXPECT_TRUE(FindFinding(joined, former));
}

TEST(SoakStory, OneStoryInOneSoakIsListedOnce) {
  model::Findings findings = TwoFindings();
  AddSoaks({}, {Outage(kApply, {kTimeout, kApply}), Outage(kOther, {kTimeout, kApply})}, {}, findings);
  EXPECT_EQ(findings.clusters.size(), 2U);
}

TEST(SoakStory, WhatKeepsOccurringIsSuspectUntilACycleExplainsIt) {
  model::Findings findings = TwoFindings();
  AddSoaks({}, {Outage(kApply, {kTimeout, kApply}), Outage(kOther, {kRefused, kOther})}, {}, findings);
  EXPECT_EQ(SuspectsOf(findings), (std::set{kRefused.site, kOther.site}));
}

}  // namespace
}  // namespace csnake::campaign

// From stored trials to the verdict: the default gate, and equal members.

#include <gtest/gtest.h>

#include <memory>
#include <nlohmann/json.hpp>

#include "campaign/gating/anew.h"
#include "campaign/gating/basis.h"
#include "campaign/gating/known.h"
#include "campaign/gating/project.h"
#include "campaign/setup/init/project_scan.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "gate/match/update.h"
#include "gate/rules/bounds.h"
#include "gate/rules/gaps.h"
#include "gate/rules/times.h"
#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "report/formats/json_parts.h"
#include "report/text/judgement.h"
#include "report/text/matrix.h"
#include "report/text/trials.h"
#include "runner/tests/project.h"
#include "soak/evidence/confirm.h"
#include "soak/findings/conclusions.h"
#include "soak/obstacles.h"
#include "soak/search/events.h"
#include "tests/support/scratch.h"

namespace csnake::cli {
namespace {

using gate::Ending;
using model::Activity;
using model::Outcome;
using model::Trial;
using Trials = std::vector<Trial>;

Trial Made(const std::string& event, Outcome outcome = Outcome::kRecovered) {
  return {
      .setup = {"raft", {}}, .trigger = {.event = event}, .outcome = outcome, .window = {.calm_ns = 60'000'000'000}};
}

Trial Stayed(const std::string& event, const std::string& busy = "m1") {
  Trial trial = Made(event, Outcome::kStayed);
  trial.failures = {FaultOf(Activity::kConnect, busy)};
  trial.rose = trial.persists = {trial.failures.front(), FaultOf(Activity::kWrite, busy)};
  for (const model::Fault& fault : trial.persists) trial.rates.push_back({.fault = fault, .per_second = 100});
  return trial;
}

// With the repeats and controls that confirm it.
Trials Confirmed(const Trial& first) {
  Trials trials = {first};
  for (int i = 0; i < 6; ++i) {
    Trial& next = trials.emplace_back(i < 3 ? first : Made(""));
    next.setup = first.setup;
    next.trigger.length_ns = first.trigger.length_ns;
    next.role = i < 3 ? model::TrialRole::kConfirm : model::TrialRole::kControl;
    next.repeat = i;
  }
  return trials;
}

Trials Slowed(const std::string& member, int64_t cost_ns, Activity activity = Activity::kWrite) {
  Trial trial = Stayed("restart " + member, member);
  trial.setup.condition = {.slowed = FaultOf(activity, member), .cost_ns = cost_ns};
  trial.trigger.length_ns = 1'000'000;
  return Confirmed(trial);
}

Trials With(Trials trials, const Trials& more) {
  trials.insert(trials.end(), more.begin(), more.end());
  return trials;
}

class Cluster : public testing::Test {
 protected:
  void SetUp() override {
    config_.soaks.emplace_back().name = "raft";
    soak().run = {"true"};
    for (const std::string name : {"m1", "m2", "m3"}) {
      config::Server& server = soak().servers.emplace_back();
      server.name = name;
      server.run = {"true"};
      server.group = "m";
      soak().events.push_back({.name = "restart " + name, .kind = "restart", .automatic = true});
      soak().searched_events.push_back({.name = "reset " + name, .kind = "reset", .automatic = true});
    }
  }

  config::Soak& soak() { return config_.soaks.front(); }

  model::Catalogue Code() const {
    runner::Project project;
    ProgressLine quiet(-1);
    EXPECT_TRUE(runner::AddPrograms(config_, project, quiet));
    return project.catalogue;
  }

  // The system has recovered from each required event that `trials` lack.
  void Store(const Trials& trials) {
    campaign_.reset();
    config_.root = scratch_.NewFolder(std::to_string(++campaigns_));
    campaign_ = store::Campaign::Open(config_.root, store::OpenMode::kWrite).value();
    EXPECT_TRUE(campaign_->WriteCatalogue(Code()));
    const store::Sweep sweep{.setup = {"raft", {}}, .stalls = std::vector<model::Trigger>(), .obstacles = obstacles_};
    EXPECT_TRUE(store::WriteSweeps({&sweep, 1}, *campaign_));
    for (const config::SoakEvent& event : soak().events) EXPECT_TRUE(campaign_->WriteTrial(Made(event.name)));
    for (const Trial& trial : trials) EXPECT_TRUE(campaign_->WriteTrial(trial));
    now_ = campaign::ReadNow(*campaign_, config_, report::kWording).value();
  }

  Ending Gate(const Trials& trials) {
    Store(trials);
    EXPECT_TRUE(WriteFile(campaign::BaselinePath(config_), ToText(baseline_)));
    const gate::Known known = campaign::ReadKnown(config_).value();
    const auto scenarios = gate::ScenariosOf(campaign::ReadCommitted(config_, known.baseline).value(), Code());
    gate::AddBasis(Code(), campaign::ReadBasis(config_, *campaign_, scenarios.possible).value(), now_.tried);
    const gate::Rules rules{.fail_on = config_.gate.fail_on};
    judgement_ = gate::Judge(known, now_.stories, now_.tried, rules);
    gate::CheckTimes(known.baseline, now_.cells, now_.tried.code, rules, judgement_);
    for (gate::Finding& one : judgement_.findings) one.again = gate::Again::kStored;
    return gate::Conclude(judgement_);
  }

  std::string Accept(const Trials& trials) {
    Store(trials);
    baseline_ = gate::Update({}, now_.stories, now_.tried);
    EXPECT_EQ(now_.stories.size(), 1U);
    return now_.stories.at(0).id;
  }

  void WriteBaselineOf(const Trials& trials) {
    Store(trials);
    baseline_ = gate::Update({}, now_.stories, now_.tried);
    baseline_.outcomes = gate::UpdateOutcomes({}, now_.cells, baseline_.stories, now_.tried.code, {});
  }

  support::Scratch scratch_;
  int campaigns_ = 0;
  config::Config config_;
  std::unique_ptr<store::Campaign> campaign_;
  model::Obstacles obstacles_;
  campaign::Now now_;
  gate::Baseline baseline_;
  gate::Judgement judgement_;
};

using DefaultGate = Cluster;
using Peers = Cluster;

TEST_F(DefaultGate, FailsForAnOutageOrACrashAfterAnyFaultThatWasTried) {
  EXPECT_EQ(Gate({}), Ending::kPass) << "it requires no reset";
  EXPECT_EQ(Gate(Confirmed(Stayed("reset m1"))), Ending::kFail);
  EXPECT_EQ(Gate({Made("reset m1", Outcome::kDown)}), Ending::kFail);
  EXPECT_EQ(Gate(Slowed("m1", 900)), Ending::kPass) << "an outage under stress is only reported";
  config_.gate.fail_on = {"new-confirmed"};
  EXPECT_EQ(Gate({Made("reset m1", Outcome::kDown)}), Ending::kPass);
}

TEST_F(DefaultGate, CannotPassWithAnUndecidedOutageAndRequiresItsTriggerNextTime) {
  EXPECT_EQ(Gate({Made("reset m2", Outcome::kNotMade)}), Ending::kPass);
  EXPECT_EQ(Gate({Stayed("reset m1")}), Ending::kInconclusive);
  ASSERT_TRUE(campaign::BeginAnew(config_, {}, *campaign_));
  EXPECT_EQ(store::ReadSweeps(*campaign_).value().at(0).again.at(0).event, "reset m1");
}

TEST_F(DefaultGate, SaysThatAnOutageMayBeOldIfTheBaselineNeverTriedItsTrigger) {
  WriteBaselineOf({});
  EXPECT_EQ(Gate(Confirmed(Stayed("reset m1"))), Ending::kFail);
  EXPECT_TRUE(report::Sentence(judgement_, "").contains("it may be old"));
  WriteBaselineOf({Made("reset m1")});
  EXPECT_EQ(Gate(Confirmed(Stayed("reset m1"))), Ending::kFail);
  EXPECT_FALSE(report::Sentence(judgement_, "").contains("it may be old"));
}

TEST_F(DefaultGate, DoesNotBlameABuildForAnOutageThatTheBaselineLeftUnconfirmed) {
  WriteBaselineOf({Stayed("restart m1")});
  ASSERT_TRUE(baseline_.stories.empty());
  EXPECT_EQ(Gate({Stayed("restart m1")}), Ending::kPass);
  EXPECT_EQ(Gate(Confirmed(Stayed("restart m1"))), Ending::kPass);
  EXPECT_EQ(Gate({Made("restart m1", Outcome::kDown)}), Ending::kFail) << "a crash is another failure";
  WriteBaselineOf(Confirmed(Stayed("restart m1")));
  baseline_.stories.clear();
  EXPECT_EQ(Gate(Confirmed(Stayed("restart m1"))), Ending::kFail) << "its entry was removed on purpose";
}

TEST_F(DefaultGate, FailsWhenAKnownOutageSpreadsToATriggerThatWasSurvived) {
  const Trials known = Confirmed(Stayed("restart m1"));
  WriteBaselineOf(With(known, {Made("reset m1")}));
  EXPECT_EQ(Gate(known), Ending::kPass);
  Trials trials = With(known, {Stayed("reset m1")});
  EXPECT_EQ(Gate(trials), Ending::kInconclusive);
  for (const model::TrialPlan& plan : judgement_.repeats) trials.emplace_back(Stayed("reset m1")).repeat = plan.repeat;
  EXPECT_EQ(Gate(trials), Ending::kFail);
  EXPECT_EQ(judgement_.violations.at(0).kind, "spread");
}

TEST_F(DefaultGate, KnowsAnOutageByTheIdThatItHadWhileItsKindWasNotNamed) {
  Store(Confirmed(Stayed("reset m1")));
  const std::string id =
      "c-" + model::FormerFingerprintOf(now_.analysis.findings.cycles.at(0).fingerprint).substr(0, 12);
  EXPECT_TRUE(campaign::FindFinding(now_.analysis, id));
  const gate::Known decided{.decisions = {{.id = id, .state = gate::State::kAccepted}}};
  EXPECT_FALSE(gate::Judge(decided, now_.stories, now_.tried, {}).findings.at(0).fatal);
}

TEST_F(DefaultGate, ShowsNoFailoverUnlessALongerFaultHasOne) {
  soak().events = {{.name = "crash m1", .kind = "crash", .victims = {"m1"}, .of_server = true}};
  const auto cells = [&](int64_t downtime_s) {
    Trials trials(2, Made("crash m1"));
    trials[0].unavailable_ns = trials[0].trigger.length_ns = 6 * soak::kSecond;
    trials[1].trigger.length_ns = 96 * soak::kSecond;
    trials[1].unavailable_ns = downtime_s * soak::kSecond;
    Store(trials);
    const auto rows = report::MatrixOf(now_.analysis.findings.survival.at(0), {}).rows;
    return rows.at(1).cells.at(0).value().words + ", " + rows.at(2).cells.at(0).value().words;
  };
  EXPECT_EQ(cells(96), "no failover, no failover");
  EXPECT_EQ(cells(30), "ok, ok");
}

TEST(Gate, ThatCouldNotHaveFailedDoesNotPass) {
  const gate::Rules usual{.fail_on = config::Gate().fail_on};
  EXPECT_EQ(gate::WhyNothingCanFail({.has_soaks = true}, usual), "");
  EXPECT_NE(gate::WhyNothingCanFail({.has_tests = true}, usual), "");
  EXPECT_EQ(gate::WhyNothingCanFail({.has_tests = true}, {.fail_on = {"new-plausible"}}), "");
  EXPECT_NE(gate::WhyNothingCanFail({.has_soaks = true}, {.fail_on = {"new-plausible"}}), "");
  EXPECT_EQ(gate::WhyNothingCanFail({.has_soaks = true, .has_bounds_or_guards = true}, {.fail_on = {}}), "");
}

TEST_F(Cluster, AGuardMayNameASearchedEventAndItsControlsKnowIt) {
  Store({});
  gate::Committed committed = campaign::ReadCommitted(config_, {}).value();
  committed.guards = {{.id = "c-1", .setup = {"raft", {}}, .trigger = {.event = "reset m2"}}};
  const model::TrialPlan wanted = gate::ScenariosOf(committed, {}).possible.at(0).plan;
  const auto asked = soak::Ask(wanted.setup, wanted.trigger, soak::GuardRule(), [](const model::TrialPlan& plan) {
    EXPECT_EQ(plan.trigger.IsNothing() ? plan.control_of : plan.trigger.event, "reset m2");
    Trial trial = plan.trigger.IsNothing() ? Made("") : Stayed("reset m2");
    trial.role = plan.role;
    return trial;
  });
  EXPECT_EQ(asked.value().answer, soak::Answer::kConfirmed);
}

TEST_F(Cluster, OnlyAnAutomaticEventMayLackAnEffect) {
  Trial idle = Made("restart m1", Outcome::kNotMade);
  idle.effect = 0;
  idle.note = "it had no effect";
  EXPECT_EQ(Gate({idle}), Ending::kPass);
  gate::CheckBound({.setup = idle.setup, .event = "restart m1", .most_ns = 1}, {&idle, 1}, {}, judgement_);
  EXPECT_TRUE(judgement_.gaps.empty());
  EXPECT_TRUE(report::ToText(judgement_).contains("event restart m1 was not tried: it had no effect"));
  soak().events.front().automatic = false;
  EXPECT_EQ(Gate({idle}), Ending::kInconclusive);
  EXPECT_TRUE(report::Sentence(judgement_, "").contains("event restart m1 was not made: it had no effect"));
}

TEST_F(Cluster, ANamedStressThatTheKernelRefusesIsAGap) {
  const model::Basis refused{.soaks = {{.setup = {"raft", {}}, .obstacles = {.no_relay = "no seccomp"}}}};
  soak().conditions = {"cost", "delay"};
  EXPECT_TRUE(campaign::StressGaps(config_, refused).empty());
  soak().names_conditions = true;
  ASSERT_EQ(campaign::StressGaps(config_, refused).size(), 1U);
  EXPECT_TRUE(campaign::StressGaps(config_, refused).at(0).ends_with("no seccomp"));
  EXPECT_TRUE(campaign::StressGaps(config_, {.soaks = {{.setup = {"raft", {}}}}}).empty());
}

TEST_F(Cluster, EveryStressThatWasTriedCountsForNewConditional) {
  obstacles_.unseen["m1"] = "it is static";
  for (const Activity activity : {Activity::kBandwidth, Activity::kWrite}) {
    Store(Slowed("m1", 900, activity));
    EXPECT_TRUE(gate::Judge({}, now_.stories, now_.tried, {{"new-conditional"}}).findings.at(0).fatal);
  }
}

TEST_F(Cluster, OnlyASystemWithAFailoverLosesAServerForGood) {
  soak().events = {{.name = "crash m1", .kind = "crash", .victims = {"m1"}, .of_server = true, .automatic = true}};
  soak().searched_events = {{.name = "kill m1", .kind = "kill", .victims = {"m1"}, .of_server = true}};
  const auto kills = [&](int64_t downtime_s) {
    Trial crash = Made("crash m1");
    crash.trigger.length_ns = 96 * soak::kSecond;
    crash.unavailable_ns = downtime_s * soak::kSecond;
    std::vector<soak::Wanted> wanted;
    soak::WantSearchedEvents({{}, soak::SubjectOf(soak(), crash.setup), soak::Table(crash.setup, {&crash, 1}), {}},
                             wanted);
    return !wanted.empty();
  };
  EXPECT_TRUE(kills(4));
  EXPECT_FALSE(kills(96));
}

TEST_F(Cluster, AFixedLengthIsRepeatedAsItIs) {
  Trial trial = Stayed("restart m1");
  trial.trigger.length_ns = soak().events.front().length_ns = 1'000'000;
  Accept(Confirmed(trial));
  EXPECT_EQ(campaign::TriggerToRepeat(config_, now_.analysis.findings.confirmations.at(0)), trial.trigger);
  EXPECT_EQ(gate::ScenariosOf(campaign::ReadCommitted(config_, baseline_).value(), {}).possible.at(0).plan.trigger,
            trial.trigger);
}

TEST_F(Peers, AnOutageIsConfirmedOnceAndStaysKnownInAnotherMember) {
  const std::string id = Accept(Confirmed(Stayed("restart m2", "m2")));
  const Trials other = Confirmed(Stayed("restart m3", "m3"));
  EXPECT_TRUE(soak::Conclude(Code(), With(other, {Stayed("restart m1")})).unconfirmed.empty());
  EXPECT_EQ(Gate(other), Ending::kPass);
  EXPECT_EQ(now_.stories.at(0).id, id);
  EXPECT_EQ(Accept(With(other, Confirmed(Stayed("restart m1")))), id);
  for (config::Server& server : soak().servers) server.group.clear();
  EXPECT_EQ(Gate(other), Ending::kFail);
}

TEST_F(Peers, EachInstanceMayHaveAnotherLeader) {
  Trials trials = Confirmed(Stayed("restart m1"));
  const std::string id = Accept(trials);
  trials[2] = Confirmed(Stayed("restart m1", "m2"))[2];
  trials[3] = Confirmed(Stayed("restart m1", "m3"))[3];
  EXPECT_EQ(Accept(trials), id);
}

TEST_F(Peers, AConditionalOutageIsOne) {
  const std::string id = Accept(Slowed("m3", 900));
  EXPECT_EQ(Accept(With(Slowed("m1", 800), Slowed("m2", 700))), id);
  EXPECT_TRUE(soak::Conclude(Code(), With(Slowed("m1", 800), {Slowed("m2", 700).front()})).unconfirmed.empty());
}

TEST_F(Peers, DamageIsOne) {
  const std::string id = Accept({Made("restart m2", Outcome::kDown), Made("restart m3", Outcome::kDown)});
  EXPECT_EQ(now_.stories.at(0).crash, true);
  EXPECT_EQ(Gate({Made("restart m1", Outcome::kDown)}), Ending::kPass);
  EXPECT_EQ(now_.stories.at(0).id, id);
}

TEST_F(Cluster, AServerDoesNotGetTheProgramOfAnotherSoak) {
  config_.soaks.push_back(soak());
  soak().servers.front().run = {"false"};
  EXPECT_EQ(OwnerOf(Code(), FaultOf(Activity::kConnect, "m1").site).detail, "");
  EXPECT_EQ(OwnerOf(Code(), FaultOf(Activity::kConnect, "m2").site).detail, "true");
}

TEST(Guard, EndsWhenSystemsStayDownAfterOneSlowRecovery) {
  int made = 0;
  const auto asked = soak::Ask({"raft", {}}, {.event = "e"}, soak::GuardRule(), [&](const model::TrialPlan& plan) {
    Trial trial = plan.trigger.IsNothing() || made++ == 0 ? Made(plan.trigger.event) : Stayed("e");
    trial.role = plan.role;
    trial.recovery_ns = trial.watched_ns = 1'000'000'000;
    return trial;
  });
  EXPECT_EQ(asked.value().answer, soak::Answer::kConfirmed) << asked->why;
}

TEST(Init, LeavesTheGateItsDefaults) {
  setup::Scan scan;
  for (const char* key : {"auto_events", "conditions", "gate:"})
    EXPECT_FALSE(setup::Compose(scan).contains(key)) << key;
}

TEST(Runs, ShowWhatAnEventStruck) {
  Trial trial = Made("crash leader");
  trial.struck = {"m2"};
  trial.effect = 3;
  EXPECT_TRUE(report::TrialList({}, {trial}, true).contains("struck: m2\n      effect: 3\n"));
  EXPECT_TRUE(report::TrialDetailsJson({}, trial).dump().contains(R"("struck":["m2"],"effect":3)"));
}

}  // namespace
}  // namespace csnake::cli

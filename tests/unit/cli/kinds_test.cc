// From stored trials to the verdict: kinds that csnake.yml does not name, and equal members.
#include "cli/kinds.h"

#include <gtest/gtest.h>

#include <memory>
#include <nlohmann/json.hpp>

#include "campaign/anew.h"
#include "campaign/basis.h"
#include "cli/committed.h"
#include "cli/known.h"
#include "cli/progress.h"
#include "cli/project_scan.h"
#include "gate/bounds.h"
#include "gate/update.h"
#include "model/activity.h"
#include "report/formats.h"
#include "report/json_parts.h"
#include "report/trials.h"
#include "runner/project.h"
#include "soak/evidence/confirm.h"
#include "soak/findings/conclusions.h"
#include "soak/obstacles.h"
#include "soak/search/agenda.h"
#include "tests/support/scratch.h"

namespace csnake::cli {
namespace {

using gate::Ending;
using model::Activity;
using model::Outcome;
using model::Trial;
using Trials = std::vector<Trial>;

Trial Made(const std::string& event, Outcome outcome = Outcome::kRecovered) {
  return {.setup = {"raft", {}}, .trigger = {.event = event}, .outcome = outcome};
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
      soak().unasked_events.push_back({.name = "reset " + name, .kind = "reset", .automatic = true});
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
    now_ = ReadNow(*campaign_, config_).value();
  }

  Ending Gate(const Trials& trials) {
    Store(trials);
    EXPECT_TRUE(WriteText(BaselinePath(config_), gate::ToText(baseline_)));
    const gate::Known known = ReadKnown(config_).value();
    const auto scenarios = gate::ScenariosOf(ReadCommitted(config_, known.baseline).value(), Code());
    gate::AddBasis(Code(), campaign::ReadBasis(config_, *campaign_, scenarios.possible).value(), now_.tried);
    judgement_ = gate::Judge(known, now_.stories, now_.tried, {.fail_on = {"new-confirmed", "new-damage"}});
    for (gate::Finding& one : judgement_.findings) one.again = gate::Again::kStored;
    return gate::Conclude(judgement_);
  }

  std::string Accept(const Trials& trials) {
    Store(trials);
    baseline_ = gate::Update({}, now_.stories, now_.tried);
    EXPECT_EQ(now_.stories.size(), 1U);
    return now_.stories.at(0).id;
  }

  support::Scratch scratch_;
  int campaigns_ = 0;
  config::Config config_;
  std::unique_ptr<store::Campaign> campaign_;
  model::Obstacles obstacles_;
  Now now_;
  gate::Baseline baseline_;
  gate::Judgement judgement_;
};

using Unasked = Cluster;
using Peers = Cluster;

TEST_F(Unasked, AnOutageOrDamageIsToldWithTheLineThatMakesItCount) {
  for (const Trials& trials : {Confirmed(Stayed("reset m1")), {Made("reset m1", Outcome::kDown)}}) {
    EXPECT_EQ(Gate(trials), Ending::kPass);
    for (const std::string& text : {ToText(judgement_), Sentence(judgement_, ""), ToJson(judgement_)})
      EXPECT_TRUE(text.contains("auto_events: [restart, reset]")) << text;
    const report::Subject subject{
        .catalogue = now_.analysis.catalogue, .findings = now_.analysis.findings, .verdict = VerdictOf(judgement_)};
    for (const char* format : {"junit", "sarif", "gitlab", "github", "md", "html", "json"})
      EXPECT_TRUE(report::FindFormat(format)->render(subject).contains("names its kind")) << format;
  }
}

TEST_F(Unasked, LeavesNoGapAndIsNotRequiredNextTime) {
  EXPECT_EQ(Gate({Stayed("restart m1")}), Ending::kInconclusive);
  Trial stayed = Stayed("reset m1");
  stayed.unasked = true;
  EXPECT_EQ(Gate({stayed, Made("reset m2", Outcome::kNotMade)}), Ending::kPass);
  EXPECT_EQ(judgement_.stayed_down.size(), 1U);
  ASSERT_TRUE(campaign::BeginAnew(config_, {}, *campaign_));
  EXPECT_TRUE(store::ReadSweeps(*campaign_).value().at(0).again.empty());
}

TEST_F(Unasked, ItsControlsDoNotSpoilTheSoak) {
  Trials controls(2, Made("", Outcome::kDown));
  controls[0].role = controls[1].role = model::TrialRole::kControl;
  controls[1].repeat = 1;
  EXPECT_EQ(Gate(controls), Ending::kInconclusive);
  controls[0].unasked = controls[1].unasked = true;
  EXPECT_EQ(Gate(controls), Ending::kPass);
  EXPECT_EQ(Gate(With(controls, Confirmed(Stayed("restart m1")))), Ending::kFail);
}

TEST_F(Unasked, HidesNoOutageThatCounts) {
  const Trials unasked = Confirmed(Stayed("reset m1")), asked = Confirmed(Stayed("restart m1"));
  EXPECT_EQ(Gate(With(unasked, {asked.front()})), Ending::kInconclusive);
  EXPECT_EQ(Gate(With(unasked, asked)), Ending::kFail);
  EXPECT_EQ(now_.stories.at(0).triggers, std::set<std::string>{"event restart m1"});
  const std::string id = Accept(unasked);
  EXPECT_EQ(Gate({}), Ending::kPass) << "its entry requires no trial";
  EXPECT_EQ(Gate(asked), Ending::kFail);
  EXPECT_NE(now_.stories.at(0).id, id);
}

TEST_F(Unasked, CountsOnceItIsNamedAndKeepsItsEntry) {
  const Trials trials = Confirmed(Stayed("reset m1"));
  const std::string id = Accept(trials);
  soak().unasked_events.clear();
  soak().events.push_back({.name = "reset m1"});
  EXPECT_EQ(Gate(trials), Ending::kPass);
  EXPECT_TRUE(campaign::FindFinding(now_.analysis, id));
  baseline_ = {};
  EXPECT_EQ(Gate(trials), Ending::kFail);
}

TEST_F(Unasked, AGuardMayNameItAndItsControlsKnowIt) {
  Store({});
  gate::Committed committed = ReadCommitted(config_, {}).value();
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
  EXPECT_TRUE(ToText(judgement_).contains("event restart m1 was not tried: it had no effect"));
  soak().events.front().automatic = false;
  EXPECT_EQ(Gate({idle}), Ending::kInconclusive);
  EXPECT_TRUE(Sentence(judgement_, "").contains("event restart m1 was not made: it had no effect"));
}

TEST_F(Cluster, ANamedStressThatTheKernelRefusesIsAGap) {
  const model::Basis refused{.soaks = {{.setup = {"raft", {}}, .obstacles = {.no_relay = "no seccomp"}}}};
  soak().conditions = {"cost", "delay"};
  EXPECT_TRUE(StressGaps(config_, refused).empty());
  soak().names_conditions = true;
  ASSERT_EQ(StressGaps(config_, refused).size(), 1U);
  EXPECT_TRUE(StressGaps(config_, refused).at(0).ends_with("no seccomp"));
  EXPECT_TRUE(StressGaps(config_, {.soaks = {{.setup = {"raft", {}}}}}).empty());
}

TEST_F(Unasked, AStressCountsAsSoonAsTheFileNamesIt) {
  obstacles_.unseen["m1"] = "it is static";
  soak().conditions = {"bandwidth", "relayed_disk"};
  for (const Activity activity : {Activity::kBandwidth, Activity::kWrite})
    for (const bool named : {false, true}) {
      soak().names_conditions = named;
      Gate(Slowed("m1", 900, activity));
      const gate::Finding finding = gate::Judge({}, now_.stories, now_.tried, {{"new-conditional"}}).findings.at(0);
      EXPECT_EQ(finding.fatal, named);
      EXPECT_NE(finding.note.contains("conditions: ["), named);
      Accept(Slowed("m1", 900, activity));
      Gate({});
      EXPECT_NE(judgement_.findings.at(0).story.unasked, named);
    }
}

TEST_F(Unasked, ComesLastAndIsNeverLeftWhereTheWholeSearchIsRequired) {
  const model::SoakSetup setup{"raft", {}};
  soak::Agenda agenda({{.setup = setup, .conditions = soak().conditions, .unasked_events = soak().unasked_events}}, {},
                      {});
  agenda.PutLast([](const model::TrialPlan& plan) {
    return plan.trigger.event.starts_with("reset") && plan.trigger.event != "reset m3";
  });
  ASSERT_TRUE(agenda.Take(nullptr));
  agenda.Surveyed(setup, {}, {});
  EXPECT_EQ(agenda.LeftIn(setup).conditional, 2U) << "its short and its long length";
  EXPECT_EQ(agenda.Take(nullptr).value().plan.trigger.event, "reset m3");
  EXPECT_TRUE(agenda.Take(nullptr));
}

TEST_F(Cluster, AFixedLengthIsRepeatedAsItIs) {
  Trial trial = Stayed("restart m1");
  trial.trigger.length_ns = soak().events.front().length_ns = 1'000'000;
  Accept(Confirmed(trial));
  EXPECT_EQ(TriggerToRepeat(config_, now_.analysis.findings.confirmations.at(0)), trial.trigger);
  EXPECT_EQ(gate::ScenariosOf(ReadCommitted(config_, baseline_).value(), {}).possible.at(0).plan.trigger,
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

TEST(Init, NamesAllKindsForServers) {
  Scan scan;
  EXPECT_FALSE(Compose(scan).contains("auto_events"));
  scan.soak.servers = {{"db", {"db"}}};
  for (const char* word : {"auto_events: [pause", "crash", "isolate", "conditions: [rate", "bandwidth",
                           "Add join to auto_events once a server has `replace`"})
    EXPECT_TRUE(Compose(scan).contains(word)) << word;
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

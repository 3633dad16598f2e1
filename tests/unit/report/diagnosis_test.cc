// What a diagnosis says in each shape and format, and that it says no more than its counts show.
#include "report/text/diagnosis.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "cli/soaks.h"
#include "model/runs/activity.h"
#include "report/formats/drawing.h"
#include "report/formats/formats.h"
#include "report/formats/json_parts.h"
#include "report/internal/characters.h"
#include "report/text/condition.h"
#include "report/text/outage.h"
#include "report/text/remedies.h"
#include "tests/reports/diagnoses.h"

namespace csnake::report {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

std::string TerminalOf(const Sample& sample, bool whole = false) {
  return TerminalText(DiagnosedOf(sample.catalogue, sample.findings.confirmations.back()), whole);
}

Brief BriefWith(const model::Diagnosis& diagnosis) {
  const Sample sample = WithDiagnosis(diagnosis);
  return BriefOf(sample.catalogue, sample.findings.confirmations.back());
}

TEST(Diagnosis, ARoundThatRepeatsIsToldFromItsTriggerToItsCure) {
  EXPECT_EQ(
      TerminalOf(WithDiagnosis(Repeating())),
      "What happened:        After a stall of 300 ms in `NameNode::ApplyReport`, health falls from 500 to 60, and "
      "stays there.\n"
      "What keeps it going:  A round repeats every 61 s and fails (observed 5 times). It fails when `primary` "
      "closes a connection with `replica` after 60 s (4.1 MB sent, 40 B received). Before that, it logs `replica "
      "silent for 60 s`. Look first at `DropSlowReplicas` (src/nodes.cc:20).\n"
      "What ends it:         Restarting `replica` with empty data ends it: 2 of 2 instances recovered within 3.0 "
      "s, while 1 of 1 untreated instance stayed down for 100 s (shown by an experiment). So the bad state "
      "probably lies in the files of `replica`.\n"
      "\n  The failing round (observed):\n"
      "     +0.000 s  replica  opens a connection to `primary`\n"
      "    +60.000 s  primary  logs `replica silent for 60 s` <== departs here\n"
      "    +60.000 s  primary  closes a connection with `replica` after 60 s (4.1 MB sent, 40 B received) <== "
      "fails here\n"
      "\n  A healthy round goes on like this instead (observed in the first start of the system):\n"
      "    +2.000 s  replica  logs `copy loaded`\n"
      "\n  Functions to look at, the likeliest first (observed):\n"
      "    `DropSlowReplicas` (src/nodes.cc:20) in `primary` is on the stack of the failing step; called by "
      "`Tick` (/usr/src/loop.c:7) from `server+0x1f00`\n"
      "    `Connect` (server) in `replica` begins each round\n"
      "\n  Remedies, in the order in which they were tried (experiments):\n"
      "    pausing the load for 30 s: 0 of 1 instance recovered within 90 s\n"
      "    restarting `replica` with its data: 0 of 1 instance recovered within 90 s\n"
      "    restarting `replica` with empty data: 2 of 2 instances recovered within 3.0 s; this is the cure\n"
      "\n  Limits of this diagnosis:\n"
      "    Install `server-dbgsym` for function names and line numbers, and run `csnake soak --diagnose`.\n");
}

TEST(Diagnosis, AWaitNamesItsPeerItsLastStepAndWhatIsMissing) {
  EXPECT_THAT(BriefWith(Waiting()).sustains,
              AllOf(StartsWith("`follower` keeps waiting, and gets nothing from `leader` (observed)."),
                    HasSubstr("sampled inside `read`."), HasSubstr("last step, `follower` sends 12 B to `leader`."),
                    HasSubstr("`leader` no longer sends data to `follower` (usually 1.2 kB/s; last seen 3.0 s after")));
  EXPECT_THAT(
      TerminalOf(WithDiagnosis(Waiting())),
      AllOf(HasSubstr("The last steps of `follower`"), HasSubstr("<== stops here"),
            HasSubstr("\n    `follower` no longer logs `applied #`"), Not(HasSubstr("\n    `leader` no longer")),
            HasSubstr("inside `read` in 9 of 10 samples, against 1 in a healthy instance")));
}

TEST(Diagnosis, AnOverloadNamesItsQueueAndItsWaste) {
  const Brief brief = BriefWith(Overloaded());
  EXPECT_THAT(brief.sustains,
              AllOf(StartsWith("`web` is overloaded"), HasSubstr("has not accepted went from 120 to 511"),
                    HasSubstr("95 of 100 connections after their client had given up"),
                    HasSubstr("the load gives up an unanswered connection to `web` after 500 ms")));
  EXPECT_THAT(brief.ends,
              AllOf(StartsWith("Pausing the load for 30 s ends it"), HasSubstr("probably lies in a queue")));
}

TEST(Diagnosis, APermanentFailureHasAllOfItsDiagnosis) {
  Sample sample = WithDiagnosis(Ended());
  EXPECT_THAT(cli::DamageText(sample.catalogue, sample.findings.damage),
              AllOf(HasSubstr("does not recover after the event `crash db`, in 2 of 2 trials"),
                    HasSubstr("A process of `db` has ended (observed). It fails when `db` gets the error `open wal:"),
                    HasSubstr("not tried: the kernel refused it"), Not(HasSubstr("No diagnosis"))));
  sample.findings.damage.front().others = {{.event = "kill db"}};
  EXPECT_THAT(cli::DamageText(sample.catalogue, sample.findings.damage), HasSubstr("follows the event `kill db`."));
  EXPECT_EQ(DamageJson(sample.catalogue, sample.findings.damage).at(0).at("other_triggers").size(), 1U);
  sample.findings.damage.front().diagnosis.reset();
  EXPECT_THAT(cli::DamageText(sample.catalogue, sample.findings.damage), HasSubstr("`csnake soak --diagnose`"));
  EXPECT_TRUE(DamageJson(sample.catalogue, sample.findings.damage).at(0).at("diagnosis").is_null());
}

TEST(Diagnosis, WithoutOneOrWithoutAShapeNothingIsGuessed) {
  const Sample bare = WithoutCause(model::Explanation::kUnexplained);
  EXPECT_THAT(TerminalOf(bare), HasSubstr("no diagnosis was made. `csnake soak --diagnose` makes one."));
  EXPECT_TRUE(SoakJson(bare.catalogue, bare.findings.confirmations.back()).at("diagnosis").is_null());
  EXPECT_THAT(TerminalOf(Cascade(false)),
              AllOf(HasSubstr("What keeps it going:  The timeout at src/name_node_monitor.cc:13"),
                    HasSubstr("no diagnosis was made"), HasSubstr("What to change:       Fix the timeout at")));
  EXPECT_THAT(BriefWith({}).sustains, StartsWith("This is not known"));
  EXPECT_EQ(BriefWith({}).ends, "The diagnosis was cut short before it tried a remedy.");
}

TEST(Diagnosis, ARemedyThatWasNotRepeatedIsNoCure) {
  model::Diagnosis diagnosis = Repeating();
  diagnosis.cure.reset();
  diagnosis.untreated = {};
  diagnosis.remedies.back().recovered = diagnosis.remedies.back().of = 1;
  EXPECT_EQ(WhatEndsIt(diagnosis),
            "Restarting `replica` with empty data may end it, but that is unconfirmed: 1 of 1 instance recovered "
            "within 3.0 s.");
  EXPECT_EQ(ProofOfRemedies(diagnosis), "");
}

TEST(Diagnosis, OnlyACompleteOneSaysThatNoListedRemedyWorks) {
  model::Diagnosis diagnosis = Ended();
  diagnosis.remedies.back().watched_ns /= 2;
  EXPECT_EQ(ProofOfRemedies(diagnosis),
            "It stayed down for at least 45 s after each of the 2 remedies that were tried (1 more could not be): "
            "restarting `db` or `web` with its data.");
  diagnosis.is_complete = false;
  EXPECT_EQ(ProofOfRemedies(diagnosis), "");
  EXPECT_THAT(WhatEndsIt(diagnosis), AllOf(HasSubstr("another one may work"), Not(HasSubstr("experiment"))));
}

TEST(Diagnosis, TheHolderOfTheStateIsOnlyAsNarrowAsTheGentlerRemediesAllow) {
  model::Diagnosis diagnosis = Repeating();
  diagnosis.remedies.at(1).node = "primary";
  EXPECT_THAT(WhatEndsIt(diagnosis), HasSubstr("the files or the memory of `replica`"));
  EXPECT_THAT(ProofOfRemedies(diagnosis), Not(HasSubstr("state")));
  diagnosis.shape = model::Shape::kEnded;
  diagnosis.remedies.back() = {.kind = model::RemedyKind::kRestart, .node = "primary", .recovered = 2, .of = 2};
  EXPECT_THAT(WhatEndsIt(diagnosis), AllOf(HasSubstr("the process has only ended"), Not(HasSubstr("memory"))));
}

TEST(Diagnosis, AStressThatOnlyStartsTheOutageIsNamedAndIsNoCondition) {
  Sample sample = UnderCost();
  model::Confirmation& outage = sample.findings.confirmations.back();
  model::Diagnosis diagnosis = Waiting();
  diagnosis.lifted = {.down = 2, .of = 2, .watched_ns = 60'000'000'000};
  outage.diagnosis = std::make_shared<const model::Diagnosis>(diagnosis);
  outage.outlasts_stress = true;
  EXPECT_EQ(VerdictNameOf(outage), "confirmed");
  EXPECT_THAT(TerminalOf(sample),
              AllOf(HasSubstr("with `NameNode::Replicate` (src/name_node.cc:240) 1.6 ms slower, health falls"),
                    HasSubstr("2 of 2 instances stayed down for 60 s after the stress was lifted"),
                    HasSubstr("With the timeout at src/name_node_monitor.cc:13 disabled, 0 of 3 instances")));
  EXPECT_EQ(SoakJson(sample.catalogue, outage).at("condition").at("cost_ns"), 1'596'000);
  const Subject subject = sample.subject();
  for (const std::string& text : {ToIssue(subject), ToSvg(subject, FindingsOf(subject).front())})
    EXPECT_THAT(text, Not(HasSubstr("othing is injected")));
  diagnosis.lifted.down = 0;
  EXPECT_THAT(WhatEndsIt(diagnosis), StartsWith("Once the stress was lifted, 2 of 2 instances recovered."));
}

TEST(Diagnosis, ALongRoundKeepsTheStepsAroundItsMarks) {
  model::Diagnosis diagnosis = Repeating();
  diagnosis.failing.insert(diagnosis.failing.begin() + 2, 40, {.node = "primary", .text = "busy"});
  diagnosis.fails = 42;
  const Sample sample = WithDiagnosis(diagnosis);
  EXPECT_THAT(TerminalOf(sample),
              AllOf(HasSubstr("departs here"), HasSubstr("(24 more steps)"), HasSubstr("<== fails here")));
  EXPECT_THAT(TerminalOf(sample, true), Not(HasSubstr("more steps")));
}

TEST(Diagnosis, OlderEvidenceThatOnlyRepeatsItIsLeftOut) {
  Sample sample = WithDiagnosis(Repeating());
  model::AddServer("replica", "server", sample.catalogue);
  model::Confirmation& outage = sample.findings.confirmations.back();
  outage.failures.push_back({.fault = model::FaultOf(model::Activity::kConnect, "replica"), .per_second = 2});
  const Subject subject = sample.subject();
  for (const std::string& text : {Tell(sample.catalogue, outage, 100), ToSummary(subject), ToHtml(subject)})
    EXPECT_THAT(text, AllOf(Not(HasSubstr("node # is dead")), Not(HasSubstr(" connects 2")),
                            Not(HasSubstr("its cause is not known")), Not(HasSubstr("no experiment tested this step")),
                            HasSubstr("3 of 3 instances")));
  EXPECT_THAT(Tell(sample.catalogue, outage, 100, {.whole = true}), HasSubstr("node # is dead"));
}

TEST(Diagnosis, EveryFormatHasItsSentences) {
  const Sample sample = WithDiagnosis(Repeating());
  for (const Format& format : Formats())
    EXPECT_THAT(format.render(sample.subject()),
                AllOf(HasSubstr("A round repeats every 61 s"), HasSubstr("with empty data ends it")))
        << format.name;
  for (const std::string& text : {ToSummary(sample.subject()), ToHtml(sample.subject())})
    EXPECT_THAT(text, AllOf(HasSubstr("Permanent failure after the event"), HasSubstr("departs here"),
                            HasSubstr("copy loaded"), HasSubstr("server-dbgsym")));
}

TEST(Diagnosis, JsonMarksStepsProofsAndTheCure) {
  const Sample sample = WithDiagnosis(Repeating());
  const json all = json::parse(ToFindingsJson(sample.subject()));
  const json& diagnosis = all.at("clusters").at(0).at("soak").at("diagnosis");
  EXPECT_EQ(diagnosis.at("shape"), "repeats");
  EXPECT_EQ(diagnosis.at("period_s"), 61);
  EXPECT_EQ(diagnosis.at("failing").at(1).at("words"), "logs replica silent for # s");
  EXPECT_EQ(diagnosis.at("failing").at(1).at("departs"), true);
  EXPECT_EQ(diagnosis.at("failing").at(2).at("fails"), true);
  EXPECT_EQ(diagnosis.at("failing").at(2).at("stack").at(0).at("line"), 20);
  EXPECT_EQ(diagnosis.at("healthy_from"), 1);
  EXPECT_EQ(diagnosis.at("statements").at(0).at("proof"), "experiment");
  EXPECT_EQ(diagnosis.at("remedies").at(1).at("is_cure"), false);
  EXPECT_EQ(diagnosis.at("remedies").at(2).at("is_cure"), true);
  EXPECT_EQ(all.at("damage").at(0).at("diagnosis").at("failing"), diagnosis.at("failing"));
}

TEST(Diagnosis, SarifStandsAtTheFirstFunctionOfTheProject) {
  const json results = json::parse(ToSarif(WithDiagnosis(Repeating()).subject())).at("runs").at(0).at("results");
  ASSERT_EQ(results.size(), 2U) << "the outage and the permanent failure";
  for (const json& result : results) {
    EXPECT_EQ(result.at("/locations/0/physicalLocation/artifactLocation/uri"_json_pointer), "src/nodes.cc");
    const json& flows = result.at("codeFlows");
    const json& fails = flows.at(flows.size() - 2).at("/threadFlows/0/locations/2"_json_pointer);
    EXPECT_EQ(fails.at("importance"), "essential");
    EXPECT_EQ(fails.at("/location/physicalLocation/region/startLine"_json_pointer), 20);
    EXPECT_FALSE(result.at("/stacks/0/frames/1/location"_json_pointer).contains("physicalLocation"));
  }
}

TEST(Diagnosis, LogLinesAndSymbolsStayText) {
  const Sample sample = WithDiagnosis(HostileDiagnosis());
  const Subject subject = sample.subject();
  for (const std::string& text : {TerminalOf(sample, true), ToSummary(subject), ToHtml(subject), ToJunit(subject)}) {
    EXPECT_EQ(CleanText(text), text);
    EXPECT_THAT(text, Not(HasSubstr("\n::error")));
  }
  EXPECT_THAT(ToHtml(subject), AllOf(Not(HasSubstr("<script")), HasSubstr("&lt;script")));
  EXPECT_TRUE(json::accept(ToSarif(subject)) && json::accept(ToFindingsJson(subject)));
  // Outside of code, every sign of Markdown has a backslash.
  std::string prose;
  bool is_code = false;
  for (const char sign : ToIssue(subject)) {
    is_code = sign == '`' ? !is_code : is_code && sign != '\n';
    if (!is_code) prose += sign;
  }
  EXPECT_THAT(prose, AllOf(Not(HasSubstr("<script>")), Not(HasSubstr("**b**")), Not(HasSubstr("[l](")),
                           HasSubstr("\\<script\\>")));
}

}  // namespace
}  // namespace csnake::report

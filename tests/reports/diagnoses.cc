#include "tests/reports/diagnoses.h"

#include <cstdint>
#include <memory>
#include <string>

#include "gate/match/story.h"
#include "model/trials/node.h"
#include "report/text/judgement.h"

namespace csnake::report {
namespace {

using enum model::StepKind;
using enum model::RemedyKind;
using Why = model::NamedFunction::Why;

constexpr int64_t kSecondNs = 1'000'000'000;

model::Remedy InVain(model::RemedyKind kind, const std::string& node = "", const std::string& peer = "") {
  return {.kind = kind, .node = node, .peer = peer, .length_ns = 30 * kSecondNs, .of = 1, .watched_ns = 90 * kSecondNs};
}

void AddCure(model::Diagnosis& diagnosis, model::Remedy cure) {
  cure.recovered = cure.of = 2;
  cure.back_ns = 3 * kSecondNs;
  diagnosis.cure = diagnosis.remedies.size();
  diagnosis.remedies.push_back(cure);
  diagnosis.untreated = {.down = 1, .of = 1, .watched_ns = 100 * kSecondNs};
  diagnosis.is_complete = true;
}

}  // namespace

model::Diagnosis Repeating() {
  const model::Stack stack = {{"DropSlowReplicas", "src/nodes.cc", 20, "server"},
                              {"Tick", "/usr/src/loop.c", 7, "libloop.so"},
                              {.module = "server", .offset = 0x1f00}};
  const model::Step connects{.kind = kConnect, .node = "replica", .peer = "primary", .is_shared = true};
  model::Diagnosis diagnosis{
      .shape = model::Shape::kRepeats,
      .node = "primary",
      .failing = {connects,
                  {.node = "primary",
                   .text = "replica silent for # s",
                   .at_ns = 60 * kSecondNs,
                   .lines = {"replica silent for 60 s"}},
                  {.kind = kClose,
                   .node = "primary",
                   .peer = "replica",
                   .at_ns = 60 * kSecondNs,
                   .age_ns = 60 * kSecondNs,
                   .sent = 4'100'000,
                   .received = 40,
                   .stack = stack}},
      .departs = 1,
      .fails = 2,
      .rounds = 5,
      .period_ns = 61 * kSecondNs,
      .healthy = {connects, {.node = "replica", .text = "copy loaded", .at_ns = 2 * kSecondNs}},
      .twin = model::Twin::kFirstStart,
      .functions = {{.node = "primary", .stack = stack},
                    {.why = Why::kRetries, .node = "replica", .stack = {{.function = "Connect", .module = "server"}}}},
      .debug_packages = {"server-dbgsym"},
      .remedies = {InVain(kPauseLoad), InVain(kRestart, "replica")}};
  AddCure(diagnosis, {.kind = kEmpty, .node = "replica"});
  return diagnosis;
}

model::Diagnosis Waiting() {
  model::Diagnosis diagnosis{
      .shape = model::Shape::kWaits,
      .node = "follower",
      .failing = {{.kind = kSend, .node = "follower", .peer = "leader", .sent = 12}},
      .fails = 0,
      .twin = model::Twin::kControl,
      .missing = {{{.kind = kSend, .node = "leader", .peer = "follower", .sent = 9}, 1200, 3 * kSecondNs},
                  {{.node = "follower", .text = "applied #"}, 2}},
      .waits_for = "leader",
      .functions = {{Why::kSampled, "follower", {{.function = "AwaitReply", .module = "server"}}, 9, 1, 10, "read"}}};
  AddCure(diagnosis, {.kind = kReset, .node = "follower", .peer = "leader"});
  return diagnosis;
}

model::Diagnosis Overloaded() {
  model::Diagnosis diagnosis{.shape = model::Shape::kOverloaded,
                             .node = "web",
                             .failing = {{.kind = kClose,
                                          .node = std::string(model::kLoadNode),
                                          .peer = "web",
                                          .text = std::string(model::kUnanswered),
                                          .age_ns = kSecondNs / 2,
                                          .sent = 80}},
                             .fails = 0,
                             .rounds = 900,
                             .overlaps = true,
                             .queue = model::Queue{.node = "web", .first = 120, .last = 511},
                             .wasted = 95,
                             .wasted_of = 100,
                             .limits = {"`web` is a Python program, so it has no native stacks."}};
  AddCure(diagnosis, {.kind = kPauseLoad, .length_ns = 30 * kSecondNs});
  return diagnosis;
}

model::Diagnosis Ended() {
  return {.shape = model::Shape::kEnded,
          .node = "db",
          .failing = {{.kind = kError, .node = "db", .text = "open wal: No such file or directory"},
                      {.kind = kExit, .node = "db", .text = "exit 1"}},
          .fails = 0,
          .remedies = {{.kind = kReset, .node = "db", .peer = "web", .not_tried = "the kernel refused it"},
                       InVain(kRestart, "db"),
                       InVain(kRestart, "web")},
          .is_complete = true};
}

model::Diagnosis HostileDiagnosis() {
  const std::string evil = "` </code><script>x</script> | **b** [l](http://l.invalid) {0}\n::error::x\x1b[31m\xff\r# h";
  const model::Stack stack = {{evil, evil, 1, evil}, {.module = evil}};
  model::Diagnosis diagnosis{.shape = model::Shape::kWaits,
                             .node = evil,
                             .departs = 0,
                             .fails = 1,
                             .waits_for = evil,
                             .queue = model::Queue{.kind = model::Queue::Kind::kSignal, .name = evil},
                             .functions = {{.why = Why::kSampled, .node = evil, .stack = stack, .call = evil}},
                             .debug_packages = {evil},
                             .remedies = {{.kind = kRestart, .node = evil, .not_tried = evil}},
                             .limits = {evil}};
  for (const model::StepKind kind : {kLog, kError, kClosed, kStart, kExit}) {
    diagnosis.failing.push_back({kind, evil, evil, evil, 0, 0, 0, 0, 1, {evil}, stack});
    diagnosis.missing.push_back({diagnosis.failing.back()});
  }
  diagnosis.healthy = diagnosis.failing;
  AddCure(diagnosis, {.kind = kReset, .node = evil, .peer = evil});
  return diagnosis;
}

Sample WithDiagnosis(const model::Diagnosis& diagnosis) {
  Sample sample = WithoutCause(model::Explanation::kUnexplained);
  const auto shared = std::make_shared<const model::Diagnosis>(diagnosis);
  sample.findings.confirmations.back().diagnosis = shared;
  sample.findings.damage = {{.setup = {"writers", {}},
                             .trigger = {.event = "crash db"},
                             .why = "db does not start",
                             .with = 2,
                             .with_of = 2,
                             .diagnosis = shared}};
  const std::string id = gate::StoriesOf(sample.catalogue, sample.findings, kWording).back().id;
  sample.verdict = GateResult{.ending = Ending::kFail,
                              .sentence = "FAILED",
                              .stayed_down = {{.words = "db stays down", .damage = id, .fails = true, .is_new = true}}};
  return sample;
}

}  // namespace csnake::report

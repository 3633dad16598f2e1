#include "report/formats/diagnosis_json.h"

#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "report/formats/json_parts.h"
#include "report/internal/diagnosis_phrase.h"
#include "report/internal/phrase.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;

double InSeconds(int64_t time_ns) { return static_cast<double>(time_ns) / 1e9; }

Json StackJson(const model::Stack& stack) {
  return ArrayOf(stack, [](const model::Frame& frame) -> Json {
    return {{"function", frame.function},
            {"file", frame.file},
            {"line", frame.line},
            {"module", frame.module},
            {"offset", frame.offset}};
  });
}

Json StepJson(const model::Step& step) {
  return {{"kind", model::ToName(step.kind)},
          {"node", step.node},
          {"peer", step.peer},
          {"text", step.text},
          {"words", ToPlain(StepPhrase(step))},
          {"at_s", InSeconds(step.at_ns)},
          {"age_s", InSeconds(step.age_ns)},
          {"sent", step.sent},
          {"received", step.received},
          {"times", step.times},
          {"shared", step.is_shared},
          {"departs", false},
          {"fails", false},
          {"lines", step.lines},
          {"stack", StackJson(step.stack)}};
}

Json FailingJson(const model::Diagnosis& diagnosis) {
  Json steps = ArrayOf(diagnosis.failing, StepJson);
  if (diagnosis.departs) steps.at(*diagnosis.departs)["departs"] = true;
  if (diagnosis.fails) steps.at(*diagnosis.fails)["fails"] = true;
  return steps;
}

Json StatementJson(const Diagnosed::Statement& statement) {
  return {{"text", statement.text}, {"proof", statement.is_experiment ? "experiment" : "observed"}};
}

Json NamedFunctionJson(const model::NamedFunction& function) {
  return {{"why", model::ToName(function.why)},
          {"node", function.node},
          {"words", ToPlain(ReasonPhrase(function))},
          {"stack", StackJson(function.stack)}};
}

Json RemediesJson(const model::Diagnosis& diagnosis) {
  return ArrayOf(diagnosis.remedies, [&](const model::Remedy& remedy) -> Json {
    return {{"kind", model::ToName(remedy.kind)},
            {"node", remedy.node},
            {"peer", remedy.peer},
            {"words", ToPlain(RemedyPhrase(remedy))},
            {"recovered", remedy.recovered},
            {"of", remedy.of},
            {"watched_s", InSeconds(remedy.watched_ns)},
            {"is_cure", &remedy == diagnosis.Cure()},
            {"result", ToPlain(ResultPhrase(remedy))}};
  });
}

Json StayedDownJson(const model::StayedDown& count) {
  return {{"down", count.down}, {"of", count.of}, {"watched_s", InSeconds(count.watched_ns)}};
}

Json MissingJson(const model::MissingActivity& missing) {
  return {{"step", StepJson(missing.step)},
          {"usual", missing.usual},
          {"last_s", missing.last_ns ? Json(InSeconds(*missing.last_ns)) : Json()}};
}

Json QueueJson(const model::Queue& queue) {
  return {{"kind", model::ToName(queue.kind)},
          {"node", queue.node},
          {"name", queue.name},
          {"first", queue.first},
          {"last", queue.last},
          {"usual", queue.usual}};
}

}  // namespace

Json BriefJson(const Brief& brief) {
  return {{"happened", brief.happened}, {"sustains", brief.sustains}, {"ends", brief.ends}, {"fix", brief.fix}};
}

Json DiagnosisJson(const model::Catalogue& catalogue, const Diagnosed& diagnosed) {
  if (diagnosed.diagnosis == nullptr) return nullptr;
  const model::Diagnosis& diagnosis = *diagnosed.diagnosis;
  return {{"shape", model::ToName(diagnosis.shape)},
          {"node", diagnosis.node},
          {"period_s", InSeconds(diagnosis.period_ns)},
          {"rounds", diagnosis.rounds},
          {"overlaps", diagnosis.overlaps},
          {"twin", model::ToName(diagnosis.twin)},
          {"twin_words", TwinPhrase(diagnosis.twin)},
          {"sentences", BriefJson(diagnosed.brief)},
          {"statements", ArrayOf(diagnosed.statements, StatementJson)},
          {"failing", FailingJson(diagnosis)},
          {"healthy", ArrayOf(diagnosis.healthy, StepJson)},
          {"healthy_from", HealthyFrom(diagnosis)},
          {"missing", ArrayOf(diagnosis.missing, MissingJson)},
          {"waits_for", diagnosis.waits_for},
          {"queue", diagnosis.queue ? QueueJson(*diagnosis.queue) : Json()},
          {"wasted", diagnosis.wasted},
          {"wasted_of", diagnosis.wasted_of},
          {"functions", ArrayOf(diagnosis.functions, NamedFunctionJson)},
          {"first_check", diagnosis.first_check ? FaultJson(catalogue, *diagnosis.first_check) : Json()},
          {"remedies", RemediesJson(diagnosis)},
          {"untreated", StayedDownJson(diagnosis.untreated)},
          {"lifted", StayedDownJson(diagnosis.lifted)},
          {"debug_packages", diagnosis.debug_packages},
          {"limits", diagnosis.limits},
          {"complete", diagnosis.is_complete},
          {"real_s", InSeconds(diagnosis.real_ns)}};
}

}  // namespace csnake::report

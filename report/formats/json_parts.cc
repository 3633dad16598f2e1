#include "report/formats/json_parts.h"

#include <fmt/format.h>

#include <array>
#include <cmath>
#include <optional>
#include <vector>

#include "model/code/work.h"
#include "model/disturb/production.h"
#include "model/runs/activity.h"
#include "model/runs/process_name.h"
#include "model/trials/held_test.h"
#include "model/trials/strike.h"
#include "report/formats/diagnosis_json.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/characters.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/production.h"
#include "report/text/retry.h"
#include "report/text/sustaining_loop.h"
#include "report/text/tested.h"
#include "report/text/trials.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;

Json WithHealth(const std::optional<model::HealthChange>& health, Json json) {
  if (health) json["health"] = {{"before", health->before}, {"after", health->after}, {"back", health->back}};
  return json;
}

Json FunctionsJson(const model::Catalogue& catalogue, const std::vector<model::FunctionId>& functions) {
  return ArrayOf(functions, [&](model::FunctionId id) {
    const model::Function* function = catalogue.Find(id);
    return function ? Json{{"function", function->name}, {"file", function->file}, {"line", function->line}}
                    : Json{{"function", model::ToHex(id.value)}};
  });
}

double Rounded(double rate) { return std::round(rate * 1000) / 1000; }

Json RatesJson(const model::Catalogue& catalogue, const std::vector<model::Rate>& rates) {
  return ArrayOf(rates, [&](const model::Rate& rate) {
    Json one = FaultJson(catalogue, rate.fault);
    one["before"] = Rounded(rate.usual);
    one["after"] = Rounded(rate.per_second);
    if (rate.fault.kind == model::Kind::kDelay) one["more_time"] = Rounded(rate.more_time);
    one["callers"] = FunctionsJson(catalogue, rate.callers);
    return one;
  });
}

Json PreventionsJson(const model::Catalogue& catalogue, const std::vector<model::Prevention>& preventions) {
  return ArrayOf(preventions, [&](const model::Prevention& prevention) {
    Json one = FaultJson(catalogue, prevention.fault);
    one["with"] = fmt::format("{}/{}", prevention.with, prevention.with_of);
    one["keeps_firing"] = prevention.keeps_firing;
    if (prevention.jointly) one["jointly"] = true;
    return one;
  });
}

Json ConditionJson(const model::Catalogue& catalogue, const model::Condition& condition) {
  Json json = condition.slowed ? FaultJson(catalogue, *condition.slowed) : Json::object();
  if (condition.slowed) json["cost_ns"] = condition.cost_ns;
  if (!condition.slowed_in.empty()) json["slowed_in"] = condition.slowed_in;
  if (condition.rate > 0) json["rate"] = condition.rate;
  if (!condition.scales.empty()) json["scales"] = condition.scales;
  return json;
}

Json ConditionFields(const model::Catalogue& catalogue, const model::Condition& condition) {
  return condition.IsNone() ? Json::object() : Json{{"condition", ConditionJson(catalogue, condition)}};
}

Json VulnerabilityJson(const model::Vulnerability& found) {
  Json points = Json::array();
  for (const model::TriedPoint& point : found.points)
    points.push_back({{"level", point.level},
                      {"ms", InMilliseconds(point.length_ns)},
                      {"recovered", point.recovered},
                      {"stayed", point.stayed}});
  return {{"knob", std::array{"rate", "cost", "scale"}.at(static_cast<size_t>(found.knob))},
          {"today", found.today},
          {"capacity", found.capacity},
          {"bound", model::ToName(found.bound)},
          {"stays_from", found.stays_from},
          {"heals_below", found.heals_below},
          {"share", found.Share()},
          {"rough", found.rough},
          {"bytes", found.is_bandwidth ? Json(model::kActivityBytes) : Json()},
          {"points", std::move(points)}};
}

Json ProductionJson(const model::Catalogue& catalogue, const model::Confirmation& outage,
                    const disturb::Production& terms) {
  Json json = {{"upper_bound", terms.is_upper_bound}};
  if (const std::string when = ProductionPhrase(catalogue, outage); !when.empty()) json["when"] = ToPlain(when);
  if (terms.distance > 0) json["distance"] = terms.distance;
  if (terms.utilisation > 0) json["utilisation"] = terms.utilisation;
  if (terms.iterations > 0) json.update({{"recovery_ms", terms.recovery_ns / 1e6}, {"iterations", terms.iterations}});
  if (terms.Times() > 0 && !outage.size.value_or(model::SizeCheck()).Disappears())
    json["extrapolated"] = {{"each_ns", terms.ordinary_ns}, {"times", terms.Times()}};
  return json;
}

Json SizeJson(const model::Catalogue& catalogue, const model::Confirmation& outage, const model::SizeCheck& size) {
  Json json = {{"result", model::ToName(size)},
               {"open", size.result == model::SizeCheck::Result::kOpen},
               {"note", size.needs_rare_device},
               {"words", ToPlain(SizeSentences(catalogue, outage))}};
  if (!size.larger.IsNone()) json["condition"] = ConditionJson(catalogue, size.larger);
  return json;
}

// A confirmed outage may rest on trials below the configured rate, and that is no condition of it.
Json VulnerabilityFields(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const model::Condition& condition = outage.setup.condition;
  const model::Vulnerability found = outage.vulnerability.value_or(model::Vulnerability{});
  Json json = outage.BeginsUnderStress() ? ConditionFields(catalogue, condition) : Json::object();
  if (const auto terms = disturb::ProductionOf(outage)) json["production"] = ProductionJson(catalogue, outage, *terms);
  if (outage.IsNearCapacity()) json["near_capacity"] = true;
  if (outage.size) json["larger_size"] = SizeJson(catalogue, outage, *outage.size);
  if (const auto limit = model::LoweredLimitOf(outage.setup))
    json["lowered_limit"] = {{"check", FaultJson(catalogue, limit->check)},
                             {"usual_headroom", limit->usual_headroom},
                             {"headroom", limit->headroom}};
  if (condition.slowed) json["condition"]["cost_today_ns"] = std::llround(found.today);
  for (const model::Condition& other : outage.other_conditions)
    json["other_conditions"].push_back(ConditionJson(catalogue, other));
  if (!outage.vulnerability) return json;
  if (found.knob == model::Vulnerability::Knob::kRate) {
    if (outage.BeginsUnderStress() && condition.rate > 0) json["condition"]["rate_today"] = std::llround(found.today);
    if (found.capacity > 0) json["capacity"] = found.capacity;
    json["heals_below"] = found.heals_below;
  }
  json["vulnerability"] = VulnerabilityJson(found);
  return json;
}

Json LogJson(const std::vector<model::LogLine>& lines) {
  return ArrayOf(lines, [](const model::LogLine& line) -> Json {
    return {{"text", CleanText(line.text)}, {"before", Rounded(line.usual)}, {"after", Rounded(line.per_second)}};
  });
}

Json BorneJson(const model::Borne& borne) {
  return {{"load", borne.load},
          {"cost_ns", borne.cost_ns},
          {"cost_today_ns", borne.today_ns},
          {"bound", model::ToName(borne.bound)},
          {"processors", borne.processors}};
}

}  // namespace

std::string JsonText(const Json& json, int indent) {
  return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

Json SiteJson(const model::Catalogue& catalogue, const model::Site& site) {
  const model::Function* function = catalogue.Find(site.function);
  Json json = {{"site", model::ToHex(site.id.value)},
               {"kind", model::ToName(site.kind)},
               {"file", site.file},
               {"line", site.line},
               {"column", site.column},
               {"function", function ? function->name : ""},
               {"text", site.text}};
  if (site.kind == model::Kind::kDelay) json["work"] = model::WorkOf(site);
  if (const auto activity = model::ActivityOf(site.id)) {
    json["activity"] = model::ToName(*activity);
    json["activity_words"] = ActivityWords(site.id);
    json[activity == model::Activity::kSignal ? "signal" : "server"] = model::OwnerOf(catalogue, site.id).name;
  }
  return json;
}

Json FaultJson(const model::Catalogue& catalogue, const model::Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  Json json = site ? SiteJson(catalogue, *site) : Json{{"site", model::ToHex(fault.site.value)}};
  json["kind"] = model::ToName(fault.kind);
  if (model::HasOutcomes(fault.kind)) json["value"] = fault.value != 0;
  return json;
}

Json FaultsJson(const model::Catalogue& catalogue, std::span<const model::Fault> faults) {
  return ArrayOf(faults, [&](const model::Fault& fault) { return FaultJson(catalogue, fault); });
}

Json SettingsJson(const model::SoakSetup& setup) {
  std::map<std::string, std::string> settings = setup.settings;
  if (const auto& held = setup.held) {
    if (model::IsOfStrike(setup)) return {{"the test", held->test}};
    settings = {{"the test", held->test},
                {"the loop", model::ToHex(held->loop.value)},
                {"the iterations", std::to_string(held->iterations)}};
    if (held->has_own_network) settings["the network"] = "own";
    if (const auto& limit = held->limit)
      settings["the limit"] =
          fmt::format("{:x} {:x} {} {} {} {}", limit->check.site.value, limit->comparison,
                      static_cast<int>(limit->check.kind), limit->check.value, limit->usual_headroom, limit->headroom);
  }
  return settings;
}

Json TriggerJson(const model::Trigger& trigger) {
  Json json = {{"ms", InMilliseconds(trigger.length_ns)}};
  if (trigger.fault) {
    json["site"] = model::ToHex(trigger.fault->site.value);
    json["kind"] = model::ToName(trigger.fault->kind);
  } else {
    json["event"] = trigger.event;
  }
  const model::ProcessName name = model::ProcessNameFromText(trigger.program);
  if (!name.program.empty()) json["process"] = {{"program", name.program}, {"instance", trigger.instance}};
  if (!name.server.empty()) json["process"].update({{"server", name.server}, {"kind", name.kind}});
  return json;
}

Json TimelineJson(const model::Course& course) {
  Json rates = Json::array();
  for (const model::RateLine& rate : course.rates) {
    rates.push_back(
        {{"site", rate.fault ? Json(model::ToHex(rate.fault->site.value)) : Json(nullptr)},
         {"usual", {rate.usual_low, rate.usual_high}},
         {"per_second", ArrayOf(rate.per_second, [](double value) { return std::round(value * 10) / 10; })}});
    if (rate.fault && model::HasOutcomes(rate.fault->kind)) rates.back()["value"] = rate.fault->value != 0;
  }
  return {{"window_ms", InMilliseconds(course.window_ns)},
          {"trigger", {course.trigger_begin, course.trigger_end}},
          {"rates", std::move(rates)}};
}

Json TestFields(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cluster& cluster) {
  Json survived = Json::array(), stayed = Json::array();
  const auto add = [&](const model::SoakSetup& setup, const model::Trigger& trigger, Json& list) -> Json& {
    list.push_back({{"name", setup.name}, {"settings", SettingsJson(setup)}, {"trigger", TriggerJson(trigger)}});
    list.back().update(ConditionFields(catalogue, setup.condition));
    return list.back();
  };
  for (const model::Survived& trial : cluster.survived)
    add(trial.setup, trial.trigger, survived)["errors_occurred"] = trial.errors_occurred;
  for (const model::Stayed& trial : cluster.stayed)
    add(trial.setup, trial.trigger, stayed)["finding"] = trial.finding.empty() ? Json() : Json(trial.finding);
  return {{"tested", IsTested(findings, cluster)},
          {"survived", std::move(survived)},
          {"stayed", std::move(stayed)},
          {"unreached", FaultsJson(catalogue, cluster.unreached)}};
}

Json SoakJson(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  Json json = {{"name", outage.setup.name},
               {"settings", SettingsJson(outage.setup)},
               {"trigger", TriggerJson(outage.trigger)},
               {"recovered_ms", InMilliseconds(outage.recovered_ns)},
               {"stayed_ms", InMilliseconds(outage.trigger.length_ns)},
               {"rough", outage.rough},
               {"watched_ms", InMilliseconds(outage.watched_ns)},
               {"metastable", outage.is_metastable},
               {"clock", model::ToName(outage.clock)},
               {"with", fmt::format("{}/{}", outage.with, outage.with_of)},
               {"with_ms", InMilliseconds(outage.repeated_ns)},
               {"with_shortest", fmt::format("{}/{}", outage.shortest, outage.shortest_of)},
               {"without", fmt::format("{}/{}", outage.without, outage.without_of)},
               {"persists", ArrayOf(outage.persists, SiteHex)},
               {"other_triggers", ArrayOf(outage.others, TriggerJson)},
               {"timeline", TimelineJson(outage.course)},
               {"log", LogJson(outage.log)},
               {"explanation", model::ToName(outage.explanation)},
               {"knock_outs", outage.knock_outs},
               {"prevented_by", PreventionsJson(catalogue, outage.prevented_by)},
               {"failures", RatesJson(catalogue, outage.failures)},
               {"work", RatesJson(catalogue, outage.work)},
               {"path", FunctionsJson(catalogue, outage.path)},
               {"sustaining_loop", LoopJson(SustainingLoopOf(catalogue, outage))},
               {"outlasts_stress", outage.outlasts_stress},
               {"diagnosis", DiagnosisJson(catalogue, DiagnosedOf(catalogue, outage))}};
  if (const model::Rate* retry = RetryOf(catalogue, outage)) json["retry"] = FaultJson(catalogue, retry->fault);
  json.update(VulnerabilityFields(catalogue, outage));
  if (const auto& amplifier = outage.amplifier) {
    json["amplifier"] = FaultJson(catalogue, amplifier->fault);
    json["amplifier"]["forced_ms"] = InMilliseconds(amplifier->forced_ns);
    json["amplifier"]["extra_iterations"] = amplifier->work.iterations;
  }
  return WithHealth(outage.health, std::move(json));
}

Json DamageJson(const model::Catalogue& catalogue, std::span<const model::Damage> all) {
  Json damage = Json::array();
  for (const model::Damage& one : all) {
    damage.push_back({{"name", one.setup.name},
                      {"settings", SettingsJson(one.setup)},
                      {"trigger", TriggerJson(one.trigger)},
                      {"other_triggers", ArrayOf(one.others, TriggerJson)},
                      {"why", one.why},
                      {"watched_ms", one.watched_ns / 1'000'000},
                      {"log", LogJson(one.log)},
                      {"diagnosis", DiagnosisJson(catalogue, DiagnosedOf(catalogue, one))}});
    damage.back().update(ConditionFields(catalogue, one.setup.condition));
  }
  return damage;
}

Json TrialDetailsJson(const model::Catalogue& catalogue, const model::Trial& trial) {
  Json json = {{"id", IdOf(trial)},
               {"role", model::ToName(trial.role)},
               {"knocked_out", FaultsJson(catalogue, trial.knocked_out)},
               {"settled", trial.settled},
               {"slow", trial.is_slow},
               {"suspicion", model::HasSuspicion(trial)},
               {"void", trial.is_void},
               {"failures", FaultsJson(catalogue, trial.failures)},
               {"note", trial.note},
               {"output", trial.output},
               {"clock", model::ToName(trial.clock)},
               {"simulated_ms", InMilliseconds(trial.simulated_ns)},
               {"real_ms", InMilliseconds(trial.real_ns)}};
  json.update(ConditionFields(catalogue, trial.setup.condition));
  if (trial.verified.failed) json["verify_failed"] = true;
  if (!trial.verified.note.empty()) json["verify_note"] = trial.verified.note;
  if (trial.unavailable_ns) json["unavailable_ms"] = InMilliseconds(*trial.unavailable_ns);
  if (trial.back_ns) json["back_ms"] = InMilliseconds(*trial.back_ns);
  if (!trial.struck.empty()) json["struck"] = trial.struck;
  if (trial.effect) json["effect"] = *trial.effect;
  if (trial.borne && trial.role == model::TrialRole::kCapacity) json["borne"] = BorneJson(*trial.borne);
  return WithHealth(trial.health, std::move(json));
}

}  // namespace csnake::report

#include "report/json_parts.h"

#include <fmt/format.h>

#include <cmath>
#include <optional>
#include <vector>

#include "model/work.h"
#include "report/internal/characters.h"
#include "report/trials.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;

Json Milliseconds(int64_t ns) { return static_cast<double>(ns) / 1e6; }

Json WithHealth(const std::optional<model::HealthChange>& health, Json json) {
  if (health) json["health"] = {{"before", health->before}, {"after", health->after}, {"back", health->back}};
  return json;
}

Json FunctionsJson(const model::Catalogue& catalogue, const std::vector<model::FunctionId>& functions) {
  Json json = Json::array();
  for (const model::FunctionId id : functions) {
    const model::Function* function = catalogue.Find(id);
    json.push_back(function ? Json{{"function", function->name}, {"file", function->file}, {"line", function->line}}
                            : Json{{"function", model::ToHex(id.value)}});
  }
  return json;
}

Json RatesJson(const model::Catalogue& catalogue, const std::vector<model::Rate>& rates) {
  const auto rounded = [](double value) { return std::round(value * 1000) / 1000; };
  Json json = Json::array();
  for (const model::Rate& rate : rates) {
    Json one = FaultJson(catalogue, rate.fault);
    one["before"] = rounded(rate.usual);
    one["after"] = rounded(rate.per_second);
    if (rate.fault.kind == model::Kind::kDelay) one["more_time"] = rounded(rate.more_time);
    one["callers"] = FunctionsJson(catalogue, rate.callers);
    json.push_back(std::move(one));
  }
  return json;
}

Json PreventionsJson(const model::Catalogue& catalogue, const std::vector<model::Prevention>& preventions) {
  Json json = Json::array();
  for (const model::Prevention& prevention : preventions) {
    Json one = FaultJson(catalogue, prevention.fault);
    one["with"] = fmt::format("{}/{}", prevention.with, prevention.with_of);
    one["keeps_firing"] = prevention.keeps_firing;
    json.push_back(std::move(one));
  }
  return json;
}

}  // namespace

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
  return json;
}

Json FaultJson(const model::Catalogue& catalogue, const model::Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  Json json = site ? SiteJson(catalogue, *site) : Json{{"site", model::ToHex(fault.site.value)}};
  json["kind"] = model::ToName(fault.kind);
  if (model::HasOutcomes(fault.kind)) json["value"] = fault.value != 0;
  return json;
}

Json TriggerJson(const model::Trigger& trigger) {
  Json json = {{"ms", Milliseconds(trigger.length_ns)}};
  if (trigger.fault) {
    json["site"] = model::ToHex(trigger.fault->site.value);
    json["kind"] = model::ToName(trigger.fault->kind);
  } else {
    json["event"] = trigger.event;
  }
  if (!trigger.program.empty()) json["process"] = {{"program", trigger.program}, {"instance", trigger.instance}};
  return json;
}

Json TimelineJson(const model::Course& course) {
  Json rates = Json::array();
  for (const model::RateLine& rate : course.rates) {
    Json values = Json::array();
    for (const double value : rate.per_second) values.push_back(std::round(value * 10) / 10);
    rates.push_back({{"site", rate.fault ? Json(model::ToHex(rate.fault->site.value)) : Json(nullptr)},
                     {"usual", {rate.usual_low, rate.usual_high}},
                     {"per_second", std::move(values)}});
  }
  return {{"window_ms", Milliseconds(course.window_ns)},
          {"trigger", {course.trigger_begin, course.trigger_end}},
          {"rates", std::move(rates)}};
}

Json SoakJson(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  Json persists = Json::array(), others = Json::array(), log = Json::array();
  for (const model::Fault& fault : outage.persists) persists.push_back(model::ToHex(fault.site.value));
  for (const model::Trigger& trigger : outage.others) others.push_back(TriggerJson(trigger));
  for (const model::LogLine& line : outage.log)
    log.push_back({{"text", CleanText(line.text)},
                   {"before", std::round(line.usual * 10) / 10},
                   {"after", std::round(line.per_second * 10) / 10}});
  Json json = {{"name", outage.setup.name},
               {"settings", outage.setup.settings},
               {"trigger", TriggerJson(outage.trigger)},
               {"recovered_ms", Milliseconds(outage.recovered_ns)},
               {"stayed_ms", Milliseconds(outage.trigger.length_ns)},
               {"rough", outage.rough},
               {"with", fmt::format("{}/{}", outage.with, outage.with_of)},
               {"without", fmt::format("{}/{}", outage.without, outage.without_of)},
               {"persists", std::move(persists)},
               {"other_triggers", std::move(others)},
               {"timeline", TimelineJson(outage.course)},
               {"log", std::move(log)},
               {"explanation", model::ToName(outage.explanation)},
               {"knock_outs", outage.knock_outs},
               {"prevented_by", PreventionsJson(catalogue, outage.prevented_by)},
               {"failures", RatesJson(catalogue, outage.failures)},
               {"work", RatesJson(catalogue, outage.work)},
               {"path", FunctionsJson(catalogue, outage.path)}};
  return WithHealth(outage.health, std::move(json));
}

Json TrialDetailsJson(const model::Catalogue& catalogue, const model::Trial& trial) {
  const auto faults = [&](const std::vector<model::Fault>& all) {
    Json json = Json::array();
    for (const model::Fault& fault : all) json.push_back(FaultJson(catalogue, fault));
    return json;
  };
  Json json = {{"id", IdOf(trial)},
               {"role", model::ToName(trial.role)},
               {"knocked_out", faults(trial.knocked_out)},
               {"settled", trial.settled},
               {"void", trial.is_void},
               {"failures", faults(trial.failures)},
               {"note", trial.note},
               {"output", trial.output}};
  return WithHealth(trial.health, std::move(json));
}

}  // namespace csnake::report

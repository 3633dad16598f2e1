#include "report/formats/json.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <set>

#include "report/formats/json_parts.h"
#include "report/text/story.h"
#include "report/text/survival.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;

Json GainJson(const model::Gain& gain) {
  return {{"low", gain.low}, {"mid", gain.mid}, {"high", std::isfinite(gain.high) ? Json(gain.high) : Json(nullptr)}};
}

Json DoseJson(const model::Dose& dose) {
  const auto ms = [](int64_t ns) {
    return ns % 1'000'000 == 0 ? Json(ns / 1'000'000) : Json(static_cast<double>(ns) / 1e6);
  };
  return {{"delay_ms", ms(dose.delay_ns)}, {"total_ms", ms(dose.total_ns)}};
}

Json TippingJson(const model::Tipping& tipping) {
  if (tipping.seconds == 0) return nullptr;
  return {{"fires_at_ms", 1e3 * tipping.seconds},
          {"dose_ms", 1e3 * tipping.dose_seconds},
          {"usual_headroom", tipping.usual_headroom},
          {"least_headroom", tipping.least_headroom}};
}

Json EdgeJson(const model::Catalogue& catalogue, const model::Findings& findings, size_t index, size_t from,
              size_t to) {
  const model::Edge& edge = findings.edges[index];
  return {{"from", from},
          {"to", to},
          {"type", model::ToName(edge.type)},
          {"workload", edge.workload},
          {"injected", fmt::format("{}/{}", edge.injected_with, edge.injected_runs)},
          {"plain", fmt::format("{}/{}", edge.plain_with, edge.plain_runs)},
          {"injected_mean", edge.injected_mean},
          {"plain_mean", edge.plain_mean},
          {"q", edge.q},
          {"gain", GainJson(edge.gain)},
          {"tipping", TippingJson(edge.tipping)},
          {"server", edge.dose.server.number > 0 ? Json(edge.dose.server.number) : Json()},
          {"dose", DoseJson(edge.dose)},
          {"shortest_dose", DoseJson(ShortestDose(findings, index))},
          {"mediators", FaultsJson(catalogue, ArrayOf(edge.mediators, &model::Mediator::fault))}};
}

Json CycleJson(const model::Catalogue& catalogue, const model::Findings& findings, const model::Cycle& cycle) {
  Json faults = Json::array(), edges = Json::array();
  int delays = 0, errors = 0;
  std::set<std::tuple<model::Fault, std::string>> experiments;
  for (size_t i = 0; i < cycle.edges.size(); ++i) {
    const model::Edge& edge = findings.edges[cycle.edges[i]];
    faults.push_back(FaultJson(catalogue, edge.cause));
    edges.push_back(EdgeJson(catalogue, findings, cycle.edges[i], i, (i + 1) % cycle.edges.size()));
    if (model::IsStructural(edge.type)) continue;
    ++(edge.cause.kind == model::Kind::kDelay ? delays : errors);
    experiments.insert({edge.cause, edge.workload});
  }
  return {{"fingerprint", cycle.fingerprint},
          {"delays", delays},
          {"errors", errors},
          {"experiments", experiments.size()},
          {"gain", GainJson(cycle.gain)},
          {"verdict", model::ToName(cycle.verdict)},
          {"reason", model::ToName(model::ReasonOf(cycle))},
          {"decided", cycle.decided},
          {"doubtful", !cycle.doubt.empty()},
          {"doubt", cycle.doubt},
          {"needs", cycle.needs},
          {"faults", faults},
          {"edges", edges}};
}

}  // namespace

std::string ToJson(const model::Catalogue& catalogue, const model::Findings& findings, const std::string& campaign,
                   const Overruns& overruns, const model::Cycle* only) {
  // As values all findings of a large campaign would take ten times the memory of their text.
  std::string text = JsonText({{"schema", 1},
                               {"campaign", campaign},
                               {"complete", findings.complete},
                               {"survival", SurvivalJson(catalogue, findings.survival, overruns)},
                               {"damage", DamageJson(catalogue, findings.damage)},
                               {"clusters", Json::array()}});
  const size_t empty = text.size() - std::string_view("]}").size();
  text.resize(empty);
  for (size_t rank = 0; rank < findings.clusters.size(); ++rank) {
    const model::Cluster& cluster = findings.clusters[rank];
    Json cycles = Json::array();
    for (const size_t index : cluster.cycles)
      if (const model::Cycle& cycle = findings.cycles[index]; !only || only == &cycle)
        cycles.push_back(CycleJson(catalogue, findings, cycle));
    if (cycles.empty()) continue;
    const model::Cycle& first = findings.cycles[cluster.cycles.front()];
    Json json = {{"id", cluster.id},
                 {"verdict", model::ToName(first.verdict)},
                 {"reason", model::ToName(model::ReasonOf(first))},
                 {"explanation", Explain(model::ReasonOf(first))},
                 {"rank", rank + 1},
                 {"story", StoryOf(catalogue, findings, cluster)},
                 {"gain", GainJson(first.gain)},
                 {"doubtful", !first.doubt.empty()},
                 {"loops", FaultsJson(catalogue, cluster.loops)},
                 {"cycles_total", cluster.cycles.size()},
                 {"cycles", std::move(cycles)}};
    if (cluster.confirmation)
      json["soak"] = SoakJson(catalogue, findings.confirmations[*cluster.confirmation]);
    else
      json.update(TestFields(catalogue, findings, cluster));
    text += (text.size() > empty ? "," : "") + JsonText(json);
  }
  return std::move(text) + "]}\n";
}

std::string ToJson(const model::Catalogue& catalogue, const model::Site& site) {
  Json json = {{"id", model::ToHex(site.id.value)}};
  json.update(SiteJson(catalogue, site));
  json.erase("site");
  const model::Function* function = catalogue.Find(site.function);
  if (function && site.guard >= 0)
    for (const model::Branch& branch : function->branches)
      if (branch.number == site.guard)
        json["guard"] = {{"line", branch.line},
                         {"condition", model::ToSource(branch.condition)},
                         {"forced_to", site.guard_forced_to}};
  if (!site.excluded.empty()) json["excluded"] = site.excluded;
  if (!site.basis.empty()) json["basis"] = site.basis;
  return JsonText(json);
}

}  // namespace csnake::report

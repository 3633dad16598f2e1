#include <nlohmann/json.hpp>
#include <optional>

#include "model/disturb/stress.h"
#include "model/runs/activity.h"
#include "report/formats/json_parts.h"
#include "report/text/matrix.h"
#include "report/text/survival.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;
using model::ServerSurvival;
using model::Survival;
using model::Tolerance;

constexpr int64_t kSecondNs = 1'000'000'000;

Json Milliseconds(std::optional<int64_t> time_ns) { return time_ns ? Json(InMilliseconds(*time_ns)) : Json(); }

Json AftermathJson(const model::Aftermath& one, const char* key) {
  return {{"trigger", TriggerJson(one.trigger)}, {key, Milliseconds(one.lasted_ns)}};
}

Json ToleranceJson(const Tolerance& one) {
  const auto counted = [](const model::Aftermath& some, const char* key) {
    Json json = AftermathJson(some, key);
    json["stayed"] = some.stayed;
    json["of"] = some.of;
    return json;
  };
  Json survived;
  if (one.survived) {
    survived = counted(*one.survived, "recovery_ms");
    survived["suspicions"] = one.survived->suspicions;
    survived["whole_ms"] = Milliseconds(one.survived->whole_ns);
    survived["unavailable_ms"] = Milliseconds(one.survived->unavailable_ns);
    survived["back_ms"] = Milliseconds(one.survived->back_ns);
  }
  return {{"survived", std::move(survived)}, {"failed", one.failed ? counted(*one.failed, "watched_ms") : Json()}};
}

void AddCost(const disturb::Stress& stress, int64_t cost_ns, Json& json) {
  if (cost_ns == 0) return;
  json["cost_ns"] = cost_ns;
  if (stress.unit == disturb::Stress::Unit::kSpeed)
    json["bytes_per_second"] = kSecondNs * model::kActivityBytes / cost_ns;
  if (stress.unit == disturb::Stress::Unit::kSize) json["bytes"] = kSecondNs * model::kActivityBytes / cost_ns;
}

Json ServerJson(const ServerSurvival& server) {
  Json slowest = Json::object(), strained = Json::object();
  for (const model::Slowest& one : server.slowest) {
    const disturb::Stress& stress = *disturb::StressOf(one.activity.site);
    Json& json = slowest[std::string(model::ToName(stress.activity))];
    AddCost(stress, one.cost_ns, json);
    json["bound"] = model::ToName(one.bound);
    AddCost(stress, one.overloaded_ns, json["overloaded"]);
  }
  for (const model::Strained& one : server.strained) {
    const disturb::Stress& stress = *disturb::StressOf(one.activity.site);
    Json& json = strained[std::string(model::ToName(stress.activity))] = ToleranceJson(one.tolerance);
    AddCost(stress, one.survived_ns, json["survived"]);
    AddCost(stress, one.failed_ns, json["failed"]);
  }
  Json json = {{"name", server.name}};
  for (const auto& [kind, tolerance] : server.by_kind) json[kind] = ToleranceJson(tolerance);
  json["slowest"] = std::move(slowest);
  json["with_trigger"] = std::move(strained);
  return json;
}

Json ScaleJson(const model::ScaleSurvival& scale) {
  Json json = {{"name", scale.name}, {"today", scale.today}};
  json.update(ToleranceJson(scale.tolerance));
  if (scale.survived > 0) json["survived"]["value"] = scale.survived;
  if (scale.failed > 0) json["failed"]["value"] = scale.failed;
  json["overloaded"] = scale.overloaded > 0 ? Json(scale.overloaded) : Json();
  return json;
}

Json TableJson(const SurvivalTable& table) {
  Json lines = Json::array();
  for (const auto& [label, text] : table.lines) lines.push_back({{"label", label}, {"text", text}});
  return {{"title", table.title}, {"rows", table.rows}, {"lines", std::move(lines)}};
}

Json CellJson(const std::optional<Matrix::Cell>& cell) {
  if (!cell) return {};
  Json json = {
      {"verdict", ToName(cell->state)}, {"words", cell->words}, {"times", cell->times}, {"trials", cell->trials}};
  if (!cell->note.empty()) json["note"] = cell->note;
  for (const int64_t time_ms : cell->times_ms) {
    json["times_ms"].push_back(time_ms);
    json["clearly_longer_ms"].push_back(model::ClearlyLongerMs(time_ms));
  }
  return json;
}

Json MatrixJson(const Matrix& matrix) {
  Json rows = Json::array();
  for (const Matrix::Row& row : matrix.rows)
    rows.push_back({{"fault", row.fault}, {"cells", ArrayOf(row.cells, CellJson)}});
  return {{"victims", matrix.victims}, {"rows", std::move(rows)}};
}

Json OneJson(const model::Catalogue& catalogue, const Survival& survival, const Overruns& overruns) {
  Json slow = Json::array(), events = Json::array();
  for (const model::EventSurvival& event : survival.by_event) {
    events.push_back({{"name", event.name}});
    events.back().update(ToleranceJson(event.tolerance));
  }
  for (const model::Aftermath& one : survival.slow) slow.push_back(AftermathJson(one, "recovery_ms"));
  const auto known = [](const std::optional<size_t>& left) { return left ? Json(*left) : Json(); };
  return {{"name", survival.setup.name},
          {"settings", survival.setup.settings},
          {"servers", ArrayOf(survival.servers, ServerJson)},
          {"events", std::move(events)},
          {"stall", ToleranceJson(survival.stall)},
          {"capacity", survival.capacity == 0 ? Json()
                                              : Json{{"rate", survival.capacity},
                                                     {"rate_today", survival.rate},
                                                     {"bound", model::ToName(survival.bound)},
                                                     {"final", survival.is_capacity_final}}},
          {"scales", ArrayOf(survival.scales, ScaleJson)},
          {"slow_recoveries", std::move(slow)},
          {"not_tried", UntriedJson(survival.untried)},
          {"trials",
           {{"made", survival.made},
            {"simulated", survival.simulated},
            {"skipped", survival.skipped},
            {"left", known(survival.left)},
            {"left_conditional", known(survival.left_conditional)},
            {"left_ms", survival.left_ns / 1'000'000}}},
          {"table", TableJson(TableOf(catalogue, survival))},
          {"matrix", MatrixJson(MatrixOf(survival, overruns))},
          {"details", TableJson(DetailsOf(catalogue, survival))}};
}

}  // namespace

Json UntriedJson(std::span<const model::Untried> all) {
  Json json = Json::array();
  for (const auto& [what, servers, why] : all) json.push_back({{"what", what}, {"servers", servers}, {"why", why}});
  return json;
}

Json SurvivalJson(const model::Catalogue& catalogue, std::span<const Survival> all, const Overruns& overruns) {
  return ArrayOf(all, [&](const Survival& survival) { return OneJson(catalogue, survival, overruns); });
}

}  // namespace csnake::report

#include "report/survival.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>

#include "model/activity.h"
#include "report/condition.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/characters.h"
#include "report/internal/markdown_text.h"
#include "report/internal/phrase.h"
#include "report/json_parts.h"
#include "report/log_text.h"
#include "report/outage.h"
#include "report/story.h"
#include "report/timeline.h"
#include "report/verdict.h"

namespace csnake::report {
namespace {

using Json = nlohmann::ordered_json;
using model::Activity;
using model::ServerSurvival;
using model::Survival;
using model::Tolerance;

constexpr const char* kUntried = "-";
constexpr int64_t kSecondNs = 1'000'000'000;

std::string Recovery(int64_t lasted_ns) { return lasted_ns < kSecondNs ? "under 1 s" : FormatSpan(lasted_ns); }

std::string Longest(const Tolerance& one) {
  if (one.failed)
    return fmt::format("{}, but NOT {}", one.survived ? FormatSpan(one.survived->trigger.length_ns) : "none",
                       FormatSpan(one.failed->trigger.length_ns));
  return one.survived ? FormatSpan(one.survived->trigger.length_ns) + " or more" : kUntried;
}

std::string AfterPause(const ServerSurvival& server) {
  return server.pause.survived ? Recovery(server.pause.survived->lasted_ns) : kUntried;
}

std::string AfterEvent(const Tolerance& one) {
  if (one.failed) return "NONE within " + FormatSpan(one.failed->lasted_ns);
  return one.survived ? Recovery(one.survived->lasted_ns) : kUntried;
}

std::string SlowestOf(const ServerSurvival& server, Activity activity) {
  const auto found =
      std::ranges::find(server.slowest, model::FaultOf(activity, server.name), &model::Slowest::activity);
  if (found == server.slowest.end()) return kUntried;
  const auto cost_ns = static_cast<double>(found->cost_ns);
  const bool is_open = found->bound == model::Bound::kNone;
  if (model::CountsBytes(activity)) return FormatBandwidth(cost_ns) + (is_open ? " or less" : "");
  return FormatCost(cost_ns) + (is_open ? " or more" : "");
}

std::vector<std::vector<std::string>> RowsOf(const std::vector<ServerSurvival>& servers) {
  std::vector<std::vector<std::string>> rows;
  const auto add = [&](const char* label, const std::function<std::string(const ServerSurvival&)>& cell) {
    std::vector<std::string> row = {label};
    std::ranges::transform(servers, std::back_inserter(row), cell);
    if (std::ranges::count(row, kUntried) < std::ssize(servers)) rows.push_back(std::move(row));
  };
  add("server", [](const auto& server) { return OneLine(server.name); });
  add("longest pause", [](const auto& server) { return Longest(server.pause); });
  add("recovery from it", AfterPause);
  add("recovery from a restart", [](const auto& server) { return AfterEvent(server.restart); });
  add("recovery from a join", [](const auto& server) { return AfterEvent(server.join); });
  add("slowest disk, reading", [](const auto& server) { return SlowestOf(server, Activity::kRead); });
  add("slowest disk, writing", [](const auto& server) { return SlowestOf(server, Activity::kWrite); });
  add("slowest sync", [](const auto& server) { return SlowestOf(server, Activity::kSync); });
  add("most delay per message", [](const auto& server) { return SlowestOf(server, Activity::kMessage); });
  if (rows.size() == 1) rows.clear();
  return rows;
}

std::string CapacityOf(const Survival& survival) {
  constexpr std::array kEnds = {"", " or more: the load tool gave up first, or waits for answers",
                                " or more: it used all the cores that it had", " or more: no higher rate is tried"};
  if (survival.capacity == 0) return "not measured";
  return fmt::format(
      "a rate of {} (today {}){}", FormatRate(static_cast<double>(survival.capacity)),
      FormatRate(static_cast<double>(survival.rate)),
      survival.is_capacity_final ? kEnds.at(std::to_underlying(survival.bound)) : " or more: its search has not ended");
}

std::string ProgressOf(const Survival& survival) {
  std::string text = fmt::format("{} made", survival.made);
  if (survival.skipped > 0) text += fmt::format(", {} skipped", survival.skipped);
  return survival.events == 0
             ? text
             : text + fmt::format("; {} of {} tried", survival.events_tried, Counted(survival.events, "event"));
}

std::string RestOf(const Survival& survival) {
  const auto part = [](const std::optional<size_t>& left) {
    return !left ? std::string("not planned") : *left == 0 ? "complete" : Counted(*left, "trial");
  };
  const std::string text =
      fmt::format("as configured: {}; under a condition: {}", part(survival.left), part(survival.left_conditional));
  return survival.left_ns == 0
             ? text
             : text + "; that takes " + FormatSpan(std::max(kSecondNs, survival.left_ns)) + " or more";
}

Json AftermathJson(const model::Aftermath& one, const char* key) {
  return {{"trigger", TriggerJson(one.trigger)}, {key, static_cast<double>(one.lasted_ns) / 1e6}};
}

Json ToleranceJson(const Tolerance& one) {
  return {{"survived", one.survived ? AftermathJson(*one.survived, "recovery_ms") : Json()},
          {"failed", one.failed ? AftermathJson(*one.failed, "watched_ms") : Json()}};
}

Json ServerJson(const ServerSurvival& server) {
  Json slowest = Json::object();
  for (const model::Slowest& one : server.slowest) {
    const Activity activity = model::ActivityOf(one.activity.site).value_or(Activity::kMessage);
    Json& json =
        slowest[std::string(model::ToName(activity))] = {{"cost_ns", one.cost_ns}, {"bound", model::ToName(one.bound)}};
    if (model::CountsBytes(activity)) json["bytes_per_second"] = kSecondNs * model::kActivityBytes / one.cost_ns;
  }
  return {{"name", server.name},
          {"pause", ToleranceJson(server.pause)},
          {"restart", ToleranceJson(server.restart)},
          {"join", ToleranceJson(server.join)},
          {"slowest", std::move(slowest)}};
}

Json OneJson(const model::Catalogue& catalogue, const Survival& survival) {
  Json servers = Json::array(), slow = Json::array(), lines = Json::array();
  std::ranges::transform(survival.servers, std::back_inserter(servers), ServerJson);
  for (const model::Aftermath& one : survival.slow) slow.push_back(AftermathJson(one, "recovery_ms"));
  const SurvivalTable table = TableOf(catalogue, survival);
  for (const auto& [label, text] : table.lines) lines.push_back({{"label", label}, {"text", text}});
  const auto known = [](const std::optional<size_t>& left) { return left ? Json(*left) : Json(); };
  return {{"name", survival.setup.name},
          {"settings", survival.setup.settings},
          {"servers", std::move(servers)},
          {"stall", ToleranceJson(survival.stall)},
          {"capacity", survival.capacity == 0 ? Json()
                                              : Json{{"rate", survival.capacity},
                                                     {"rate_today", survival.rate},
                                                     {"bound", model::ToName(survival.bound)},
                                                     {"final", survival.is_capacity_final}}},
          {"slow_recoveries", std::move(slow)},
          {"trials",
           {{"made", survival.made},
            {"skipped", survival.skipped},
            {"left", known(survival.left)},
            {"left_conditional", known(survival.left_conditional)},
            {"left_ms", survival.left_ns / 1'000'000}}},
          {"table", {{"title", table.title}, {"rows", table.rows}, {"lines", std::move(lines)}}}};
}

}  // namespace

SurvivalTable TableOf(const model::Catalogue& catalogue, const Survival& survival) {
  SurvivalTable table{.title = "What " + OneLine(NameOf(survival.setup)) + " survives",
                      .rows = RowsOf(survival.servers)};
  const NameOfFault name = [&](const model::Fault& fault) { return Describe(catalogue, fault); };
  const auto add = [&](const char* label, const std::string& text) { table.lines.emplace_back(label, OneLine(text)); };
  if (const Tolerance& stall = survival.stall; stall.failed)
    add("longest stall of a loop", Longest(stall) + ": " + NameOf(stall.failed->trigger, name));
  else if (stall.survived)
    add("longest stall of a loop", Longest(stall) + ", with a recovery of " + Recovery(stall.survived->lasted_ns));
  if (survival.rate > 0) add("capacity", CapacityOf(survival));
  for (const model::SeenMargin& seen : survival.nearest)
    add("near time-out or limit",
        fmt::format("{}: {} of the way under {}", name(seen.margin.fault),
                    FormatShare(std::max(0.0, seen.margin.under_trigger)), NameOf(seen.trigger, name)));
  for (const model::Aftermath& slow : survival.slow)
    add("slow recovery",
        fmt::format("{} after {}; it fails no gate", FormatSpan(slow.lasted_ns), NameOf(slow.trigger, name)));
  add("trials", ProgressOf(survival));
  add("left", RestOf(survival));
  return table;
}

std::string SurvivalText(const model::Catalogue& catalogue, std::span<const Survival> all) {
  std::string text;
  for (const Survival& survival : all) {
    SurvivalTable table = TableOf(catalogue, survival);
    std::vector<size_t> widths(survival.servers.size() + 2);
    for (const auto& row : table.rows)
      for (size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], Columns(row[i]));
    for (const auto& [label, line] : table.lines) {
      widths[0] = std::max(widths[0], Columns(label));
      table.rows.push_back({label, line});
    }
    text += table.title + ":\n";
    for (const auto& row : table.rows) {
      for (size_t i = 0; i < row.size(); ++i)
        text += "  " + row[i] + (i + 1 < row.size() ? std::string(widths[i] - Columns(row[i]), ' ') : "\n");
    }
    text += "\n";
  }
  return text;
}

std::string SurvivalMarkdown(const model::Catalogue& catalogue, std::span<const Survival> all) {
  std::string text;
  for (const Survival& survival : all) {
    const SurvivalTable table = TableOf(catalogue, survival);
    text += "\n### " + PlainToMarkdown(table.title) + "\n\n";
    for (const auto& row : table.rows) {
      for (const std::string& cell : row) text += "| " + PlainToMarkdown(cell) + " ";
      text += "|\n";
      if (&row == &table.rows.front())
        text += fmt::format("|{}|\n", fmt::join(std::vector<std::string>(row.size(), "---"), "|"));
    }
    if (!table.rows.empty()) text += "\n";
    for (const auto& [label, line] : table.lines) text += fmt::format("- {}: {}\n", label, PlainToMarkdown(line));
  }
  return text;
}

Json SurvivalJson(const model::Catalogue& catalogue, std::span<const Survival> all) {
  Json json = Json::array();
  for (const Survival& survival : all) json.push_back(OneJson(catalogue, survival));
  return json;
}

}  // namespace csnake::report

#include "report/text/survival.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <ranges>

#include "model/disturb/trigger.h"
#include "model/runs/activity.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/characters.h"
#include "report/internal/markdown_text.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/log_text.h"
#include "report/text/matrix.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "report/text/timeline.h"
#include "report/text/verdict.h"

namespace csnake::report {
namespace {

using Rows = SurvivalTable::Rows;
using disturb::Stress;
using model::Aftermath;
using model::ServerSurvival;
using model::Survival;
using model::Tolerance;

constexpr const char* kUntried = "-";
constexpr int64_t kSecondNs = 1'000'000'000;
constexpr size_t kPageColumns = 120;
constexpr size_t kNamesShown = 6;

std::string Recovery(int64_t lasted_ns) { return lasted_ns < kSecondNs ? "under 1 s" : FormatSpan(lasted_ns); }

// Empty where all instances did the same, beyond doubt.
std::string Chance(const Aftermath& one) {
  if (one.stayed > 0 && one.stayed < one.of) return fmt::format(" ({} of {} stayed down)", one.stayed, one.of);
  return one.suspicions > 0 ? " (suspicion open)" : "";
}

std::string Longest(const Tolerance& one) {
  const auto length = [](const Aftermath& some, const char* more) {
    return FormatSpan(some.trigger.length_ns) + more + Chance(some);
  };
  if (one.failed)
    return (one.survived ? length(*one.survived, "") + ", but NOT " : "not even ") + length(*one.failed, "");
  return one.survived ? length(*one.survived, " or more") : kUntried;
}

std::string AfterItsEnd(const Tolerance& one) { return one.survived ? Recovery(one.survived->lasted_ns) : kUntried; }

std::string AfterEvent(const Tolerance& one) {
  if (one.failed) return "NONE within " + FormatSpan(one.failed->lasted_ns) + Chance(*one.failed);
  return one.survived ? Recovery(one.survived->whole_ns) + Chance(*one.survived) : kUntried;
}

std::string TimeOf(const Tolerance& one, std::optional<int64_t> Aftermath::* time) {
  const std::optional<int64_t> time_ns = one.survived.value_or(Aftermath()).*time;
  return time_ns ? Recovery(*time_ns) : kUntried;
}

std::string AfterCommand(const Tolerance& one) {
  const bool has_length = one.survived.value_or(one.failed.value_or(Aftermath())).trigger.length_ns > 0;
  std::string text = has_length ? "longest: " + Longest(one) : "recovery: " + AfterEvent(one);
  if (has_length && one.survived) text += "; recovery from it: " + AfterItsEnd(one);
  if (const auto time = TimeOf(one, &Aftermath::unavailable_ns); time != kUntried) text += "; unavailable for " + time;
  if (const auto time = TimeOf(one, &Aftermath::back_ns); time != kUntried) text += "; all nodes back in " + time;
  return text;
}

std::string ServerName(const std::string& name) { return name == model::kAllServers ? "all at once" : name; }

std::string Speed(const Stress& stress, int64_t cost_ns) { return FormatStress(stress, static_cast<double>(cost_ns)); }

std::string SlowestOf(const ServerSurvival& server, const Stress& stress) {
  const auto found =
      std::ranges::find(server.slowest, model::FaultOf(stress.activity, server.name), &model::Slowest::activity);
  if (found == server.slowest.end()) return kUntried;
  if (found->overloaded_ns > 0) return "overloaded at " + Speed(stress, found->overloaded_ns);
  const char* const open = stress.IsWorseWhenLower() ? " or less" : " or more";
  return Speed(stress, found->cost_ns) + (found->bound == model::Bound::kNone ? open : "");
}

std::string StrainedOf(const ServerSurvival& server, const Stress& stress) {
  const auto found =
      std::ranges::find(server.strained, model::FaultOf(stress.activity, server.name), &model::Strained::activity);
  if (found == server.strained.end()) return SlowestOf(server, stress) == kUntried ? kUntried : "not tried";
  const Tolerance& one = found->tolerance;
  std::string text = one.survived ? Speed(stress, found->survived_ns) + Chance(*one.survived) : "";
  if (!one.failed) return text;
  const std::string& event = one.failed->trigger.event;
  return fmt::format("{}NOT {} after {}{}", text.empty() ? "" : text + ", but ", Speed(stress, found->failed_ns),
                     event.empty() ? "a fault" : OneLine(event), Chance(*one.failed));
}

Rows RowsOf(const std::vector<ServerSurvival>& servers, bool has_events) {
  Rows rows;
  const auto add = [&](const std::string& label, const std::function<std::string(const ServerSurvival&)>& cell) {
    std::vector<std::string> row = {label};
    std::ranges::transform(servers, std::back_inserter(row), cell);
    if (std::ranges::count(row, kUntried) < std::ssize(servers)) rows.push_back(std::move(row));
  };
  const auto add_kind = [&](const disturb::Trigger& kind) {
    const auto add_row = [&](const std::string& label, const std::function<std::string(const Tolerance&)>& cell) {
      add(label, [&](const ServerSurvival& server) {
        const auto found = server.by_kind.find(kind.name);
        return found == server.by_kind.end() ? kUntried : cell(found->second);
      });
    };
    add_row((kind.HasLength() ? "longest " : "recovery from a ") + std::string(kind.noun),
            kind.HasLength() ? Longest : AfterEvent);
    add_row("... unavailable for", [](const Tolerance& one) { return TimeOf(one, &Aftermath::unavailable_ns); });
    add_row("... node back in", [](const Tolerance& one) { return TimeOf(one, &Aftermath::back_ns); });
    if (kind.HasLength()) add_row("recovery from it", AfterItsEnd);
  };
  const auto add_device = [&](const Stress& stress) {
    const size_t before = rows.size();
    add(std::string(stress.words.row), [&](const auto& server) { return SlowestOf(server, stress); });
    add(std::string(rows.size() > before ? "..." : stress.words.topic) + " with a trigger",
        [&](const auto& server) { return StrainedOf(server, stress); });
  };
  add("server", [](const auto& server) { return OneLine(ServerName(server.name)); });
  for (const disturb::Trigger* kind : disturb::Triggers())
    if (has_events) add_kind(*kind);
  for (const Stress* stress : disturb::Stresses()) add_device(*stress);
  if (rows.size() == 1) rows.clear();
  return rows;
}

size_t WidthOf(const Rows& rows, size_t column) {
  size_t width = 0;
  for (const auto& row : rows) width = std::max(width, Columns(row[column]));
  return width;
}

std::string Cell(const std::string& text, size_t width) {
  return "  " + text + std::string(width - Columns(text), ' ');
}

std::string Listed(std::span<const std::string> names, size_t most = kNamesShown) {
  const size_t shown = std::min(most, names.size());
  return fmt::format("{}{}", fmt::join(names.first(shown) | std::views::transform(ServerName), ", "),
                     shown < names.size() ? fmt::format(" and {} more", names.size() - shown) : "");
}

std::string ClockOf(const Survival& survival) {
  if (survival.simulated == 0) return "real time";
  if (survival.simulated == survival.made) return "simulated time";
  return fmt::format("simulated time in {}, real time in {}", Counted(survival.simulated, "trial"),
                     survival.made - survival.simulated);
}

std::string CapacityOf(const Survival& survival) {
  constexpr std::array kEnds = {"", " or more: the load sent no more, or a server read no more",
                                " or more: it used all the cores that it had", " or more: no higher rate is tried"};
  if (survival.capacity == 0) return "the highest rate was not measured";
  return fmt::format(
      "a rate of {} (today {}){}", FormatRate(static_cast<double>(survival.capacity)),
      FormatRate(static_cast<double>(survival.rate)),
      survival.is_capacity_final ? kEnds.at(std::to_underlying(survival.bound)) : " or more: its search has not ended");
}

std::string RaisedTo(const model::ScaleSurvival& scale, const NameOfFault& name) {
  const auto& [survived, failed] = scale.tolerance;
  std::string text = survived ? std::to_string(scale.survived) + Chance(*survived) : "none";
  if (failed)
    text += fmt::format(", but NOT {} after {}{}", scale.failed, NameOf(failed->trigger, name), Chance(*failed));
  text += fmt::format(" (today {})", scale.today);
  return scale.overloaded == 0 ? text : text + fmt::format("; at {} it fails without one", scale.overloaded);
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
      fmt::format("without stress: {}; with stress: {}", part(survival.left), part(survival.left_conditional));
  return survival.left_ns == 0
             ? text
             : text + "; that takes " + FormatSpan(std::max(kSecondNs, survival.left_ns)) + " or more";
}

std::string UntriedInOneLine(std::span<const model::Untried> all) {
  constexpr size_t kShown = 3;
  std::vector<std::string> kinds;
  for (const model::Untried& untried : all)
    for (const std::string& what : untried.what)
      if (std::ranges::count(kinds, what) == 0) kinds.push_back(what);
  const bool is_per_server = std::ranges::any_of(all, [](const model::Untried& one) { return !one.servers.empty(); });
  return Listed(kinds, kShown) + (is_per_server ? ", on some or all servers" : "") +
         "; `csnake status` says where and why";
}

void AddLines(const model::Catalogue& catalogue, const Survival& survival, bool has_reasons, SurvivalTable& table) {
  const NameOfFault name = [&](const model::Fault& fault) { return Describe(catalogue, fault); };
  const auto add = [&](const char* label, const std::string& text) { table.lines.emplace_back(label, OneLine(text)); };
  if (const Tolerance& stall = survival.stall; stall.failed)
    add("longest stall of a loop", Longest(stall) + ": " + NameOf(stall.failed->trigger, name));
  else if (stall.survived)
    add("longest stall of a loop", Longest(stall) + ", with a recovery of " + Recovery(stall.survived->lasted_ns));
  if (survival.rate > 0) add("capacity", CapacityOf(survival));
  for (const model::ScaleSurvival& scale : survival.scales)
    if (scale.tolerance != Tolerance()) add((scale.name + " with a trigger").c_str(), RaisedTo(scale, name));
  for (const model::SeenHeadroom& seen : survival.nearest)
    add("near timeout or limit",
        fmt::format("{}: {} of the way under {}", name(seen.margin.fault),
                    FormatShare(std::max(0.0, seen.margin.under_trigger)), NameOf(seen.trigger, name)));
  for (const model::Aftermath& slow : survival.slow)
    add("slow recovery", fmt::format("{} after {}", FormatSpan(slow.lasted_ns), NameOf(slow.trigger, name)));
  if (has_reasons)
    for (const model::Untried& untried : survival.untried) add("not tried", UntriedText(untried));
  else if (!survival.untried.empty())
    add("not tried", UntriedInOneLine(survival.untried));
  if (survival.made > 0) add("measured in", ClockOf(survival));
  add("trials", ProgressOf(survival));
  if (survival.left || survival.left_conditional) add("left", RestOf(survival));
}

}  // namespace

SurvivalTable TableOf(const model::Catalogue& catalogue, const Survival& survival) {
  SurvivalTable table{.title = TitleOfMatrix(survival.setup), .rows = RowsOf(survival.servers, true)};
  for (const model::EventSurvival& event : survival.by_event)
    if (event.is_command && event.tolerance != Tolerance())
      table.lines.emplace_back("event " + OneLine(event.name), AfterCommand(event.tolerance));
  AddLines(catalogue, survival, true, table);
  return table;
}

SurvivalTable DetailsOf(const model::Catalogue& catalogue, const Survival& survival, bool has_reasons) {
  SurvivalTable table{.title = TitleOfMatrix(survival.setup), .rows = RowsOf(survival.servers, false)};
  AddLines(catalogue, survival, has_reasons, table);
  return table;
}

// A row that begins with dots needs the one that it continues.
void DropEmptyRows(Rows& block) {
  bool is_continued = false;
  for (auto row = block.end(); --row != block.begin();) {
    const bool continues = row->front().starts_with("...");
    if (std::count(row->begin(), row->end(), kUntried) + 1 < std::ssize(*row) || (is_continued && !continues))
      is_continued = continues;
    else
      row = block.erase(row);
  }
}

std::vector<Rows> BlocksOf(const SurvivalTable& table) {
  std::vector<Rows> blocks;
  size_t used = kPageColumns;
  for (size_t column = 1; !table.rows.empty() && column < table.rows.front().size(); ++column) {
    const size_t width = 2 + WidthOf(table.rows, column);
    if (used + width > kPageColumns) {
      Rows& block = blocks.emplace_back();
      for (const auto& row : table.rows) block.push_back({row.front()});
      used = 2 + WidthOf(table.rows, 0);
    }
    used += width;
    for (size_t row = 0; row < table.rows.size(); ++row) blocks.back()[row].push_back(table.rows[row][column]);
  }
  if (blocks.size() > 1) std::ranges::for_each(blocks, DropEmptyRows);
  return blocks;
}

std::string UntriedText(const model::Untried& untried) {
  const size_t servers = untried.what.size() > kNamesShown / 2 ? kNamesShown / 2 : kNamesShown;
  const size_t kinds = untried.servers.size() > kNamesShown ? kNamesShown / 2 : kNamesShown;
  return Listed(untried.what, kinds) + (untried.servers.empty() ? "" : " of " + Listed(untried.servers, servers)) +
         ": " + untried.why;
}

std::string TableText(const SurvivalTable& table) {
  std::string text;
  size_t labels = WidthOf(table.rows, 0);
  for (const auto& [label, line] : table.lines) labels = std::max(labels, Columns(label));
  const std::vector<Rows> blocks = BlocksOf(table);
  for (const Rows& block : blocks) {
    for (const auto& row : block) {
      for (size_t i = 0; i + 1 < row.size(); ++i) text += Cell(row[i], i == 0 ? labels : WidthOf(block, i));
      text += "  " + row.back() + "\n";
    }
    if (blocks.size() > 1) text += "  " + std::string(labels, '-') + "\n";
  }
  for (const auto& [label, line] : table.lines) text += Cell(label, labels) + "  " + line + "\n";
  return text;
}

std::string SurvivalText(const model::Catalogue& catalogue, std::span<const Survival> all, const Overruns& overruns,
                         SurvivalStyle style) {
  std::string text;
  for (const Survival& survival : all)
    text += MatrixText(MatrixOf(survival, overruns), style.has_colours) +
            TableText(DetailsOf(catalogue, survival, style.has_reasons)) + "\n";
  return text;
}

std::string SurvivalMarkdown(const model::Catalogue& catalogue, std::span<const Survival> all,
                             const Overruns& overruns) {
  std::string text;
  for (const Survival& survival : all) {
    const SurvivalTable table = DetailsOf(catalogue, survival);
    text += "\n### " + PlainToMarkdown(table.title) + "\n\n" + MatrixMarkdown(MatrixOf(survival, overruns));
    for (const Rows& block : BlocksOf(table)) {
      for (const auto& row : block) {
        for (const std::string& cell : row) text += "| " + PlainToMarkdown(cell) + " ";
        text += "|\n";
        if (&row == &block.front())
          text += fmt::format("|{}|\n", fmt::join(std::vector<std::string>(row.size(), "---"), "|"));
      }
      text += "\n";
    }
    for (const auto& [label, line] : table.lines)
      text += fmt::format("- {}: {}\n", PlainToMarkdown(label), PlainToMarkdown(line));
  }
  return text;
}

}  // namespace csnake::report

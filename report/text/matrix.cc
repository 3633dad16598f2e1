#include "report/text/matrix.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "report/internal/characters.h"
#include "report/internal/markdown_text.h"
#include "report/text/log_text.h"
#include "report/text/outage.h"
#include "report/text/timeline.h"
#include "report/text/trials.h"

namespace csnake::report {
namespace {

using model::EventResult;

constexpr size_t kTerminalColumns = 80;

std::string TimeInCell(int64_t length_ns) { return length_ns < 1'000'000'000 ? "<1 s" : FormatSpan(length_ns); }

// One instance may have stayed down by chance. A crash or a lost write has its evidence.
std::pair<CellState, std::string> CellStateOf(const EventResult& result) {
  const int trials = result.recovered + result.stayed_down + result.failed_permanently;
  if (result.failed_permanently > 0)
    return {CellState::kFailed, fmt::format("PERMANENT failure in {} of {}", result.failed_permanently, trials)};
  if (result.stayed_down > 1) return {CellState::kFailed, fmt::format("DOWN in {} of {}", result.stayed_down, trials)};
  if (result.stayed_down == 1) return {CellState::kUnconfirmed, fmt::format("down in 1 of {}, unconfirmed", trials)};
  if (result.suspicions > 0) return {CellState::kUnconfirmed, "ok, but errors continue"};
  return {CellState::kRecovered,
          std::string(result.no_failover ? "no failover" : "ok") + (result.verify_note.empty() ? "" : ", see verify")};
}

// "downtime OVER 10 s"; empty if the trials kept their bounds.
std::string OverrunWords(const model::SoakSetup& setup, const model::Trigger& trigger, const Overruns& overruns) {
  std::string words;
  for (const Overrun& one : overruns)
    if (one.setup == setup && one.event == trigger.event && one.length_ns == trigger.length_ns)
      words += fmt::format("{}{} OVER {}", words.empty() ? "" : ", ", one.is_downtime ? "downtime" : "recovery",
                           FormatSpan(one.bound_ns));
  return words;
}

Matrix::Cell CellOf(const model::SoakSetup& setup, const EventResult& result, const Overruns& overruns) {
  Matrix::Cell cell;
  std::tie(cell.state, cell.words) = CellStateOf(result);
  if (const std::string over = OverrunWords(setup, result.trigger, overruns);
      !over.empty() && cell.state != CellState::kFailed) {
    cell.words = (result.stayed_down > 0 ? cell.words + "; " : "") + over + (result.recovered > 0 ? ":" : "");
    cell.state = CellState::kFailed;
  }
  if (result.recovered > 0)
    cell.times = result.downtime_ns.transform(TimeInCell).value_or("?") + " / " + TimeInCell(result.recovery_ns);
  if (result.recovered > 0)
    cell.times_ms = {result.downtime_ns.value_or(0) / 1'000'000, result.recovery_ns / 1'000'000};
  cell.note = OneLine(result.verify_note);
  for (const model::TrialPlan& plan : result.trials)
    cell.trials.push_back(
        IdOf({.setup = plan.setup, .trigger = plan.trigger, .repeat = plan.repeat, .role = plan.role}));
  return cell;
}

std::string FaultInRow(const EventResult& result) {
  return OneLine(result.fault) + (result.trigger.length_ns > 0 ? " " + FormatSpan(result.trigger.length_ns) : "");
}

// Appends `name` unless it is there, and returns its index.
size_t PlaceOf(std::vector<std::string>& names, const std::string& name) {
  if (std::ranges::count(names, name) == 0) names.push_back(name);
  return static_cast<size_t>(std::ranges::find(names, name) - names.begin());
}

std::string TextOf(const std::optional<Matrix::Cell>& cell) { return cell ? cell->Text() : "-"; }

std::string Coloured(const std::optional<Matrix::Cell>& cell) {
  constexpr std::array kColours = {32, 33, 31};  // Green, yellow and red.
  return cell ? fmt::format("\033[{}m{}\033[0m", kColours.at(std::to_underlying(cell->state)), cell->Text()) : "-";
}

// "verify after crash 6.0 s, leader: 515 of 4,213 writes are lost"
std::vector<std::string> NotesOf(const Matrix& matrix) {
  std::vector<std::string> notes = matrix.limits;
  for (const Matrix::Row& row : matrix.rows)
    for (size_t column = 0; const std::optional<Matrix::Cell>& cell : row.cells)
      if (const std::string& victim = matrix.victims[column++]; cell && !cell->note.empty())
        notes.push_back(fmt::format("verify after {}, {}: {}", row.fault, victim, cell->note));
  return notes;
}

// `widths` has that of the faults, and then those of all victims.
std::string BlockText(const Matrix& matrix, std::span<const size_t> widths, size_t first, size_t end,
                      bool has_colours) {
  std::string text;
  const auto add_line = [&](const std::string& label, const auto& plain, const auto& shown) {
    text += "  " + label;
    size_t gap = widths[0] - Columns(label);
    for (size_t column = first; column < end; ++column) {
      text += std::string(gap + 2, ' ') + shown(column);
      gap = widths[column + 1] - Columns(plain(column));
    }
    text += "\n";
  };
  const auto victim = [&](size_t column) { return matrix.victims[column]; };
  add_line("fault", victim, victim);
  for (const Matrix::Row& row : matrix.rows) {
    const auto plain = [&](size_t column) { return TextOf(row.cells[column]); };
    const auto is_tried = [](const std::optional<Matrix::Cell>& cell) { return cell.has_value(); };
    if (std::ranges::any_of(std::span(row.cells).subspan(first, end - first), is_tried))
      add_line(row.fault, plain,
               [&](size_t column) { return has_colours ? Coloured(row.cells[column]) : plain(column); });
  }
  return text;
}

}  // namespace

std::string_view ToName(CellState state) {
  constexpr std::array<std::string_view, 3> kNames = {"recovered", "unconfirmed", "failed"};
  return kNames.at(std::to_underlying(state));
}

std::string TitleOfMatrix(const model::SoakSetup& setup) { return "What " + OneLine(NameOf(setup)) + " survives"; }

Matrix MatrixOf(const model::Survival& survival, const Overruns& overruns) {
  Matrix matrix{.title = TitleOfMatrix(survival.setup)};
  for (const auto& [name, reason] : survival.limits)
    matrix.limits.push_back(OneLine(fmt::format("declared limit, {}: {}", name, reason)));
  const auto column_of = [&](const EventResult& result) {
    return PlaceOf(matrix.victims, result.victim.empty() ? "whole system" : OneLine(result.victim));
  };
  std::ranges::for_each(survival.results, column_of);
  std::vector<std::string> faults;
  std::map<std::pair<size_t, int64_t>, Matrix::Row> rows;  // The lengths of one fault stand together.
  for (const EventResult& result : survival.results) {
    Matrix::Row& row = rows[{PlaceOf(faults, result.fault), result.trigger.length_ns}];
    row.fault = FaultInRow(result);
    row.cells.resize(matrix.victims.size());
    row.cells[column_of(result)] = CellOf(survival.setup, result, overruns);
  }
  for (auto& [place, row] : rows) matrix.rows.push_back(std::move(row));
  return matrix;
}

std::vector<Matrix> SideBySide(const MatrixSide& before, const MatrixSide& after) {
  std::vector<Matrix> matrices;
  for (const model::Survival& later : after.soaks) {
    const auto earlier = std::ranges::find(before.soaks, later.setup, &model::Survival::setup);
    if (earlier == before.soaks.end()) continue;
    std::map<model::Trigger, Matrix::Row> rows;
    for (const model::Survival* side : {&*earlier, &later})
      for (const EventResult& result : side->results) {
        Matrix::Row& row = rows[result.trigger];
        row.fault = FaultInRow(result) + (result.victim.empty() ? "" : ", " + OneLine(result.victim));
        row.cells.resize(2);
        row.cells[side == &later ? 1 : 0] = CellOf(later.setup, result, (side == &later ? after : before).overruns);
      }
    if (rows.empty()) continue;
    Matrix& matrix =
        matrices.emplace_back(Matrix{TitleOfMatrix(later.setup), {OneLine(before.name), OneLine(after.name)}});
    for (auto& [trigger, row] : rows) matrix.rows.push_back(std::move(row));
  }
  return matrices;
}

std::string MatrixText(const Matrix& matrix, bool has_colours) {
  std::string text = matrix.title + ":\n";
  if (matrix.rows.empty()) return text;
  std::vector<size_t> widths = {Columns("fault")};
  for (const std::string& victim : matrix.victims) widths.push_back(Columns(victim));
  for (const Matrix::Row& row : matrix.rows) {
    widths[0] = std::max(widths[0], Columns(row.fault));
    for (size_t column = 0; column < row.cells.size(); ++column)
      widths[column + 1] = std::max(widths[column + 1], Columns(TextOf(row.cells[column])));
  }
  for (size_t first = 0, end = 0; first < matrix.victims.size(); first = end) {
    for (size_t used = 2 + widths[0]; end < matrix.victims.size(); ++end)
      if (used += 2 + widths[end + 1]; used > kTerminalColumns && end > first) break;
    text += BlockText(matrix, widths, first, end, has_colours);
  }
  text += fmt::format("  {}\n", kMatrixLegend);
  for (const std::string& note : NotesOf(matrix)) text += "  " + note + "\n";
  return text;
}

std::string MatrixMarkdown(const Matrix& matrix) {
  constexpr std::array kMarks = {"🟢", "🟡", "🔴"};  // Markdown has no other colours.
  if (matrix.rows.empty()) return "";
  std::string text = "| fault |", rule = "|---|";
  for (const std::string& victim : matrix.victims) {
    text += " " + PlainToMarkdown(victim) + " |";
    rule += "---|";
  }
  text += "\n" + rule + "\n";
  for (const Matrix::Row& row : matrix.rows) {
    text += "| " + PlainToMarkdown(row.fault) + " |";
    for (const std::optional<Matrix::Cell>& cell : row.cells)
      text += cell ? fmt::format(" {} {} |", kMarks.at(std::to_underlying(cell->state)), PlainToMarkdown(cell->Text()))
                   : " |";
    text += "\n";
  }
  text += fmt::format("\n{}\n\n", kMatrixLegend);
  for (const std::string& note : NotesOf(matrix)) text += PlainToMarkdown(note) + "\n\n";
  return text;
}

}  // namespace csnake::report

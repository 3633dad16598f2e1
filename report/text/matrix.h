// report/text/matrix.h — the resilience matrix of a soak: faults by victims, with a state and two times in each cell.
//
//   model::Survival => MatrixOf() => a terminal, Markdown, HTML, JSON and the explorer
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/trials/survival.h"
#include "report/text/verdict.h"

namespace csnake::report {

enum class CellState : uint8_t { kRecovered, kUnconfirmed, kFailed };

// All text is plain and on one line.
struct Matrix {
  struct Cell {
    CellState state = CellState::kRecovered;
    std::string words = {};                // "ok", "DOWN in 3 of 3".
    std::string times = {};                // "5.8 s / 7.4 s"; empty if no instance recovered.
    std::vector<std::string> trials = {};  // Their ids. Those that did not recover come first.
    std::string note = {};                 // Of `verify`.
    std::vector<int64_t> times_ms = {};    // The figures of `times`; a downtime that is not known is 0.

    std::string Text() const { return times.empty() ? words : words + " " + times; }
  };
  struct Row {
    std::string fault = {};                       // "pause 6.0 s".
    std::vector<std::optional<Cell>> cells = {};  // One for each victim. Absent: not tried.
  };

  std::string title = {};
  std::vector<std::string> victims = {};  // Each has a cell.
  std::vector<Row> rows = {};
  std::vector<std::string> limits = {};  // "declared limit, full_restart: it needs a bootstrap".
};

inline constexpr std::string_view kMatrixLegend =
    "times: downtime (below half of the usual health) / recovery after the fault";

std::string_view ToName(CellState state);  // "recovered", "unconfirmed", "failed".

std::string TitleOfMatrix(const model::SoakSetup& setup);

// A cell whose trials exceeded a bound has failed, as it has for the gate.
Matrix MatrixOf(const model::Survival& survival, const Overruns& overruns);

struct MatrixSide {
  std::string name = {};
  std::span<const model::Survival> soaks = {};
  Overruns overruns = {};
};
// The soaks that both sides have. A row is a fault with its victim, and each side has a column.
std::vector<Matrix> SideBySide(const MatrixSide& before, const MatrixSide& after);

// With its title. Victims that do not fit in 80 columns go into further blocks.
std::string MatrixText(const Matrix& matrix, bool has_colours);
std::string MatrixMarkdown(const Matrix& matrix);  // Without its title.

}  // namespace csnake::report

#include "runner/health/signal_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <string>
#include <vector>

#include "runner/health/health_pattern.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int kUnreadMax = 3;        // In a row. Processes that share an output garble a line now and then.
constexpr size_t kFirstAnswers = 3;  // They show how many rows a healthy system has.

// What SQL clients print around their rows: "(1 row)" in any language, "2 rows in set", "-[ RECORD 1 ]", "*** 1. row ***".
bool CountsRows(std::string_view line) {
  if (line.starts_with('(') && line.ends_with(')'))
    return IsDigit(line[1]) && std::ranges::count(line, ' ') == 1 && !IsDigit(line[line.size() - 2]);
  return line.starts_with("-[ ") || line.contains(". row *") || line.contains(" row in set") ||
         line.contains(" rows in set");
}

class SignalReader : public HealthReader {
 public:
  explicit SignalReader(const config::Signal& signal)
      : signal_(signal), pattern_(HealthPattern::OfLevel(signal.line.empty() ? "{number}" : signal.line)) {}

  Result<std::optional<double>> Take(std::span<const std::string> lines, int64_t /*at_ns*/) override {
    std::optional<double> worst;
    size_t rows = 0;
    for (const std::string& line : lines) {
      if (signal_.line.empty() && CountsRows(line)) continue;
      const std::vector<Reading> readings = pattern_.ReadAll(line);
      if (LacksNumber(line, readings.size())) {
        doubt_ = "The line " + QuotedLine(line) + " lacks its number.";
        return std::nullopt;
      }
      for (const Reading& reading : readings) {
        if (!reading.value) return Unread(reading);
        if (*reading.value != 0 && !KeepsUnit(reading.unit_ns, line)) return UnitChanged(line);
        if (!worst || HeadroomOf(signal_, *reading.value) < HeadroomOf(signal_, *worst)) worst = reading.value;
      }
      rows += readings.empty() ? 0 : 1;
    }
    if (worst) unread_ = 0;
    return worst && LacksRow(rows) ? std::nullopt : worst;
  }
  void NoteKilled(size_t servers) override { killed_ = servers; }
  std::string Doubt() const override { return doubt_; }

 private:
  // A replica that has lost its connection often has no row. The lines of a load are not divided into answers.
  bool LacksRow(size_t rows) {
    if (signal_.run.empty()) return false;
    if (++answers_ <= kFirstAnswers) usual_rows_ = std::min(usual_rows_, rows);
    return rows + killed_ < usual_rows_;
  }

  // A replica that has stopped often has a lag of NULL. The rows of the others must not stand for it.
  bool LacksNumber(const std::string& line, size_t numbers) const {
    std::string filled = line;
    for (const std::string_view word : {"NULL", "null", "None", "nil", "NaN", "nan", "+Inf", "Inf", "inf", "Infinity"})
      for (size_t at = filled.find(word); at != std::string::npos; at = filled.find(word, at + 1))
        if (!IsLetter(filled[at + word.size()])) filled.replace(at, word.size(), "0");
    return filled != line && HealthPattern(pattern_).ReadAll(filled).size() > numbers;
  }

  Result<std::optional<double>> Unread(const Reading& reading) {
    doubt_ = reading.problem;
    if (reading.contradicts || ++unread_ >= kUnreadMax) return Fail(Code::kInvalidArgument, doubt_);
    return std::nullopt;
  }

  bool KeepsUnit(double unit_ns, const std::string& line) {
    if (unit_ns_ == 0) {
      unit_ns_ = unit_ns;
      unit_line_ = line;
    }
    return unit_ns == 0 || unit_ns == unit_ns_;
  }

  // The first unit is no safe guess, since it may differ from one instance to the next.
  std::unexpected<model::Error> UnitChanged(const std::string& line) const {
    return Fail(Code::kInvalidArgument,
                fmt::format("Its unit changes from {} to {}. Write the unit of its bounds into its line, such as "
                            "\"{{number}}ms\"; then CSnake converts the others.",
                            QuotedLine(unit_line_), QuotedLine(line)));
  }

  const config::Signal& signal_;
  HealthPattern pattern_;
  double unit_ns_ = 0;     // Of the first time that was read,
  std::string unit_line_;  // and its line.
  int unread_ = 0;
  size_t answers_ = 0;
  size_t usual_rows_ = SIZE_MAX;
  size_t killed_ = 0;
  std::string doubt_;
};

}  // namespace

double HeadroomOf(const config::Signal& signal, double value) {
  return std::min(value - signal.at_least.value_or(-HUGE_VAL), signal.at_most.value_or(HUGE_VAL) - value);
}

std::unique_ptr<HealthReader> MakeSignalReader(const config::Signal& signal) {
  return std::make_unique<SignalReader>(signal);
}

}  // namespace csnake::runner

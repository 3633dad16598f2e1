// runner/health/health_pattern.h — finds the number that a pattern such as "ops/s: {number}" points at in printed lines.
//
//   output => PlainLines() => HealthPattern::Read() => a number, nothing, or why it cannot be read
//
// `{any}` in a pattern stands for any text. Blanks around the number may differ. Where one line allows two readings,
// such as 1.234, the program's other lines decide; where they do not, the English reading holds until one contradicts it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runner/health/numbers.h"

namespace csnake::runner {

// The text without colours and other escape sequences.
std::string WithoutEscapes(std::string_view output);

// The lines that a terminal would show one after the other, without colours and other escape sequences.
std::vector<std::string> PlainLines(std::string_view output);

// A line for a message: in quotes, shortened, and in ASCII, so that an odd blank can be seen.
std::string QuotedLine(std::string_view line);

// At most one of `value` and `problem` is set; neither: the line does not match.
struct Reading {
  std::optional<double> value = {};  // Finite. A rate is not negative.
  std::string problem = {};          // Whole sentences: the line, what is wrong with it and what to change.
  bool contradicts = false;          // The problem is that earlier lines were misread.
  double unit_ns = 0;                // Of a level that is a time.
};

// Threads: one at a time. Cost: linear in the line.
class HealthPattern {
 public:
  // `decimal` is the program's decimal mark, where it is known.
  explicit HealthPattern(std::string_view pattern, char decimal = 0);
  // For a level, such as a lag, in place of a rate. It may be below 0, jump, or be a time (durations.h). A time is read
  // in the unit that the pattern names, and else in the one that is printed.
  static HealthPattern OfLevel(std::string_view pattern);

  // Of several matches in a line the last counts.
  Reading Read(std::string_view line);
  // Here each counts, if the pattern has text right before its number.
  std::vector<Reading> ReadAll(std::string_view line);

 private:
  struct Match {
    std::string_view digits;
    std::string_view rest;  // Of the line, behind the digits.
    double factor = 1;
    std::string_view problem = {};
    bool negative = false;
    double unit_ns = 0;  // As Reading.
    double added = 0;    // The parts of a time that stand before `digits`.
  };

  std::string_view Middle(std::string_view line) const;
  std::vector<Match> Find(std::string_view line) const;
  Reading ReadMatch(const Match& match, std::string_view line);
  std::optional<Match> MatchTime(std::string_view text) const;
  bool BeginsAt(std::string_view line, size_t at) const;
  std::optional<Match> MatchDigits(std::string_view text, bool blanks) const;
  std::optional<Match> MatchRest(std::string_view text, size_t length) const;
  Match WithUnit(Match match) const;
  bool Contradicts(const Match& match, const Digits& digits) const;
  double Resolve(const Match& match, const Digits& digits, std::string_view line);

  std::vector<std::string> heads_;  // The texts between the {any} before the number,
  std::string before_;              // the text next to it
  std::string after_;               // on both sides,
  std::vector<std::string> tails_;  // and those behind it.
  Joins joins_;
  bool level_ = false;

  // What the lines so far say about the program's notation.
  char decimal_ = 0;
  bool whole_numbers_ = false;  // It has printed a number from 1 to 999 without a fraction.
  std::string assumed_;         // The last line whose mark was read the English way without evidence,
  Digits assumed_digits_;       // and its number.
  std::string grouped_;         // The last line in which a blank was taken for a separator of thousands.
};

}  // namespace csnake::runner

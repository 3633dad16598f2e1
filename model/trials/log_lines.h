// model/trials/log_lines.h — which lines of a log tell most.
#pragma once

#include <algorithm>
#include <array>
#include <cctype>
#include <string>
#include <utility>
#include <vector>

#include "model/trials/soak.h"

namespace csnake::model {

inline bool TellsOfTrouble(std::string text) {
  constexpr std::array kTrouble = {"warn",     "error", "fail",  "fatal", "exception", "timed out", "timeout",
                                   "time-out", "retry", "again", "abort", "giving up", "gave up"};
  std::ranges::transform(text, text.begin(), [](unsigned char letter) { return std::tolower(letter); });
  return std::ranges::any_of(kTrouble, [&](const char* word) { return text.contains(word); });
}

// A talkative server repeats its settings and stack traces in each round of an outage, as often as its cause. So lines
// that tell of trouble come first, indented ones last, and otherwise the commonest first.
inline std::pair<int, double> PlaceInLog(const LogLine& line) {
  if (line.text.starts_with('\t') || line.text.starts_with("  ")) return {2, -line.per_second};
  return {TellsOfTrouble(line.text) ? 0 : 1, -line.per_second};
}

// They keep the order in which they were written, which tells one round of an outage.
inline std::vector<LogLine> MostTelling(std::vector<LogLine> lines, size_t most) {
  if (lines.size() <= most) return lines;
  std::vector<LogLine> kept = lines;
  std::ranges::stable_sort(kept, {}, PlaceInLog);
  kept.resize(most);
  std::erase_if(lines, [&](const LogLine& line) { return std::ranges::find(kept, line) == kept.end(); });
  return lines;
}

}  // namespace csnake::model

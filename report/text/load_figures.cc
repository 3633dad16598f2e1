#include "report/text/load_figures.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>
#include <ranges>
#include <string>
#include <system_error>

namespace csnake::report {
namespace {

// The first word of `text`, if it is a number.
std::optional<double> FirstFigure(std::string_view text) {
  text.remove_prefix(std::min(text.size(), text.find_first_not_of(" +")));
  text = text.substr(0, text.find(' '));
  if (text.ends_with("ms")) text.remove_suffix(2);
  double figure = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), figure);
  return error == std::errc() && end == text.end() && std::isfinite(figure) ? std::optional(figure) : std::nullopt;
}

}  // namespace

std::vector<std::array<double, 2>> FiguresAfter(std::string_view label, std::string_view log) {
  const std::string word = " " + std::string(label) + " ";
  std::vector<std::array<double, 2>> figures;
  for (const auto part : std::views::split(log, '\n')) {
    const std::string_view line(part);
    const size_t place = line.find(word);
    if (place == std::string_view::npos || !line.contains(" sent/s: ")) continue;
    const auto seconds = FirstFigure(line), figure = FirstFigure(line.substr(place + word.size()));
    if (seconds && figure) figures.push_back({*seconds, *figure});
  }
  return figures;
}

}  // namespace csnake::report

#include "report/text/timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <vector>

#include "report/internal/characters.h"

namespace csnake::report {
namespace {

constexpr std::array<std::string_view, 9> kBars = {" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
constexpr size_t kNumber = 9;  // Characters of a rate with its unit.

double Mean(std::span<const double> values) {
  double sum = 0;
  for (const double value : values) sum += value;
  return values.empty() ? 0 : sum / static_cast<double>(values.size());
}

// At most `most` columns, each the mean of as many windows.
struct Grid {
  size_t each = 1;
  size_t number = 0;
};
Grid Fit(size_t windows, size_t most) {
  const size_t each = std::max<size_t>(1, (windows + most - 1) / most);
  return {each, (windows + each - 1) / each};
}

std::string DrawRate(const model::Course& course, const model::RateLine& rate, Grid columns) {
  const std::span<const double> values(rate.per_second);
  const double highest = std::max(1e-9, *std::ranges::max_element(values));
  std::string line;
  for (size_t column = 0; column < columns.number; ++column) {
    const size_t begin = column * columns.each, end = std::min(values.size(), begin + columns.each);
    const double mean = Mean(values.subspan(begin, end - begin));
    const bool triggered =
        begin < static_cast<size_t>(course.trigger_end) && end > static_cast<size_t>(course.trigger_begin);
    line += triggered ? "░" : kBars[mean <= 0 ? 0 : 1 + static_cast<size_t>(std::min(7.0, 8 * mean / highest))];
  }
  return line;
}

}  // namespace

Rise RiseOf(const model::Course& course, const model::RateLine& rate) {
  const std::span<const double> values(rate.per_second);
  const size_t begin = std::min(values.size(), static_cast<size_t>(course.trigger_begin));
  const size_t end = std::min(values.size(), static_cast<size_t>(course.trigger_end));
  const double late = Mean(values.last((values.size() - end) / 3));
  // What is rare needs the whole watch to be counted.
  return {Mean(values.first(begin)), late >= 1 || !rate.fault ? late : Mean(values.subspan(end))};
}

std::string DrawTimeline(const model::Course& course, const std::function<std::string(const model::RateLine&)>& name,
                         size_t width) {
  size_t windows = 0;
  for (const model::RateLine& rate : course.rates) windows = std::max(windows, rate.per_second.size());
  if (windows == 0) return "";
  const size_t around = 2 * kNumber + 4;
  const Grid columns = Fit(windows, width > around + 20 ? width - around : 20);
  std::string text;
  for (const model::RateLine& rate : course.rates) {
    if (rate.per_second.empty()) continue;
    const std::span<const double> values(rate.per_second);
    const size_t before = std::min<size_t>(values.size(), static_cast<size_t>(std::max(1, course.trigger_begin)));
    const size_t tail =
        std::max<size_t>(1, (values.size() - std::min(values.size(), static_cast<size_t>(course.trigger_end))) / 2);
    text += fmt::format("  {}\n  {:>{}} {} {:>{}}\n", Shorten(CleanText(name(rate)), std::max(width, around) - 2),
                        FormatRate(Mean(values.first(before))) + "/s", kNumber, DrawRate(course, rate, columns),
                        FormatRate(Mean(values.last(std::min(tail, values.size())))) + "/s", kNumber);
  }
  const auto at = static_cast<size_t>(course.trigger_begin) / columns.each;
  text += std::string(2 + kNumber + 1 + at, ' ') + "^ trigger; each column is " +
          FormatSpan(static_cast<int64_t>(columns.each) * course.window_ns) + "\n";
  return text;
}

}  // namespace csnake::report

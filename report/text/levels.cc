#include "report/text/levels.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <functional>
#include <optional>
#include <ranges>
#include <set>

#include "model/runs/activity.h"
#include "report/internal/characters.h"
#include "report/internal/log_axis.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

using model::TriedPoint;
using model::Vulnerability;

constexpr size_t kLabel = 9;       // Characters in front of the axis.
constexpr size_t kNote = 17;       // Characters behind a row: "  capacity, today".
constexpr size_t kPlotMost = 56;   // A wider plot only parts the marks from their labels.
constexpr size_t kPlotLeast = 12;  // What a terminal of 40 characters leaves.
constexpr size_t kMargin = 3;      // Half a label of a length, on both sides of the marks.

std::string Trigger(int64_t length_ns) { return length_ns > 0 ? FormatSpan(length_ns) : "the event"; }

std::string LevelName(const Vulnerability& found, double level) {
  return level > 0 ? FormatLevel(found, level) : "no stress";
}

std::string DescribeLevel(const Vulnerability& found, double level) {
  std::optional<int64_t> recovered, stayed;
  for (const TriedPoint& point : found.points) {
    if (point.level != level) continue;
    if (point.recovered > 0) recovered = std::max(point.length_ns, recovered.value_or(0));
    if (point.stayed > 0) stayed = std::min(point.length_ns, stayed.value_or(point.length_ns));
  }
  if (!recovered && !stayed) return "";
  return fmt::format("At {} the system {}{}{}. ", LevelName(found, level),
                     recovered ? "recovered from " + Trigger(*recovered) : "", recovered && stayed ? " and " : "",
                     stayed ? "stayed down after " + Trigger(*stayed) : "");
}

class Plot {
 public:
  Plot(const Vulnerability& found, size_t columns) : found_(&found), columns_(columns) {
    for (const TriedPoint& point : found.points) lengths_.Add(static_cast<double>(point.length_ns));
  }

  std::string Row(double level) const {
    const bool is_capacity = level > 0 && level == found_->capacity, is_today = level == found_->today;
    std::string marks(columns_, ' ');
    for (size_t i = 0; (is_capacity || is_today) && i < columns_; i += 2) marks[i] = '-';
    for (const TriedPoint& point : found_->points) {
      if (point.level != level) continue;
      char& mark = marks[ColumnOf(point.length_ns)];
      if (point.recovered > 0) mark = mark == 'X' || mark == '*' ? '*' : 'o';
      if (point.stayed > 0) mark = mark == 'o' || mark == '*' ? '*' : 'X';
    }
    if (is_capacity) marks += "  capacity";
    if (is_today) marks += is_capacity ? ", today" : "  today";
    marks.erase(marks.find_last_not_of(' ') + 1);
    return fmt::format("{:>{}} |{}\n",
                       level > 0              ? FormatLevel(*found_, level)
                       : found_->is_bandwidth ? "any"
                                              : "+0",
                       kLabel, marks);
  }

  // From the longest on, each length that has room is named.
  std::string Axis() const {
    std::string line(columns_, '-'), labels(columns_ + kMargin, ' ');
    size_t free_until = labels.size() + 1;
    for (const int64_t length_ns : TriedLengths(*found_)) {
      const std::string label = length_ns > 0 ? FormatSpan(length_ns) : "event";
      const size_t column = ColumnOf(length_ns), begin = column - std::min(column, label.size() / 2);
      if (begin + label.size() >= free_until) continue;
      labels.replace(begin, label.size(), label);
      line[column] = '+';
      free_until = begin;
    }
    labels.erase(labels.find_last_not_of(' ') + 1);
    return fmt::format("{0:{1}} +{2}\n{0:{1}}  {3}\n", "", kLabel, line, labels);
  }

 private:
  size_t ColumnOf(int64_t length_ns) const {
    const auto last = static_cast<double>(columns_ - (2 * kMargin) - 1);
    return kMargin + static_cast<size_t>(std::lround(last * lengths_.PlaceOf(static_cast<double>(length_ns))));
  }

  const Vulnerability* found_;
  size_t columns_;
  LogAxis lengths_;
};

std::set<double, std::greater<>> TriedLevels(const Vulnerability& found) {
  return {std::from_range, found.points | std::views::transform(&TriedPoint::level)};
}

}  // namespace

const Vulnerability* PicturedOf(const model::Confirmation& outage) {
  return outage.vulnerability && !outage.vulnerability->points.empty() ? &*outage.vulnerability : nullptr;
}

std::set<int64_t, std::greater<>> TriedLengths(const Vulnerability& found) {
  return {std::from_range, found.points | std::views::transform(&TriedPoint::length_ns)};
}

std::string TitleOfLevels(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  constexpr size_t kNameMost = 48;
  const std::optional<model::Fault>& slowed = outage.setup.condition.slowed;
  if (slowed && model::IsActivity(*slowed))
    return "Speed of " + StepOf(catalogue, *slowed).who + " against the length of the trigger";
  if (const auto& scales = outage.setup.condition.scales; !slowed && !scales.empty())
    return "Value of {" + scales.begin()->first + "} against the length of the trigger";
  const bool timed = outage.vulnerability && outage.vulnerability->today > 0;
  const std::string what = slowed ? fmt::format("{} of {}", timed ? "Duration" : "Injected latency",
                                                ToPlain(Code(StepOf(catalogue, *slowed).who, kNameMost)))
                                  : "Rate";
  return what + " against the length of the trigger";
}

std::string DescribeLevels(const Vulnerability& found) {
  std::string text;
  for (const double level : TriedLevels(found)) text += DescribeLevel(found, level);
  if (found.capacity > 0) text += fmt::format("Its capacity is {}. ", FormatLevel(found, found.capacity));
  return text + (found.today > 0 ? fmt::format("Today the soak runs at {}.", FormatLevel(found, found.today))
                                 : "Today the soak runs without injected latency.");
}

std::string DrawLevels(const model::Catalogue& catalogue, const model::Confirmation& outage, size_t width) {
  const Vulnerability* found = PicturedOf(outage);
  if (found == nullptr) return "";
  constexpr size_t kAround = kLabel + 2 + kNote;
  width = std::max(width, kAround + kPlotLeast);
  const Plot plot(*found, std::min(kPlotMost, width - kAround));
  auto levels = TriedLevels(*found);
  levels.insert(found->today);
  if (found->capacity > 0) levels.insert(found->capacity);
  std::string text = "  " + Shorten(TitleOfLevels(catalogue, outage), width - 2) + "\n";
  for (const double level : levels) text += plot.Row(level);
  return text + plot.Axis() + "  o recovered   X stayed down   * both\n";
}

}  // namespace csnake::report

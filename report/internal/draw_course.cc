// The course of a soak trial: a small chart for each rate, the trigger as a band through all of them.
#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <span>
#include <vector>

#include "report/internal/characters.h"
#include "report/internal/draw.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

constexpr double kLeft = 24;
constexpr double kWidth = kDrawingWidth - 2 * kLeft;
constexpr double kChart = 30;
constexpr double kRow = 62;  // A line of text, a chart, and space.
constexpr size_t kColumnsMost = 240;
constexpr size_t kRatesMost = 5;
constexpr size_t kHeadMost = 76;
constexpr double kTextWidth = 7.6, kNoteWidth = 7.0;

double Mean(std::span<const double> values) {
  return values.empty() ? 0 : std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

// Means of equal spans of windows, so that a long trial has no more columns than can be seen.
std::vector<double> ColumnsOf(std::span<const double> values) {
  const size_t each = std::max<size_t>(1, (values.size() + kColumnsMost - 1) / kColumnsMost);
  std::vector<double> columns;
  for (size_t at = 0; at < values.size(); at += each)
    columns.push_back(Mean(values.subspan(at, std::min(each, values.size() - at))));
  return columns;
}

std::string Area(const std::vector<double>& columns, double y) {
  const double highest = std::max(1e-9, *std::ranges::max_element(columns));
  const double step = kWidth / static_cast<double>(columns.size());
  std::string path = fmt::format("M{} {}", kLeft, y + kChart);
  for (size_t i = 0; i < columns.size(); ++i)
    path += fmt::format("V{:.1f}H{:.1f}", y + kChart * (1 - columns[i] / highest),
                        kLeft + step * static_cast<double>(i + 1));
  return path + fmt::format("V{}Z", y + kChart);
}

struct Span {
  double begin = 0;
  double end = 0;
};
// The trigger, in pixels.
Span TriggerOf(const model::Course& course, size_t windows) {
  const double each = kWidth / static_cast<double>(windows);
  return {kLeft + each * course.trigger_begin, kLeft + each * std::max(course.trigger_end, course.trigger_begin + 1)};
}

void DrawRate(Node svg, double y, const Subject& subject, const model::Course& course, const model::RateLine& rate) {
  const std::span<const double> values(rate.per_second);
  const size_t begin = std::min(values.size(), static_cast<size_t>(std::max(0, course.trigger_begin)));
  const size_t end = std::min(values.size(), static_cast<size_t>(std::max(0, course.trigger_end)));
  const std::string numbers = fmt::format("{}/s before, {}/s in the end", FormatRate(Mean(values.first(begin))),
                                          FormatRate(Mean(values.last((values.size() - end + 2) / 3))));
  std::string name = "health";
  if (rate.fault) {
    const Step step = PersistingStepOf(subject.catalogue, *rate.fault);
    name = ToPlain(step.who + " " + step.does);
  }
  const double room = kWidth - 16 - kNoteWidth * static_cast<double>(Columns(numbers));
  DrawText(svg, kLeft, y + 12, "cs-text", Shorten(CleanText(name), static_cast<size_t>(room / kTextWidth)));
  DrawText(svg, kLeft + kWidth, y + 12, "cs-note", numbers, "end");
  Add(svg, "path", {{"class", rate.fault ? "cs-area" : "cs-calm"}, {"d", Area(ColumnsOf(values), y + 18)}});
  Add(svg, "path", {{"class", "cs-axis"}, {"d", fmt::format("M{} {}H{}", kLeft, y + 18 + kChart, kLeft + kWidth)}});
}

// Seconds since the trigger began, at round numbers.
void DrawAxis(Node svg, double y, const model::Course& course, size_t windows, double trigger) {
  const double all_s = static_cast<double>(windows) * static_cast<double>(course.window_ns) / 1e9;
  double step = 1;
  for (const double next : {2.0, 5.0, 10.0, 20.0, 30.0, 60.0, 120.0, 300.0, 600.0, 1800.0, 3600.0})
    if (all_s / step > 8) step = next;
  for (double at = 0;; at += step) {
    const double x = trigger + kWidth * at / all_s;
    if (x > kLeft + kWidth - 20) break;
    DrawText(svg, x, y, "cs-tick", at == 0 ? "0 s" : fmt::format("{:.0f} s", at), "middle");
  }
}

}  // namespace

double DrawCourse(Node svg, double y, const Subject& subject, const model::Confirmation& outage) {
  const model::Course course = LeadingCourse(outage, kRatesMost);
  std::vector<const model::RateLine*> rates;
  for (const model::RateLine& rate : course.rates)
    if (!rate.per_second.empty() && rates.size() < kRatesMost) rates.push_back(&rate);
  if (rates.empty()) return y;
  const size_t windows = rates.front()->per_second.size();
  const Span trigger = TriggerOf(course, windows);
  DrawText(svg, kLeft, y + 14, "cs-head",
           Shorten(ToPlain(Words(NameOf(subject.catalogue, outage.setup))), kHeadMost) + ": a trial");
  y += 28;
  const double height = kRow * static_cast<double>(rates.size()) - 14;
  const double name = std::min(trigger.begin, kLeft + kWidth - 250);
  DrawText(svg, name, y + 10, "cs-mark",
           fmt::format("trigger, {}; {}", FormatSpan((course.trigger_end - course.trigger_begin) * course.window_ns),
                       outage.BeginsUnderStress() ? "the stress stays" : "then nothing is injected"));
  y += 18;
  Add(svg, "rect",
      {{"class", "cs-band"},
       {"x", trigger.begin},
       {"y", y},
       {"width", trigger.end - trigger.begin},
       {"height", height}});
  for (const model::RateLine* rate : rates) {
    DrawRate(svg, y, subject, course, *rate);
    y += kRow;
  }
  DrawAxis(svg, y + 2, course, windows, trigger.begin);
  return y + 14;
}

}  // namespace csnake::report

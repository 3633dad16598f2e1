// The rate or the cost against the length of the trigger: a ring for what recovered, a cross for what stayed down.
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "report/internal/draw.h"
#include "report/internal/log_axis.h"
#include "report/text/condition.h"
#include "report/text/levels.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

constexpr double kEdge = 24;
constexpr double kLeft = 84;                    // Levels are named in front of it,
constexpr double kRight = kDrawingWidth - 210;  // and lines behind it.
constexpr double kHeight = 240;
constexpr double kInset = 16;  // No mark lies on an axis.
constexpr double kMark = 4.5;
constexpr double kLineOfText = 15;
constexpr double kBaseline = 4;  // From the middle of a line of text.

class Frame {
 public:
  Frame(const model::Vulnerability& found, double top) : top_(top) {
    for (const model::TriedPoint& point : found.points) {
      lengths_.Add(static_cast<double>(point.length_ns));
      levels_.Add(point.level);
    }
    levels_.Add(found.today);
    for (const double level : {found.capacity, found.stays_from})
      if (level > 0) levels_.Add(level);
  }

  double X(double length_ns) const {
    return kLeft + (2 * kInset) + ((kRight - kLeft - (4 * kInset)) * lengths_.PlaceOf(length_ns));
  }
  double Y(double level) const { return bottom() - kInset - ((kHeight - (2 * kInset)) * levels_.PlaceOf(level)); }
  double top() const { return top_; }
  double bottom() const { return top_ + kHeight; }
  const LogAxis& levels() const { return levels_; }

 private:
  double top_;
  LogAxis lengths_, levels_;
};

void DrawPath(Node svg, const char* style, const std::string& path) {
  Add(svg, "path", {{"class", style}, {"d", path}});
}

void DrawRing(Node svg, double x, double y) {
  Add(svg, "circle", {{"class", "cs-ring"}, {"cx", x}, {"cy", y}, {"r", kMark + 1}});
}

void DrawCross(Node svg, double x, double y) {
  DrawPath(svg, "cs-rail", fmt::format("M{0:.1f} {1:.1f}l{2} {2}m0 -{2}l-{2} {2}", x - kMark, y - kMark, 2 * kMark));
}

void DrawAxes(Node svg, const Frame& frame, const model::Vulnerability& found) {
  DrawPath(svg, "cs-axis", fmt::format("M{0} {1}V{2}M{0} {2}H{3}", kLeft, frame.top(), frame.bottom(), kRight));
  for (const double level : frame.levels().Ticks()) {
    DrawPath(svg, "cs-axis", fmt::format("M{} {:.1f}h-{}", kLeft, frame.Y(level), kMark));
    DrawText(svg, kLeft - (2 * kMark), frame.Y(level) + kBaseline, "cs-tick",
             level > 0            ? FormatLevel(found, level)
             : found.is_bandwidth ? "no limit"
                                  : "0",
             "end");
  }
}

// Few lengths are tried, so they are named in place of round ones: from the longest on, each that has room.
void DrawLengths(Node svg, const Frame& frame, const model::Vulnerability& found) {
  constexpr double kRoom = 48;
  double named = kDrawingWidth;
  for (const int64_t length_ns : TriedLengths(found)) {
    const double x = frame.X(static_cast<double>(length_ns));
    if (x > named - kRoom) continue;
    named = x;
    DrawPath(svg, "cs-axis", fmt::format("M{:.1f} {}v{}", x, frame.bottom(), kMark));
    DrawText(svg, x, frame.bottom() + kLineOfText + kBaseline, "cs-tick",
             length_ns > 0 ? FormatSpan(length_ns) : "event", "middle");
  }
  DrawText(svg, kRight + kInset, frame.bottom() + kLineOfText + kBaseline, "cs-note", "trigger");
}

struct Line {
  double level = 0;
  const char* style = "";
  const char* text_style = "";
  std::string name = {};
};

// The highest first.
std::vector<Line> LinesOf(const model::Vulnerability& found) {
  const auto named = [&](const char* name, double level) { return name + FormatLevel(found, level); };
  std::vector<Line> lines;
  if (found.capacity > 0)
    lines.push_back(
        {found.capacity, "cs-arrow cs-dashed", "cs-note",
         named(found.bound == model::Bound::kSystem ? "capacity, " : "capacity, at least ", found.capacity)});
  if (found.stays_from > 0)
    lines.push_back({found.stays_from, "cs-dotted", "cs-mark", named("stays down from ", found.stays_from)});
  lines.push_back({found.today, "cs-arrow", "cs-how", found.today > 0 ? named("today, ", found.today) : "today"});
  std::ranges::stable_sort(lines, std::greater(), &Line::level);
  return lines;
}

// Names of lines that lie close together move apart, and the end of each line leads to its name.
void DrawLines(Node svg, const Frame& frame, const model::Vulnerability& found) {
  const std::vector<Line> lines = LinesOf(found);
  double name_y = 0;
  for (size_t i = 0; i < lines.size(); ++i) {
    const double y = frame.Y(lines[i].level);
    const double lowest = frame.bottom() - (kLineOfText * static_cast<double>(lines.size() - 1 - i));
    name_y = std::min(lowest, std::max(y, name_y + kLineOfText));
    DrawPath(svg, lines[i].style,
             fmt::format("M{} {:.1f}H{}L{} {:.1f}", kLeft, y, kRight, kRight + kInset - kBaseline, name_y));
    DrawText(svg, kRight + kInset, name_y + kBaseline, lines[i].text_style, lines[i].name);
  }
}

void DrawLegend(Node svg, double y) {
  constexpr double kEntry = 120;
  DrawRing(svg, kLeft + kMark, y);
  DrawText(svg, kLeft + kInset, y + kBaseline, "cs-note", "recovered");
  DrawCross(svg, kLeft + kEntry + kMark, y);
  DrawText(svg, kLeft + kEntry + kInset, y + kBaseline, "cs-note", "stayed down");
  DrawText(svg, kRight, y + kBaseline, "cs-note", "Both scales are logarithmic.", "end");
}

}  // namespace

double DrawLevels(Node svg, double y, const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const model::Vulnerability* found = PicturedOf(outage);
  if (found == nullptr) return y;
  DrawText(svg, kEdge, y + kLineOfText, "cs-head", TitleOfLevels(catalogue, outage));
  const Frame frame(*found, y + (2 * kLineOfText));
  DrawAxes(svg, frame, *found);
  DrawLengths(svg, frame, *found);
  DrawLines(svg, frame, *found);
  for (const model::TriedPoint& point : found->points)
    if (point.recovered > 0) DrawRing(svg, frame.X(static_cast<double>(point.length_ns)), frame.Y(point.level));
  for (const model::TriedPoint& point : found->points)
    if (point.stayed > 0) DrawCross(svg, frame.X(static_cast<double>(point.length_ns)), frame.Y(point.level));
  DrawLegend(svg, frame.bottom() + (3 * kLineOfText));
  return frame.bottom() + (4 * kLineOfText);
}

}  // namespace csnake::report

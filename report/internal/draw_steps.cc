// The loop of a finding: a card a step, arrows between them, and the line that leads back.
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "report/internal/characters.h"
#include "report/internal/draw.h"
#include "report/internal/phrase.h"
#include "report/text/story.h"
#include "report/text/sustaining_loop.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

// All in pixels of the unscaled image. Fonts differ between systems: widths of characters are
// those of the widest usual one.
constexpr double kRail = 20;  // Where the line runs that leads back.
constexpr double kLeft = 52;  // Of the cards.
constexpr double kCard = kDrawingWidth - kLeft - 20;
constexpr double kHeight = 58;
constexpr double kBetween = 42;  // Two cards.
constexpr double kPadding = 16;
constexpr double kArrow = kLeft + 28;
constexpr double kNameWidth = 8.9, kPlaceWidth = 7.5, kTextWidth = 7.6, kNoteWidth = 7.0;  // Of a character.

size_t Fit(double room, double character) { return static_cast<size_t>(std::max(4.0, room / character)); }

void DrawCard(Node svg, double y, const Step& step, const std::string& does) {
  constexpr size_t kPlaceMost = 40;
  Add(svg, "rect", {{"class", "cs-card"}, {"x", kLeft}, {"y", y}, {"width", kCard}, {"height", kHeight}, {"rx", 8}});
  const std::string place = Shorten(CleanText(step.place), kPlaceMost);
  const double room = kCard - 2 * kPadding - 16 - kPlaceWidth * static_cast<double>(Columns(place));
  DrawText(svg, kLeft + kPadding, y + 24, "cs-name", Shorten(CleanText(step.who), Fit(room, kNameWidth)));
  DrawText(svg, kLeft + kCard - kPadding, y + 24, "cs-place", place, "end");
  DrawText(svg, kLeft + kPadding, y + 44, "cs-text", Shorten(ToPlain(does), Fit(kCard - 2 * kPadding, kTextWidth)));
}

void DrawHead(Node svg, double x, double y, double dx, double dy, const char* style) {
  Add(svg, "path",
      {{"class", style},
       {"d", fmt::format("M{} {}L{} {}L{} {}Z", x, y, x - 8 * dx - 5 * dy, y - 8 * dy - 5 * dx, x - 8 * dx + 5 * dy,
                         y - 8 * dy + 5 * dx)}});
}

void DrawDown(Node svg, double y, const char* style) {
  Add(svg, "path", {{"class", style}, {"d", fmt::format("M{0} {1}V{2}", kArrow, y, y + kBetween - 6)}});
  DrawHead(svg, kArrow, y + kBetween, 0, 1, "cs-dim");
}

// From the bottom of the last card around to the first one.
void DrawReturn(Node svg, double first, double last, const char* style) {
  const double down = last + 24, up = first + kHeight / 2;
  Add(svg, "path",
      {{"class", style},
       {"d", fmt::format("M{0} {1}V{2}Q{0} {3} {4} {3}H{5}Q{6} {3} {6} {2}V{7}Q{6} {8} {5} {8}H{9}", kArrow, last,
                         down - 12, down, kArrow - 12, kRail + 12, kRail, up + 12, up, kLeft - 6)}});
  DrawHead(svg, kLeft, up, 1, 0, "cs-accent");
}

// "Failover.SlowDisk: 5 of 5 runs, 0 of 5 without". The name of the test gives way.
std::string Proof(const model::Edge& edge, size_t columns) {
  if (edge.workload.empty()) return "";
  std::string numbers;
  if (model::IsGrowth(edge.type) || (edge.plain_mean > 0 && !model::IsStructural(edge.type)))
    numbers =
        fmt::format(": {} times a run instead of {}", FormatRate(edge.injected_mean), FormatRate(edge.plain_mean));
  else if (!model::IsStructural(edge.type))
    numbers = fmt::format(": {} of {} runs, {} of {} without", edge.injected_with, edge.injected_runs, edge.plain_with,
                          edge.plain_runs);
  constexpr size_t kNameLeast = 12;
  const size_t room = std::max(kNameLeast, columns - std::min(columns, Columns(numbers)));
  return Shorten(CleanText(edge.workload), room) + numbers;
}

// What stands beside an arrow: how it leads on, and what shows that.
void DrawNote(Node svg, double y, std::string how, const model::Edge& edge) {
  const double room = kLeft + kCard - kArrow - 16 - kTextWidth * static_cast<double>(Columns(how)) - 12;
  Node text = Add(svg, "text", {{"class", "cs-note"}, {"x", kArrow + 16}, {"y", y}});
  Add(text, "tspan", {{"class", "cs-how"}}, how);
  if (const std::string proof = Proof(edge, Fit(room, kNoteWidth)); !proof.empty())
    Add(text, "tspan", {{"dx", 10}}, proof);
}

std::string How(const model::Edge& edge) {
  std::string how(Effect(edge));
  if (how.ends_with(':')) how.pop_back();
  return how;
}

}  // namespace

double DrawSteps(Node svg, double y, const Subject& subject, const model::Cycle& cycle) {
  const double first = y;
  for (size_t i = 0; i < cycle.edges.size(); ++i, y += kHeight + kBetween) {
    const model::Edge& edge = subject.findings.edges[cycle.edges[i]];
    const Step step = StepOf(subject.catalogue, edge.cause);
    DrawCard(svg, y, step, step.does);
    const double end = y + kHeight;
    if (i + 1 == cycle.edges.size()) {
      DrawReturn(svg, first, end, "cs-rail");
      DrawNote(svg, end + 18, How(edge) + " the first step again", edge);
      return end + 34;
    }
    DrawDown(svg, end, "cs-arrow");
    DrawNote(svg, end + kBetween / 2 + 4, How(edge), edge);
  }
  return y;
}

double DrawOutage(Node svg, double y, const Subject& subject, const model::Confirmation& outage) {
  const SustainingLoop loop = SustainingLoopOf(subject.catalogue, outage);
  const double second = y + kHeight + kBetween;
  for (size_t i = 0; i < loop.nodes.size(); ++i) {
    const SustainingLoop::Node& node = loop.nodes[i];
    DrawCard(svg, y, {.who = node.name, .does = "", .place = node.place}, node.label + ": " + node.measured);
    y += kHeight;
    if (i == loop.arrows.size()) break;
    const SustainingLoop::Arrow& arrow = loop.arrows[i];
    if (arrow.to > i)
      DrawDown(svg, y, arrow.is_proved ? "cs-arrow" : "cs-arrow cs-dashed");
    else
      DrawReturn(svg, second, y, arrow.is_proved ? "cs-rail" : "cs-rail cs-dashed");
    Node text = Add(svg, "text", {{"class", "cs-note"}, {"x", kArrow + 16}, {"y", y + kBetween / 2 + 4}});
    Add(text, "tspan", {{"class", "cs-how"}}, arrow.is_proved ? "proved" : "observed");
    Add(text, "tspan", {{"dx", 10}}, arrow.evidence);
    y += kBetween;
  }
  const std::string after =
      loop.stress.empty() ? "Nothing is injected after the trigger." : "This stress stays: " + loop.stress + ".";
  DrawText(svg, kLeft, y + 20, "cs-how", Shorten(CleanText(after), Fit(kCard, kTextWidth)));
  return y + 28;
}

}  // namespace csnake::report

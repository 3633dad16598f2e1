#include "report/formats/drawing.h"

#include <fmt/format.h>

#include "model/trials/cause.h"
#include "report/internal/draw.h"
#include "report/internal/phrase.h"
#include "report/text/levels.h"

namespace csnake::report {
namespace {

struct Theme {
  const char* paper;
  const char* card;
  const char* line;
  const char* ink;
  const char* dim;
  const char* calm;
  const char* accent;
};
// Those of the explorer's page (report/explorer/web/src/app.css), so that one finding looks like one thing.
constexpr Theme kLight = {"#fbfaf8", "#ffffff", "#cbc7bf", "#1c1b19", "#5d5a54", "#cbc7bf", "#bd3d0c"};
constexpr Theme kDark = {"#131416", "#1a1b1e", "#43464d", "#ecebe8", "#a7a69f", "#43464d", "#ff8a59"};

std::string Colours(const Theme& theme) {
  return fmt::format(
      ".cs-paper{{fill:{0};stroke:{2}}}.cs-card{{fill:{1};stroke:{2}}}.cs-axis{{stroke:{2}}}.cs-calm{{fill:{5}}}"
      ".cs-name,.cs-text,.cs-how,.cs-head{{fill:{3}}}.cs-place,.cs-note,.cs-tick,.cs-dim{{fill:{4}}}"
      ".cs-arrow{{stroke:{4}}}"
      ".cs-accent,.cs-area,.cs-band,.cs-mark{{fill:{6}}}.cs-rail,.cs-dotted{{stroke:{6}}}"
      ".cs-ring{{fill:{0};stroke:{3}}}",
      theme.paper, theme.card, theme.line, theme.ink, theme.dim, theme.calm, theme.accent);
}

constexpr double kTop = 24;

Node BeginDrawing(Node parent, const std::string& title, const std::string& description) {
  Node svg = Add(parent, "svg", {{"xmlns", "http://www.w3.org/2000/svg"}, {"class", "cs-drawing"}, {"role", "img"}});
  Add(svg, "title", {}, title);
  Add(svg, "desc", {}, description);
  Add(svg, "rect", {{"class", "cs-paper"}, {"x", .5}, {"y", .5}, {"width", kDrawingWidth - 1}, {"rx", 10}});
  return svg;
}

Node EndDrawing(Node svg, double y) {
  y += 14;
  svg.child("rect").append_attribute("height").set_value(y - 1);
  svg.append_attribute("viewBox").set_value(fmt::format("0 0 {} {}", kDrawingWidth, y).c_str());
  svg.append_attribute("width").set_value(kDrawingWidth);
  svg.append_attribute("height").set_value(y);
  return svg;
}

double DrawStory(Node svg, const Subject& subject, const Finding& finding) {
  if (!finding.outage) return DrawSteps(svg, kTop, subject, *finding.cycle);
  // Without a line to fix, the loop only guesses at what the round of a diagnosis shows.
  const bool has_loop = model::CauseOf(*finding.outage) || !HasShape(finding.outage->diagnosis.get());
  const double top = has_loop ? DrawOutage(svg, kTop, subject, *finding.outage) + 20 : kTop;
  const double y = DrawCourse(svg, top, subject, *finding.outage);
  if (finding.cycle->edges.empty()) return y;
  DrawText(svg, kTop, y + 34, "cs-head", "The cycle that the tests showed");
  return DrawSteps(svg, y + 48, subject, *finding.cycle);
}

// An image has no page around it, so it brings its own style.
std::string ToImage(const pugi::xml_document& document) {
  Node svg = document.first_child();
  AddText(svg.insert_child_after("style", svg.child("desc")), DrawingStyle());
  return ToText(document) + "\n";
}

}  // namespace

std::string DrawingStyle() {
  constexpr std::string_view kForms =
      ".cs-name,.cs-place{font-family:ui-monospace,'JetBrains Mono','SF Mono','Cascadia Mono',Menlo,Consolas,"
      "'DejaVu Sans Mono',monospace}"
      ".cs-text,.cs-note,.cs-how,.cs-head,.cs-tick,.cs-mark{font-family:'Inter',system-ui,-apple-system,"
      "'Segoe UI',Roboto,'Noto Sans',sans-serif}"
      ".cs-name{font-size:14px;font-weight:600}.cs-place{font-size:12px}.cs-text{font-size:13px}"
      ".cs-note{font-size:12px}"
      ".cs-how{font-size:13px;font-weight:600}.cs-head{font-size:14px;font-weight:600}.cs-tick{font-size:11px}"
      ".cs-mark{font-size:12px;font-weight:600}.cs-arrow,.cs-rail{fill:none;stroke-width:1.5}.cs-rail{stroke-width:2.5}"
      ".cs-band{fill-opacity:.16}.cs-ring{stroke-width:1.5}.cs-dashed{stroke-dasharray:6 4}"
      ".cs-dotted{fill:none;stroke-dasharray:1.5 3}";
  return fmt::format("{}{}@media (prefers-color-scheme:dark){{{}}}", kForms, Colours(kLight), Colours(kDark));
}

void DrawText(Node svg, double x, double y, const char* style, std::string_view text, const char* anchor) {
  Node node = Add(svg, "text", {{"class", style}, {"x", x}, {"y", y}}, text);
  if (std::string_view(anchor) != "start") node.append_attribute("text-anchor").set_value(anchor);
}

Node DrawFinding(Node parent, const Subject& subject, const Finding& finding) {
  Node svg = BeginDrawing(parent, ToPlain(finding.title), ToPlain(finding.sentence));
  return EndDrawing(svg, DrawStory(svg, subject, finding));
}

Node DrawLevelsAlone(Node parent, const model::Catalogue& catalogue, const model::Confirmation& outage) {
  Node svg = BeginDrawing(parent, TitleOfLevels(catalogue, outage), DescribeLevels(*PicturedOf(outage)));
  return EndDrawing(svg, DrawLevels(svg, kTop, catalogue, outage));
}

std::string ToSvg(const Subject& subject, const Finding& finding) {
  const model::Vulnerability* levels = finding.outage ? PicturedOf(*finding.outage) : nullptr;
  pugi::xml_document document;
  Node svg = BeginDrawing(document, ToPlain(finding.title),
                          ToPlain(finding.sentence) + (levels ? " " + DescribeLevels(*levels) : ""));
  const double y = DrawStory(svg, subject, finding);
  EndDrawing(svg, levels ? DrawLevels(svg, y + 20, subject.catalogue, *finding.outage) : y);
  return ToImage(document);
}

std::string ToLevelsSvg(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  if (PicturedOf(outage) == nullptr) return "";
  pugi::xml_document document;
  DrawLevelsAlone(document, catalogue, outage);
  return ToImage(document);
}

}  // namespace csnake::report

// report/internal/draw.h — the parts of the picture of a finding, and how they look.
#pragma once

#include <string>

#include "report/internal/markup.h"
#include "report/text/subject.h"

namespace csnake::report {

inline constexpr double kDrawingWidth = 760;

// Rules for the classes of a drawing, for a page or an image.
std::string DrawingStyle();

// Text on one line. `style`: its class. `anchor`: "start", "middle" or "end".
void DrawText(Node svg, double x, double y, const char* style, std::string_view text, const char* anchor = "start");

// Each draws below `y` and returns where it ends.
double DrawSteps(Node svg, double y, const Subject& subject, const model::Cycle& cycle);
double DrawOutage(Node svg, double y, const Subject& subject, const model::Confirmation& outage);
double DrawCourse(Node svg, double y, const Subject& subject, const model::Confirmation& outage);
double DrawLevels(Node svg, double y, const model::Catalogue& catalogue, const model::Confirmation& outage);

// An `svg` element in `parent` with the steps of a finding, and the course of its outage.
Node DrawFinding(Node parent, const Subject& subject, const Finding& finding);
// An `svg` element in `parent` with the levels that were tried; the outage must have some (levels.h).
Node DrawLevelsAlone(Node parent, const model::Catalogue& catalogue, const model::Confirmation& outage);

}  // namespace csnake::report

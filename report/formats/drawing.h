// report/formats/drawing.h — a finding as a picture: who delays whom, and through what.
//
//   Finding => ToSvg() => an SVG image for a pull request, a README, the explorer
//
// Its steps stand below each other, and a line leads from the last back to the first. Below them, when soak trials
// confirmed it, is the course of one: what came with the trigger and never went away; then the levels that were tried. Light or dark as the reader's
// browser is; it needs no font or script.
#pragma once

#include <string>

#include "report/text/subject.h"

namespace csnake::report {

std::string ToSvg(const Subject& subject, const Finding& finding);

// Only the rate or the cost against the length of the trigger (levels.h). Empty when no level was tried.
std::string ToLevelsSvg(const model::Catalogue& catalogue, const model::Confirmation& outage);

}  // namespace csnake::report

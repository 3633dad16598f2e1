// report/internal/page.h — the parts of the HTML page.
#pragma once

#include <string>

#include "report/internal/markup.h"
#include "report/text/subject.h"

namespace csnake::report {

std::string PageStyle();

// A finding from its sentence to the command that repeats it.
void AddArticle(Node main, const Subject& subject, const Finding& finding);

// From the three sentences to the limits.
void AddDiagnosis(Node parent, const Subject& subject, const Diagnosed& diagnosed);

// The lines around a site, or its own text where the source is not at hand.
void AddExcerpt(Node parent, const Subject& subject, const model::Site& site);

// The verdict, what the gate says, and the id.
void AddBadges(Node parent, const Finding& finding);

}  // namespace csnake::report

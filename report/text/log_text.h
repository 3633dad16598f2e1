// report/text/log_text.h — text that stays text on a terminal and in the log of a CI job.
//
// CI services read commands from a job's output: GitHub from a line that begins with `::name`, and GitHub, Azure and
// TeamCity from `##[`, `##vso[` and `##teamcity[` anywhere in a line. Names of tests, soaks and files, reasons and the
// output of programs may hold all of these. Pure.
#pragma once

#include <string>
#include <string_view>

namespace csnake::report {

// The same text with no command in it: such a `::` gets a backslash in front, and such a `[` becomes `\u005b`.
// Control characters become their code (model/printable.h). JSON keeps its meaning, because it has these signs only
// inside strings.
std::string ToLogText(std::string_view raw);
// The same for XML and HTML, whose character references keep the meaning.
std::string ToLogMarkup(std::string_view markup);

// Valid UTF-8 in which each run of line breaks and tabs is one blank, and none stands at either end.
std::string OneLine(std::string_view text);

}  // namespace csnake::report

// report/formats/formats.h — findings in the formats that people, pipelines and other programs read.
//
//   Subject => Formats()[i].render() => the text of a file
//
// Pure. Names and source text may be hostile: each format escapes them. No environment variable is in any of them. To
// add one: 1. its function below, 2. a row in formats.cc, 3. a reader that we did not write in tests/reports/check.py.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "report/text/subject.h"

namespace csnake::report {

struct Format {
  std::string_view name;  // `csnake report --NAME`
  std::string_view file;  // Where it goes unless told otherwise; "-": to stdout.
  std::string_view help;
  std::string (*render)(const Subject& subject);
};
std::span<const Format> Formats();
const Format* FindFormat(std::string_view name);  // Null: there is none.

// One page that needs nothing else: no script, no network.
std::string ToHtml(const Subject& subject);
// SARIF 2.1.0, a code flow for each story.
std::string ToSarif(const Subject& subject);
// A test case for each finding.
std::string ToJunit(const Subject& subject);
// GitLab's code quality report.
std::string ToCodeQuality(const Subject& subject);
// For the summary of a job, or a comment on a merge request.
std::string ToSummary(const Subject& subject);
// The first finding, as an issue in the project's own tracker.
std::string ToIssue(const Subject& subject);
// The stable machine form (docs/formats.md#findings) with what the gate says.
std::string ToFindingsJson(const Subject& subject);
// Commands in the log of a GitHub workflow, which shows them at the lines that they name.
std::string ToAnnotations(const Subject& subject);

// Where programs that want one place show a finding: at the line to repair, if one is known.
// `file` is relative to project.root: see FromTop().
struct Place {
  std::string file;
  int line = 1;
  int column = 1;
};
Place PlaceOf(const Subject& subject, const Finding& finding);
// The first named function, or caller of one, whose source lies in the project. Absent: there is none.
std::optional<Place> PlaceOfDiagnosis(const Subject& subject, const Diagnosed& diagnosed);

}  // namespace csnake::report

#include "report/formats/formats.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "model/ids.h"
#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "report/formats/json.h"
#include "report/formats/json_parts.h"
#include "report/formats/verdict_json.h"
#include "report/internal/characters.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/log_text.h"

namespace csnake::report {
namespace {

constexpr std::array<Format, 8> kFormats = {{
    {"html", "csnake-report.html", "One page with drawings, source and evidence; needs no network", ToHtml},
    {"sarif", "csnake.sarif", "SARIF 2.1.0, for code scanning", ToSarif},
    {"junit", "csnake-junit.xml", "JUnit XML, a test case for each finding", ToJunit},
    {"gitlab", "gl-code-quality-report.json", "GitLab code quality", ToCodeQuality},
    {"github", "-", "Annotations for the log of a GitHub workflow", ToAnnotations},
    {"md", "csnake-report.md", "Markdown, for the summary of a job", ToSummary},
    {"json", "csnake-findings.json", "The stable machine form (docs/formats.md#findings)", ToFindingsJson},
    {"issue", "csnake-issue.md", "One finding as an issue for your tracker", ToIssue},
}};

using Json = nlohmann::ordered_json;

// Of a property, or of the message, of a workflow command.
std::string Escape(std::string_view text, bool property) {
  std::string escaped;
  for (const char c : text) {
    const bool special = c == '%' || c == '\r' || c == '\n' || (property && (c == ':' || c == ','));
    escaped += special ? fmt::format("%{:02X}", static_cast<unsigned char>(c)) : std::string(1, c);
  }
  return escaped;
}

// What concerns the whole build stands at the first line of csnake.yml.
Json IssueOfBuild(const Subject& subject, const char* check, const char* severity, const std::string& text,
                  const std::string& name = "") {
  return {{"description", OneLine(text)},
          {"check_name", check},
          {"fingerprint", model::ToHex(model::Hash(name.empty() ? text : name, model::Hash(subject.folder)))},
          {"severity", severity},
          {"location", {{"path", FromTop(subject, subject.config_file)}, {"lines", {{"begin", 1}}}}}};
}

std::string AnnotationOfBuild(const Subject& subject, const char* level, const char* title, const std::string& text) {
  return fmt::format("::{} file={},line=1,title={}::{}\n", level, Escape(FromTop(subject, subject.config_file), true),
                     Escape(title, true), Escape(CleanText(text), false));
}

}  // namespace

std::span<const Format> Formats() { return kFormats; }

const Format* FindFormat(std::string_view name) {
  const auto found = std::ranges::find(kFormats, name, &Format::name);
  return found == kFormats.end() ? nullptr : &*found;
}

std::optional<Place> PlaceOfDiagnosis(const Subject& subject, const Diagnosed& diagnosed) {
  if (diagnosed.diagnosis == nullptr) return std::nullopt;
  for (const model::NamedFunction& function : diagnosed.diagnosis->functions)
    for (const model::Frame& frame : function.stack)
      if (frame.line > 0 && subject.sources.contains(frame.file)) return Place{frame.file, frame.line};
  return std::nullopt;
}

Place PlaceOf(const Subject& subject, const Finding& finding) {
  std::vector<model::Fault> faults = model::FaultsOf(subject.findings, *finding.cycle);
  std::ranges::stable_partition(faults, [](const model::Fault& fault) { return fault.kind == model::Kind::kDelay; });
  if (finding.outage) {
    faults = finding.outage->persists;
    if (finding.outage->trigger.fault) faults.insert(faults.begin(), *finding.outage->trigger.fault);
    if (const auto cause = model::CauseOf(*finding.outage)) faults.insert(faults.begin(), *cause);
  }
  // A line that an ablation has shown outranks a function that was only observed.
  if (finding.outage && !model::CauseOf(*finding.outage))
    if (const auto place = PlaceOfDiagnosis(subject, finding.diagnosed)) return *place;
  for (const model::Fault& fault : faults)
    if (const model::Site* site = subject.catalogue.Find(fault.site); site != nullptr && !model::IsActivity(fault))
      return {site->file, std::max(1, site->line), std::max(1, site->column)};
  return {subject.config_file};  // It names the event that begins the outage.
}

std::string ToFindingsJson(const Subject& subject) {
  const std::string text = ToJson(subject.catalogue, subject.findings, subject.campaign, subject.overruns);
  if (subject.judged.empty() && subject.only.empty() && !subject.verdict) return text;
  Json json = Json::parse(text);
  Json clusters = Json::array();
  for (Json& cluster : json["clusters"]) {
    const auto id = cluster["id"].get<std::string>();
    if (!subject.only.empty() && subject.only != id) continue;
    if (const auto found = subject.judged.find(id); found != subject.judged.end()) {
      const Judged& judged = found->second;
      cluster["status"] = ToName(judged.status);
      cluster["fails"] = judged.fails;
      if (judged.status == Status::kSuppressed)
        cluster["suppressed"] = {{"reason", judged.reason}, {"owner", judged.owner}, {"expires", judged.expires}};
    }
    clusters.push_back(std::move(cluster));
  }
  json["clusters"] = std::move(clusters);
  if (subject.verdict) {
    json.update(VerdictJson(*subject.verdict));
    if (!subject.verdict->basis) json["complete"] = false;
  }
  return JsonText(json) + "\n";
}

std::string ToCodeQuality(const Subject& subject) {
  Json issues = Json::array();
  for (const Finding& finding : FindingsOf(subject)) {
    if (finding.judged && finding.judged->status == Status::kSuppressed) continue;
    const Place place = PlaceOf(subject, finding);
    issues.push_back(
        {{"description", ToPlain(finding.Message())},
         {"check_name", finding.outage ? fmt::format("csnake-{}", VerdictNameOf(*finding.outage)) : "csnake-plausible"},
         {"fingerprint", finding.cluster->id},
         {"severity", finding.fails()  ? "critical"
                      : finding.outage ? "major"
                                       : "minor"},
         {"location", {{"path", FromTop(subject, place.file)}, {"lines", {{"begin", place.line}}}}}});
  }
  if (!subject.verdict) return JsonText(issues, 1) + "\n";
  for (const std::string& gap : subject.verdict->gaps)
    issues.push_back(IssueOfBuild(subject, "csnake-inconclusive", "critical", "Inconclusive, not checked: " + gap));
  for (const StayedDown& one : subject.verdict->stayed_down)
    issues.push_back(IssueOfBuild(subject, "csnake-stayed-down", one.fails ? "critical" : "major", one.words));
  for (const Violation& one : subject.verdict->violations)
    issues.push_back(IssueOfBuild(subject, "csnake-violation", "critical", one.words, one.Name()));
  if (subject.verdict->basis)
    for (const std::string& note : NotesOf(*subject.verdict->basis))
      issues.push_back(IssueOfBuild(subject, "csnake-note", "info", note));
  return JsonText(issues, 1) + "\n";
}

std::string ToAnnotations(const Subject& subject) {
  std::string text;
  for (const Finding& finding : FindingsOf(subject)) {
    if (finding.judged && (finding.judged->status == Status::kSuppressed || finding.judged->status == Status::kKnown))
      continue;
    const Place place = PlaceOf(subject, finding);
    text += fmt::format(
        "::{} file={},line={},title={}::{}\n", finding.fails() ? "error" : "warning",
        Escape(FromTop(subject, place.file), true), place.line, Escape(ToPlain(finding.title), true),
        Escape(ToPlain(finding.Text()) + "\nSee it happen: csnake repro " + finding.cycle->fingerprint, false));
  }
  if (!subject.verdict) return text;
  for (const std::string& gap : subject.verdict->gaps)
    text += AnnotationOfBuild(subject, "error", "CSnake is inconclusive: not checked", gap);
  for (const StayedDown& one : subject.verdict->stayed_down)
    text += AnnotationOfBuild(subject, one.fails ? "error" : "warning", "A system stayed down", one.words);
  for (const Violation& one : subject.verdict->violations)
    text += AnnotationOfBuild(subject, "error", "A bound or a guard fails the build", one.words);
  if (subject.verdict->basis)
    for (const std::string& note : NotesOf(*subject.verdict->basis))
      text += AnnotationOfBuild(subject, "notice", "A limit of the verdict", note);
  return text;
}

}  // namespace csnake::report

// Markdown as GitHub and GitLab show it: the summary of a job, and the text of an issue. Both draw diagrams in the
// language of Mermaid, so that a picture needs no file beside the text.
#include <fmt/format.h>

#include <algorithm>

#include "model/trials/log_lines.h"
#include "report/formats/formats.h"
#include "report/internal/characters.h"
#include "report/internal/markdown_text.h"
#include "report/internal/phrase.h"
#include "report/text/story.h"
#include "report/text/survival.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

constexpr size_t kToldWhole = 5;  // Findings of a summary with their steps; the others are a line each.
constexpr size_t kListed = 6;

// A label of a diagram. What is no plain character is written as its number: nothing in a name can end the label.
std::string Label(std::string_view text) {
  std::string label;
  for (const char c : Shorten(CleanText(text), 60)) {
    const auto byte = static_cast<unsigned char>(c);
    const bool plain = std::isalnum(byte) || std::string_view(" _:.,/-").contains(c) || byte >= 0x80;
    label += plain ? std::string(1, c) : fmt::format("#{};", byte);
  }
  return label;
}

std::string Diagram(const Subject& subject, const model::Cycle& cycle) {
  std::string text = "```mermaid\nflowchart TD\n";
  const size_t steps = cycle.edges.size();
  for (size_t i = 0; i < steps; ++i) {
    const Step step = StepOf(subject.catalogue, subject.findings.edges[cycle.edges[i]].cause);
    text += fmt::format("  s{}[\"{}<br/>{}\"]\n", i, Label(step.who), Label(ToPlain(step.does)));
  }
  for (size_t i = 0; i < steps; ++i) {
    std::string how(Effect(subject.findings.edges[cycle.edges[i]]));
    if (how.ends_with(':')) how.pop_back();
    text += fmt::format("  s{} -->|\"{}\"| s{}\n", i, Label(how), (i + 1) % steps);
  }
  return text + "```\n";
}

std::string StepList(const Subject& subject, const model::Cycle& cycle) {
  std::string text;
  for (size_t i = 0; i < cycle.edges.size(); ++i) {
    const model::Edge& edge = subject.findings.edges[cycle.edges[i]];
    const Step step = StepOf(subject.catalogue, edge.cause);
    text += fmt::format("{}. {} {} ({}). Then {}.<br>{}\n", i + 1, ToMarkdown(Code(step.who)), ToMarkdown(step.does),
                        ToMarkdown(Code(step.place)), ToMarkdown(EffectOf(subject.catalogue, edge)),
                        PlainToMarkdown(Evidence(edge)));
    // Steps count from 1 and edges from 0, so each step has its command.
    if (!model::IsStructural(edge.type))
      text.insert(text.size() - 1, fmt::format("<br>`csnake repro {}/{}`", cycle.fingerprint, i));
  }
  return text;
}

std::string FaultList(std::string_view title, const std::vector<FaultInWords>& faults) {
  std::string text = faults.empty() ? "" : fmt::format("- {}:\n", title);
  for (size_t i = 0; i < std::min(kListed, faults.size()); ++i) text += "  - " + ToMarkdown(faults[i].words) + "\n";
  return faults.size() > kListed ? text + fmt::format("  - and {} more\n", faults.size() - kListed) : text;
}

// Rounds are lists and no tables, because a `|` in a log line would end a cell even inside code.
std::string DiagnosisMarkdown(const Diagnosed& diagnosed) {
  std::string text;
  for (const auto& [label, sentence] : diagnosed.brief.Labelled())
    text += fmt::format("**{}:** {}\n\n", label, ToMarkdown(sentence));
  for (const Diagnosed::Round& round : diagnosed.Rounds(false)) {
    text += ToMarkdown(round.title) + ":\n\n";
    for (const Diagnosed::Row& row : round.rows)
      text += fmt::format("- {}{}\n", ToMarkdown(row.time + " " + row.node + " " + row.words),
                          row.mark.empty() ? "" : " **(" + row.mark + ")**");
    text += "\n";
  }
  for (const Diagnosed::List& list : diagnosed.Lists()) {
    text += list.title + ":\n\n";
    for (const std::string& item : list.items) text += "- " + ToMarkdown(item) + "\n";
    text += "\n";
  }
  return text;
}

std::string PermanentFailuresMarkdown(const Subject& subject) {
  const std::vector<model::Damage>& all = subject.findings.damage;
  std::string text;
  for (const model::Damage& damage : std::span(all).first(std::min(kToldWhole, all.size())))
    text += fmt::format("\n### {}\n\n{}", ToMarkdown(TitleOf(subject.catalogue, damage)),
                        DiagnosisMarkdown(DiagnosedOf(subject.catalogue, damage)));
  if (all.size() <= kToldWhole) return text;
  return text + fmt::format("`csnake cycles` lists {}.\n", Counted(all.size() - kToldWhole, "more permanent failure"));
}

std::string OutageList(const model::Confirmation& outage, const Account& account) {
  constexpr size_t kLogColumns = 200, kLogLines = 30;
  std::string text;
  if (outage.prevented_by.empty())
    text = FaultList("These keep occurring", account.failures) + FaultList("The extra work", account.work);
  const auto log = model::MostTelling(outage.log, TellsLog(outage.diagnosis.get()) ? 0 : kLogLines);
  if (!log.empty()) text += "- Its logs repeat:\n";
  for (const model::LogLine& line : log)
    text += fmt::format("  - {} ({}/s)\n", ToMarkdown(Code(line.text, kLogColumns)), FormatRate(line.per_second));
  text += "- " + ToMarkdown(account.systems) + "\n";
  if (!account.tipping_point.empty()) text += "- " + ToMarkdown(account.tipping_point) + "\n";
  if (!account.other_conditions.empty()) text += "- Single trials showed the same errors with:\n";
  for (const std::string& other : account.other_conditions) text += "  - " + ToMarkdown(other) + "\n";
  return text + FaultList("The outage also needs", account.also_necessary);
}

// "new", "suppressed until 2027-01-31 by ann: back-off comes with 2.4".
std::string StatusText(const Judged& judged) {
  std::string text(ToName(judged.status));
  if (judged.status == Status::kSuppressed && !judged.expires.empty()) text += " until " + judged.expires;
  if (!judged.owner.empty()) text += " by " + judged.owner;
  return judged.reason.empty() ? text : text + ": " + judged.reason;
}

std::string Body(const Subject& subject, const Finding& finding) {
  std::string text = finding.outage ? DiagnosisMarkdown(finding.diagnosed) : "";
  if (const std::string rest = finding.AfterBrief(); !rest.empty())
    text += ToMarkdown(rest) + "\n\n";
  else
    text += "Evidence from soak trials:\n\n";
  if (finding.outage) text += OutageList(*finding.outage, finding.account) + "\n";
  if (finding.outage && !finding.cycle->edges.empty()) text += "Evidence from the tests:\n\n";
  if (!finding.cycle->edges.empty())
    text += Diagram(subject, *finding.cycle) + "\n" + StepList(subject, *finding.cycle) + "\n";
  for (const std::string& need : finding.cycle->needs) text += fmt::format("- It needs {}.\n", ToMarkdown(Code(need)));
  if (!finding.cycle->needs.empty()) text += "\n";
  return text + fmt::format("See it happen:\n\n```\ncsnake repro {}\n```\n", finding.cycle->fingerprint);
}

std::string Heading(const Finding& finding) {
  return (finding.confirmed()     ? ""
          : finding.conditional() ? "Conditional: "
                                  : "Plausible: ") +
         ToMarkdown(finding.title);
}

std::string List(std::string_view title, const std::vector<std::string>& lines) {
  constexpr size_t kMost = 30;  // GitHub takes a summary of 1 MB at most.
  if (lines.empty()) return "";
  std::string text = fmt::format("{}:\n\n", title);
  for (size_t i = 0; i < std::min(kMost, lines.size()); ++i) text += "- " + PlainToMarkdown(lines[i]) + "\n";
  if (lines.size() > kMost) text += fmt::format("- and {} more\n", lines.size() - kMost);
  return text + "\n";
}

std::string SectionsText(const GateResult& verdict) {
  std::string text;
  for (const Section& section : SectionsOf(verdict)) text += List(section.title, section.lines);
  return text;
}

}  // namespace

std::string ToSummary(const Subject& subject) {
  const auto findings = FindingsOf(subject);
  const auto confirmed = std::ranges::count_if(findings, &Finding::confirmed);
  const auto conditional = std::ranges::count_if(findings, &Finding::conditional);
  std::string text =
      fmt::format("## CSnake: {}{} confirmed, {}{} plausible\n\n",
                  subject.verdict && subject.LeadsWithVerdict() && subject.verdict->ending == Ending::kInconclusive
                      ? "inconclusive; "
                      : "",
                  confirmed, conditional > 0 ? fmt::format("{} conditional, ", conditional) : "",
                  std::ssize(findings) - confirmed - conditional);
  const bool leads_with_verdict = subject.verdict && subject.LeadsWithVerdict();
  if (leads_with_verdict) text += PlainToMarkdown(subject.verdict->sentence) + "\n\n";
  if (subject.only.empty() && !subject.findings.survival.empty())
    text += SurvivalMarkdown(subject.catalogue, subject.findings.survival, subject.overruns).substr(1) + "\n";
  if (leads_with_verdict) text += SectionsText(*subject.verdict);
  if (findings.empty() && subject.checked()) text += "No metastable failure was found.\n";
  for (size_t i = 0; i < findings.size(); ++i) {
    const Finding& finding = findings[i];
    const std::string status = finding.judged ? "*" + PlainToMarkdown(StatusText(*finding.judged)) + "*\n\n" : "";
    if (i < kToldWhole)
      text += fmt::format("### {}\n\n{}{}\n", Heading(finding), status, Body(subject, finding));
    else
      text += fmt::format("- `{}` {}\n", finding.cluster->id, Heading(finding));
  }
  for (const auto& [id, judged] : GoneOf(subject))
    text += fmt::format("- {}: {} {}{}\n", judged->status == Status::kFixed ? "Fixed" : "Not checked",
                        ToMarkdown(Code(id)), PlainToMarkdown(ToPlain(judged->story)),
                        judged->reason.empty() ? "" : "; " + PlainToMarkdown(judged->reason));
  if (subject.only.empty()) text += PermanentFailuresMarkdown(subject);
  return subject.LeadsWithVerdict()
             ? text
             : text + "\n### What a gate would say now\n\n" + PlainToMarkdown(subject.verdict->sentence) + "\n\n" +
                   SectionsText(*subject.verdict);
}

std::string ToIssue(const Subject& subject) {
  const auto findings = FindingsOf(subject);
  if (findings.empty()) return subject.checked() ? "" : ToSummary(subject);
  const Finding& finding = findings.front();
  const std::string trust =
      finding.confirmed() && finding.outage->BeginsUnderStress()
          ? "CSnake reproduced this outage. The stress above helped to start it, and the system stayed down after "
            "the stress was lifted."
      : finding.confirmed() ? "CSnake reproduced this outage: nothing is injected after the trigger, and the "
                              "system stays down."
      : finding.conditional()
          ? "CSnake reproduced this outage under the stress setting above, and not as the soak is "
            "configured."
          : "CSnake saw each of these edges in a test of its own. No run has shown the whole cycle: it "
            "may be limited by "
            "something that the tests do not reach.";
  return fmt::format("# {}\n\n{}\n{}\nFinding `{}`.\n", Heading(finding), Body(subject, finding), trust,
                     finding.cluster->id);
}

}  // namespace csnake::report

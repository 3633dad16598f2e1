// JUnit XML. Most readers know no more than passed, failed and skipped: a finding that fails the build is a failure,
// one that someone suppressed or that no run confirmed as configured is skipped, and a known one passes. What had to be checked and
// was not is an error.
#include <fmt/format.h>

#include "report/formats/formats.h"
#include "report/internal/markup.h"
#include "report/internal/phrase.h"
#include "report/text/log_text.h"
#include "report/text/story.h"

namespace csnake::report {
namespace {

struct Counts {
  int tests = 0;
  int failures = 0;
  int errors = 0;
  int skipped = 0;
};

std::string Details(const Subject& subject, const Finding& finding) {
  std::string text = ToPlain(finding.Text()) + "\n";
  if (finding.diagnosed.diagnosis) text = ToPlain(TerminalText(finding.diagnosed) + "\n" + finding.AfterBrief()) + "\n";
  if (finding.outage) text += ToPlain(finding.account.systems + " " + finding.account.tipping_point) + "\n";
  if (finding.outage && !finding.cycle->edges.empty()) text += "Evidence from the tests:\n";
  for (const size_t index : finding.cycle->edges) {
    const model::Edge& edge = subject.findings.edges[index];
    text += fmt::format("{} {} {}\n  {}\n", Describe(subject.catalogue, edge.cause), Effect(edge),
                        Describe(subject.catalogue, edge.effect), Evidence(edge));
  }
  return text + "See it happen: csnake repro " + finding.cycle->fingerprint + "\n";
}

void AddCase(Node suite, const Subject& subject, const Finding& finding, Counts& counts) {
  const Place place = PlaceOf(subject, finding);
  Node test = Add(suite, "testcase",
                  {{"classname", "csnake." + finding.cluster->id},
                   {"name", ToPlain(finding.title)},
                   {"time", 0},
                   {"file", FromTop(subject, place.file)},
                   {"line", place.line}});
  ++counts.tests;
  if (finding.fails()) {
    ++counts.failures;
    Add(test, "failure", {{"message", ToPlain(finding.title)}, {"type", model::ToName(finding.cycle->verdict)}},
        Details(subject, finding));
  } else if (finding.judged && finding.judged->status == Status::kSuppressed) {
    ++counts.skipped;
    Add(test, "skipped", {{"message", "suppressed: " + finding.judged->reason}});
  } else if (finding.conditional()) {
    ++counts.skipped;
    Add(test, "skipped", {{"message", "conditional: " + ToPlain(finding.account.condition)}},
        Details(subject, finding));
  } else if (!finding.confirmed()) {
    ++counts.skipped;
    Add(test, "skipped", {{"message", "plausible: no run has shown the whole cycle. " + ToPlain(finding.Text())}});
  } else {
    Add(test, "system-out", {}, Details(subject, finding));
  }
}

void AddVerdictCases(Node suite, const GateResult& verdict, Counts& counts) {
  const auto add = [&](const char* group, const std::string& name) {
    ++counts.tests;
    return Add(suite, "testcase", {{"classname", group}, {"name", name}, {"time", 0}});
  };
  for (const std::string& gap : verdict.gaps) {
    Node test = add("csnake.inconclusive", fmt::format("not checked ({})", ++counts.errors));
    Add(test, "error", {{"message", OneLine(gap)}, {"type", "inconclusive"}}, gap);
  }
  for (const Violation& one : verdict.violations) {
    ++counts.failures;
    Add(add("csnake.violation", OneLine(one.Name())), "failure", {{"message", OneLine(one.words)}, {"type", one.kind}},
        one.words);
  }
  for (const StayedDown& one : verdict.stayed_down) {
    Node test = add("csnake.stayed-down", OneLine(one.words));
    ++(one.fails ? counts.failures : counts.skipped);
    if (one.fails)
      Add(test, "failure", {{"message", OneLine(one.words)}, {"type", "damage"}}, one.words);
    else
      Add(test, "skipped",
          {{"message",
            one.damage.empty() ? "no finding explains it, and it is not confirmed yet" : OneLine(one.words)}});
  }
}

std::string VerdictText(const GateResult& verdict) {
  std::string text = verdict.sentence + "\n";
  if (!verdict.basis) return text;
  for (const std::string& line : RestsOn(*verdict.basis)) text += "rests on: " + OneLine(line) + "\n";
  for (const std::string& line : Limits(*verdict.basis)) text += "limit: " + OneLine(line) + "\n";
  return text;
}

void SetCounts(Node node, const Counts& counts) {
  node.append_attribute("tests").set_value(counts.tests);
  node.append_attribute("failures").set_value(counts.failures);
  node.append_attribute("errors").set_value(counts.errors);
  node.append_attribute("skipped").set_value(counts.skipped);
  node.append_attribute("time").set_value(0);
}

}  // namespace

std::string ToJunit(const Subject& subject) {
  pugi::xml_document document;
  Node suites = Add(document, "testsuites", {{"name", "CSnake"}});
  Node suite = Add(suites, "testsuite", {{"name", "failures of " + subject.project + " that keep themselves going"}});
  Counts counts;
  for (const Finding& finding : FindingsOf(subject)) AddCase(suite, subject, finding, counts);
  if (subject.verdict) AddVerdictCases(suite, *subject.verdict, counts);
  if (counts.tests == 0) {  // Some readers take an empty suite for a broken one.
    Add(suite, "testcase", {{"classname", "csnake"}, {"name", "no metastable failure was found"}, {"time", 0}});
    counts.tests = 1;
  }
  if (subject.verdict) Add(suite, "system-out", {}, VerdictText(*subject.verdict));
  SetCounts(suites, counts);
  SetCounts(suite, counts);
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + ToText(document) + "\n";
}

}  // namespace csnake::report

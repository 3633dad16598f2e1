// A finding on the page: the sentence first, then the picture, the steps with their source,
// the conditions and the command.
#include <fmt/format.h>

#include <algorithm>

#include "model/runs/activity.h"
#include "model/trials/strike.h"
#include "report/internal/draw.h"
#include "report/internal/page.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/levels.h"
#include "report/text/retry.h"
#include "report/text/story.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

constexpr int kContext = 4;  // Lines of source before and after the one that counts.

void AddSource(Node parent, const Subject& subject, const model::Fault& fault, const Step& step) {
  const model::Site* site = subject.catalogue.Find(fault.site);
  Node figure = Add(parent, "figure");
  Node caption = Add(figure, "figcaption");
  Add(caption, "strong", {}, step.who);
  AddPhrase(caption, " " + step.does);
  Add(caption, "div", {{"class", "dim"}}, step.place);
  if (model::IsActivity(fault)) return;  // It has no line of source.
  if (site) AddExcerpt(figure, subject, *site);
}

void AddHop(Node parent, const Subject& subject, const Finding& finding, size_t number) {
  const model::Edge& edge = subject.findings.edges[finding.cycle->edges[number]];
  const Step cause = StepOf(subject.catalogue, edge.cause);
  Node hop = Add(parent, "section", {{"class", "hop"}});
  Node text = Add(hop, "p");
  Add(text, "strong", {}, fmt::format("{}. ", number + 1));
  AddPhrase(text, fmt::format("When {} {}, {}.", Code(cause.who), cause.does, EffectOf(subject.catalogue, edge)));
  Add(hop, "p", {{"class", "dim small"}}, Evidence(edge));
  if (!model::IsStructural(edge.type))
    Add(hop, "code", {{"class", "command"}}, fmt::format("csnake repro {}/{}", finding.cycle->fingerprint, number));
  Node pair = Add(hop, "div", {{"class", "pair"}});
  AddSource(pair, subject, edge.cause, cause);
  AddSource(pair, subject, edge.effect, StepOf(subject.catalogue, edge.effect));
}

void AddFact(Node facts, const char* name, std::string_view value) {
  Node fact = Add(facts, "div");
  Add(fact, "dt", {}, name);
  Add(fact, "dd", {}, value);
}

void AddTippingPoint(Node parent, const model::Confirmation& outage) {
  if (outage.trigger.length_ns == 0 || model::IsOfStrike(outage.setup)) return;
  Node facts = Add(parent, "dl", {{"class", "facts"}});
  AddFact(facts, "Shortest trigger that is not survived", FormatSpan(outage.trigger.length_ns));
  AddFact(facts, "Longest trigger that is survived",
          outage.recovered_ns > 0 ? FormatSpan(outage.recovered_ns) : "none that was tried");
}

void AddFaults(Node parent, const char* title, const std::vector<FaultInWords>& faults) {
  constexpr size_t kShown = 6;
  if (faults.empty()) return;
  Add(parent, "h3", {}, title);
  Node list = Add(parent, "ul", {{"style", "overflow-wrap:anywhere"}});
  for (size_t i = 0; i < std::min(kShown, faults.size()); ++i) AddPhrase(Add(list, "li"), faults[i].words);
  if (faults.size() > kShown)
    Add(parent, "p", {{"class", "dim small"}},
        fmt::format("And {} more; csnake cycles --json lists them.", faults.size() - kShown));
}

void AddLog(Node parent, const model::Confirmation& outage) {
  if (outage.log.empty() || TellsLog(outage.diagnosis.get())) return;
  Add(parent, "h3", {}, "What its logs repeat while it is down");
  Node list = Add(parent, "ul");
  for (const model::LogLine& line : outage.log) {
    Node entry = Add(list, "li");
    Add(entry, "code", {}, line.text);
    Add(entry, "span", {{"class", "dim small"}},
        fmt::format(" {}/s, {}/s without the trigger", FormatRate(line.per_second), FormatRate(line.usual)));
  }
}

// The levels that were tried, and the source of the loop that has the cost.
void AddVulnerability(Node parent, const Subject& subject, const Finding& finding) {
  const model::Confirmation& outage = *finding.outage;
  if (PicturedOf(outage) != nullptr) DrawLevelsAlone(parent, subject.catalogue, outage);
  if (const auto& slowed = outage.setup.condition.slowed) {
    Step step = StepOf(subject.catalogue, *slowed);
    step.does = "has the injected latency";
    AddSource(Add(parent, "section", {{"class", "hop"}}), subject, *slowed, step);
  }
  if (finding.account.other_conditions.empty()) return;
  Add(parent, "p", {}, "Single trials showed the same errors with:");
  Node list = Add(parent, "ul", {{"style", "overflow-wrap:anywhere"}});
  for (const std::string& other : finding.account.other_conditions) AddPhrase(Add(list, "li"), other);
}

void AddCondition(Node parent, const Subject& subject, const Finding& finding) {
  AddPhrase(Add(parent, "p"), finding.account.condition);
  AddVulnerability(parent, subject, finding);
  AddPhrase(Add(parent, "h3"), finding.account.title);
  AddPhrase(Add(parent, "p"), finding.account.Paragraph());
}

// The source of the line to repair and of the extra work, the log of one round, then the evidence.
void AddOutage(Node parent, const Subject& subject, const Finding& finding) {
  const model::Confirmation& outage = *finding.outage;
  if (outage.prevented_by.empty()) {
    AddFaults(parent, "These keep occurring", finding.account.failures);
    AddFaults(parent, "The extra work", finding.account.work);
  } else {
    Node pair = Add(parent, "div", {{"class", "pair"}});
    for (const model::Fault& fault : LeadingFaults(outage))
      AddSource(pair, subject, fault, PersistingStepOf(subject.catalogue, fault));
    if (const model::Rate* retry = RetryOf(subject.catalogue, outage);
        retry && !std::ranges::contains(LeadingFaults(outage), retry->fault)) {
      Step step = StepOf(subject.catalogue, retry->fault);
      step.does = "repeats the work";
      AddSource(pair, subject, retry->fault, step);
    }
  }
  AddLog(parent, outage);
  Add(parent, "h3", {}, "Evidence from soak trials");
  AddPhrase(Add(parent, "p"), finding.account.systems);
  AddTippingPoint(parent, outage);
  DrawFinding(parent, subject, finding);
  if (finding.confirmed()) AddVulnerability(parent, subject, finding);
  AddFaults(parent, "The outage also needs", finding.account.also_necessary);
}

void AddConditions(Node parent, const model::Cycle& cycle) {
  if (cycle.needs.empty()) return;
  Add(parent, "h3", {}, "Conditions under which all edges can happen together");
  Node list = Add(parent, "ul");
  for (const std::string& need : cycle.needs) Add(Add(list, "li"), "code", {}, need);
}

void AddDecision(Node parent, const Judged& judged) {
  if (judged.reason.empty()) return;
  const std::string who = judged.owner.empty() ? "" : ", says " + judged.owner;
  const std::string until = judged.expires.empty() ? "" : " until " + judged.expires;
  Add(parent, "p", {{"class", "dim"}}, fmt::format("{}{}{}: {}", ToName(judged.status), until, who, judged.reason));
}

}  // namespace

void AddExcerpt(Node parent, const Subject& subject, const model::Site& site) {
  const Excerpt excerpt = ExcerptOf(subject, site, kContext);
  Node code = Add(Add(parent, "pre"), "code");
  const auto add = [&](int number, std::string_view text) {
    Node line = Add(code, "span", {{"class", number == site.line ? "hit" : "line"}});
    Add(line, "i", {}, fmt::format("{}", number));
    AddText(line, text);
  };
  int number = excerpt.first_line;
  for (const std::string& line : excerpt.lines) add(number++, line);
  if (excerpt.lines.empty()) add(site.line, site.text);
}

void AddBadges(Node parent, const Finding& finding) {
  Node badges = Add(parent, "div", {{"class", "badges"}});
  const std::string_view verdict = model::ToName(finding.cycle->verdict);
  Add(badges, "span", {{"class", finding.outage ? fmt::format("badge {}", VerdictNameOf(*finding.outage)) : "badge"}},
      verdict);
  if (finding.judged) Add(badges, "span", {{"class", "badge"}}, ToName(finding.judged->status));
  Add(badges, "code", {}, finding.cluster->id);
}

void AddArticle(Node main, const Subject& subject, const Finding& finding) {
  Node article = Add(main, "article", {{"id", finding.anchor}});
  AddBadges(article, finding);
  AddPhrase(Add(article, "h2"), finding.title);
  if (finding.outage) AddDiagnosis(article, subject, finding.diagnosed);
  if (finding.diagnosed.diagnosis) {
    if (const std::string rest = finding.AfterBrief(); !rest.empty()) AddPhrase(Add(article, "p"), rest);
    if (finding.conditional()) AddVulnerability(article, subject, finding);
  } else if (finding.conditional())
    AddCondition(article, subject, finding);
  else
    AddPhrase(Add(article, "p"), finding.sentence);
  for (const std::string& test : finding.tests) AddPhrase(Add(article, "p"), test);
  if (finding.judged) AddDecision(article, *finding.judged);
  if (!finding.outage)
    Add(article, "p", {{"class", "dim"}},
        "Each edge was seen in a test of its own. No run has shown the whole cycle: something that the tests do not "
        "reach may limit it.");
  if (finding.outage)
    AddOutage(article, subject, finding);
  else
    DrawFinding(article, subject, finding);
  Add(article, "h3", {}, "See it happen");
  Add(article, "code", {{"class", "command"}}, "csnake repro " + finding.cycle->fingerprint);
  if (!finding.cycle->edges.empty())
    Add(article, "h3", {}, finding.outage ? "Evidence from the tests" : "Step by step");
  for (size_t i = 0; i < finding.cycle->edges.size(); ++i) AddHop(article, subject, finding, i);
  AddConditions(article, *finding.cycle);
}

}  // namespace csnake::report

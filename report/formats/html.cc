// The page: a sentence about the whole, a list, and an article for each finding.
#include <fmt/format.h>

#include <algorithm>

#include "report/formats/formats.h"
#include "report/internal/page.h"
#include "report/internal/phrase.h"
#include "report/text/matrix.h"
#include "report/text/survival.h"

namespace csnake::report {
namespace {

constexpr size_t kArticles = 50;  // More would be pages that nobody reads; the list says how many there are.

void AddHead(Node html, const std::string& title) {
  Node head = Add(html, "head");
  Add(head, "meta", {{"charset", "utf-8"}});
  // Whatever a name or a line of source holds: nothing is fetched and nothing runs.
  Add(head, "meta",
      {{"http-equiv", "Content-Security-Policy"},
       {"content", "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'"}});
  Add(head, "meta", {{"name", "viewport"}, {"content", "width=device-width, initial-scale=1"}});
  Add(head, "title", {}, title);
  Add(head, "style", {}, PageStyle());
}

std::string Summary(const Subject& subject, const std::vector<Finding>& findings) {
  const auto confirmed = static_cast<size_t>(std::ranges::count_if(findings, &Finding::confirmed));
  const auto conditional = static_cast<size_t>(std::ranges::count_if(findings, &Finding::conditional));
  const size_t plausible = findings.size() - confirmed - conditional;
  std::string text;
  if (confirmed > 0)
    text = fmt::format("{} confirmed: after a short trigger the system does not recover. ",
                       confirmed == 1 ? "One outage was" : fmt::format("{} outages were", confirmed));
  if (conditional > 0)
    text += fmt::format("{} conditional: the system stays down with a higher rate, a slower loop or a slower machine. ",
                        conditional == 1 ? "One finding is" : fmt::format("{} findings are", conditional));
  if (plausible > 0)
    text += fmt::format("{} may sustain {}: each edge was seen in a test, the whole cycle in none.",
                        plausible == 1 ? "One cycle" : fmt::format("{} cycles", plausible),
                        plausible == 1 ? "itself" : "themselves");
  return text.empty() && subject.checked() ? "No metastable failure was found." : text;
}

void AddList(Node main, const std::vector<Finding>& findings) {
  Node list = Add(main, "ol", {{"class", "list"}});
  for (const Finding& finding : findings) {
    Node item = Add(list, "li");
    AddBadges(item, finding);
    AddPhrase(Add(item, "a", {{"href", "#" + finding.anchor}}), finding.title);
  }
}

void AddGone(Node main, const Subject& subject) {
  const auto gone = GoneOf(subject);
  if (gone.empty()) return;
  Add(main, "h3", {}, "In the baseline file, but not found now");
  Node list = Add(main, "ul");
  for (const auto& [id, judged] : gone) {
    Node item = Add(list, "li", {}, judged->status == Status::kFixed ? "Fixed: " : "Not checked: ");
    AddPhrase(item, judged->story.empty() ? id : judged->story);
    if (!judged->reason.empty()) Add(item, "span", {{"class", "dim small"}}, "; " + judged->reason);
  }
}

void AddSections(Node main, const GateResult& verdict) {
  for (const Section& section : SectionsOf(verdict)) {
    Add(main, "h3", {}, section.title);
    Node list = Add(main, "ul", {{"style", "overflow-wrap:anywhere"}});
    for (const std::string& line : section.lines) Add(list, "li", {}, line);
  }
}

void AddMatrix(Node main, const Matrix& matrix) {
  if (matrix.rows.empty()) return;
  Node rows = Add(main, "table", {{"class", "survival"}});
  Node head = Add(rows, "tr");
  Add(head, "th", {}, "fault");
  for (const std::string& victim : matrix.victims) Add(head, "th", {}, victim);
  for (const Matrix::Row& row : matrix.rows) {
    Node cells = Add(rows, "tr");
    Add(cells, "th", {}, row.fault);
    for (const std::optional<Matrix::Cell>& cell : row.cells)
      if (cell)
        Add(cells, "td", {{"class", ToName(cell->state)}, {"title", "csnake runs --trial " + cell->trials.front()}},
            cell->Text());
      else
        Add(cells, "td", {}, "-");
  }
  Add(main, "p", {{"class", "dim small"}}, kMatrixLegend);
}

void AddSurvival(Node main, const Matrix& matrix, const SurvivalTable& table) {
  Add(main, "h3", {}, table.title);
  AddMatrix(main, matrix);
  Node rows = Add(main, "table", {{"class", "survival"}});
  size_t servers = 1;
  for (const auto& block : BlocksOf(table))
    for (const auto& row : block) {
      servers = std::max(servers, row.size() - 1);
      Node cells = Add(rows, "tr");
      for (const std::string& cell : row)
        Add(cells, &row == &block.front() || &cell == &row.front() ? "th" : "td", {}, cell);
    }
  for (const auto& [label, text] : table.lines) {
    Node cells = Add(rows, "tr");
    Add(cells, "th", {}, label);
    Add(cells, "td", {{"colspan", std::to_string(servers)}}, text);
  }
}

void AddPermanentFailures(Node main, const Subject& subject) {
  const std::vector<model::Damage>& all = subject.findings.damage;
  for (const model::Damage& damage : std::span(all).first(std::min(kArticles, all.size()))) {
    Node article = Add(main, "article");
    AddPhrase(Add(article, "h2"), TitleOf(subject.catalogue, damage));
    AddDiagnosis(article, subject, DiagnosedOf(subject.catalogue, damage));
  }
  if (all.size() > kArticles)
    Add(main, "p", {},
        fmt::format("csnake cycles lists {}.", Counted(all.size() - kArticles, "more permanent failure")));
}

void AddFooter(Node main, const Subject& subject, size_t left_out) {
  Node footer = Add(main, "footer");
  if (left_out > 0)
    Add(footer, "p", {}, fmt::format("{} more findings are not on this page; csnake cycles lists them.", left_out));
  if (!subject.findings.complete) Add(footer, "p", {}, "The search reached its bound: there may be more findings.");
  const size_t others = subject.findings.clusters.size() - subject.findings.ReportedClusters();
  if (others > 0 && subject.only.empty())
    Add(footer, "p", {}, fmt::format("{} other findings die out or recover; csnake cycles lists them.", others));
  Add(footer, "p", {},
      fmt::format("Made by CSnake {}{}.", CSNAKE_VERSION,
                  subject.campaign.empty() ? "" : " from campaign " + subject.campaign));
}

}  // namespace

std::string ToHtml(const Subject& subject) {
  std::vector<Finding> findings = FindingsOf(subject);
  const std::string summary = Summary(subject, findings);
  const size_t left_out = findings.size() - std::min(kArticles, findings.size());
  findings.resize(findings.size() - left_out);
  pugi::xml_document document;
  Node html = Add(document, "html", {{"lang", "en"}});
  AddHead(html, "CSnake: " + subject.project);
  Node main = Add(Add(html, "body"), "main");
  if (subject.only.empty()) {
    Add(main, "h1", {}, "Metastable failures of " + subject.project);
    const auto add_verdict = [&] {
      Add(Add(main, "p", {{"style", "overflow-wrap:anywhere"}}), "strong", {}, subject.verdict->sentence);
    };
    if (subject.verdict && subject.LeadsWithVerdict()) add_verdict();
    if (!summary.empty()) Add(main, "p", {}, summary);
    for (const model::Survival& one : subject.findings.survival)
      AddSurvival(main, MatrixOf(one, subject.overruns), DetailsOf(subject.catalogue, one));
    if (!findings.empty()) AddList(main, findings);
    AddGone(main, subject);
    if (!subject.LeadsWithVerdict()) {
      Add(main, "h3", {}, "What a gate would say now");
      add_verdict();
    }
    if (subject.verdict) AddSections(main, *subject.verdict);
  }
  for (const Finding& finding : findings) AddArticle(main, subject, finding);
  if (subject.only.empty()) AddPermanentFailures(main, subject);
  AddFooter(main, subject, left_out);
  std::string text = ToText(document);
  // HTML has no such tag.
  for (size_t at = text.find("</meta>"); at != std::string::npos; at = text.find("</meta>", at)) text.erase(at, 7);
  return "<!doctype html>\n" + text + "\n";
}

}  // namespace csnake::report

// A diagnosis on the page: its three sentences, its rounds as tables, its lists, and the source of its first function.
#include <string>

#include "report/internal/diagnosis_phrase.h"
#include "report/internal/page.h"

namespace csnake::report {
namespace {

void AddRoundTable(Node parent, const Diagnosed::Round& round) {
  AddPhrase(Add(parent, "h3"), round.title);
  Node table = Add(parent, "table", {{"class", "round"}});
  Node head = Add(table, "tr");
  for (const char* title : {"time", "node", "step"}) Add(head, "th", {}, title);
  for (const Diagnosed::Row& row : round.rows) {
    Node cells = Add(table, "tr", {{"class", row.mark.empty() ? "step" : "marked"}});
    Add(cells, "td", {}, row.time);
    Add(cells, "td", {}, row.node);
    Node words = Add(cells, "td");
    AddPhrase(words, row.words);
    if (!row.mark.empty()) Add(words, "strong", {}, " " + row.mark);
  }
}

void AddFirstFunction(Node parent, const Subject& subject, const model::Diagnosis& diagnosis) {
  if (diagnosis.functions.empty() || diagnosis.functions.front().stack.empty()) return;
  const model::Frame& frame = diagnosis.functions.front().stack.front();
  if (ExcerptOf(subject, SiteAt(frame), 0).lines.empty()) return;
  Node figure = Add(parent, "figure");
  AddPhrase(Add(figure, "figcaption"), FramePhrase(frame));
  AddExcerpt(figure, subject, SiteAt(frame));
}

}  // namespace

void AddDiagnosis(Node parent, const Subject& subject, const Diagnosed& diagnosed) {
  for (const auto& [label, sentence] : diagnosed.brief.Labelled()) {
    Node paragraph = Add(parent, "p", {{"style", "overflow-wrap:anywhere"}});
    Add(paragraph, "strong", {}, std::string(label) + ": ");
    AddPhrase(paragraph, sentence);
  }
  if (diagnosed.diagnosis == nullptr) return;
  AddFirstFunction(parent, subject, *diagnosed.diagnosis);
  for (const Diagnosed::Round& round : diagnosed.Rounds(false)) AddRoundTable(parent, round);
  for (const Diagnosed::List& list : diagnosed.Lists()) {
    Add(parent, "h3", {}, list.title);
    Node items = Add(parent, "ul", {{"style", "overflow-wrap:anywhere"}});
    for (const std::string& item : list.items) AddPhrase(Add(items, "li"), item);
  }
}

}  // namespace csnake::report

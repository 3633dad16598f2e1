#include "report/formats/graph.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "report/internal/characters.h"
#include "report/internal/markup.h"
#include "report/internal/phrase.h"
#include "report/text/sustaining_loop.h"

namespace csnake::report {
namespace {

std::vector<model::Fault> Nodes(const Subject& subject, std::span<const size_t> edges) {
  std::set<model::Fault> faults;
  for (const size_t index : edges)
    faults.insert({subject.findings.edges[index].cause, subject.findings.edges[index].effect});
  return {faults.begin(), faults.end()};
}

// "delay-00000000000000a1", with the outcome behind it where there are two.
std::string IdOf(const model::Fault& fault) {
  return fmt::format("{}-{}{}", model::ToName(fault.kind), model::ToHex(fault.site.value),
                     model::HasOutcomes(fault.kind) ? fault.value ? "-true" : "-false" : "");
}

std::string QuoteDot(std::string_view text) {
  std::string quoted = "\"";
  for (const char c : CleanText(text)) {
    if (c == '"' || c == '\\') quoted += '\\';
    quoted += c == '\n' ? std::string("\\n") : std::string(1, c);
  }
  return quoted + "\"";
}

std::string QuoteCsv(std::string_view text) {
  std::string quoted = "\"";
  if (!text.empty() && std::string_view("=+-@\t\r").contains(text.front())) quoted += '\'';
  for (const char c : CleanText(text)) quoted += c == '"' ? std::string("\"\"") : std::string(1, c);
  return quoted + "\"";
}

// A box of its own for each outage, because its steps are roles in that outage and need not be faults.
std::string LoopAsDot(const Subject& subject, const Finding& finding) {
  const SustainingLoop loop = SustainingLoopOf(subject.catalogue, *finding.outage);
  const auto id = [&](size_t node) { return QuoteDot(fmt::format("{}-{}", finding.anchor, node)); };
  std::string text =
      fmt::format("  subgraph {} {{\n    label={};\n", QuoteDot("cluster-" + finding.anchor),
                  QuoteDot(finding.anchor + (loop.stress.empty() ? "" : "\nThis stress stays: ") + loop.stress));
  for (size_t i = 0; i < loop.nodes.size(); ++i) {
    const SustainingLoop::Node& node = loop.nodes[i];
    text += fmt::format("    {} [label={}];\n", id(i),
                        QuoteDot(fmt::format("{}: {}\n{}\n{}", node.label, node.name, node.measured, node.place)));
  }
  for (const SustainingLoop::Arrow& arrow : loop.arrows)
    text += fmt::format("    {} -> {} [style={}, label={}];\n", id(arrow.from), id(arrow.to),
                        arrow.is_proved ? "solid" : "dashed",
                        QuoteDot(arrow.is_proved ? "proved: " + arrow.evidence : "observed"));
  return text + "  }\n";
}

void AddData(Node node, const char* key, std::string_view text) { Add(node, "data", {{"key", key}}, text); }

void AddNode(Node graph, const Subject& subject, const model::Fault& fault) {
  const Step step = StepOf(subject.catalogue, fault);
  Node node = Add(graph, "node", {{"id", IdOf(fault)}});
  AddData(node, "kind", model::ToName(fault.kind));
  AddData(node, "function", step.who);
  AddData(node, "does", ToPlain(step.does));
  AddData(node, "place", step.place);
}

void AddEdge(Node graph, const model::Edge& edge, size_t number) {
  Node node = Add(graph, "edge",
                  {{"id", fmt::format("e{}", number)}, {"source", IdOf(edge.cause)}, {"target", IdOf(edge.effect)}});
  AddData(node, "type", model::ToName(edge.type));
  AddData(node, "workload", edge.workload);
  AddData(node, "q", fmt::format("{:.6g}", edge.q));
}

}  // namespace

std::vector<size_t> EdgesOfFindings(const Subject& subject) {
  std::set<size_t> edges;
  for (const Finding& finding : FindingsOf(subject))
    edges.insert(finding.cycle->edges.begin(), finding.cycle->edges.end());
  return {edges.begin(), edges.end()};
}

std::vector<size_t> AllEdges(const Subject& subject) {
  return std::views::iota(size_t{0}, subject.findings.edges.size()) | std::ranges::to<std::vector>();
}

std::string ToDot(const Subject& subject, std::span<const size_t> edges) {
  std::string text =
      "digraph csnake {\n  node [shape=box, style=rounded, fontname=\"sans-serif\"];\n  edge [fontname=\"sans-serif\", "
      "fontsize=10];\n";
  for (const model::Fault& fault : Nodes(subject, edges)) {
    const Step step = StepOf(subject.catalogue, fault);
    text += fmt::format("  {} [label={}];\n", QuoteDot(IdOf(fault)),
                        QuoteDot(step.who + "\n" + ToPlain(step.does) + "\n" + step.place));
  }
  for (const size_t index : edges) {
    const model::Edge& edge = subject.findings.edges[index];
    text += fmt::format("  {} -> {} [label={}];\n", QuoteDot(IdOf(edge.cause)), QuoteDot(IdOf(edge.effect)),
                        QuoteDot(std::string(model::ToName(edge.type)) + "\n" + edge.workload));
  }
  for (const Finding& finding : FindingsOf(subject))
    if (finding.outage) text += LoopAsDot(subject, finding);
  return text + "}\n";
}

std::string ToGraphml(const Subject& subject, std::span<const size_t> edges) {
  pugi::xml_document document;
  Node root = Add(document, "graphml", {{"xmlns", "http://graphml.graphdrawing.org/xmlns"}});
  for (const char* name : {"kind", "function", "does", "place"})
    Add(root, "key", {{"id", name}, {"for", "node"}, {"attr.name", name}, {"attr.type", "string"}});
  for (const char* name : {"type", "workload", "q"})
    Add(root, "key",
        {{"id", name},
         {"for", "edge"},
         {"attr.name", name},
         {"attr.type", std::string_view(name) == "q" ? "double" : "string"}});
  Node graph = Add(root, "graph", {{"id", "csnake"}, {"edgedefault", "directed"}});
  for (const model::Fault& fault : Nodes(subject, edges)) AddNode(graph, subject, fault);
  for (const size_t index : edges) AddEdge(graph, subject.findings.edges[index], index);
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + ToText(document) + "\n";
}

std::string ToCsv(const Subject& subject, std::span<const size_t> edges) {
  std::string text =
      "cause,cause_kind,cause_place,effect,effect_kind,effect_place,type,workload,injected_with,injected_runs,plain_"
      "with,plain_runs,q\r\n";
  for (const size_t index : edges) {
    const model::Edge& edge = subject.findings.edges[index];
    for (const model::Fault& fault : {edge.cause, edge.effect}) {
      const Step step = StepOf(subject.catalogue, fault);
      text += fmt::format("{},{},{},", QuoteCsv(step.who), model::ToName(fault.kind), QuoteCsv(step.place));
    }
    text += fmt::format("{},{},{},{},{},{},{:.6g}\r\n", model::ToName(edge.type), QuoteCsv(edge.workload),
                        edge.injected_with, edge.injected_runs, edge.plain_with, edge.plain_runs, edge.q);
  }
  return text;
}

}  // namespace csnake::report

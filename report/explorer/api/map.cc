// Faults and the edges between them: all at once, and around one place.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "report/explorer/api/answers.h"
#include "report/explorer/api/frames.h"
#include "report/formats/json.h"
#include "report/formats/json_parts.h"
#include "report/text/sustaining_loop.h"

namespace csnake::explorer {
namespace {

constexpr size_t kNeighbours = 200;
constexpr int kContext = 8;

// Each fault and type of edge once, by the test that shows it best.
class Neighbours {
 public:
  void Add(const model::Fault& fault, const model::Edge& edge) {
    const auto [at, added] = best_.try_emplace({fault, edge.type}, &edge);
    if (!added && edge.q < at->second->q) at->second = &edge;
  }
  Value ToValue(const model::Catalogue& catalogue) const {
    std::vector<std::pair<model::Fault, const model::Edge*>> sorted;
    for (const auto& [key, edge] : best_) sorted.push_back({key.first, edge});
    std::ranges::stable_sort(
        sorted, {}, [](const auto& one) { return std::pair(model::IsStructural(one.second->type), one.second->q); });
    if (sorted.size() > kNeighbours) sorted.resize(kNeighbours);
    Value json = Value::array();
    for (const auto& [fault, edge] : sorted) {
      json.push_back({{"fault", report::FaultJson(catalogue, fault)},
                      {"type", model::ToName(edge->type)},
                      {"workload", edge->workload}});
      if (model::IsStructural(edge->type)) continue;
      json.back().update({{"injected", fmt::format("{}/{}", edge->injected_with, edge->injected_runs)},
                          {"plain", fmt::format("{}/{}", edge->plain_with, edge->plain_runs)},
                          {"q", edge->q},
                          {"only_nearer", model::IsExtrapolated(*edge)}});
    }
    return json;
  }

 private:
  std::map<std::pair<model::Fault, model::EdgeType>, const model::Edge*> best_;
};

Value ReachedBy(const Snapshot& snapshot, model::SiteId site) {
  Value json = Value::array();
  for (const auto& [workload, usual] : snapshot.usual) {
    const auto begin = usual.lower_bound({site, 0}), end = usual.upper_bound({site, 255});
    double count = 0;
    for (auto at = begin; at != end; ++at) count += at->second;
    if (begin != end) json.push_back({{"workload", workload}, {"count", count}});
  }
  return json;
}

Value FindingsThrough(const model::Findings& findings, model::SiteId site) {
  Value json = Value::array();
  const auto passes = [&](size_t cycle) {
    return std::ranges::any_of(findings.cycles[cycle].edges,
                               [&](size_t edge) { return findings.edges[edge].cause.site == site; });
  };
  const auto needs = [&](const model::Cluster& cluster) {
    return cluster.confirmation &&
           std::ranges::any_of(findings.confirmations[*cluster.confirmation].prevented_by,
                               [&](const model::Prevention& line) { return line.fault.site == site; });
  };
  for (const model::Cluster& cluster : findings.clusters)
    if ((std::ranges::any_of(cluster.cycles, passes) || needs(cluster)) &&
        std::ranges::count(json, Value(cluster.id)) == 0)
      json.push_back(cluster.id);
  return json;
}

// The sustaining loop of each outage; with `site`, only the loops that have it.
Value LoopsOf(const Snapshot& snapshot, std::optional<model::SiteId> site = {}) {
  Value json = Value::array();
  std::map<std::string, int> seen;
  for (const model::Cluster& cluster : snapshot.findings.clusters) {
    const int outage = seen[cluster.id]++;
    if (!cluster.confirmation) continue;
    const report::SustainingLoop loop =
        report::SustainingLoopOf(snapshot.catalogue, snapshot.findings.confirmations[*cluster.confirmation]);
    const auto has_site = [&](const auto& node) { return node.fault && node.fault->site == site; };
    if (!site || std::ranges::any_of(loop.nodes, has_site))
      json.push_back({{"finding", cluster.id}, {"outage", outage}, {"loop", Value(report::LoopJson(loop))}});
  }
  return json;
}

}  // namespace

Value MapAnswer(const Snapshot& snapshot) {
  const model::Findings& findings = snapshot.findings;
  std::map<model::Fault, size_t> numbers;
  for (const model::Edge& edge : findings.edges) numbers.try_emplace(edge.cause), numbers.try_emplace(edge.effect);
  Value faults = Value::array();
  for (auto& [fault, number] : numbers) {
    number = faults.size();
    faults.push_back(Value(report::FaultJson(snapshot.catalogue, fault)));
  }
  std::map<std::tuple<size_t, size_t, model::EdgeType>, std::set<std::string_view>> joined;
  for (const model::Edge& edge : findings.edges)
    joined[{numbers.at(edge.cause), numbers.at(edge.effect), edge.type}].insert(edge.workload);
  Value from = Value::array(), to = Value::array(), type = Value::array(), workloads = Value::array(),
        paths = Value::object();
  for (const auto& [edge, tests] : joined) {
    from.push_back(std::get<0>(edge));
    to.push_back(std::get<1>(edge));
    type.push_back(model::ToName(std::get<2>(edge)));
    workloads.push_back(tests.size());
  }
  for (const model::Cluster& cluster : findings.clusters) {
    if (paths.contains(cluster.id)) continue;  // The same outage in another soak, or under another condition.
    for (const model::Fault& fault : model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]))
      paths[cluster.id].push_back(numbers.at(fault));
  }
  return {{"faults", std::move(faults)}, {"from", std::move(from)},           {"to", std::move(to)},
          {"type", std::move(type)},     {"workloads", std::move(workloads)}, {"findings", std::move(paths)},
          {"loops", LoopsOf(snapshot)}};
}

std::optional<Value> SiteAnswer(const Snapshot& snapshot, model::SiteId id) {
  const model::Site* site = snapshot.catalogue.Find(id);
  if (!site) return std::nullopt;
  Value json = Value::parse(report::ToJson(snapshot.catalogue, *site));
  json.erase("id");
  json["site"] = model::ToHex(id.value);
  SourceFiles files(snapshot.root, snapshot.meta.created_s);
  AddSource(json, files, *site, kContext);
  Neighbours causes, effects;
  for (const model::Edge& edge : snapshot.findings.edges) {
    if (edge.effect.site == id) causes.Add(edge.cause, edge);
    if (edge.cause.site == id) effects.Add(edge.effect, edge);
  }
  json["reached_by"] = ReachedBy(snapshot, id);
  json["causes"] = causes.ToValue(snapshot.catalogue);
  json["effects"] = effects.ToValue(snapshot.catalogue);
  json["findings"] = FindingsThrough(snapshot.findings, id);
  json["loops"] = LoopsOf(snapshot, id);
  return json;
}

std::optional<Value> SourceAnswer(const Snapshot& snapshot, model::SiteId id, int lines) {
  const model::Site* known = snapshot.catalogue.Find(id);
  const auto site = known ? std::optional(*known) : FindFrame(snapshot.findings, id);
  if (!site) return std::nullopt;
  SourceFiles files(snapshot.root, snapshot.meta.created_s);
  const auto source = files.Around(*site, lines);
  return source ? std::optional(SourceValue(*source)) : std::nullopt;
}

}  // namespace csnake::explorer

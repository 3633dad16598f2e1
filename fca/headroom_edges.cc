#include "fca/headroom_edges.h"

#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "fca/statistics.h"

namespace csnake::fca {
namespace {

auto EdgeKeyOf(const model::Edge& edge) { return std::tuple(edge.cause, edge.effect, edge.dose.server, edge.workload); }

}  // namespace

void HeadroomEdges::Add(const std::string& workload, const WorkloadTests& tests, StatesPool& pool) {
  tests_ += tests.headroom_tests;
  if (tests.lines.empty()) return;
  SharedStates states(tests.tables, pool);
  for (const HeadroomLine& line : tests.lines) {
    const TestedExperiment& tested = tests.experiments[line.experiment];
    model::Edge& edge = edges_.emplace_back();
    edge.cause = tested.fault;
    edge.effect = line.check;
    edge.workload = workload;
    edge.dose = tested.dose;
    edge.injected_runs = line.runs;
    edge.injected_with = line.nearer;
    edge.plain_runs = tests.plain_runs;
    edge.q = line.p;
    edge.cause_states = states.Of(tested.cause_states);
    edge.effect_states = states.Of(line.states);
    const double firings_each_second = 1 / line.tipping.seconds;
    edge.gain = {firings_each_second, firings_each_second, firings_each_second};
    edge.tipping = line.tipping;
  }
}

void HeadroomEdges::MoveTo(EdgeReport& report) {
  if (edges_.empty()) return;
  std::vector<double> p;
  p.reserve(edges_.size());
  for (const model::Edge& edge : edges_) p.push_back(edge.q);
  const std::vector<double> q = BenjaminiHochberg(p, tests_);
  using Key = decltype(EdgeKeyOf(edges_.front()));
  std::map<Key, model::Tipping> shown;
  for (size_t i = 0; i < edges_.size(); ++i)
    if (q[i] <= report.fdr) shown.emplace(EdgeKeyOf(edges_[i]), edges_[i].tipping);
  std::set<Key> fired;
  for (model::Edge& edge : report.edges) {
    if (edge.type != model::EdgeType::kErrorByDelay || !shown.contains(EdgeKeyOf(edge))) continue;
    edge.tipping = shown.at(EdgeKeyOf(edge));
    fired.insert(EdgeKeyOf(edge));
  }
  for (size_t i = 0; i < edges_.size(); ++i) {
    edges_[i].q = q[i];
    if (p[i] <= report.fdr && !fired.contains(EdgeKeyOf(edges_[i])))
      (q[i] <= report.fdr ? report.edges : report.inconclusive).push_back(std::move(edges_[i]));
  }
  edges_.clear();
}

}  // namespace csnake::fca

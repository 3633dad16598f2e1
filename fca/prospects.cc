#include "fca/prospects.h"

#include <algorithm>
#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/strong_components.hpp>
#include <deque>
#include <limits>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "model/runs/word_hash.h"

namespace csnake::fca {
namespace {

// The best edge from one fault to another.
struct Arc {
  const model::Edge* edge = nullptr;
  size_t to = 0;
};

struct Graph {
  std::vector<model::Fault> faults;
  std::vector<std::vector<Arc>> arcs;  // Of each fault.
};

constexpr size_t kFar = std::numeric_limits<size_t>::max();
constexpr size_t kArcsFollowed = 50'000'000;  // By all searches for ways back together: about a second.

Graph BestEdges(std::span<const model::Edge* const> edges) {
  Graph graph;
  std::unordered_map<model::Fault, size_t, model::WordHash> numbers;
  const auto number = [&](const model::Fault& fault) {
    const auto [place, is_new] = numbers.try_emplace(fault, numbers.size());
    if (is_new) graph.faults.push_back(fault);
    graph.arcs.resize(graph.faults.size());
    return place->second;
  };
  for (const model::Edge* edge : edges) {
    const size_t from = number(edge->cause), to = number(edge->effect);
    graph.arcs[from].push_back({edge, to});
  }
  for (std::vector<Arc>& arcs : graph.arcs) {
    std::ranges::stable_sort(
        arcs, {}, [](const Arc& arc) { return std::tuple(arc.to, !model::IsStructural(arc.edge->type), arc.edge->q); });
    arcs.erase(std::ranges::unique(arcs, {}, &Arc::to).begin(), arcs.end());
  }
  return graph;
}

// Leaves the arcs that lie on a cycle.
void KeepCycles(Graph& graph) {
  std::vector<std::pair<size_t, size_t>> arrows;
  for (size_t from = 0; from < graph.arcs.size(); ++from)
    for (const Arc& arc : graph.arcs[from]) arrows.emplace_back(from, arc.to);
  const boost::compressed_sparse_row_graph<boost::directedS> rows(boost::edges_are_sorted, arrows.begin(), arrows.end(),
                                                                  graph.arcs.size());
  std::vector<size_t> component(graph.arcs.size());
  boost::strong_components(rows, boost::make_iterator_property_map(component.begin(), get(boost::vertex_index, rows)));
  for (size_t from = 0; from < graph.arcs.size(); ++from)
    std::erase_if(graph.arcs[from], [&](const Arc& arc) { return component[arc.to] != component[from]; });
}

class WaysBack {
 public:
  WaysBack(const Graph& graph, double q_sure) : graph_(graph), q_sure_(q_sure), fewest_(graph.arcs.size(), kFar) {}

  bool IsSure(const Arc& arc) const { return model::IsStructural(arc.edge->type) || arc.edge->q < q_sure_; }

  // The fewest arcs in doubt on a way between two faults: breadth first, where a sure arc is no step. kFar when it
  // takes more than `most` arcs to tell.
  size_t FewestInDoubt(size_t from, size_t to, size_t most) {
    std::vector<size_t> reached{from};
    fewest_[from] = 0;
    std::deque<size_t> next{from};
    for (size_t followed = 0; !next.empty() && next.front() != to && followed < most;) {
      const size_t at = next.front();
      next.pop_front();
      followed += graph_.arcs[at].size();
      for (const Arc& arc : graph_.arcs[at]) {
        const size_t count = fewest_[at] + (IsSure(arc) ? 0 : 1);
        if (count >= fewest_[arc.to]) continue;
        fewest_[arc.to] = count;
        reached.push_back(arc.to);
        IsSure(arc) ? next.push_front(arc.to) : next.push_back(arc.to);
      }
    }
    const size_t found = fewest_[to];
    for (const size_t fault : reached) fewest_[fault] = kFar;
    return found;
  }

 private:
  const Graph& graph_;
  double q_sure_;
  std::vector<size_t> fewest_;
};

}  // namespace

// Faults that nothing causes are taken away, until there are none.
std::set<model::Fault> FaultsBehindCycles(std::span<const model::Edge* const> edges) {
  const Graph graph = BestEdges(edges);
  std::vector<size_t> causes(graph.faults.size());
  for (const std::vector<Arc>& arcs : graph.arcs)
    for (const Arc& arc : arcs) ++causes[arc.to];
  std::vector<size_t> uncaused;
  for (size_t fault = 0; fault < causes.size(); ++fault)
    if (causes[fault] == 0) uncaused.push_back(fault);
  for (size_t at = 0; at < uncaused.size(); ++at)
    for (const Arc& arc : graph.arcs[uncaused[at]])
      if (--causes[arc.to] == 0) uncaused.push_back(arc.to);
  std::set<model::Fault> faults;
  for (size_t fault = 0; fault < causes.size(); ++fault)
    if (causes[fault] > 0) faults.insert(graph.faults[fault]);
  return faults;
}

std::vector<const model::Edge*> InDoubt(std::span<const model::Edge* const> edges, double q_sure) {
  Graph graph = BestEdges(edges);
  KeepCycles(graph);
  WaysBack ways(graph, q_sure);
  std::vector<std::pair<size_t, const Arc*>> doubts;  // With the fault that they leave.
  for (size_t from = 0; from < graph.arcs.size(); ++from)
    for (const Arc& arc : graph.arcs[from])
      if (!ways.IsSure(arc)) doubts.emplace_back(from, &arc);
  std::vector<std::pair<size_t, const model::Edge*>> found;
  found.reserve(doubts.size());
  for (const auto& [from, arc] : doubts)
    found.emplace_back(ways.FewestInDoubt(arc->to, from, kArcsFollowed / doubts.size()), arc->edge);
  std::ranges::sort(found, {}, [](const auto& one) {
    return std::tie(one.first, one.second->q, one.second->cause, one.second->effect);
  });
  std::vector<const model::Edge*> in_doubt;
  in_doubt.reserve(found.size());
  for (const auto& [others, edge] : found) in_doubt.push_back(edge);
  return in_doubt;
}

}  // namespace csnake::fca

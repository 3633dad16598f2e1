#include "stitcher/internal/link_graph.h"

#include <algorithm>
#include <string_view>

#include "model/runs/flat_map.h"
#include "stitcher/fingerprint.h"
#include "stitcher/internal/components.h"
#include "stitcher/internal/structure.h"
#include "stitcher/single_run.h"
#include "stitcher/verdict.h"

namespace csnake::stitcher {
namespace {

using model::Edge;
using model::EdgeType;
using model::Fault;

// Gives the faults in their order, and the numbers of cause and effect for each edge.
std::vector<Fault> NumberFaults(const std::vector<Edge>& edges, std::vector<Arrow>& ends) {
  model::FlatMap<Fault, uint32_t> met;
  std::vector<Fault> faults;
  const auto meet = [&](const Fault& fault) {
    const auto [place, is_new] = met.try_emplace(fault, static_cast<uint32_t>(faults.size()));
    if (is_new) faults.push_back(fault);
    return place->second;
  };
  ends.reserve(edges.size());
  for (const Edge& edge : edges) ends.emplace_back(meet(edge.cause), meet(edge.effect));
  std::ranges::sort(faults, {}, FaultKey);
  std::vector<uint32_t> number(faults.size());
  for (uint32_t i = 0; i < faults.size(); ++i) number[met.at(faults[i])] = i;
  for (Arrow& arrow : ends) arrow = {number[arrow.first], number[arrow.second]};
  return faults;
}

// What matters of the type for what may follow an edge, and for what it may follow.
EdgeType Arriving(EdgeType type) {
  if (IsGrowth(type)) return EdgeType::kGrowthByDelay;
  return IsStructural(type) && type != EdgeType::kSibling ? type : EdgeType::kErrorByDelay;
}
EdgeType Leaving(EdgeType type) { return IsStructural(type) ? type : EdgeType::kErrorByDelay; }

// Numbers the ports of one side of all faults.
class PortNumbers {
 public:
  uint32_t Add(uint32_t fault, std::vector<Port>& ports, Port port) {
    uint64_t hash = model::HashWords({fault, static_cast<uint64_t>(port.type) << 32 | static_cast<uint32_t>(port.side),
                                      port.workload, port.grown.value});
    for (const model::SiteId loop : port.not_by) hash = model::HashWords({loop.value}, hash);
    for (;; ++hash) {  // Another port may have the same hash.
      const auto [place, is_new] = numbers_.try_emplace(hash, static_cast<uint32_t>(ports.size()));
      if (is_new) break;
      if (place->second < ports.size() && ports[place->second] == port) return place->second;
    }
    ports.push_back(std::move(port));
    return static_cast<uint32_t>(ports.size() - 1);
  }

 private:
  model::FlatMap<uint64_t, uint32_t> numbers_;
};

class Builder {
 public:
  Builder(const model::Catalogue& catalogue, const std::vector<Edge>& edges, solver::Compatibility& compatible)
      : catalogue_(catalogue), edges_(edges), compatible_(compatible) {}

  LinkGraph Build() {
    std::vector<Arrow> ends;
    graph_.faults = NumberFaults(edges_, ends);
    const std::vector<bool> on_cycle =
        ArrowsOnCycles(ends, graph_.faults.size());  // The solver need not see the others.
    graph_.junctions.resize(graph_.faults.size());
    leaves_structurally_.resize(graph_.faults.size());
    for (uint32_t i = 0; i < edges_.size(); ++i)
      if (on_cycle[i] && IsNesting(edges_[i].type)) leaves_structurally_[ends[i].first] = true;
    for (uint32_t i = 0; i < edges_.size(); ++i)
      if (on_cycle[i]) AddEdge(i, ends[i]);
    known_in_ = PortNumbers();
    known_out_ = PortNumbers();
    for (size_t i = 0; i < graph_.faults.size(); ++i) AddLinks(graph_.junctions[i], IsPaced(graph_.faults[i]));
    KeepLanesOnCycles();
    AddArcs();
    return std::move(graph_);
  }

 private:
  uint32_t WorkloadIndex(const Edge& edge) {
    return workloads_.try_emplace(edge.workload, static_cast<uint32_t>(workloads_.size()) + 1).first->second;
  }

  void AddEdge(uint32_t index, Arrow ends) {
    const Edge& edge = edges_[index];
    const bool structural = IsStructural(edge.type);
    if (structural && edge.cause == edge.effect) return;
    Lane lane{.edge = index, .from = ends.first, .to = ends.second, .sides = compatible_.SidesOf(edge)};
    const solver::Sides& sides = lane.sides;
    // The workload tells ports apart only where a structural edge asks for it: elsewhere it would multiply the lanes.
    const bool followed = StructureMayFollow(edge.type) && leaves_structurally_[lane.to];
    lane.out = known_out_.Add(lane.from, graph_.junctions[lane.from].out,
                              {Leaving(edge.type), sides.cause, IsNesting(edge.type) ? WorkloadIndex(edge) : 0,
                               edge.type == EdgeType::kSibling ? edge.grown : model::SiteId{}, edge.not_by});
    lane.in = known_in_.Add(lane.to, graph_.junctions[lane.to].in,
                            {Arriving(edge.type), sides.effect, followed ? WorkloadIndex(edge) : 0, edge.grown, {}});
    lane.measured = !structural;
    lane.delay = model::IsOfDelay(edge);
    lane.persists = structural || edge.goes_on;
    lane.rare = IsRare(edge);
    lane.once = RestsOnOneRun(edge);
    lane.extrapolated = model::IsExtrapolated(edge);
    lane.q = structural ? 0 : edge.q;
    graph_.lanes.push_back(std::move(lane));
  }

  bool IsPaced(const Fault& fault) const {
    const model::Site* site = fault.kind == model::Kind::kDelay ? catalogue_.Find(fault.site) : nullptr;
    return site && site->paced();
  }

  void AddLinks(Junction& junction, bool paced) {
    const auto may_follow = paced ? MayFollowAtClock : MayFollow;
    for (const Port& in : junction.in) {
      for (const Port& out : junction.out) {
        const bool follows = may_follow(in.type, out.type) && (out.workload == 0 || in.workload == out.workload) &&
                             (!out.grown || in.grown == out.grown) && !std::ranges::binary_search(out.not_by, in.grown);
        junction.links.push_back(follows ? LinkOf(in.side, out.side) : Link::kNone);
      }
    }
  }

  Link LinkOf(solver::SideId effect, solver::SideId cause) {
    const solver::Outcome outcome = compatible_.LinkSides(effect, cause);
    return !outcome.compatible ? Link::kNone : outcome.doubtful ? Link::kDoubtful : Link::kSure;
  }

  // Also leaves out lanes whose place another can take: one that leaves and arrives by the same ports, asks nothing
  // that the first does not ask, persists if the first does, and is no worse.
  void KeepLanesOnCycles() {
    const auto ports = [](const Lane& lane) { return std::tuple(lane.from, lane.to, lane.out, lane.in); };
    std::ranges::stable_sort(graph_.lanes, {}, [&](const Lane& lane) {
      return std::tuple(ports(lane), lane.rare, lane.once, lane.extrapolated, lane.q, lane.edge);
    });
    std::vector<Lane> best;
    size_t begin = 0;  // Of those with the same ports.
    for (Lane& lane : graph_.lanes) {
      if (!best.empty() && ports(best.back()) != ports(lane)) begin = best.size();
      const auto replaces = [&](const Lane& other) {
        return (other.persists || !lane.persists) && std::ranges::includes(lane.sides.mediators, other.sides.mediators);
      };
      if (std::none_of(best.begin() + static_cast<std::ptrdiff_t>(begin), best.end(), replaces))
        best.push_back(std::move(lane));
    }
    graph_.lanes = std::move(best);
    const std::vector<bool> on_cycle = LanesOnCycles(graph_);
    std::vector<Lane> kept;
    for (size_t i = 0; i < graph_.lanes.size(); ++i)
      if (on_cycle[i]) kept.push_back(std::move(graph_.lanes[i]));
    graph_.lanes = std::move(kept);
  }

  void AddArcs() {
    std::ranges::stable_sort(graph_.lanes, [](const Lane& a, const Lane& b) {
      return std::tie(a.from, a.to, a.q, a.edge) < std::tie(b.from, b.to, b.q, b.edge);
    });
    for (uint32_t i = 0; i < graph_.lanes.size(); ++i) {
      const Lane& lane = graph_.lanes[i];
      auto& arcs = graph_.arcs;
      if (arcs.empty() || arcs.back().from != lane.from || arcs.back().to != lane.to)
        arcs.push_back({.from = lane.from, .to = lane.to, .lanes_begin = i, .lanes_end = i, .q = lane.q});
      arcs.back().lanes_end = i + 1;
      arcs.back().q = std::min(arcs.back().q, lane.q);
    }
    graph_.arcs_begin.assign(graph_.faults.size() + 1, 0);
    for (const Arc& arc : graph_.arcs) ++graph_.arcs_begin[arc.from + 1];
    for (size_t f = 0; f < graph_.faults.size(); ++f) graph_.arcs_begin[f + 1] += graph_.arcs_begin[f];
  }

  const model::Catalogue& catalogue_;
  const std::vector<Edge>& edges_;
  solver::Compatibility& compatible_;
  LinkGraph graph_;
  model::FlatMap<std::string_view, uint32_t, std::hash<std::string_view>> workloads_;
  std::vector<bool> leaves_structurally_;
  PortNumbers known_in_;
  PortNumbers known_out_;
};

}  // namespace

LinkGraph BuildLinkGraph(const model::Catalogue& catalogue, const std::vector<Edge>& edges,
                         solver::Compatibility& compatible) {
  return Builder(catalogue, edges, compatible).Build();
}

}  // namespace csnake::stitcher

#include "stitcher/internal/components.h"

#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/strong_components.hpp>

namespace csnake::stitcher {

std::vector<bool> ArrowsOnCycles(const std::vector<Arrow>& arrows, size_t nodes) {
  using Graph = boost::compressed_sparse_row_graph<boost::directedS, boost::no_property, boost::no_property,
                                                   boost::no_property, uint32_t, uint32_t>;
  const Graph graph(boost::edges_are_unsorted_multi_pass, arrows.begin(), arrows.end(), static_cast<uint32_t>(nodes));
  std::vector<uint32_t> component(nodes);
  boost::strong_components(graph,
                           boost::make_iterator_property_map(component.begin(), get(boost::vertex_index, graph)));
  std::vector<bool> on_cycle;
  on_cycle.reserve(arrows.size());
  for (const auto& [from, to] : arrows) on_cycle.push_back(component[from] == component[to]);
  return on_cycle;
}

std::vector<bool> LanesOnCycles(const LinkGraph& graph) {
  // The nodes are the ports. A lane is an arrow, and so is a link.
  std::vector<uint32_t> first_in;
  std::vector<uint32_t> first_out;
  uint32_t nodes = 0;
  for (const Junction& junction : graph.junctions) {
    first_in.push_back(nodes);
    first_out.push_back(nodes + static_cast<uint32_t>(junction.in.size()));
    nodes += static_cast<uint32_t>(junction.in.size() + junction.out.size());
  }
  std::vector<Arrow> arrows;
  for (const Lane& lane : graph.lanes)
    arrows.emplace_back(first_out[lane.from] + lane.out, first_in[lane.to] + lane.in);
  for (size_t f = 0; f < graph.junctions.size(); ++f) {
    const Junction& junction = graph.junctions[f];
    for (uint32_t in = 0; in < junction.in.size(); ++in)
      for (uint32_t out = 0; out < junction.out.size(); ++out)
        if (junction.Between(in, out) != Link::kNone) arrows.emplace_back(first_in[f] + in, first_out[f] + out);
  }
  std::vector<bool> on_cycle = ArrowsOnCycles(arrows, nodes);
  on_cycle.resize(graph.lanes.size());
  return on_cycle;
}

}  // namespace csnake::stitcher

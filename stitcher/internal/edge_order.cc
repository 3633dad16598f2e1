#include "stitcher/internal/edge_order.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "stitcher/fingerprint.h"

namespace csnake::stitcher {
namespace {

using model::Edge;

// An edge is large, so what decides its place in nearly all cases is sorted for it.
struct Place {
  model::Fault cause;
  model::Fault effect;
  model::EdgeType type;
  uint32_t index;
  double q;
};

// What the order means something for: the search prefers earlier ones.
auto Key(const Place& e) { return std::tuple(FaultKey(e.cause), FaultKey(e.effect), e.type, e.q); }

}  // namespace

void SortEdges(std::vector<Edge>& edges) {
  std::vector<Place> places;
  places.reserve(edges.size());
  for (const Edge& e : edges) places.push_back({e.cause, e.effect, e.type, static_cast<uint32_t>(places.size()), e.q});
  std::ranges::sort(places, [&edges](const Place& a, const Place& b) {
    const auto order = Key(a) <=> Key(b);
    return order != 0 ? order < 0 : edges[a.index] < edges[b.index];
  });
  for (uint32_t first = 0; first < places.size(); ++first) {
    if (places[first].index == first) continue;
    Edge held = std::move(edges[first]);
    uint32_t hole = first;
    for (; places[hole].index != first; hole = std::exchange(places[hole].index, hole))
      edges[hole] = std::move(edges[places[hole].index]);
    edges[hole] = std::move(held);
    places[hole].index = hole;
  }
  edges.erase(std::ranges::unique(edges).begin(), edges.end());
}

}  // namespace csnake::stitcher

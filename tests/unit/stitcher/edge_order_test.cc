#include "stitcher/internal/edge_order.h"

#include <gtest/gtest.h>

#include "tests/support/seed.h"
#include "tests/unit/model/random_findings.h"

namespace csnake::stitcher {
namespace {

using model::Edge;

// `edge`, but for one field, which is as in `other`.
template <size_t kField = 0>
std::vector<Edge> Neighbours(const Edge& edge, Edge other) {
  std::vector<Edge> neighbours = {edge};
  std::get<kField>(model::FieldsOf(neighbours.front())) = std::get<kField>(model::FieldsOf(other));
  if constexpr (kField + 1 < std::tuple_size_v<decltype(model::FieldsOf(other))>)
    std::ranges::move(Neighbours<kField + 1>(edge, std::move(other)), std::back_inserter(neighbours));
  return neighbours;
}

TEST(EdgeOrder, EdgesThatDifferInAnyFieldAreTwoInOneOrder) {
  const unsigned seed = support::Seed();
  SCOPED_TRACE("seed " + std::to_string(seed));
  model::RandomFindings random(seed);
  for (int round = 0; round < 100; ++round) {
    const Edge edge = random.SomeEdge();
    const std::vector<Edge> neighbours = Neighbours(edge, random.SomeEdge());
    for (size_t field = 0; field < neighbours.size(); ++field) {
      std::vector<Edge> one = {edge, neighbours[field], edge};
      std::vector<Edge> other = {neighbours[field], edge};
      SortEdges(one);
      SortEdges(other);
      ASSERT_EQ(one.size(), neighbours[field] == edge ? 1U : 2U) << "field " << field;
      ASSERT_EQ(one, other) << "field " << field;
    }
  }
}

}  // namespace
}  // namespace csnake::stitcher

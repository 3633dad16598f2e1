#include "stitcher/clarity.h"

#include "model/timeouts.h"
#include "model/work.h"

namespace csnake::stitcher {

Clarity ClarityOf(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges, const model::Cycle& cycle) {
  Clarity clarity{.vague = true};
  bool has_loop = false, has_error = false, has_mediator = false;
  for (const size_t index : cycle.edges) {
    const model::Edge& edge = edges[index];
    clarity.left_out += model::IsStructural(edge.type) ? 1 : static_cast<int>(edge.mediators.size());
    if (model::IsStructural(edge.type)) continue;
    const model::Site* site = catalogue.Find(edge.cause.site);
    ++clarity.steps;
    (model::IsError(edge.cause.kind) ? has_error : has_loop) = true;
    has_mediator |= !edge.mediators.empty();
    if (IsFailure(edge.cause) || (site && site->basis.starts_with(model::kLooksAtTime))) clarity.vague = false;
    clarity.usual += model::IsError(edge.effect.kind) && edge.plain_mean > 0;
    clarity.calls += site && (model::IsSlowCall(*site) || model::IsHandler(*site));
  }
  clarity.missing = has_loop && has_error ? 0 : has_error || has_mediator ? 1 : 2;
  return clarity;
}

}  // namespace csnake::stitcher

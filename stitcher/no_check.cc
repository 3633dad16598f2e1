#include "stitcher/no_check.h"

#include <algorithm>

namespace csnake::stitcher {
namespace {

// The timeout of a library call or of an exception's cause has no site of its own.
bool MayNoticeSlowness(const model::Catalogue& catalogue, const model::Fault& fault) {
  using enum model::Checks;
  if (fault.kind == model::Kind::kLibraryError || fault.kind == model::Kind::kThrow) return true;
  const model::Site* site = catalogue.Find(fault.site);
  const model::Checks checks = site != nullptr ? site->role.checks : kNone;
  return checks == kTime || checks == kWait || checks == kLimit || checks == kSize || checks == kCount;
}

}  // namespace

bool LacksCheck(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges, const model::Cycle& cycle) {
  const auto notices = [&](const model::Fault& fault) { return MayNoticeSlowness(catalogue, fault); };
  return std::ranges::any_of(cycle.edges, [&](size_t index) {
    const model::Edge& edge = edges[index];
    const bool has_error = model::IsError(edge.effect.kind) || !edge.mediators.empty();
    return model::IsOfDelay(edge) && has_error && !notices(edge.effect) &&
           std::ranges::none_of(edge.mediators, notices, &model::Mediator::fault);
  });
}

}  // namespace csnake::stitcher

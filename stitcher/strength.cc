#include "stitcher/strength.h"

#include <algorithm>

#include "model/code/work.h"
#include "stitcher/clarity.h"

namespace csnake::stitcher {
namespace {

using model::Checks;

// An error, a time-out or a limit, and not a mere flag or role.
bool IsFailure(const model::Catalogue& catalogue, const model::Fault& fault) {
  if (!model::HasOutcomes(fault.kind)) return model::IsError(fault.kind);
  const model::Site* site = catalogue.Find(fault.site);
  const Checks checks = site != nullptr ? site->role.checks : Checks::kNone;
  return AlarmOf(catalogue, fault) != Alarm::kNone || checks == Checks::kWait || checks == Checks::kTime ||
         checks == Checks::kLimit;
}

}  // namespace

bool IsTooWeak(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges,
               const std::vector<size_t>& cycle) {
  bool has_work = false, fails = false, waits = false, has_call = false;
  model::Gain gain{1, 1, 1};
  for (const size_t index : cycle) {
    const model::Edge& edge = edges[index];
    gain = gain * edge.gain;
    fails |= IsFailure(catalogue, edge.cause) || std::ranges::any_of(edge.mediators, [&](const model::Mediator& one) {
               return edge.type == model::EdgeType::kGrowthByDelay && IsFailure(catalogue, one.fault);
             });
    waits |= edge.type == model::EdgeType::kEnclosing || edge.type == model::EdgeType::kSibling;
    if (!model::IsGrowth(edge.type)) continue;
    has_work = true;
    const model::Site* site = catalogue.Find(edge.effect.site);
    has_call |= site != nullptr && model::IsSlowCall(*site);
  }
  if (!has_work || (fails && !waits)) return false;
  // A call is not timed. Its gain counts all the time between two calls, which shows no strength.
  return gain.high < kLeastGain || has_call;
}

TippingPoints::TippingPoints(const std::vector<model::Edge>& edges) : edges_(edges) {
  for (const model::Edge& edge : edges) {
    if (edge.tipping.seconds <= 0) continue;
    double& least = seconds_.try_emplace({edge.cause, edge.effect}, edge.tipping.seconds).first->second;
    least = std::min(least, edge.tipping.seconds);
  }
}

std::optional<double> TippingPoints::SecondsOf(const model::Cycle& cycle) const {
  std::optional<double> most;
  for (const size_t index : cycle.edges)
    if (const auto point = seconds_.find({edges_[index].cause, edges_[index].effect}); point != seconds_.end())
      most = std::max(most.value_or(0), point->second);
  return most;
}

bool IsNegligible(const model::Cycle& cycle, const TippingPoints& tipping) {
  const bool is_measured = cycle.gain.mid > 0;
  return is_measured && cycle.gain.mid < kNegligibleGain && !tipping.SecondsOf(cycle);
}

}  // namespace csnake::stitcher

#include "stitcher/clarity.h"

#include <algorithm>

#include "model/code/asynchronous.h"
#include "model/code/timeouts.h"
#include "model/code/work.h"
#include "stitcher/strength.h"

namespace csnake::stitcher {

Alarm AlarmOf(const model::Catalogue& catalogue, const model::Fault& fault) {
  if (fault.kind == model::Kind::kThrow) return Alarm::kLoud;
  if (fault.kind == model::Kind::kErrorReturn) return Alarm::kQuiet;
  const model::Site* site = catalogue.Find(fault.site);
  // `if (timer.Expired())` is as much a time-out as the comparison behind it.
  if (site && site->kind == model::Kind::kNegation && site->role.checks == model::Checks::kTime) return Alarm::kLoud;
  if (site && model::IsGivenError(*site) && fault.value != 0) return Alarm::kQuiet;
  if (site && model::IsDue(*site, fault.value != 0)) return Alarm::kQuiet;
  if (site == nullptr || !model::IsHandledCase(*site, fault.value != 0)) return Alarm::kNone;
  const model::Role& role = site->role;
  if (role.reaction == model::Reaction::kWaits) return Alarm::kNone;
  if (role.checks == model::Checks::kTime) return Alarm::kLoud;
  return role.checks == model::Checks::kLimit || role.checks == model::Checks::kCount ? Alarm::kQuiet : Alarm::kNone;
}

std::set<model::Fault> ErrorsOn(const std::vector<model::Edge>& edges, const model::Cycle& cycle) {
  std::set<model::Fault> hops, mediators;
  for (const size_t index : cycle.edges) {
    if (model::IsError(edges[index].cause.kind)) hops.insert(edges[index].cause);
    for (const model::Mediator& mediator : edges[index].mediators) mediators.insert(mediator.fault);
  }
  return hops.empty() ? mediators : hops;
}

Clarity ClarityOf(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges, const model::Cycle& cycle) {
  const auto errors = ErrorsOn(edges, cycle);
  Clarity clarity{.vague = std::ranges::all_of(
                      errors, [&](const model::Fault& error) { return AlarmOf(catalogue, error) == Alarm::kNone; })};
  bool has_loop = false, has_error = false;
  for (const size_t index : cycle.edges) {
    const model::Edge& edge = edges[index];
    ++(model::IsStructural(edge.type) ? clarity.inferred : clarity.steps);
    if (model::IsStructural(edge.type)) continue;
    const model::Site* site = catalogue.Find(edge.cause.site);
    (model::IsError(edge.cause.kind) ? has_error : has_loop) = true;
    const bool usual = model::IsError(edge.effect.kind) && edge.plain_mean > 0;
    clarity.usual += usual;
    // Each healthy start has its election.
    const bool timeout = edge.effect.kind == model::Kind::kDetector && AlarmOf(catalogue, edge.effect) == Alarm::kLoud;
    clarity.vague |= usual && !timeout;
    if (model::IsOfDelay(edge)) clarity.mediators += edge.mediators.size();
    clarity.calls += site && model::IsCall(*site);
    clarity.thin += edge.injected_runs < model::kTellingRuns;
    if (edge.type == model::EdgeType::kGrowthByError) clarity.light -= edge.gain.low;
  }
  clarity.slight = has_loop && cycle.gain.high < kLeastGain;
  clarity.missing = has_loop && has_error ? 0 : errors.empty() ? 2 : 1;
  return clarity;
}

}  // namespace csnake::stitcher

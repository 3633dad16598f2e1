#include "fca/mediators.h"

#include <algorithm>

#include "model/timeouts.h"

namespace csnake::fca {

using model::Conclusion;
using model::Edge;
using model::Effect;
using model::Outcomes;

namespace {

bool IsTimeout(const model::Catalogue& catalogue, const model::Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  return site != nullptr && model::TellingRank(*site) == 0 && model::IsHandledCase(*site, fault.value != 0);
}

}  // namespace

std::vector<model::Mediator> MediatorsOf(const Effect& effect, const Outcomes& outcomes,
                                         const model::Catalogue& catalogue) {
  const Edge& edge = effect.edge;
  const auto& having_it = outcomes.In(edge.workload).at(edge.effect);
  const auto is_mediator = [&](const Effect& other) {
    const Edge& error = other.edge;
    const model::Fault& fault = error.effect;
    const bool is_certain = other.conclusion == Conclusion::kShown && model::IsError(fault.kind) &&
                            error.plain_mean == 0 && error.injected_with == error.injected_runs;
    if (!is_certain || fault == edge.cause || fault == edge.effect) return false;
    if (edge.cause == edge.effect && edge.cause.kind == model::Kind::kDelay && IsTimeout(catalogue, fault)) return true;
    const auto& caused = outcomes.EffectsOf(fault);
    if (const auto found = caused.find(edge.effect); found == caused.end() || found->second != Conclusion::kShown)
      return false;
    if (model::IsError(edge.effect.kind) && (edge.plain_mean > 0 || other.first_ns > effect.first_ns)) return false;
    return std::ranges::all_of(
        having_it, [&](const Outcomes::Row* row) { return row->first.fault == fault || row->second.contains(fault); });
  };
  std::vector<const Effect*> found;
  for (const auto& [fault, other] : outcomes.rows().at(model::ExperimentOf(edge)))
    if (is_mediator(other)) found.push_back(&other);
  std::ranges::stable_sort(found, {}, &Effect::first_ns);
  std::vector<model::Mediator> mediators;
  for (const Effect* error : found) mediators.push_back({error->edge.effect, error->edge.effect_states});
  return mediators;
}

}  // namespace csnake::fca

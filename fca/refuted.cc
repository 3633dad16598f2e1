#include "fca/refuted.h"

#include <algorithm>
#include <map>
#include <utility>

namespace csnake::fca {
namespace {

using model::Edge;
using model::Fault;
using model::SiteId;

// Seconds of delay of a loop that have an effect, or may have it.
using Least = std::map<std::pair<SiteId, Fault>, double>;

Least LeastOf(const Effects& workload) {
  Least least;
  for (const Effect& effect : workload.effects) {
    const Edge& edge = effect.edge;
    if (!model::IsOfDelay(edge)) continue;
    const auto exact = workload.slept.find({edge.cause, edge.dose});
    const double total = static_cast<double>(edge.dose.total_ns) / 1e9;
    const double seconds = exact == workload.slept.end() ? total : std::min(total, exact->second);
    double& known = least.try_emplace(least.end(), {edge.cause.site, edge.effect}, seconds)->second;
    known = std::min(known, seconds);
  }
  return least;
}

}  // namespace

void HeldUp::Add(std::span<const Edge> structural) {
  for (const Edge& edge : structural)
    by_[edge.effect.site].insert(
        {edge.grown, edge.type == model::EdgeType::kSibling ? edge.cause.site : edge.effect.site});
}

const std::set<Within>& HeldUp::By(SiteId loop) const {
  static const std::set<Within> kNone;
  const auto found = by_.find(loop);
  return found == by_.end() ? kNone : found->second;
}

void FindRefuted(Effects& workload, const HeldUp& held_up) {
  const Least least = LeastOf(workload);
  std::map<SiteId, double> longest;
  for (const auto& [experiment, seconds] : workload.slept) {
    double& known = longest[experiment.first.site];
    known = std::max(known, seconds);
  }
  const auto runs = [&](const Within& within) { return std::ranges::binary_search(workload.nested, within); };
  for (Effect& effect : workload.effects) {
    Edge& edge = effect.edge;
    if (!effect.shown || !model::IsOfDelay(edge)) continue;
    for (const auto& [loop, around] : held_up.By(edge.cause.site)) {
      const auto tried = longest.find(loop);
      if (tried == longest.end() || tried->second < least.at({edge.cause.site, edge.effect})) continue;
      const bool is_so_here = runs({loop, around}) && (around == edge.cause.site || runs({edge.cause.site, around}));
      if (!is_so_here || (!edge.not_by.empty() && edge.not_by.back() == loop)) continue;
      if (!least.contains({loop, edge.effect})) edge.not_by.push_back(loop);
    }
  }
}

}  // namespace csnake::fca

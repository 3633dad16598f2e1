#include "stitcher/rank.h"

#include <algorithm>
#include <array>
#include <limits>
#include <map>

#include "stitcher/clarity.h"
#include "stitcher/cycles.h"
#include "stitcher/strength.h"

namespace csnake::stitcher {
namespace {

// Less comes first; earlier fields count first.
struct RankKey {
  ptrdiff_t verdict = 0;
  bool doubtful = false;
  bool returns_less = false;
  int missing = 0;
  bool obscure = false;
  double tipping_seconds = 0;
  double negated_gain = 0;

  auto operator<=>(const RankKey&) const = default;
};

RankKey StandingOf(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges,
                   const TippingPoints& tipping, const model::Cycle& cycle) {
  using enum model::Verdict;
  constexpr std::array kOrder = {kConfirmed, kConditional, kPlausible, kDamped, kRecovers, kExpected};
  const ptrdiff_t verdict = std::ranges::find(kOrder, cycle.verdict) - kOrder.begin();
  if (cycle.verdict != kPlausible) return {.verdict = verdict};
  const Clarity clarity = ClarityOf(catalogue, edges, cycle);
  const bool has_both = CountInjectedDelays(edges, cycle) > 0 && !ErrorsOn(edges, cycle).empty();
  return {.verdict = verdict,
          .doubtful = model::IsDoubtful(cycle),
          .returns_less = !has_both || cycle.gain.mid < 1,
          .missing = clarity.missing,
          .obscure = clarity.IsObscure(),
          .tipping_seconds = tipping.SecondsOf(cycle).value_or(std::numeric_limits<double>::max()),
          .negated_gain = -cycle.gain.mid};
}

}  // namespace

void RankFindings(const model::Catalogue& catalogue, model::Findings& findings) {
  const TippingPoints tipping(findings.edges);
  std::map<size_t, RankKey> standings;  // By first cycle.
  for (const model::Cluster& cluster : findings.clusters)
    standings[cluster.cycles.front()] =
        StandingOf(catalogue, findings.edges, tipping, findings.cycles[cluster.cycles.front()]);
  std::ranges::stable_sort(findings.clusters, {},
                           [&](const model::Cluster& cluster) { return standings.at(cluster.cycles.front()); });
}

}  // namespace csnake::stitcher

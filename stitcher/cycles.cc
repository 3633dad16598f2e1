#include "stitcher/cycles.h"

#include <algorithm>
#include <string>

#include "model/runs/flat_map.h"
#include "stitcher/clusters.h"
#include "stitcher/fingerprint.h"
#include "stitcher/internal/edge_order.h"
#include "stitcher/internal/search.h"
#include "stitcher/internal/structure.h"
#include "stitcher/no_check.h"
#include "stitcher/single_run.h"
#include "stitcher/strength.h"

namespace csnake::stitcher {
namespace {

using model::Code;
using model::Cycle;
using model::Edge;
using model::Result;

Result<void> CheckRange(std::string_view name, int64_t value, int64_t low, int64_t high) {
  if (value >= low && value <= high) return {};
  return Fail(Code::kInvalidArgument, "finding cycles: " + std::string(name) + " is " + std::to_string(value) +
                                          "; set it to " + std::to_string(low) + ".." + std::to_string(high));
}

Result<void> CheckOptions(const CycleOptions& options) {
  constexpr int64_t kMany = 1'000'000'000'000;
  auto checked = CheckRange("length_max", options.length_max, 1, 32);
  if (checked) checked = CheckRange("delays_max", options.delays_max, 0, options.length_max);
  if (checked) checked = CheckRange("steps_max", options.steps_max, 1, kMany);
  if (checked) checked = CheckRange("ways_max", options.ways_max, 1, kMany);
  if (checked && !(options.q_max > 0))
    checked = Fail(Code::kInvalidArgument, "finding cycles: q_max is not above 0; set it to the false discovery rate");
  return checked;
}

Result<void> CheckSites(const model::Catalogue& catalogue, const std::vector<Edge>& edges) {
  model::FlatSet<model::SiteId> checked;
  for (const Edge& edge : edges) {
    for (const model::SiteId site : {edge.cause.site, edge.effect.site}) {
      if (checked.insert(site).second && catalogue.Find(site) == nullptr)
        return Fail(Code::kCorrupt, "finding cycles: an edge of workload \"" + edge.workload + "\" names site " +
                                        model::ToHex(site.value) +
                                        ", which the site catalogue does not have; analyse with the catalogue of the "
                                        "campaign that made the edges");
    }
  }
  return {};
}

// A story begins with a loop that is slow, when it has one.
std::vector<size_t> FromADelay(std::vector<size_t> cycle, const std::vector<Edge>& edges) {
  const auto first = std::ranges::min_element(cycle, {}, [&](size_t index) {
    return std::pair(!model::IsOfDelay(edges[index]), FaultKey(edges[index].cause));
  });
  std::ranges::rotate(cycle, first);
  return cycle;
}

// Which callers differ, and in which tests. If none do, the doubt is about a predicate.
std::string DoubtOf(const std::vector<const Edge*>& chain, solver::Compatibility& compatible) {
  for (size_t i = 0; i < chain.size(); ++i) {
    const Edge& next = *chain[(i + 1) % chain.size()];
    const solver::Verdict link = compatible.Link(*chain[i], next);
    if (link.doubtful)
      return "two edges were never seen on the same call path (" + link.core.front() + " in " + chain[i]->workload +
             ", " + link.core.back() + " in " + next.workload + "); a soak trial decides";
  }
  return "no test showed that the predicate gives the same answer in both places that ask it; a soak trial decides";
}

Cycle ToCycle(const model::Catalogue& catalogue, const Candidate& candidate, const std::vector<Edge>& edges,
              const TippingPoints& tipping, solver::Compatibility& compatible) {
  Cycle cycle;
  cycle.gain = {1, 1, 1};
  cycle.edges = FromADelay(candidate.edges, edges);
  std::vector<model::Fault> faults;
  std::vector<const Edge*> chain;
  for (const size_t index : cycle.edges) {
    chain.push_back(&edges[index]);
    faults.push_back(chain.back()->cause);
    cycle.gain = cycle.gain * chain.back()->gain;
  }
  cycle.fingerprint = Fingerprint(faults);
  cycle.decided = candidate.decided;
  cycle.verdict = model::VerdictOf(candidate.reason);
  cycle.reason = candidate.reason;
  cycle.needs = compatible.Chain(chain).needs;
  if (candidate.doubtful)
    cycle.doubt = DoubtOf(chain, compatible);
  else if (cycle.verdict == model::Verdict::kPlausible && LacksCheck(catalogue, edges, cycle))
    cycle.doubt = kNoCheckDoubt;
  else if (cycle.verdict == model::Verdict::kPlausible && IsNegligible(cycle, tipping))
    cycle.doubt = kNegligibleDoubt;
  else
    cycle.doubt = SingleRunDoubt(edges, cycle);
  return cycle;
}

}  // namespace

Result<model::Findings> FindCycles(const model::Catalogue& catalogue, std::vector<Edge> edges,
                                   solver::Compatibility& compatible, const CycleOptions& options) {
  auto checked = CheckOptions(options);
  if (checked) checked = CheckSites(catalogue, edges);
  if (!checked) return std::unexpected(std::move(checked.error()));
  model::Findings findings;
  SortEdges(edges);
  const LinkGraph graph = BuildLinkGraph(catalogue, edges, compatible);
  const SearchResult found = FindCandidates(catalogue, edges, graph, compatible, options);
  findings.complete = found.complete;
  const TippingPoints tipping(edges);
  for (const Candidate& candidate : found.candidates)
    findings.cycles.push_back(ToCycle(catalogue, candidate, edges, tipping, compatible));
  findings.clusters = FindClusters(catalogue, edges, findings.cycles);
  findings.edges = std::move(edges);
  return findings;
}

int CountInjectedDelays(const std::vector<Edge>& edges, const Cycle& cycle) {
  return static_cast<int>(std::ranges::count_if(cycle.edges, [&](size_t i) { return model::IsOfDelay(edges[i]); }));
}

}  // namespace csnake::stitcher

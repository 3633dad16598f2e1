#include "stitcher/clusters.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "model/findings/cycle_id.h"
#include "stitcher/clarity.h"
#include "stitcher/internal/core.h"
#include "stitcher/internal/leaders.h"
#include "stitcher/single_run.h"

namespace csnake::stitcher {
namespace {

using model::Cluster;
using model::Cycle;
using model::Edge;
using model::Fault;

// A cycle, and what it leaves to the reader.
struct Story {
  Core core;
  bool damped = false;
  Doubt doubt = Doubt::kNone;
  Clarity clarity;
};

}  // namespace

std::vector<Cluster> FindClusters(const model::Catalogue& catalogue, const std::vector<Edge>& edges,
                                  const std::vector<Cycle>& cycles) {
  const Cores cores(catalogue, edges);
  std::vector<Story> stories;
  for (const Cycle& cycle : cycles)
    stories.push_back({cores.Of(cycle.edges), cycle.verdict == model::Verdict::kDamped, DoubtAbout(edges, cycle),
                       ClarityOf(catalogue, edges, cycle)});
  std::vector<size_t> order(cycles.size());
  std::iota(order.begin(), order.end(), size_t{0});
  std::ranges::stable_sort(order, {}, [&](size_t cycle) {
    const Story& story = stories[cycle];
    return std::tuple(story.damped, story.doubt, story.core.size(), story.clarity.steps, cycles[cycle].edges.size());
  });

  Leaders leaders;
  std::vector<Cluster> clusters;
  for (const size_t cycle : order) {
    const Core& core = stories[cycle].core;
    if (const auto leader = leaders.FindWithin(core)) {
      clusters[*leader].cycles.push_back(cycle);
      continue;
    }
    clusters.push_back({.id = model::IdOfParts(core), .cycles = {cycle}});
    leaders.Add(core);
  }
  for (Cluster& cluster : clusters) {
    const Core core = stories[cluster.cycles.front()].core;
    std::set<Fault> loops;
    for (const size_t cycle : cluster.cycles)
      if (stories[cycle].core == core)
        for (const Fault& loop : cores.FaultsOf(cycles[cycle].edges)) loops.insert(loop);
    cluster.loops.assign(loops.begin(), loops.end());
    std::ranges::sort(cluster.cycles);
    const auto first = std::ranges::min_element(cluster.cycles, {}, [&](size_t cycle) {
      const Story& story = stories[cycle];
      return std::tuple(story.damped, story.doubt, story.core != core, story.clarity);
    });
    std::rotate(cluster.cycles.begin(), first, first + 1);
  }
  std::ranges::sort(clusters, {}, [](const Cluster& cluster) { return cluster.cycles.front(); });
  return clusters;
}

}  // namespace csnake::stitcher

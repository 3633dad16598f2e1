#include "stitcher/join.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <vector>

#include "stitcher/clarity.h"
#include "stitcher/cycles.h"
#include "stitcher/fingerprint.h"
#include "stitcher/single_run.h"

namespace csnake::stitcher {
namespace {

using model::Cluster;
using model::Fault;
using model::Findings;
using Errors = std::set<Fault>;

bool IsSure(const model::Cycle& cycle) { return cycle.verdict == model::Verdict::kPlausible && cycle.doubt.empty(); }

struct Way {
  size_t cycle = 0;
  Clarity clarity;
  Errors errors;
};

// As numbered in the header.
constexpr int kLastTier = 3;
int TierOf(const Clarity& clarity) {
  if (clarity.vague || clarity.steps > 2) return kLastTier;
  return clarity.missing == 0 && clarity.inferred == 0 ? 1 : 2;
}

// A finding of one loop.
struct Part {
  size_t cluster = 0;
  int tier = kLastTier;
  std::vector<Way> ways = {};  // The plausible ones that have an error and no more doubt than the best, clearest first.
  Errors names = {};           // That may name its finding: of its clearest ways.

  const Way& WayBy(const Fault& name) const {
    return *std::ranges::find_if(ways, [&](const Way& way) { return way.errors.contains(name); });
  }
};

Part PartOf(const model::Catalogue& catalogue, const Findings& findings, size_t cluster, Doubt doubt) {
  Part part{.cluster = cluster};
  for (const size_t index : findings.clusters[cluster].cycles) {
    const model::Cycle& cycle = findings.cycles[index];
    if (cycle.verdict != model::Verdict::kPlausible || DoubtAbout(findings.edges, cycle) > doubt) continue;
    if (Errors errors = ErrorsOn(findings.edges, cycle); !errors.empty())
      part.ways.push_back({index, ClarityOf(catalogue, findings.edges, cycle), std::move(errors)});
  }
  if (part.ways.empty()) return part;
  std::ranges::stable_sort(part.ways, {}, [](const Way& way) { return std::pair(TierOf(way.clarity), way.clarity); });
  const Clarity& best = part.ways.front().clarity;
  const bool has_loop = CountInjectedDelays(findings.edges, findings.cycles[part.ways.front().cycle]) > 0;
  if (has_loop) part.tier = TierOf(best);
  for (const Way& way : part.ways)
    if (TierOf(way.clarity) == TierOf(best) && way.clarity.steps <= best.steps)
      part.names.insert(way.errors.begin(), way.errors.end());
  return part;
}

struct Group {
  Fault error;
  Way story = {};
  std::vector<size_t> clusters = {};
  Errors names = {};  // Of all its loops.
  Errors near = {};   // Also those that bring one of its loops back in one step.

  void Add(const Part& part) {
    clusters.push_back(part.cluster);
    names.insert(part.names.begin(), part.names.end());
    near.insert(part.names.begin(), part.names.end());
    for (const Way& way : part.ways)
      if (way.clarity.steps <= 2) near.insert(way.errors.begin(), way.errors.end());
  }
};

// The error that names the next finding, of `parts` that all have a name. Of two that the same loops have, the one that
// the slow loop brings first.
Fault BestName(const model::Catalogue& catalogue, const std::vector<Part>& parts) {
  std::map<Fault, int> having;
  std::map<Fault, size_t> before;
  for (const Part& part : parts)
    for (const Fault& error : part.names) {
      ++having[error];
      before[error] += part.WayBy(error).clarity.mediators;
    }
  return std::ranges::min(having | std::views::keys, {}, [&](const Fault& error) {
    return std::tuple(AlarmOf(catalogue, error), -having[error], before[error], FaultKey(error));
  });
}

// Takes those out of `parts` that `error` names.
Group Take(std::vector<Part>& parts, const Fault& error) {
  Group group{.error = error};
  std::erase_if(parts, [&](const Part& part) {
    if (!part.names.contains(error)) return false;
    const Way& way = part.WayBy(error);
    if (group.clusters.empty() || way.clarity < group.story.clarity) group.story = way;
    group.Add(part);
    return true;
  });
  return group;
}

// False when it shares no error with any. It adds none to the group, so the order of parts does not matter.
bool Attach(const Part& part, std::vector<Group>& groups) {
  for (const Way& way : part.ways) {
    if (TierOf(way.clarity) > part.tier) break;
    auto group = std::ranges::find_if(groups, [&](const Group& one) { return way.errors.contains(one.error); });
    if (group == groups.end())
      group = std::ranges::find_if(groups, [&](const Group& one) {
        const Errors& errors = part.tier == kLastTier ? one.near : one.names;
        return std::ranges::any_of(way.errors, [&](const Fault& error) { return errors.contains(error); });
      });
    if (group == groups.end()) continue;
    group->clusters.push_back(part.cluster);
    return true;
  }
  return false;
}

std::vector<Group> GroupsOf(const model::Catalogue& catalogue, const Findings& findings) {
  // What rests on a single run comes last, so it never tells the story of a finding that has a sure one.
  std::map<std::pair<Doubt, int>, std::vector<Part>> tiers;
  for (size_t i = 0; i < findings.clusters.size(); ++i) {
    const model::Cycle& best = findings.cycles[findings.clusters[i].cycles.front()];
    const Doubt doubt = DoubtAbout(findings.edges, best);
    if (best.verdict != model::Verdict::kPlausible || doubt == Doubt::kLink) continue;
    if (Part part = PartOf(catalogue, findings, i, doubt); !part.names.empty())
      tiers[{doubt, part.tier}].push_back(std::move(part));
  }
  std::vector<Group> groups;
  for (auto& [tier, parts] : tiers) {
    std::erase_if(parts, [&](const Part& part) { return Attach(part, groups); });
    while (!parts.empty()) groups.push_back(Take(parts, BestName(catalogue, parts)));
  }
  return groups;
}

std::string IdOf(const Fault& error) {
  return "c-" + model::ToHex(model::HashMix(model::Hash("csnake-finding-2"), error.site.value)).substr(0, 12);
}

Cluster Joined(const Findings& findings, const Group& group) {
  Cluster joined{.id = IdOf(group.error), .cycles = {}};
  std::set<Fault> loops;
  for (const size_t index : group.clusters) {
    const Cluster& cluster = findings.clusters[index];
    loops.insert(cluster.loops.begin(), cluster.loops.end());
    joined.cycles.insert(joined.cycles.end(), cluster.cycles.begin(), cluster.cycles.end());
  }
  joined.loops.assign(loops.begin(), loops.end());
  std::ranges::sort(joined.cycles, {}, [&](size_t cycle) { return std::pair(cycle != group.story.cycle, cycle); });
  return joined;
}

}  // namespace

bool HadId(const Findings& findings, const Cluster& cluster, std::string_view id) {
  return std::ranges::any_of(cluster.cycles, [&](size_t cycle) {
    return std::ranges::any_of(ErrorsOn(findings.edges, findings.cycles[cycle]),
                               [&](const Fault& error) { return IdOf(error) == id; });
  });
}

void JoinFindings(const model::Catalogue& catalogue, Findings& findings) {
  std::map<size_t, Cluster> joined;  // By the place of the first that it replaces.
  std::set<size_t> replaced;
  for (const Group& group : GroupsOf(catalogue, findings)) {
    replaced.insert(group.clusters.begin(), group.clusters.end());
    joined.emplace(std::ranges::min(group.clusters), Joined(findings, group));
  }
  std::vector<Cluster> clusters;
  for (size_t i = 0; i < findings.clusters.size(); ++i) {
    if (const auto found = joined.find(i); found != joined.end())
      clusters.push_back(std::move(found->second));
    else if (!replaced.contains(i))
      clusters.push_back(std::move(findings.clusters[i]));
  }
  const auto is_sure = [&](const Cluster& cluster) { return IsSure(findings.cycles[cluster.cycles.front()]); };
  const auto sure = std::ranges::find_if(clusters, is_sure);
  std::ranges::stable_sort(sure, std::find_if_not(sure, clusters.end(), is_sure), {}, [&](const Cluster& cluster) {
    const Clarity clarity = ClarityOf(catalogue, findings.edges, findings.cycles[cluster.cycles.front()]);
    return std::tuple(clarity.missing, TierOf(clarity), clarity.steps, -std::ssize(cluster.loops));
  });
  findings.clusters = std::move(clusters);
}

}  // namespace csnake::stitcher

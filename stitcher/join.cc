#include "stitcher/join.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "stitcher/clarity.h"
#include "stitcher/fingerprint.h"

namespace csnake::stitcher {
namespace {

using model::Cluster;
using model::Fault;
using model::Findings;
using Errors = std::set<Fault>;

// That are hops; where none is, those that had to happen on the way.
Errors ErrorsOn(const Findings& findings, const model::Cycle& cycle) {
  Errors hops, mediators;
  for (const size_t index : cycle.edges) {
    const model::Edge& edge = findings.edges[index];
    if (model::IsError(edge.cause.kind)) hops.insert(edge.cause);
    for (const model::Mediator& mediator : edge.mediators) mediators.insert(mediator.fault);
  }
  return hops.empty() ? mediators : hops;
}

bool IsSure(const model::Cycle& cycle) { return cycle.verdict == model::Verdict::kPlausible && cycle.doubt.empty(); }

struct Part {
  size_t cluster = 0;
  Errors errors;  // By which its loops come back.
};

Part PartOf(const Findings& findings, size_t cluster) {
  Part part{.cluster = cluster, .errors = {}};
  size_t fewest = 0;
  for (const size_t index : findings.clusters[cluster].cycles) {
    if (!IsSure(findings.cycles[index])) continue;
    Errors errors = ErrorsOn(findings, findings.cycles[index]);
    if (errors.empty() || (fewest > 0 && errors.size() > fewest)) continue;
    if (errors.size() != fewest) part.errors.clear();
    fewest = errors.size();
    part.errors.merge(errors);
  }
  return part;
}

struct Group {
  Fault error;
  std::vector<Part> parts;
  Errors errors;  // Of all.
};

// Takes out of `parts` those that share an error, the one that most have first.
template <typename MayJoin>
void Take(std::vector<Part>& parts, MayJoin may_join, std::vector<Group>& groups) {
  while (true) {
    std::map<Fault, size_t> having;
    for (const Part& part : parts)
      for (const Fault& error : part.errors)
        if (may_join(error)) ++having[error];
    if (having.empty()) return;
    Group group;
    group.error = std::ranges::max_element(having, [](const auto& a, const auto& b) {
                    return a.second != b.second ? a.second < b.second : FaultKey(a.first) > FaultKey(b.first);
                  })->first;
    std::erase_if(parts, [&](const Part& part) {
      if (!part.errors.contains(group.error)) return false;
      group.errors.insert(part.errors.begin(), part.errors.end());
      group.parts.push_back(part);
      return true;
    });
    groups.push_back(std::move(group));
  }
}

// Parts whose conditions answer otherwise on the ways of a group, to the one with which they have most in common.
void JoinByConditions(std::vector<Part>& parts, std::vector<Group>& groups) {
  std::erase_if(parts, [&](const Part& part) {
    const auto common = [&](const Group& group) {
      return std::ranges::count_if(part.errors, [&](const Fault& error) { return group.errors.contains(error); });
    };
    const auto best = std::ranges::max_element(groups, {}, common);
    if (best == groups.end() || common(*best) == 0) return false;
    best->parts.push_back(part);
    return true;
  });
}

std::string IdOf(const Fault& error) {
  return "c-" + model::ToHex(model::HashMix(model::Hash("csnake-finding-2"), error.site.value)).substr(0, 12);
}

Cluster Joined(const model::Catalogue& catalogue, const Findings& findings, const Group& group) {
  Cluster joined{.id = IdOf(group.error), .cycles = {}};
  std::set<Fault> loops;
  for (const Part& part : group.parts) {
    const Cluster& cluster = findings.clusters[part.cluster];
    loops.insert(cluster.loops.begin(), cluster.loops.end());
    joined.cycles.insert(joined.cycles.end(), cluster.cycles.begin(), cluster.cycles.end());
  }
  joined.loops.assign(loops.begin(), loops.end());
  const auto story = [&](const Part& part) { return findings.clusters[part.cluster].cycles.front(); };
  const size_t first = story(*std::ranges::min_element(group.parts, {}, [&](const Part& part) {
    const model::Cycle& cycle = findings.cycles[story(part)];
    return std::pair(ClarityOf(catalogue, findings.edges, cycle), !ErrorsOn(findings, cycle).contains(group.error));
  }));
  std::ranges::sort(joined.cycles, {}, [first](size_t cycle) { return std::pair(cycle != first, cycle); });
  return joined;
}

}  // namespace

bool HadId(const Findings& findings, const Cluster& cluster, std::string_view id) {
  return std::ranges::any_of(cluster.cycles, [&](size_t cycle) {
    return std::ranges::any_of(ErrorsOn(findings, findings.cycles[cycle]),
                               [&](const Fault& error) { return IdOf(error) == id; });
  });
}

void JoinFindings(const model::Catalogue& catalogue, Findings& findings) {
  std::vector<Part> parts;
  std::vector<Group> groups;
  for (size_t i = 0; i < findings.clusters.size(); ++i)
    if (IsSure(findings.cycles[findings.clusters[i].cycles.front()])) parts.push_back(PartOf(findings, i));
  Take(parts, IsFailure, groups);
  JoinByConditions(parts, groups);
  Take(parts, [](const Fault&) { return true; }, groups);

  std::map<size_t, Cluster> joined;  // By the place of the first that it replaces.
  std::set<size_t> replaced;
  for (const Group& group : groups) {
    for (const Part& part : group.parts) replaced.insert(part.cluster);
    joined.emplace(std::ranges::min(group.parts, {}, &Part::cluster).cluster, Joined(catalogue, findings, group));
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
    return std::tuple(clarity.missing, clarity.steps, -std::ssize(cluster.loops));
  });
  findings.clusters = std::move(clusters);
}

}  // namespace csnake::stitcher

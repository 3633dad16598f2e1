#include "stitcher/join.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "stitcher/clarity.h"
#include "stitcher/cycles.h"
#include "stitcher/fingerprint.h"
#include "stitcher/rank.h"
#include "stitcher/single_run.h"

namespace csnake::stitcher {
namespace {

using model::Cluster;
using model::Fault;
using model::Findings;
using Errors = std::set<Fault>;

struct Way {
  size_t cycle = 0;
  Clarity clarity;
  Errors errors;
  bool is_outer = false;  // Its loop only surrounds the work that its error brings.

  bool TellsMoreThan(const Way& other) const {
    return std::tie(is_outer, clarity) < std::tie(other.is_outer, other.clarity);
  }
};

using Hops = std::set<std::pair<Fault, Fault>>;

// The hops from an error to a loop around a loop that gets many times its extra iterations. The loop over a database's keys
// is the work, and not the loop over the databases. A helper that runs a few times for each key is not the work either.
Hops HopsToOuterLoops(const std::vector<model::Edge>& edges) {
  constexpr double kManyTimes = 10;
  std::map<std::pair<Fault, Fault>, double> extra;
  std::map<Fault, std::set<Fault>> inside;
  for (const model::Edge& edge : edges) {
    if (edge.type == model::EdgeType::kEnclosing) inside[edge.effect].insert(edge.cause);
    if (edge.type != model::EdgeType::kGrowthByError) continue;
    double& most = extra[{edge.cause, edge.effect}];
    most = std::max(most, edge.injected_mean - edge.plain_mean);
  }
  Hops outer;
  for (const auto& [hop, iterations] : extra)
    for (const Fault& inner : inside[hop.second])
      if (const auto more = extra.find({hop.first, inner});
          more != extra.end() && more->second >= kManyTimes * iterations)
        outer.insert(hop);
  return outer;
}

// As numbered in the header.
constexpr int kLastTier = 3;
int TierOf(const Clarity& clarity) {
  if (clarity.IsObscure()) return kLastTier;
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

Part PartOf(const model::Catalogue& catalogue, const Findings& findings, size_t cluster, Doubt doubt,
            const Hops& outer) {
  Part part{.cluster = cluster};
  for (const size_t index : findings.clusters[cluster].cycles) {
    const model::Cycle& cycle = findings.cycles[index];
    if (cycle.verdict != model::Verdict::kPlausible || DoubtAbout(findings.edges, cycle) > doubt) continue;
    const bool is_outer = std::ranges::any_of(cycle.edges, [&](size_t edge) {
      return outer.contains({findings.edges[edge].cause, findings.edges[edge].effect});
    });
    if (Errors errors = ErrorsOn(findings.edges, cycle); !errors.empty())
      part.ways.push_back({index, ClarityOf(catalogue, findings.edges, cycle), std::move(errors), is_outer});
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

// The parts of one tier that have no group yet. All have a name.
class Unnamed {
 public:
  Unnamed(const model::Catalogue& catalogue, const std::vector<Part>& parts) : parts_(parts), taken_(parts.size()) {
    for (size_t index = 0; index < parts.size(); ++index)
      for (const Fault& error : parts[index].names) {
        names_[error].parts.push_back(index);
        Count(names_[error], parts[index], error, 1);
      }
    for (auto& [error, name] : names_) {
      name.alarm = AlarmOf(catalogue, error);
      best_first_.emplace(RankOf(error), error);
    }
  }

  bool empty() const { return best_first_.empty(); }

  // Takes out those that the best error names.
  Group Take() {
    Group group{.error = best_first_.begin()->second};
    for (const size_t index : names_.at(group.error).parts) {
      if (taken_[index]) continue;
      taken_[index] = true;
      const Part& part = parts_[index];
      const Way& way = part.WayBy(group.error);
      if (group.clusters.empty() || way.TellsMoreThan(group.story)) group.story = way;
      group.Add(part);
      for (const Fault& error : part.names) {
        best_first_.erase(RankOf(error));
        Count(names_.at(error), part, error, -1);
        if (names_.at(error).having > 0) best_first_.emplace(RankOf(error), error);
      }
    }
    return group;
  }

 private:
  struct Name {
    std::vector<size_t> parts;
    Alarm alarm = Alarm::kNone;
    int64_t having = 0;  // Parts that are left,
    int64_t before = 0;  // and their mediators.
  };
  using Rank = std::tuple<Alarm, int64_t, int64_t, decltype(FaultKey(Fault()))>;

  static void Count(Name& name, const Part& part, const Fault& error, int64_t sign) {
    name.having += sign;
    name.before += sign * static_cast<int64_t>(part.WayBy(error).clarity.mediators);
  }

  // Of two errors that the same loops have, the one that the slow loop brings first.
  Rank RankOf(const Fault& error) const {
    const Name& name = names_.at(error);
    return {name.alarm, -name.having, name.before, FaultKey(error)};
  }

  const std::vector<Part>& parts_;
  std::vector<bool> taken_;
  std::map<Fault, Name> names_;
  std::map<Rank, Fault> best_first_;
};

class Groups {
 public:
  void Add(Group group) {
    by_error_.try_emplace(group.error, all_.size());
    for (const Fault& error : group.names) by_name_.try_emplace(error, all_.size());
    for (const Fault& error : group.near) by_near_.try_emplace(error, all_.size());
    all_.push_back(std::move(group));
  }

  // False when it shares no error with any. It adds none to the group, so the order of parts does not matter.
  bool Attach(const Part& part) {
    for (const Way& way : part.ways) {
      if (TierOf(way.clarity) > part.tier) break;
      size_t group = FirstWith(way.errors, by_error_);
      if (group == all_.size()) group = FirstWith(way.errors, part.tier == kLastTier ? by_near_ : by_name_);
      if (group == all_.size()) continue;
      all_[group].clusters.push_back(part.cluster);
      return true;
    }
    return false;
  }

  std::vector<Group> Take() { return std::move(all_); }

 private:
  using First = std::map<Fault, size_t>;  // The first group that has an error.

  size_t FirstWith(const Errors& errors, const First& firsts) const {
    size_t first = all_.size();
    for (const Fault& error : errors)
      if (const auto found = firsts.find(error); found != firsts.end()) first = std::min(first, found->second);
    return first;
  }

  std::vector<Group> all_;
  First by_error_;
  First by_name_;
  First by_near_;
};

std::vector<Group> GroupsOf(const model::Catalogue& catalogue, const Findings& findings) {
  // What rests on a single run comes last, so it never tells the story of a finding that has a sure one.
  std::map<std::pair<Doubt, int>, std::vector<Part>> tiers;
  const Hops outer = HopsToOuterLoops(findings.edges);
  for (size_t i = 0; i < findings.clusters.size(); ++i) {
    const model::Cycle& best = findings.cycles[findings.clusters[i].cycles.front()];
    const Doubt doubt = DoubtAbout(findings.edges, best);
    if (best.verdict != model::Verdict::kPlausible || doubt == Doubt::kLink) continue;
    if (Part part = PartOf(catalogue, findings, i, doubt, outer); !part.names.empty())
      tiers[{doubt, part.tier}].push_back(std::move(part));
  }
  Groups groups;
  for (auto& [tier, parts] : tiers) {
    std::erase_if(parts, [&](const Part& part) { return groups.Attach(part); });
    for (Unnamed unnamed(catalogue, parts); !unnamed.empty();) groups.Add(unnamed.Take());
  }
  return groups.Take();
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
  findings.clusters = std::move(clusters);
  RankFindings(catalogue, findings);
}

}  // namespace csnake::stitcher

#include "stitcher/internal/search.h"

#include <algorithm>
#include <limits>
#include <set>
#include <tuple>

#include "stitcher/internal/chooser.h"
#include "stitcher/internal/core.h"
#include "stitcher/internal/distances.h"
#include "stitcher/internal/leaders.h"
#include "stitcher/internal/paths.h"
#include "stitcher/verdict.h"

namespace csnake::stitcher {
namespace {

// Total, because a cycle of faults occurs once.
bool RankedBefore(const Candidate& a, const Candidate& b) {
  const auto key = [](const Candidate& c) {
    const int delays = c.delays == 1 ? -1 : c.delays;
    return std::tuple(model::VerdictOf(c.reason), c.doubtful, c.once, delays, c.measured, c.edges.size(), c.q);
  };
  return key(a) != key(b) ? key(a) < key(b) : a.faults < b.faults;
}

class Search {
 public:
  Search(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges, const LinkGraph& graph,
         solver::Compatibility& compatible, const CycleOptions& options)
      : graph_(graph),
        compatible_(compatible),
        options_(options),
        cores_(catalogue, edges),
        edges_(edges),
        extender_(graph, compatible, scope_),
        distances_(graph) {}

  SearchResult Run() {
    if (options_.every_cycle) {
      EveryCycle();
    } else {
      for (int delays = 1; delays <= options_.delays_max; ++delays) LoopsThatFeedThemselves(delays);
      ErrorsThatPersist();
    }
    std::ranges::sort(result_.candidates, RankedBefore);
    return std::move(result_);
  }

 private:
  bool IsLoop(uint32_t fault) const { return graph_.faults[fault].kind == model::Kind::kDelay; }

  template <typename IsOpen>
  void Open(int delays_max, IsOpen is_open) {
    scope_.delays_max = delays_max;
    scope_.open.clear();
    for (const Lane& lane : graph_.lanes) scope_.open.push_back(is_open(lane));
  }

  void EveryCycle() {
    steps_left_ = options_.steps_max;
    for (uint32_t start = 0; start < graph_.faults.size(); ++start) {
      Open(options_.delays_max, [start](const Lane& lane) { return lane.from >= start && lane.to >= start; });
      Explore(start, std::numeric_limits<size_t>::max());
    }
  }

  // With `delays` of them slow. What a smaller set of loops tells is not told again.
  void LoopsThatFeedThemselves(int delays) {
    steps_ = 0;
    std::vector<bool> wanted;
    for (uint32_t fault = 0; fault < graph_.faults.size(); ++fault)
      wanted.push_back(IsLoop(fault) && !told_.FindWithin(cores_.Of(std::vector{graph_.faults[fault]})));
    const size_t first = result_.candidates.size();
    for (uint32_t start = 0; start < graph_.faults.size(); ++start) {
      if (!wanted[start]) continue;
      Open(delays, [&](const Lane& lane) {
        return !lane.delay || lane.from == start || (delays > 1 && lane.from > start && wanted[lane.from]);
      });
      ExploreInTurn(start, static_cast<size_t>(std::ranges::count(wanted.begin() + start, wanted.end(), true)));
    }
    for (size_t i = first; i < result_.candidates.size(); ++i)
      if (const Core core = cores_.Of(result_.candidates[i].edges);
          result_.candidates[i].IsSure() && !told_.FindWithin(core))
        told_.Add(core);
  }

  void ErrorsThatPersist() {
    steps_ = 0;
    for (uint32_t start = 0; start < graph_.faults.size(); ++start) {
      if (IsLoop(start)) continue;
      Open(0, [&](const Lane& lane) {
        return lane.persists && lane.from >= start && lane.to >= start && !IsLoop(lane.from) && !IsLoop(lane.to);
      });
      ExploreInTurn(start, graph_.faults.size() - start);
    }
  }

  // `left`: starts that share what is left of the work, this one too.
  void ExploreInTurn(uint32_t start, size_t left) {
    const int64_t share = (options_.steps_max - steps_) / static_cast<int64_t>(left) + 1;
    steps_left_ = share;
    const size_t first = result_.candidates.size();
    Explore(start, static_cast<size_t>(options_.ways_max));
    steps_ += share - std::max<int64_t>(steps_left_, 0);
    const auto begin = result_.candidates.begin() + static_cast<std::ptrdiff_t>(first);
    std::ranges::sort(begin, result_.candidates.end(), RankedBefore);
    if (result_.candidates.size() - first > static_cast<size_t>(options_.ways_max))
      result_.candidates.resize(first + static_cast<size_t>(options_.ways_max));
  }

  // Shorter cycles first, until `enough` are sure.
  void Explore(uint32_t start, size_t enough) {
    const size_t first = result_.candidates.size();
    distances_.Measure(start, scope_.open, options_.length_max);
    for (length_ = 1; length_ <= options_.length_max && steps_left_ >= 0; ++length_) {
      Path path;
      path.faults = {start};
      DepthFirst(path);
      const auto sure = std::ranges::count_if(result_.candidates.begin() + static_cast<std::ptrdiff_t>(first),
                                              result_.candidates.end(), &Candidate::IsSure);
      if (static_cast<size_t>(sure) >= enough) break;
    }
    if (steps_left_ < 0) result_.complete = false;
  }

  bool MayReturn(const Arc& arc, int left) const {
    for (uint32_t i = arc.lanes_begin; i < arc.lanes_end; ++i)
      if (scope_.open[i] && distances_.From(arc.to, graph_.lanes[i].in) <= left) return true;
    return false;
  }

  void DepthFirst(const Path& path) {
    const int left = length_ - static_cast<int>(path.arcs.size()) - 1;  // Edges after the next.
    const uint32_t last = path.faults.back();
    for (uint32_t a = graph_.arcs_begin[last]; a < graph_.arcs_begin[last + 1]; ++a) {
      const Arc& arc = graph_.arcs[a];
      const bool closes = arc.to == path.faults.front();
      if (closes != (left == 0) || path.q + arc.q > options_.q_max) continue;
      if (!closes && (std::ranges::find(path.faults, arc.to) != path.faults.end() || !MayReturn(arc, left))) continue;
      if (--steps_left_ < 0) return;
      Path longer;
      if (!extender_.Extend(path, arc, longer)) continue;
      longer.arcs = path.arcs;
      longer.arcs.push_back(a);
      longer.faults = path.faults;
      longer.q = path.q + arc.q;
      if (closes) {
        if (extender_.Closes(longer)) Add(longer);
        continue;
      }
      std::erase_if(longer.ways, [&](const Way& way) { return distances_.From(arc.to, way.in) > left; });
      longer.faults.push_back(arc.to);
      if (!longer.ways.empty()) DepthFirst(longer);
    }
  }

  void Add(Path path) {
    const auto smallest = std::ranges::min_element(path.faults) - path.faults.begin();
    std::ranges::rotate(path.faults, path.faults.begin() + smallest);
    std::ranges::rotate(path.arcs, path.arcs.begin() + smallest);
    if (known_.contains(path.faults)) return;
    const auto choice = ChooseLanes(graph_, compatible_, path.arcs, scope_);
    if (!choice || choice->q > options_.q_max) return;
    Candidate candidate{
        .edges = {}, .faults = path.faults, .q = choice->q, .decided = choice->decided, .doubtful = choice->doubtful};
    for (const uint32_t index : choice->lanes) {
      const Lane& lane = graph_.lanes[index];
      candidate.edges.push_back(lane.edge);
      candidate.delays += lane.delay ? 1 : 0;
      candidate.once |= lane.once;
      candidate.measured += lane.measured ? 1 : 0;
    }
    candidate.reason = Judge(edges_, candidate.edges);
    if (told_.FindWithin(cores_.Of(candidate.edges))) return;
    known_.insert(std::move(path.faults));
    result_.candidates.push_back(std::move(candidate));
  }

  const LinkGraph& graph_;
  solver::Compatibility& compatible_;
  const CycleOptions& options_;
  const Cores cores_;
  const std::vector<model::Edge>& edges_;
  Scope scope_;
  PathExtender extender_;
  Distances distances_;
  Leaders told_;  // Sets of loops that feed themselves.
  std::set<std::vector<uint32_t>> known_;
  int length_ = 0;          // Of the cycles that are looked for now.
  int64_t steps_ = 0;       // Made from earlier starts.
  int64_t steps_left_ = 0;  // For this one; below 0 when it needed more.
  SearchResult result_;
};

}  // namespace

SearchResult FindCandidates(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges,
                            const LinkGraph& graph, solver::Compatibility& compatible, const CycleOptions& options) {
  return Search(catalogue, edges, graph, compatible, options).Run();
}

}  // namespace csnake::stitcher

#include "stitcher/internal/search.h"

#include <algorithm>
#include <limits>
#include <set>
#include <tuple>
#include <utility>

#include "stitcher/internal/chooser.h"
#include "stitcher/internal/core.h"
#include "stitcher/internal/distances.h"
#include "stitcher/internal/leaders.h"
#include "stitcher/internal/paths.h"
#include "stitcher/strength.h"
#include "stitcher/verdict.h"

namespace csnake::stitcher {
namespace {

// In a large graph the work and the cycles that are kept grow with the lanes, not with the ways through them.
constexpr int64_t kLeastSteps = 1'000;  // Of a start that has no sure cycle yet, however many starts there are.
constexpr int64_t kCyclesKept = 20'000, kLanesEachCycle = 16;  // By all starts together: the larger number counts.
constexpr int64_t kLeastWays = 3;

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
        catalogue_(catalogue),
        edges_(edges),
        extender_(graph, compatible, scope_),
        doubtful_(graph.faults.size()),
        has_more_(graph.faults.size()) {}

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

  // Those of which `is_wanted` says so, and which lie on some cycle of links.
  std::vector<uint32_t> Starts(const auto& is_wanted) const {
    std::vector<uint32_t> starts;
    for (uint32_t fault = 0; fault < graph_.faults.size(); ++fault)
      if (graph_.arcs_begin[fault] != graph_.arcs_begin[fault + 1] && is_wanted(fault)) starts.push_back(fault);
    return starts;
  }

  // `open_below` tells of each lane what Scope says.
  void Open(int delays_max, const auto& open_below) {
    scope_ = {.open_below = {}, .delays_max = delays_max};
    scope_.open_below.reserve(graph_.lanes.size());
    for (const Lane& lane : graph_.lanes) scope_.open_below.push_back(open_below(lane));
  }
  static uint32_t UpToItsFaults(const Lane& lane) { return std::min(lane.from, lane.to) + 1; }

  void EveryCycle() {
    Open(options_.delays_max, UpToItsFaults);
    Distances distances(graph_, scope_);
    steps_left_ = options_.steps_max;
    for (const uint32_t start : Starts([](uint32_t) { return true; }))
      Explore(distances, start, std::numeric_limits<size_t>::max());
    result_.complete = steps_left_ >= 0;
  }

  // With `delays` of them slow. What a smaller set of loops tells is not told again.
  void LoopsThatFeedThemselves(int delays) {
    std::vector<uint32_t> starts = Starts([this](uint32_t fault) {
      return IsLoop(fault) && !told_.FindWithin(cores_.Of(std::vector{graph_.faults[fault]}));
    });
    std::vector<bool> further(graph_.faults.size());  // May be slow beside the start.
    for (const uint32_t start : starts) further[start] = delays > 1;
    Open(delays, [&](const Lane& lane) {
      return !lane.delay ? std::numeric_limits<uint32_t>::max() : further[lane.from] ? lane.from : 0;
    });
    // With the same lanes open, a further delay helps only where one was lacking.
    if (delays > 2) std::erase_if(starts, [this](uint32_t start) { return !has_more_[start]; });
    const size_t first = result_.candidates.size();
    ExploreAll(starts, delays == 1);
    for (size_t i = first; i < result_.candidates.size(); ++i)
      if (const Core core = cores_.Of(result_.candidates[i].edges);
          result_.candidates[i].IsSure() && !told_.FindWithin(core))
        told_.Add(core);
  }

  void ErrorsThatPersist() {
    Open(0, [this](const Lane& lane) {
      return lane.persists && !IsLoop(lane.from) && !IsLoop(lane.to) ? UpToItsFaults(lane) : 0;
    });
    ExploreAll(Starts([this](uint32_t fault) { return !IsLoop(fault); }), false);
  }

  // The starts share the steps, and what one does not need is left to those after it. `one_finding`: all cycles of a
  // start are ways of the same finding, so that a sure one of them misses no other finding.
  void ExploreAll(const std::vector<uint32_t>& starts, bool one_finding) {
    Distances distances(graph_, scope_);
    const auto lanes = std::ssize(graph_.lanes);
    const auto ways = static_cast<size_t>(
        std::min(options_.ways_max,
                 std::max(kLeastWays, std::max(kCyclesKept, lanes / kLanesEachCycle) / (std::ssize(starts) + 1))));
    int64_t steps = std::max(options_.steps_max, lanes);
    for (size_t turn = 0; turn < starts.size(); ++turn) {
      const int64_t share = steps / static_cast<int64_t>(starts.size() - turn) + 1;
      steps_left_ = share;
      spare_steps_ = std::max<int64_t>(0, std::min(options_.steps_max, kLeastSteps) - share);
      const size_t first = result_.candidates.size();
      has_more_[starts[turn]] = false;
      Explore(distances, starts[turn], ways);
      steps -= std::min(steps, share - std::max<int64_t>(steps_left_, 0));
      const bool cut = !HasSteps();
      if (extender_.TakeLackOfDelays() || cut || sure_ >= ways) has_more_[starts[turn]] = true;
      const bool has_too_many = sure_ >= ways && std::cmp_less(ways, options_.ways_max);
      if (one_finding ? cut && sure_ == 0 : cut || has_too_many) result_.complete = false;
      const auto begin = result_.candidates.begin() + static_cast<std::ptrdiff_t>(first);
      std::ranges::sort(begin, result_.candidates.end(), RankedBefore);
      if (result_.candidates.size() - first > ways) result_.candidates.resize(first + ways);
    }
  }

  bool HasSteps() const { return steps_left_ + (sure_ > 0 ? 0 : spare_steps_) >= 0; }

  // Shorter cycles first, until `enough` are sure. When as many are doubtful, only sure ones are worth more steps.
  void Explore(Distances& distances, uint32_t start, size_t enough) {
    scope_.start = start;
    sure_ = 0;
    distances.Begin();
    for (length_ = 1; length_ <= options_.length_max && HasSteps() && sure_ < enough; ++length_) {
      scope_.doubts_max = doubtful_[start] < enough ? kDoubtsMax : 0;
      if (!distances.Lengthen()) return;
      Path path;
      path.faults = {start};
      DepthFirst(distances, path);
    }
  }

  void DepthFirst(Distances& distances, const Path& path) {
    const int left = length_ - static_cast<int>(path.arcs.size()) - 1;  // Edges after the next.
    for (const auto [a, distance] : distances.OnwardFrom(path.faults.back())) {
      const bool closes = distance == 0;
      if (closes != (left == 0) || distance > left) continue;
      const Arc& arc = graph_.arcs[a];
      if (path.q + arc.q > options_.q_max) continue;
      if (!closes && std::ranges::find(path.faults, arc.to) != path.faults.end()) continue;
      --steps_left_;
      if (!HasSteps()) return;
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
      std::erase_if(longer.ways, [&](const Way& way) { return distances.From(arc.to, way.in) > left; });
      longer.faults.push_back(arc.to);
      if (!longer.ways.empty()) DepthFirst(distances, longer);
    }
  }

  void Add(Path path) {
    const auto smallest = std::ranges::min_element(path.faults) - path.faults.begin();
    std::ranges::rotate(path.faults, path.faults.begin() + smallest);
    std::ranges::rotate(path.arcs, path.arcs.begin() + smallest);
    if (known_.contains(path.faults)) return;
    const auto choice = ChooseLanes(graph_, compatible_, path.arcs, scope_);
    if (!choice || choice->q > options_.q_max) {
      has_more_[scope_.start] = true;
      return;
    }
    Candidate candidate{
        .edges = {}, .faults = path.faults, .q = choice->q, .decided = choice->decided, .doubtful = choice->doubtful};
    for (const uint32_t index : choice->lanes) {
      const Lane& lane = graph_.lanes[index];
      candidate.edges.push_back(lane.edge);
      candidate.delays += lane.delay ? 1 : 0;
      candidate.doubtful |= edges_[lane.edge].type == model::EdgeType::kSamePredicate;
      candidate.once |= lane.once;
      candidate.measured += lane.measured ? 1 : 0;
    }
    candidate.reason = Judge(edges_, candidate.edges);
    if (model::VerdictOf(candidate.reason) != model::Verdict::kDamped && IsTooWeak(catalogue_, edges_, candidate.edges))
      candidate.reason = model::Reason::kReturnsLess;
    if (told_.FindWithin(cores_.Of(candidate.edges))) return;
    if (model::VerdictOf(candidate.reason) == model::Verdict::kPlausible)
      ++(candidate.doubtful ? doubtful_[scope_.start] : sure_);
    known_.insert(std::move(path.faults));
    result_.candidates.push_back(std::move(candidate));
  }

  const LinkGraph& graph_;
  solver::Compatibility& compatible_;
  const CycleOptions& options_;
  const Cores cores_;
  const model::Catalogue& catalogue_;
  const std::vector<model::Edge>& edges_;
  Scope scope_;
  PathExtender extender_;
  Leaders told_;  // Sets of loops that feed themselves.
  std::set<std::vector<uint32_t>> known_;
  std::vector<size_t> doubtful_;  // By start: its plausible cycles with a doubtful link.
  std::vector<bool> has_more_;    // By start: its last search left out a way that a further delay may allow.
  int length_ = 0;                // Of the cycles that are looked for now.
  size_t sure_ = 0;               // Cycles of this start.
  int64_t steps_left_ = 0;        // Of its share; below 0 when it needed more.
  int64_t spare_steps_ = 0;       // What it may take beyond its share while it has no sure cycle.
  SearchResult result_;
};

}  // namespace

SearchResult FindCandidates(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges,
                            const LinkGraph& graph, solver::Compatibility& compatible, const CycleOptions& options) {
  return Search(catalogue, edges, graph, compatible, options).Run();
}

}  // namespace csnake::stitcher

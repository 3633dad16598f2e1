#include "stitcher/internal/chooser.h"

#include <algorithm>
#include <map>

namespace csnake::stitcher {
namespace {

constexpr int kAttemptsMax = 20'000;  // Prefixes looked at.

// Doubtful links weigh more than any evidence, and effects that came rarely or had one run more than any significance.
struct Cost {
  int doubts = 0;
  int rare = 0;
  int once = 0;
  int extrapolated = 0;
  double q = 0;

  Cost operator+(const Cost& other) const {
    return {doubts + other.doubts, rare + other.rare, once + other.once, extrapolated + other.extrapolated,
            q + other.q};
  }
  auto operator<=>(const Cost&) const = default;
};
Cost CostOf(const Lane& lane) { return {0, lane.rare ? 1 : 0, lane.once ? 1 : 0, lane.extrapolated ? 1 : 0, lane.q}; }
constexpr Cost kNoWay{1'000, 0, 0, 0, 0};  // More doubts than a cycle has links.

// The first lanes of a combination, with a bound on the cost of its best completion.
struct Prefix {
  Cost bound;
  Cost cost;
  std::vector<uint32_t> lanes;

  // For a heap whose front is the smallest.
  bool operator<(const Prefix& other) const { return bound != other.bound ? bound > other.bound : lanes > other.lanes; }
};

// A* over the layers of lanes; the bound is exact but for delays and chain-wide conditions.
class Attempt {
 public:
  Attempt(const LinkGraph& graph, solver::Compatibility& compatible, std::span<const uint32_t> arcs, const Scope& scope)
      : graph_(graph), compatible_(compatible), arcs_(arcs), scope_(scope) {}

  std::optional<Selection> Run() {
    const Arc& first = graph_.arcs[arcs_.front()];
    for (uint32_t lane = first.lanes_begin; lane < first.lanes_end; ++lane)
      Push({.bound = {}, .cost = CostOf(graph_.lanes[lane]), .lanes = {lane}});
    for (int attempt = 0; !heap_.empty(); ++attempt) {
      if (attempt == kAttemptsMax) return undecided_;
      std::pop_heap(heap_.begin(), heap_.end());
      const Prefix prefix = std::move(heap_.back());
      heap_.pop_back();
      const bool whole = prefix.lanes.size() == arcs_.size();
      if (!whole && refused_ && !CheckChain(prefix.lanes, false).compatible) continue;
      if (!whole) {
        Expand(prefix);
      } else if (Admissible(prefix.lanes)) {
        const solver::Outcome outcome = CheckChain(prefix.lanes, true);
        Selection selection{
            .lanes = prefix.lanes, .q = prefix.cost.q, .decided = outcome.decided, .doubtful = prefix.bound.doubts > 0};
        if (outcome.compatible) return selection;
        selection.decided = false;
        if (!refused_) undecided_ = std::move(selection);
        refused_ = true;
      }
    }
    return std::nullopt;
  }

 private:
  void Expand(const Prefix& prefix) {
    const Arc& arc = graph_.arcs[arcs_[prefix.lanes.size()]];
    const Lane& last = graph_.lanes[prefix.lanes.back()];
    for (uint32_t lane = arc.lanes_begin; lane < arc.lanes_end; ++lane) {
      const Cost cost = prefix.cost + LinkCost(last, graph_.lanes[lane]) + CostOf(graph_.lanes[lane]);
      Prefix longer{.bound = {}, .cost = cost, .lanes = prefix.lanes};
      longer.lanes.push_back(lane);
      Push(std::move(longer));
    }
  }

  void Push(Prefix prefix) {
    const auto& rest = RestFor(graph_.lanes[prefix.lanes.front()]);
    const size_t hop = prefix.lanes.size() - 1;
    prefix.bound = prefix.cost + rest[hop][prefix.lanes.back() - graph_.arcs[arcs_[hop]].lanes_begin];
    if (prefix.bound.doubts > kDoubtsMax || Delays(prefix.lanes) > scope_.delays_max) return;
    heap_.push_back(std::move(prefix));
    std::push_heap(heap_.begin(), heap_.end());
  }

  // Per hop and lane: the least cost of what follows, back to a first lane that leaves by the same port as `first`.
  const std::vector<std::vector<Cost>>& RestFor(const Lane& first) {
    const auto [place, inserted] = rests_.try_emplace(first.out);
    if (!inserted) return place->second;
    auto& rest = place->second;
    rest.resize(arcs_.size());
    for (size_t hop = arcs_.size(); hop-- > 0;) {
      const Arc& arc = graph_.arcs[arcs_[hop]];
      for (uint32_t lane = arc.lanes_begin; lane < arc.lanes_end; ++lane) {
        const bool closes = hop + 1 == arcs_.size();
        rest[hop].push_back(!scope_.IsOpen(lane, graph_.lanes[lane]) ? kNoWay
                            : closes ? LinkCost(graph_.lanes[lane], first)
                                     : Cheapest(graph_.lanes[lane], graph_.arcs[arcs_[hop + 1]], rest[hop + 1]));
      }
    }
    return rest;
  }

  Cost LinkCost(const Lane& from, const Lane& to) const {
    const Link link = graph_.Between(from, to);
    return link == Link::kNone ? kNoWay : Cost{link == Link::kDoubtful ? 1 : 0, 0, 0, 0};
  }

  Cost Cheapest(const Lane& from, const Arc& arc, const std::vector<Cost>& rest) const {
    Cost best = kNoWay;
    for (uint32_t i = arc.lanes_begin; i < arc.lanes_end; ++i) {
      const Lane& lane = graph_.lanes[i];
      best = std::min(best, LinkCost(from, lane) + CostOf(lane) + rest[i - arc.lanes_begin]);
    }
    return best;
  }

  int Delays(const std::vector<uint32_t>& lanes) const {
    return static_cast<int>(std::ranges::count_if(lanes, [&](uint32_t lane) { return graph_.lanes[lane].delay; }));
  }

  bool Admissible(const std::vector<uint32_t>& lanes) const {
    return std::ranges::any_of(lanes, [&](uint32_t lane) { return graph_.lanes[lane].measured; });
  }

  solver::Outcome CheckChain(const std::vector<uint32_t>& lanes, bool closed) {
    hops_.clear();
    for (const uint32_t lane : lanes) hops_.push_back(graph_.lanes[lane].sides);
    return compatible_.ChainSides(hops_, closed);
  }

  const LinkGraph& graph_;
  solver::Compatibility& compatible_;
  std::span<const uint32_t> arcs_;
  const Scope& scope_;
  bool refused_ = false;  // Prefixes are checked only after a whole chain was refused: most cycles pass at once.
  std::optional<Selection> undecided_;
  std::vector<Prefix> heap_;
  std::map<uint32_t, std::vector<std::vector<Cost>>> rests_;
  std::vector<solver::Sides> hops_;
};

}  // namespace

std::optional<Selection> ChooseLanes(const LinkGraph& graph, solver::Compatibility& compatible,
                                     std::span<const uint32_t> arcs, const Scope& scope) {
  return Attempt(graph, compatible, arcs, scope).Run();
}

}  // namespace csnake::stitcher

#include "fca/structure.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <unordered_set>
#include <utility>

#include "fca/tuning.h"

namespace csnake::fca {
namespace {

model::Fault Delay(model::SiteId loop) { return {loop, model::Kind::kDelay, 0}; }

model::SiteId ChildOf(const Nest& nest) { return nest.within.child; }
model::SiteId ParentOf(const Nest* nest) { return nest->within.parent; }

// Calls `visit` with each stretch of `all` that has one value of `key`.
template <typename T>
void ForEachAlike(std::span<T> all, const auto& key, const auto& visit) {
  while (!all.empty()) {
    const auto end = std::ranges::find_if(all, [&](const T& one) { return key(one) != key(all.front()); });
    visit(std::span<T>(all.begin(), end));
    all = {end, all.end()};
  }
}

void Merge(const model::ContextStates& context, model::States::Contexts& into) {
  const auto place = std::ranges::lower_bound(into, context.callers, {}, &model::ContextStates::callers);
  if (place == into.end() || place->callers != context.callers) {
    into.insert(place, context);
    return;
  }
  place->complete = place->complete && context.complete;
  for (const model::LocalState& state : context.states)
    if (const auto at = std::ranges::lower_bound(place->states, state); at == place->states.end() || *at != state)
      place->states.insert(at, state);
}

model::Edge Derive(const model::Edge& growth, model::EdgeType type, model::SiteId cause, model::SiteId effect) {
  model::Edge edge = growth;
  edge.type = type;
  edge.grown = growth.effect.site;
  edge.cause = Delay(cause);
  edge.effect = Delay(effect);
  edge.gain = {1, 1, 1};
  return edge;
}

}  // namespace

Nesting::Nesting(const Tables& tables, std::span<const Nest> earlier) {
  for (const Nest& nest : earlier)
    inners_[{nest.within.child, 0, nest.within.parent, tables.contexts[nest.states].callers}] = {
        tables.SetOf(nest.states), nest.after};
}

void Nesting::Add(const LoopSeen& loop) {
  if (loop.observation.count + loop.observation.entries == 0) return;
  Inner& inner = inners_[{loop.key.site, 0, loop.parent, loop.key.callers}];
  inner.after.Add(loop.observation.after);
  inner.set.Merge(loop.states);
}

std::vector<Nest> Nesting::Nests(Numbers& numbers) const {
  std::map<model::ObservationKey, const Inner*> sorted;
  for (const auto& [key, inner] : inners_) sorted.emplace(key, &inner);
  std::vector<Nest> nests;
  for (const auto& [key, inner] : sorted)
    nests.push_back({{key.site, key.parent_loop}, numbers.Of(key.callers, inner->set), inner->after});
  return nests;
}

void BatchShape::Add(const LoopSeen& loop) {
  const auto count = static_cast<double>(loop.observation.count);
  iterations_[loop.key.site] += count;
  if (!loop.parent) return;
  Amount& amount = within_[{loop.key.site, loop.parent}];
  amount.iterations += count;
  amount.entries += static_cast<double>(loop.observation.entries);
}

// The next experiment has the same loops, so their entries stay.
void BatchShape::Clear() {
  for (auto& [loop, iterations] : iterations_) iterations = 0;
  for (auto& [within, amount] : within_) amount = {};
}

double BatchShape::PerIteration(const Within& within) const {
  const auto together = within_.find(within);
  const auto alone = iterations_.find(within.parent);
  if (together == within_.end() || alone == iterations_.end() || alone->second == 0) return 0;
  const double entries = together->second.entries;
  return together->second.iterations / (entries > 0 ? std::min(entries, alone->second) : alone->second);
}

std::vector<Within> BatchShape::HoldsMore(const BatchShape& profile) const {
  std::vector<Within> more;
  for (const auto& [within, amount] : within_)
    if (const double now = PerIteration(within); now > 0 && now >= (1 + kLeastGrowth) * profile.PerIteration(within))
      more.push_back(within);
  std::ranges::sort(more);
  return more;
}

Structure::Structure(std::span<const Nest> nests, SharedStates& states) : nests_(nests), states_(states) {
  for (const Nest& nest : nests)
    if (nest.within.parent) by_parent_.push_back(&nest);
  std::ranges::stable_sort(by_parent_, {}, ParentOf);
}

std::vector<Within> Structure::Pairs() const {
  std::vector<Within> pairs;
  for (const Nest& nest : nests_)
    if (nest.within.parent && (pairs.empty() || pairs.back() != nest.within)) pairs.push_back(nest.within);
  return pairs;
}

std::span<const Nest> Structure::NestsOf(model::SiteId child) const {
  return std::ranges::equal_range(nests_, child, {}, ChildOf);
}

bool Structure::IsIn(const model::ContextStates& context, const Nest& nest) const {
  return context.callers == states_.tables().contexts[nest.states].callers;
}

bool Structure::GrewIn(const model::Edge& edge, const Nest& nest) const {
  return std::ranges::any_of(edge.effect_states, [&](const auto& context) { return IsIn(context, nest); });
}

bool Structure::GrewAtClock(const Growth& growth, const model::Catalogue& catalogue) const {
  const auto sleeps = [&](model::SiteId parent) {
    const model::Site* site = catalogue.Find(parent);
    return site && site->pause == model::Pause::kAlways;
  };
  return std::ranges::none_of(NestsOf(growth.edge->effect.site), [&](const Nest& nest) {
    const auto [loop, parent] = nest.within;
    return parent != loop && GrewIn(*growth.edge, nest) &&
           (!parent || std::ranges::binary_search(growth.holds_more, nest.within) || !sleeps(parent));
  });
}

std::vector<model::Edge> Structure::EdgesOf(std::vector<Growth> grown) {
  const auto loop_of = [](const Growth& growth) { return growth.edge->effect.site; };
  std::ranges::stable_sort(grown, {}, loop_of);
  std::vector<model::Edge> edges;
  ForEachAlike(std::span<const Growth>(grown), loop_of, [&](std::span<const Growth> of_loop) {
    ForEachAlike(
        NestsOf(loop_of(of_loop.front())), [](const Nest& nest) { return nest.within; },
        [&](std::span<const Nest> nests) { AddEdges(of_loop, nests, edges); });
  });
  return edges;
}

// `grown` are of one loop, and `nests` of that loop in one parent. Those count by which an iteration of the parent holds
// more of the loop: it grew in a context that lies within the parent.
void Structure::AddEdges(std::span<const Growth> grown, std::span<const Nest> nests, std::vector<model::Edge>& edges) {
  const Within within = nests.front().within;
  if (!within.parent || within.parent == within.child) return;
  const auto order = [](const model::Edge* edge) { return std::tie(edge->q, edge->cause, edge->dose); };
  const model::Edge* best = nullptr;
  model::States::Contexts contexts;
  for (const Growth& growth : grown) {
    if (!std::ranges::binary_search(growth.holds_more, within)) continue;
    for (const model::ContextStates& context : growth.edge->effect_states) {
      if (std::ranges::none_of(nests, [&](const Nest& nest) { return IsIn(context, nest); })) continue;
      if (best == nullptr || order(growth.edge) < order(best)) best = growth.edge;
      Merge(context, contexts);
    }
  }
  if (best == nullptr) return;
  model::Edge edge = Derive(*best, model::EdgeType::kEnclosing, within.child, within.parent);
  if (contexts != edge.effect_states.all()) edge.effect_states = std::move(contexts);
  edge.cause_states = edge.effect_states;
  std::vector<ContextId> of_parent;
  for (const Nest& nest : NestsOf(within.parent)) of_parent.push_back(nest.states);
  edge.effect_states = states_.Of(of_parent);
  edges.push_back(edge);
  AddSiblings(edge, edges);
}

void Structure::AddSiblings(const model::Edge& enclosing, std::vector<model::Edge>& edges) {
  const model::SiteId loop = enclosing.cause.site, parent = enclosing.effect.site;
  const std::span<const Nest* const> children = std::ranges::equal_range(by_parent_, parent, {}, ParentOf);
  const auto child_of = [](const Nest* nest) { return nest->within.child; };
  ForEachAlike(children, child_of, [&](std::span<const Nest* const> nests) {
    const model::SiteId sibling = child_of(nests.front());
    std::vector<ContextId> after;
    for (const Nest* nest : nests)
      if (nest->after.MayContain(loop)) after.push_back(nest->states);
    if (sibling == loop || sibling == parent || after.empty()) return;
    model::Edge& next = edges.emplace_back(enclosing);
    next.type = model::EdgeType::kSibling;
    next.cause = Delay(parent);
    next.effect = Delay(sibling);
    next.cause_states = enclosing.effect_states;
    next.effect_states = states_.Of(after);
  });
}

std::vector<model::Edge> PredicateEdges(const model::Catalogue& catalogue, std::span<const model::Edge> edges) {
  std::set<model::Fault> effects;
  std::map<std::pair<model::FunctionId, uint8_t>, std::set<model::Fault>> causes;  // By predicate and answer.
  const auto predicate = [&](const model::Fault& fault) {
    const model::Site* site = fault.kind == model::Kind::kNegation ? catalogue.Find(fault.site) : nullptr;
    return std::pair(site ? site->asks : model::FunctionId{}, fault.value);
  };
  std::unordered_set<model::Fault, model::WordHash> asked_as_effect, asked_as_cause;
  const auto is_new = [](const model::Fault& fault, auto& asked) {
    return fault.kind == model::Kind::kNegation && asked.insert(fault).second;
  };
  for (const model::Edge& edge : edges) {
    if (is_new(edge.effect, asked_as_effect) && predicate(edge.effect).first) effects.insert(edge.effect);
    if (is_new(edge.cause, asked_as_cause) && predicate(edge.cause).first)
      causes[predicate(edge.cause)].insert(edge.cause);
  }
  std::vector<model::Edge> result;
  for (const model::Fault& effect : effects)
    for (const model::Fault& cause : causes[predicate(effect)])
      if (cause != effect) {
        model::Edge& edge = result.emplace_back();
        edge.cause = effect;
        edge.effect = cause;
        edge.type = model::EdgeType::kSamePredicate;
        edge.gain = {1, 1, 1};
      }
  return result;
}

}  // namespace csnake::fca

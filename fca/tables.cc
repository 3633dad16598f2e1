#include "fca/tables.h"

#include <algorithm>
#include <utility>

namespace csnake::fca {

void StateSet::Add(StateId state) {
  const auto place = std::ranges::lower_bound(states, state);
  if (place == states.end() || *place != state) states.insert(place, state);
}

void StateSet::Merge(const StateSet& other) {
  for (const StateId state : other.states) Add(state);
  complete = complete && other.complete;
}

StateSet Tables::SetOf(ContextId context) const {
  const Context& known = contexts[context];
  return {{members.begin() + known.begin, members.begin() + known.end}, known.complete};
}

Numbers::Numbers(Tables& tables) : tables_(tables) {
  for (UnitId id = 0; id < tables.units.size(); ++id) units_.emplace(tables.units[id], id);
  for (StateId id = 0; id < tables.states.size(); ++id) states_.emplace(tables.states[id], id);
  for (ContextId id = 0; id < tables.contexts.size(); ++id)
    contexts_.emplace(std::pair(tables.contexts[id].callers, tables.SetOf(id)), id);
}

UnitId Numbers::Of(const Unit& unit) {
  const auto [place, is_new] = units_.try_emplace(unit, static_cast<UnitId>(tables_.units.size()));
  if (is_new) tables_.units.push_back(unit);
  return place->second;
}

StateId Numbers::Of(const model::LocalState& state) {
  const auto [place, is_new] = states_.try_emplace(state, static_cast<StateId>(tables_.states.size()));
  if (is_new) tables_.states.push_back(state);
  return place->second;
}

ContextId Numbers::Of(const Callers& callers, StateSet states) {
  const auto [place, is_new] =
      contexts_.try_emplace({callers, std::move(states)}, static_cast<ContextId>(tables_.contexts.size()));
  if (is_new) {
    const StateSet& set = place->first.second;
    const auto begin = static_cast<uint32_t>(tables_.members.size());
    tables_.members.insert(tables_.members.end(), set.states.begin(), set.states.end());
    tables_.contexts.push_back({callers, begin, static_cast<uint32_t>(tables_.members.size()), set.complete});
  }
  return place->second;
}

std::optional<UnitId> Numbers::Find(const Unit& unit) const {
  const auto found = units_.find(unit);
  return found == units_.end() ? std::nullopt : std::optional(found->second);
}

model::States StatesPool::Equal(model::States states) {
  Part& part = parts_[model::StatesHash()(states) % parts_.size()];
  const std::scoped_lock lock(part.mutex);
  return *part.known.insert(std::move(states)).first;
}

model::States SharedStates::Of(std::span<const ContextId> contexts) {
  if (contexts.empty()) return {};
  model::States& known = contexts.size() == 1 ? single_[contexts[0]] : several_[{contexts.begin(), contexts.end()}];
  if (known.empty()) known = pool_.Equal(Merged(contexts));
  return known;
}

model::States SharedStates::Merged(std::span<const ContextId> contexts) const {
  model::States::Contexts merged;
  for (const ContextId id : contexts) {
    const Tables::Context& context = tables_.contexts[id];
    auto place = std::ranges::lower_bound(merged, context.callers, {}, &model::ContextStates::callers);
    if (place == merged.end() || place->callers != context.callers)
      place = merged.insert(place, {context.callers, {}, true});
    place->complete = place->complete && context.complete;
    place->states.reserve(context.end - context.begin);
    for (uint32_t at = context.begin; at < context.end; ++at)
      place->states.push_back(tables_.states[tables_.members[at]]);
  }
  for (model::ContextStates& context : merged) {
    std::ranges::sort(context.states);
    context.states.erase(std::ranges::unique(context.states).begin(), context.states.end());
  }
  return merged;
}

}  // namespace csnake::fca

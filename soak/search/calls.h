// soak/search/calls.h — who calls whom in an outage, as far as the recorded callers of what persists show it. Pure.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <span>
#include <vector>

#include "model/site.h"
#include "model/soak.h"

namespace csnake::soak {

// Whether the function of the outer loop calls that of the inner one.
inline bool IsInside(const model::Catalogue& catalogue, const model::Rate& inner, const model::Fault& outer) {
  const model::Site* loop = catalogue.Find(outer.site);
  return loop != nullptr && std::ranges::count(inner.callers, loop->function) > 0;
}

// Both then do the same work.
inline bool AreNested(const model::Catalogue& catalogue, const model::Rate& one, const model::Rate& other) {
  return IsInside(catalogue, one, other.fault) || IsInside(catalogue, other, one.fault);
}

// For each function that `from` leads to, itself included: a shortest chain of calls that begins with `from`.
inline std::map<model::FunctionId, std::vector<model::FunctionId>> PathsFrom(const model::Catalogue& catalogue,
                                                                             std::span<const model::Rate> rates,
                                                                             model::FunctionId from) {
  std::multimap<model::FunctionId, model::FunctionId> calls;
  for (const model::Rate& rate : rates) {
    const model::Site* site = catalogue.Find(rate.fault.site);
    model::FunctionId callee = site != nullptr ? site->function : model::FunctionId{};
    for (const model::FunctionId caller : rate.callers) {
      if (callee) calls.emplace(caller, callee);
      callee = caller;
    }
  }
  std::map<model::FunctionId, std::vector<model::FunctionId>> paths{{from, {from}}};
  for (std::deque open{from}; !open.empty(); open.pop_front())
    for (auto [call, end] = calls.equal_range(open.front()); call != end; ++call)
      if (const auto [at, is_new] = paths.try_emplace(call->second, paths.at(open.front())); is_new) {
        at->second.push_back(call->second);
        open.push_back(call->second);
      }
  return paths;
}

}  // namespace csnake::soak

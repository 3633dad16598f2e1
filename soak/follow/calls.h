// soak/follow/calls.h — who calls whom in an outage, as far as the recorded callers of what persists show it. Pure.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <span>
#include <vector>

#include "model/code/site.h"
#include "model/trials/cause.h"
#include "model/trials/soak.h"

namespace csnake::soak {

// A rate has only its nearest callers. Those of all rates together give longer chains.
class Calls {
 public:
  Calls(const model::Catalogue& catalogue, std::span<const model::Rate> rates) {
    for (const model::Rate& rate : rates) {
      const std::vector<model::FunctionId> stack = model::StackOf(catalogue, rate);
      for (size_t place = 1; place < stack.size(); ++place)
        if (stack[place - 1]) callees_.emplace(stack[place], stack[place - 1]);
    }
  }

  // For each function that `from` leads to, itself included: a shortest chain of calls that begins with `from`.
  std::map<model::FunctionId, std::vector<model::FunctionId>> PathsFrom(model::FunctionId from) const {
    std::map<model::FunctionId, std::vector<model::FunctionId>> paths{{from, {from}}};
    for (std::deque open{from}; !open.empty(); open.pop_front())
      for (auto [call, end] = callees_.equal_range(open.front()); call != end; ++call)
        if (const auto [at, is_new] = paths.try_emplace(call->second, paths.at(open.front())); is_new) {
          at->second.push_back(call->second);
          open.push_back(call->second);
        }
    return paths;
  }

  // Whether `callee` is another function, and runs in calls from `caller`.
  bool Leads(model::FunctionId caller, model::FunctionId callee) const {
    return caller != callee && PathsFrom(caller).contains(callee);
  }

 private:
  std::multimap<model::FunctionId, model::FunctionId> callees_;
};

}  // namespace csnake::soak

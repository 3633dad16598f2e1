// soak/evidence/peers.h — what trials show, in whichever of several equal nodes (model/trials/equal_nodes.h). Pure.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "model/trials/equal_nodes.h"
#include "soak/evidence/trials.h"

namespace csnake::soak {

inline bool HasInAnyNode(const model::Catalogue& catalogue, const std::vector<model::Fault>& faults,
                         const std::optional<model::Fault>& fault) {
  const auto in_first = [&](const model::Fault& one) { return InFirstNode(catalogue, one); };
  return std::ranges::find(faults, InFirstNode(catalogue, fault), in_first) != faults.end();
}

// InMost(), and then what most trials have in one node or another: each system elects its own leader.
inline std::vector<model::Fault> InMostOfAnyNode(const model::Catalogue& catalogue, const Trials& trials,
                                                 std::vector<model::Fault> model::Trial::* list) {
  std::vector<model::Fault> most = InMost(trials, list);
  for (const model::Trial* trial : trials)
    for (const model::Fault& fault : trial->*list) {
      const auto has = [&](const model::Trial* one) { return HasInAnyNode(catalogue, one->*list, fault); };
      if (!HasInAnyNode(catalogue, most, fault) && 2 * std::ranges::count_if(trials, has) > std::ssize(trials))
        most.push_back(fault);
    }
  return most;
}

}  // namespace csnake::soak

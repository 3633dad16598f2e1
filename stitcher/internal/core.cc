#include "stitcher/internal/core.h"

#include <algorithm>
#include <set>

#include "model/findings/cycle_id.h"
#include "stitcher/internal/structure.h"

namespace csnake::stitcher {

using model::Fault;

std::vector<Fault> Cores::FaultsOf(const std::vector<size_t>& cycle) const {
  std::set<Fault> delays, errors;
  for (const size_t index : cycle)
    if (!IsStructural(edges_[index].type))
      (model::IsOfDelay(edges_[index]) ? delays : errors).insert(edges_[index].cause);
  const std::set<Fault>& faults = delays.empty() ? errors : delays;
  return {faults.begin(), faults.end()};
}

Core Cores::Of(const std::vector<Fault>& faults) const {
  std::set<uint64_t> core;
  for (const Fault& fault : faults) core.insert(model::IdPartOf(catalogue_, fault));
  return {core.begin(), core.end()};
}

Core Cores::Of(const std::vector<size_t>& cycle) const { return Of(FaultsOf(cycle)); }

}  // namespace csnake::stitcher

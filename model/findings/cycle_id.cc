#include "model/findings/cycle_id.h"

#include <algorithm>
#include <array>
#include <set>

#include "model/ids.h"

namespace csnake::model {

uint64_t IdPartOf(const Catalogue& catalogue, const Fault& fault) {
  const Site* site = catalogue.Find(fault.site);
  const Function* function = site != nullptr ? catalogue.Find(site->function) : nullptr;
  return HashMix(function != nullptr ? Hash(function->name) : fault.site.value, fault.kind == Kind::kDelay ? 1 : 0);
}

std::string IdOfParts(std::span<const uint64_t> parts) {
  uint64_t hash = Hash("csnake-finding-1");
  for (const uint64_t part : parts) hash = HashMix(hash, part);
  return "c-" + ToHex(hash).substr(0, 12);
}

std::vector<std::string> IdsByOtherCycles(const Catalogue& catalogue, const Findings& findings,
                                          const Confirmation& outage) {
  if (outage.prevented_by.empty()) return {};
  const auto cause_of = [&](size_t edge) { return findings.edges[edge].cause; };
  std::set<std::string> ids;
  for (const Cycle& cycle : findings.cycles) {
    if (std::ranges::count(cycle.edges, outage.prevented_by.front().fault, cause_of) == 0) continue;
    for (const Fault& fault : outage.persists)
      if (fault.kind == Kind::kDelay && std::ranges::count(cycle.edges, fault, cause_of) > 0)
        ids.insert(IdOfParts(std::array{IdPartOf(catalogue, fault)}));
  }
  for (const Cluster& cluster : findings.clusters) ids.erase(cluster.id);
  return {ids.begin(), ids.end()};
}

}  // namespace csnake::model

#include "campaign/growing_work.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace csnake::campaign {

std::vector<GrowingLoop> GrowingLoops(const model::Catalogue& catalogue,
                                      std::span<const runner::WorkloadProfile> profiles) {
  constexpr double kGrows = 10;
  std::map<model::SiteId, std::set<std::pair<double, std::string_view>>> sizes;
  for (const runner::WorkloadProfile& profile : profiles)
    for (const auto& [id, seen] : profile.sites)
      // A loop that is mostly empty counts as one iteration, because a tenth of nothing is no less work.
      if (const model::Site* site = catalogue.Find(id);
          site != nullptr && site->kind == model::Kind::kDelay && seen.entries > 0)
        sizes[id].emplace(std::max(1.0, seen.iterations / seen.entries), profile.workload);
  std::vector<GrowingLoop> loops;
  for (const auto& [id, by_size] : sizes)
    if (const double factor = by_size.rbegin()->first / by_size.begin()->first; factor >= kGrows)
      loops.push_back({id, std::string(by_size.rbegin()->second), factor});
  std::ranges::stable_sort(loops, std::greater(), &GrowingLoop::factor);
  return loops;
}

}  // namespace csnake::campaign

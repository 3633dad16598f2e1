#include "campaign/growing_work.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <map>

namespace csnake::campaign {

std::vector<GrowingLoop> GrowingLoops(const model::Catalogue& catalogue,
                                      std::span<const runner::WorkloadProfile> profiles) {
  constexpr double kGrows = 10;
  struct Sizes {
    double least = std::numeric_limits<double>::max(), most = 0;
    const runner::WorkloadProfile* largest = nullptr;
  };
  std::map<model::SiteId, Sizes> by_loop;
  for (const runner::WorkloadProfile& profile : profiles)
    for (const auto& [id, seen] : profile.sites) {
      if (seen.entries == 0) continue;
      // A loop that is mostly empty counts as one iteration, because a tenth of nothing is no less work.
      const double size = std::max(1.0, seen.iterations / seen.entries);
      Sizes& sizes = by_loop[id];
      sizes.least = std::min(sizes.least, size);
      if (size > sizes.most) sizes = {sizes.least, size, &profile};
    }
  std::vector<GrowingLoop> loops;
  for (const auto& [id, sizes] : by_loop) {
    const model::Site* site = catalogue.Find(id);
    if (site != nullptr && site->kind == model::Kind::kDelay && sizes.most >= kGrows * sizes.least)
      loops.push_back({id, sizes.largest, sizes.most / sizes.least});
  }
  std::ranges::stable_sort(loops, std::greater(), &GrowingLoop::factor);
  return loops;
}

}  // namespace csnake::campaign

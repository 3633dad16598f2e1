#include "campaign/growing_work.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

namespace csnake::campaign {
namespace {

using runner::WorkloadProfile;

constexpr double kGrows = 10;
constexpr double kBusyPace = 0.5;
constexpr int64_t kCheapNs = 1'500'000'000;  // Differences below this real time matter less than the size of the loop.
constexpr int64_t kEachLoopNs = 4 * kCheapNs;

int64_t CostOf(const WorkloadProfile& test) { return std::max(kCheapNs, test.real_ns); }

// A loop that is mostly empty counts as one iteration, because a tenth of nothing is no less work.
double SizeIn(const WorkloadProfile* test, model::SiteId loop) {
  const runner::SiteProfile& seen = test->sites.at(loop);
  return std::max(1.0, seen.iterations / seen.entries);
}

}  // namespace

int FrequencyOf(model::SiteId loop, const WorkloadProfile& test) {
  return static_cast<int>(std::log10(std::max(1.0, test.sites.at(loop).entries)));
}

bool HasBackgroundLoad(const WorkloadProfile& test) {
  return test.clock == model::Clock::kSimulated && test.Pace() >= kBusyPace;
}

std::vector<GrowingLoop> GrowingLoops(const model::Catalogue& catalogue, std::span<const WorkloadProfile> profiles) {
  std::map<model::SiteId, std::vector<const WorkloadProfile*>> tests_of;
  for (const WorkloadProfile& profile : profiles)
    for (const auto& [id, seen] : profile.sites)
      if (const model::Site* site = catalogue.Find(id); seen.entries > 0 && site && site->kind == model::Kind::kDelay)
        tests_of[id].push_back(&profile);
  std::vector<GrowingLoop> loops;
  for (auto& [loop, tests] : tests_of) {
    const auto size = [&](const WorkloadProfile* test) { return SizeIn(test, loop); };
    const double least = size(std::ranges::min(tests, {}, size));
    std::erase_if(tests, [&](const WorkloadProfile* test) { return size(test) < kGrows * least; });
    std::ranges::stable_sort(tests, {},
                             [&](const WorkloadProfile* test) { return std::pair(CostOf(*test), -size(test)); });
    int64_t spent_ns = 0;
    for (const WorkloadProfile* test : tests) {
      if (spent_ns > 0 && spent_ns + CostOf(*test) > kEachLoopNs) break;
      spent_ns += CostOf(*test);
      loops.push_back({loop, test, size(test) / least});
    }
  }
  std::ranges::stable_sort(loops, {}, [](const GrowingLoop& one) {
    return std::tuple(FrequencyOf(one.loop, *one.test), CostOf(*one.test), -one.factor);
  });
  return loops;
}

}  // namespace csnake::campaign

#include "campaign/tests/growing_work.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include "model/code/work.h"

namespace csnake::campaign {
namespace {

using runner::WorkloadProfile;

constexpr double kGrows = 10;
constexpr size_t kRareShare = 3;  // Recovery code runs in at most one of so many tests.
constexpr double kBusyPace = 0.5;
constexpr int64_t kCheapNs = 1'500'000'000;  // Differences below this real time matter less than the size of the loop.
constexpr int64_t kEachLoopNs = 4 * kCheapNs;

int64_t CostOf(const WorkloadProfile& test) { return std::max(kCheapNs, test.real_ns); }

}  // namespace

// A loop that is mostly empty counts as one iteration, because a tenth of nothing is no less work.
double SizeOf(const model::Site& work, const WorkloadProfile& test) {
  const runner::SiteProfile& seen = test.sites.at(work.id);
  return std::max(1.0, model::IsCall(work) ? seen.iterations : seen.iterations / seen.entries);
}

int FrequencyOf(const model::Site& work, const WorkloadProfile& test) {
  return model::IsCall(work) ? 1 : static_cast<int>(std::log10(std::max(1.0, test.sites.at(work.id).entries)));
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
    const model::Site& site = *catalogue.Find(loop);
    // A call that most tests reach serves ordinary requests, and their number is only the test's own choice.
    if (model::IsCall(site) && kRareShare * tests.size() > profiles.size()) continue;
    const auto size = [&](const WorkloadProfile* test) { return SizeOf(site, *test); };
    const double least = model::IsCall(site) ? 1 : size(std::ranges::min(tests, {}, size));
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
  std::ranges::stable_sort(loops, {}, [&](const GrowingLoop& one) {
    return std::tuple(FrequencyOf(*catalogue.Find(one.loop), *one.test), CostOf(*one.test), -one.factor);
  });
  return loops;
}

}  // namespace csnake::campaign

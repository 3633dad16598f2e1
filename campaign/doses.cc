#include "campaign/doses.h"

#include <algorithm>

namespace csnake::campaign {
namespace {

constexpr int64_t kDelayMinNs = 20'000'000;
constexpr int64_t kDelayMaxNs = 300'000'000;
constexpr int64_t kTotalMinNs = 300'000'000;
constexpr int64_t kIterationsMin = 4;
constexpr int64_t kErrorsInARow = 10;  // In a test that makes 121 connections one more is lost in the noise.

// Only of conditions the profile knows how often they are asked.
bool MayRecur(const model::Site& site, const runner::WorkloadProfile& profile) {
  const auto seen = profile.sites.find(site.id);
  return !model::HasOutcomes(site.kind) || seen == profile.sites.end() ||
         seen->second.counts[0] + seen->second.counts[1] > static_cast<uint64_t>(profile.runs);
}

}  // namespace

std::vector<model::Dose> DosesFor(const model::Site& site, const runner::WorkloadProfile& profile,
                                  int64_t max_total_ns) {
  if (site.kind != model::Kind::kDelay) {
    std::vector<model::Dose> doses = {{.first_hit = 1, .hits = 1}};
    if (site.in_loop) doses.push_back({.first_hit = 2, .hits = 1});
    if (MayRecur(site, profile)) doses.push_back({.first_hit = 1, .hits = kErrorsInARow});
    return doses;
  }
  const int64_t delay_ns = std::min(max_total_ns, std::clamp(profile.body_ns / 4, kDelayMinNs, kDelayMaxNs));
  const int64_t total_ns =
      std::min(max_total_ns, std::max({2 * profile.body_ns, kTotalMinNs, kIterationsMin * delay_ns}));
  std::vector<model::Dose> doses = {{.delay_ns = delay_ns, .total_ns = total_ns}};
  if (profile.clock == model::Clock::kSimulated && max_total_ns > total_ns)
    doses.push_back({.delay_ns = max_total_ns, .total_ns = max_total_ns});
  return doses;
}

}  // namespace csnake::campaign

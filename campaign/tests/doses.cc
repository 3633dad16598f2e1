#include "campaign/tests/doses.h"

#include <algorithm>

#include "campaign/tests/growing_work.h"

namespace csnake::campaign {
namespace {

constexpr int64_t kDelayMinNs = 20'000'000;
constexpr int64_t kDelayMaxNs = 300'000'000;
constexpr int64_t kTotalMinNs = 300'000'000;
constexpr int64_t kMostUnderLoadNs =
    24'000'000'000;  // Of `max_total_ns`, where a delay costs real time in spite of the clock.
constexpr int64_t kIterationsMin = 4;
constexpr int64_t kErrorsInARow = 10;  // In a test that makes 121 connections one more is lost in the noise.

// Only of conditions the profile knows how often they are asked.
bool MayRecur(const model::Site& site, const runner::WorkloadProfile& profile) {
  const auto seen = profile.sites.find(site.id);
  return !model::HasOutcomes(site.kind) || seen == profile.sites.end() ||
         seen->second.counts[0] + seen->second.counts[1] > static_cast<uint64_t>(profile.runs);
}

// A dose without a server already strikes the server that reaches the site first, so stored runs still count for it.
std::vector<model::Dose> InEachServer(const std::vector<model::Dose>& doses, model::SiteId site,
                                      const runner::WorkloadProfile& profile) {
  constexpr size_t kKindsMax = 3;
  std::vector<model::Dose> all;
  for (const model::ServerTrace& server : profile.servers) {
    if (!std::ranges::binary_search(server.sites, site) || all.size() == kKindsMax * doses.size()) continue;
    const bool is_first = std::ranges::binary_search(server.reached_first, site);
    for (const model::Dose& dose : doses) all.emplace_back(dose).server = is_first ? model::ServerId() : server.id;
  }
  return all.empty() ? doses : all;
}

std::vector<model::Dose> StrengthsFor(const model::Site& site, const runner::WorkloadProfile& profile,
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
  if (profile.clock == model::Clock::kSimulated && max_total_ns > total_ns &&
      (max_total_ns <= kMostUnderLoadNs || !HasBackgroundLoad(profile)))
    doses.push_back({.delay_ns = max_total_ns, .total_ns = max_total_ns});
  return doses;
}

}  // namespace

std::vector<model::Dose> DosesFor(const model::Site& site, const runner::WorkloadProfile& profile,
                                  int64_t max_total_ns) {
  return InEachServer(StrengthsFor(site, profile, max_total_ns), site.id, profile);
}

std::vector<model::Dose> GradedDoses(const model::Site& loop, const runner::WorkloadProfile& profile,
                                     int64_t max_total_ns) {
  constexpr int64_t kShortestSleepNs = 1'000'000;  // A shorter sleep lasts much longer than it should.
  const auto iterations = static_cast<int64_t>(SizeOf(loop, profile));
  if (HasBackgroundLoad(profile)) max_total_ns = std::min(max_total_ns, kMostUnderLoadNs);
  std::vector<model::Dose> doses;
  for (const int64_t total_ns : {max_total_ns / 3, max_total_ns / 8})
    if (total_ns >= kShortestSleepNs)
      doses.push_back({.delay_ns = std::max(kShortestSleepNs, total_ns / iterations), .total_ns = total_ns});
  return InEachServer(doses, loop.id, profile);
}

}  // namespace csnake::campaign

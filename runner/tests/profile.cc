#include "runner/tests/profile.h"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <vector>

#include "store/spool/losses.h"

namespace csnake::runner {
namespace {

int64_t Median(std::vector<int64_t> values) {
  if (values.empty()) return 0;
  std::ranges::nth_element(values, values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2));
  return values[values.size() / 2];
}

// How much older than the last occurrence the last time known may be: of a hot loop the clock
// is read now and then only.
int64_t ClockLagNs(const model::Observation& seen) {
  constexpr int64_t kMost = 5'000'000;
  const auto& timed = seen.timeline.counts;
  return std::accumulate(timed.begin(), timed.end(), uint64_t{0}) >= seen.count ? 0 : kMost;
}

// Whether all of it happened before the test's body or after it, where no fault is armed.
bool IsOutsideBody(const model::Run& run, const model::Observation& seen, const model::Site* site) {
  const bool loop = site && site->kind == model::Kind::kDelay;
  if (!loop && seen.entries > 0) return false;  // Reached inside the body.
  if (run.start_ns == 0 || seen.first_ns == 0 || seen.count == 0) return false;
  const bool before = seen.last_ns + ClockLagNs(seen) < run.start_ns;
  const bool after = run.body_ns > 0 && seen.first_ns > run.start_ns + run.body_ns;
  return before || after;
}

// Equal replicas differ in a few rare paths, and a primary and its replica in whole subsystems.
bool AreOfOneKind(const model::ServerTrace& one, const model::ServerTrace& other) {
  constexpr double kSharedSites = 0.8;
  std::vector<model::SiteId> shared;
  std::ranges::set_intersection(one.sites, other.sites, std::back_inserter(shared));
  const size_t all = one.sites.size() + other.sites.size() - shared.size();
  return one.id.main_loop == other.id.main_loop &&
         static_cast<double>(shared.size()) >= kSharedSites * static_cast<double>(all);
}

std::vector<model::ServerTrace> FirstOfEachKind(const std::vector<model::ServerTrace>& servers) {
  std::vector<model::ServerTrace> kinds;
  for (const model::ServerTrace& server : servers)
    if (std::ranges::none_of(kinds, [&](const model::ServerTrace& kind) { return AreOfOneKind(kind, server); }))
      kinds.push_back(server);
  return kinds;
}

std::string OutOf(int some, int all) { return std::to_string(some) + " of " + std::to_string(all) + " runs"; }

}  // namespace

void ProfileSum::Add(const model::Run& run, const model::Catalogue& catalogue) {
  if (run.repeat >= model::kFirstControl) return;
  ++sum_.runs;
  sum_.clock = run.clock;
  sum_.failed += run.ending == model::Ending::kPassed ? 0 : 1;
  sum_.timed_out += run.ending == model::Ending::kTimedOut ? 1 : 0;
  bodies_.push_back(run.body_ns);
  durations_.push_back(run.start_ns + run.body_ns);
  real_times_.push_back(run.clock == model::Clock::kReal ? durations_.back()
                                                         : std::min(run.work_ns, durations_.back()));
  hooked_ = hooked_ || run.start_ns > 0;
  sum_.old_wrappers = sum_.old_wrappers || run.losses.contains(std::string(store::kOldWrappers));
  sum_.extent.Add(run);
  if (run.repeat == 0) sum_.servers = FirstOfEachKind(run.servers);
  // The observations of one site follow each other.
  for (auto at = run.observations.begin(); at != run.observations.end();) {
    const model::SiteId id = at->first.site;
    const model::Site* known = catalogue.Find(id);
    SiteProfile* site = nullptr;
    for (; at != run.observations.end() && at->first.site == id; ++at) {
      const auto& [key, seen] = *at;
      if (IsOutsideBody(run, seen, known)) continue;
      if (site == nullptr) site = &sum_.sites[id];
      site->counts[key.value & 1] += seen.count;
      site->iterations += static_cast<double>(seen.count);
      site->entries += static_cast<double>(seen.entries);
    }
  }
}

model::Result<void> ProfileSum::AddStored(const store::Campaign& campaign, const model::Catalogue& catalogue) {
  return campaign.ForEachProfileRun(sum_.workload, [&](const model::Run& run) { Add(run, catalogue); });
}

WorkloadProfile ProfileSum::Profile() const {
  WorkloadProfile profile = sum_;
  for (auto& [id, site] : profile.sites) {
    site.iterations /= profile.runs;
    site.entries /= profile.runs;
  }
  profile.body_ns = Median(bodies_);
  profile.duration_ns = Median(durations_);
  profile.real_ns = Median(real_times_);
  profile.body = hooked_ || profile.runs == 0 ? Body::kHook : Body::kProcess;
  return profile;
}

model::Result<WorkloadProfile> SummariseProfile(const store::Campaign& campaign, const model::Catalogue& catalogue,
                                                const std::string& workload) {
  ProfileSum sum(workload);
  if (auto read = sum.AddStored(campaign, catalogue); !read) return std::unexpected(read.error());
  return sum.Profile();
}

size_t CoverageOf(const WorkloadProfile& profile, const model::Catalogue& catalogue) {
  return static_cast<size_t>(std::ranges::count_if(profile.sites, [&](const auto& entry) {
    const model::Site* site = catalogue.Find(entry.first);
    return site != nullptr && site->excluded.empty() && site->kind != model::Kind::kBranch;
  }));
}

bool IsRed(const WorkloadProfile& profile) {
  return profile.runs > 0 && profile.timed_out == 0 && profile.failed == profile.runs;
}

std::string ReasonToExclude(const WorkloadProfile& profile, const model::Catalogue& catalogue) {
  if (profile.runs == 0) return std::string(kNotRunYet);
  if (profile.timed_out > 0)
    return "too slow: did not end within run.timeout.max in " + OutOf(profile.timed_out, profile.runs);
  if (IsRed(profile)) return "red: fails without any fault in " + OutOf(profile.failed, profile.runs);
  if (profile.failed > 0) return "flaky: fails without any fault in " + OutOf(profile.failed, profile.runs);
  if (CoverageOf(profile, catalogue) == 0) return "reaches no instrumented site";
  return "";
}

}  // namespace csnake::runner

// runner/tests/profile.h — what the profile runs of a workload say about it. Pure: reads the store, runs nothing.
#pragma once

#include <array>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/runs/run.h"
#include "runner/tests/execute.h"
#include "runner/tests/screen.h"
#include "store/campaign/campaign.h"

namespace csnake::runner {

struct SiteProfile {
  std::array<uint64_t, 2> counts{};  // By observed value, summed over the runs.
  double iterations = 0;             // Loops: per run.
  double entries = 0;
};

struct WorkloadProfile {
  std::string workload;
  int runs = 0;
  int failed = 0;           // Of those: did not pass.
  int timed_out = 0;        // Of the failed ones.
  int64_t body_ns = 0;      // Median.
  int64_t duration_ns = 0;  // Median of start and body.
  int64_t real_ns = 0;      // Median of the part of that which simulated time cannot jump over.
  Body body = Body::kHook;  // kProcess: no body hook ran in any run.
  Extent extent = {};
  std::map<model::SiteId, SiteProfile> sites = {};  // Reached in at least one run, occurred or not.
  bool old_wrappers = false;                        // As in RunRequest.
  model::Clock clock = model::Clock::kReal;
  std::vector<model::ServerTrace> servers = {};  // The first of each kind.

  // The real time that a second of delay takes. It is near 1 in real time, and where a background load never rests.
  double Pace() const { return duration_ns > 0 ? static_cast<double>(real_ns) / static_cast<double>(duration_ns) : 1; }
};

// A profile while its runs come in.
class ProfileSum {
 public:
  explicit ProfileSum(const std::string& workload) : sum_{.workload = workload} {}

  void Add(const model::Run& run, const model::Catalogue& catalogue);
  model::Result<void> AddStored(const store::Campaign& campaign, const model::Catalogue& catalogue);
  WorkloadProfile Profile() const;

 private:
  WorkloadProfile sum_;  // With sums instead of means.
  std::vector<int64_t> bodies_;
  std::vector<int64_t> durations_;
  std::vector<int64_t> real_times_;
  bool hooked_ = false;
};

// `catalogue` is that of the campaign. Errors: those of the reader.
model::Result<WorkloadProfile> SummariseProfile(const store::Campaign& campaign, const model::Catalogue& catalogue,
                                                const std::string& workload);

// Whether every run of the test failed, and none by running out of time.
bool IsRed(const WorkloadProfile& profile);

inline constexpr std::string_view kNotRunYet = "it was not run yet";

// Why the workload takes no part: red, flaky, too slow or without sites; empty when it does.
std::string ReasonToExclude(const WorkloadProfile& profile, const model::Catalogue& catalogue);

// Hooked fault sites among those reached: how widely the workload covers.
size_t CoverageOf(const WorkloadProfile& profile, const model::Catalogue& catalogue);

}  // namespace csnake::runner

#include "campaign/tests/possible.h"

#include <algorithm>
#include <vector>

#include "campaign/analysis.h"
#include "campaign/soaks/soak_story.h"
#include "campaign/tests/growing_work.h"
#include "fca/all_cores.h"
#include "model/code/ordinary.h"
#include "model/image.h"
#include "runner/tests/profile.h"
#include "runner/tests/project.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Fail;
using model::Result;

struct SiteEntry {
  model::SiteId site;
  runner::SiteProfile seen;
};

void PlainFields(runner::WorkloadProfile& profile, auto& image) {
  image(profile.runs, profile.failed, profile.timed_out, profile.body_ns, profile.duration_ns, profile.real_ns,
        profile.body, profile.old_wrappers, profile.clock, profile.servers);
}

// Without its extent, which is large and which no plan needs. It reads the runs only when they have changed.
Result<runner::WorkloadProfile> ReadProfile(const store::Campaign& campaign, const model::Catalogue& catalogue,
                                            const std::string& workload) {
  constexpr std::string_view kKind = "profile";
  const auto heads = campaign.ReadHeads(workload);
  if (!heads) return std::unexpected(heads.error());
  const uint64_t digest = store::DigestOfProfile(*heads, false);
  const std::string bytes = campaign.Recall(kKind, workload).value_or("");
  model::ImageReader kept(bytes);
  runner::WorkloadProfile known{.workload = workload};
  uint64_t kept_for = 0;
  std::vector<SiteEntry> sites;
  kept(kept_for, sites);
  PlainFields(known, kept);
  if (kept.IsAtEnd() && kept_for == digest) {
    for (const SiteEntry& entry : sites) known.sites.emplace_hint(known.sites.end(), entry.site, entry.seen);
    return known;
  }
  auto profile = runner::SummariseProfile(campaign, catalogue, workload);
  if (!profile) return profile;
  profile->extent = {};
  sites.clear();
  for (const auto& [site, seen] : profile->sites) sites.push_back({site, seen});
  model::ImageWriter image;
  image(digest, sites);
  PlainFields(*profile, image);
  campaign.Keep(kKind, workload, image.bytes());
  return profile;
}

// Of the tests that take part and are selected.
Result<std::vector<runner::WorkloadProfile>> ReadProfiles(const store::Campaign& campaign,
                                                          const model::Catalogue& catalogue, const std::string& tests) {
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  std::vector<runner::Target> targets;
  for (const store::Workload& workload : *workloads)
    if (workload.excluded.empty()) targets.push_back({workload, {}});
  if (targets.empty()) return Fail(Code::kNothingToTest, "there are no baseline runs yet; `csnake profile` makes them");
  if (auto good = runner::Select(targets, tests); !good) return std::unexpected(good.error());
  std::vector<runner::WorkloadProfile> profiles;
  for (const runner::Target& target : targets) {
    auto profile = ReadProfile(campaign, catalogue, target.workload.name);
    if (!profile) return std::unexpected(profile.error());
    profiles.push_back(*std::move(profile));
  }
  return profiles;
}

Result<std::set<model::SiteId>> ReadSuspects(const store::Campaign& campaign, const config::Config& config) {
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  if (std::ranges::count(*trials, model::TrialRole::kControl, &model::Trial::role) == 0)
    return {};  // Spares the analysis.
  const auto analysis = Analyze(campaign, config, {});
  if (!analysis) return std::unexpected(analysis.error());
  return SuspectsOf(analysis->findings);
}

}  // namespace

Result<std::map<model::Fault, double>> OrdinaryAnswers(const store::Campaign& campaign,
                                                       const model::Catalogue& catalogue) {
  const auto profiles = ReadProfiles(campaign, catalogue, "");
  if (!profiles) return std::unexpected(profiles.error());
  std::map<model::Fault, double> answers;
  for (const runner::WorkloadProfile& profile : *profiles)
    for (const auto& [id, seen] : profile.sites)
      if (const model::Site* site = catalogue.Find(id); site && model::IsOrdinary(site->kind, seen.iterations)) {
        double& most = answers[{id, site->kind}];
        most = std::max(most, seen.iterations);
      }
  return answers;
}

Result<std::vector<std::string>> TestsOfGrowingWork(const store::Campaign& campaign) {
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  std::vector<runner::WorkloadProfile> profiles;
  for (const store::Workload& workload : *workloads) {
    if (!workload.excluded.empty() && workload.exclusion != store::Exclusion::kTooFewRuns) continue;
    auto profile = ReadProfile(campaign, *catalogue, workload.name);
    if (!profile) return std::unexpected(profile.error());
    profiles.push_back(*std::move(profile));
  }
  std::vector<std::string> tests;
  for (const GrowingLoop& growing : GrowingLoops(*catalogue, profiles))
    if (std::ranges::count(tests, growing.test->workload) == 0) tests.push_back(growing.test->workload);
  return tests;
}

Result<void> CountRuns(const store::Campaign& campaign, Possible& possible) {
  possible.runs.clear();
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  std::map<model::Experiment, int> stored;  // From the first repeat on, without a gap.
  for (const store::Workload& workload : *workloads) {
    const auto heads = campaign.ReadHeads(workload.name);
    if (!heads) return std::unexpected(heads.error());
    for (const store::RunHead& head : *heads) {
      if (!head.fault) continue;
      if (int& runs = stored[{*head.fault, head.dose, workload.name}]; head.repeat == runs) ++runs;
    }
  }
  for (const model::Experiment& experiment : possible.plan.experiments)
    if (const auto runs = stored.find(experiment); runs != stored.end() && runs->second > 0)
      possible.runs.insert(*runs);
  return {};
}

Result<size_t> CountPossible(const config::Config& config, const store::Campaign& campaign,
                             const model::Catalogue& catalogue) {
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  const ExperimentCounter counter(catalogue,
                                  {.delay_max_total_ns = config.delay_max_total_ns, .exclusions = config.exclusions});
  std::vector<Result<size_t>> counts(workloads->size(), 0);
  std::vector<runner::WorkloadProfile> profiles(workloads->size());
  fca::OnAllCores(counts.size(), [&](size_t index) {
    const store::Workload& workload = (*workloads)[index];
    if (!workload.excluded.empty()) return;
    auto profile = ReadProfile(campaign, catalogue, workload.name);
    counts[index] = profile ? Result<size_t>(counter.Of(*profile)) : std::unexpected(profile.error());
    if (profile) profiles[index] = *std::move(profile);
  });
  size_t all = counter.GradedIn(catalogue, profiles);
  for (const Result<size_t>& count : counts) {
    if (!count) return count;
    all += *count;
  }
  return all;
}

Result<Possible> FindPossible(const config::Config& config, const std::string& tests, const Aim& aim,
                              std::optional<uint64_t> seed, const store::Campaign& campaign) {
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  const auto profiles = ReadProfiles(campaign, *catalogue, tests);
  if (!profiles) return std::unexpected(profiles.error());
  Possible possible;
  possible.seed = seed.value_or(*meta ? (*meta)->seed : 1);
  possible.plan = MakePlan(*catalogue, *profiles,
                           {.seed = possible.seed,
                            .delay_max_total_ns = config.delay_max_total_ns,
                            .exclusions = config.exclusions,
                            .aim = aim});
  if (possible.plan.experiments.empty() && aim.shard != model::Shard{})
    return Fail(Code::kNothingToTest,
                "no fault that is wanted and reached falls into shard " + ToText(aim.shard) + ": take fewer shards");
  if (possible.plan.experiments.empty())
    return Fail(Code::kNothingToTest,
                "no test reaches a fault that is wanted and may be injected; `csnake sites list --why` lists what was "
                "left out");
  auto suspects = ReadSuspects(campaign, config);
  if (!suspects) return std::unexpected(suspects.error());
  possible.plan.suspects = *std::move(suspects);
  if (auto good = CountRuns(campaign, possible); !good) return std::unexpected(good.error());
  return possible;
}

}  // namespace csnake::campaign

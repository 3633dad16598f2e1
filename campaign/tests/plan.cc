#include "campaign/tests/plan.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <tuple>

#include "campaign/tests/doses.h"
#include "campaign/tests/exclusions.h"
#include "campaign/tests/growing_work.h"
#include "config/glob.h"
#include "model/code/ordinary.h"
#include "stitcher/clarity.h"

namespace csnake::campaign {
namespace {

using runner::SiteProfile;
using runner::WorkloadProfile;

struct Candidate {
  const WorkloadProfile* profile;
  size_t coverage;
  uint64_t tie;
};

uint64_t HashOf(uint64_t seed, const model::Fault& fault) {
  uint64_t hash = model::HashMix(model::HashMix(model::kHashSeed, seed), fault.site.value);
  return model::HashMix(hash, static_cast<uint64_t>(fault.kind) << 8 | fault.value);
}

std::optional<model::Fault> FaultAt(const model::Site& site, const SiteProfile& seen, int runs) {
  model::Fault fault{site.id, site.kind, 0};
  if (model::IsOrdinary(site.kind, static_cast<double>(seen.counts[0]) / std::max(runs, 1))) return std::nullopt;
  switch (site.kind) {
    case model::Kind::kBranch:
      return std::nullopt;
    case model::Kind::kDelay:
      return seen.iterations > 0 ? std::optional(fault) : std::nullopt;
    case model::Kind::kNegation:
    case model::Kind::kDetector:
      if (seen.counts[0] + seen.counts[1] == 0) return std::nullopt;
      fault.value = seen.counts[0] >= seen.counts[1] ? 1 : 0;
      return fault;
    default:
      return fault;
  }
}

// A graded dose may happen to be one of the usual doses.
std::vector<model::Dose> FurtherDoses(const model::Site& loop, const WorkloadProfile& profile, int64_t max_total_ns) {
  std::vector<model::Dose> doses = GradedDoses(loop, profile, max_total_ns);
  for (const model::Dose& usual : DosesFor(loop, profile, max_total_ns)) std::erase(doses, usual);
  return doses;
}

using Candidates = std::map<model::Fault, std::vector<Candidate>>;

void KeepFew(model::SiteId site, const Aim& aim, std::vector<Candidate>& candidates) {
  const Depth& depth = aim.depth;
  if (!aim.sites || depth.tests_each == 0 || depth.everywhere.contains(site)) return;
  std::ranges::stable_partition(candidates,
                                [&](const Candidate& one) { return depth.first.contains(one.profile->workload); });
  std::vector<Candidate> kept;
  for (const Candidate& one : candidates) {
    const std::string& test = one.profile->workload;
    if (kept.size() < depth.tests_each || !aim.known_tests.contains(test) || depth.besides.contains({site, test}))
      kept.push_back(one);
  }
  candidates = std::move(kept);
}

Candidates Reaching(const model::Catalogue& catalogue, std::span<const WorkloadProfile> profiles,
                    const PlanOptions& options) {
  Candidates reaching;
  for (const WorkloadProfile& profile : profiles) {
    const size_t coverage = runner::CoverageOf(profile, catalogue);
    for (const model::Fault& fault : FaultsOf(catalogue, profile)) {
      const model::Site& site = *catalogue.Find(fault.site);
      if (IsExcluded(catalogue, site, options.exclusions) || !options.aim.Takes(catalogue, site, profile.workload))
        continue;
      reaching[fault].push_back({&profile, coverage, model::Hash(profile.workload, HashOf(options.seed, fault))});
    }
  }
  for (auto& [fault, candidates] : reaching) {
    std::ranges::sort(candidates, [](const Candidate& a, const Candidate& b) {
      return std::tie(b.coverage, a.tie, a.profile->workload) < std::tie(a.coverage, b.tie, b.profile->workload);
    });
    // The widest, the narrowest, the second widest ...
    const std::vector<Candidate> sorted = candidates;
    for (size_t i = 0; i < sorted.size(); ++i) candidates[i] = sorted[i % 2 == 0 ? i / 2 : sorted.size() - 1 - (i / 2)];
    KeepFew(fault.site, options.aim, candidates);
  }
  return reaching;
}

}  // namespace

bool Aim::Takes(const model::Catalogue& catalogue, const model::Site& site, const std::string& test) const {
  const auto begins = [id = model::ToHex(site.id.value)](const std::string& wanted) { return id.starts_with(wanted); };
  if (!shard.Takes(site.id.value) || (sites && !sites->contains(site.id) && known_tests.contains(test))) return false;
  if (!kind.empty() && model::ToName(site.kind) != kind) return false;
  if (!file.empty() && !config::MatchesGlob(file, site.file)) return false;
  if (!faults.empty() && std::ranges::none_of(faults, begins)) return false;
  const model::Function* in = catalogue.Find(site.function);
  return function.empty() || (in != nullptr && config::MatchesGlob(function, in->name));
}

std::vector<model::Fault> FaultsOf(const model::Catalogue& catalogue, const WorkloadProfile& profile) {
  std::vector<model::Fault> faults;
  for (const auto& [id, seen] : profile.sites) {
    const model::Site* site = catalogue.Find(id);
    if (site == nullptr || !site->excluded.empty()) continue;
    if (const auto fault = FaultAt(*site, seen, profile.runs)) faults.push_back(*fault);
  }
  return faults;
}

ExperimentCounter::ExperimentCounter(const model::Catalogue& catalogue, const PlanOptions& options)
    : delay_max_total_ns_(options.delay_max_total_ns) {
  for (const auto& [id, site] : catalogue.sites)
    if (site.excluded.empty() && !IsExcluded(catalogue, site, options.exclusions)) injected_.emplace(id, &site);
}

size_t ExperimentCounter::Of(const WorkloadProfile& profile) const {
  size_t count = 0;
  for (const auto& [id, seen] : profile.sites)
    if (const auto site = injected_.find(id); site != injected_.end() && FaultAt(*site->second, seen, profile.runs))
      count += DosesFor(*site->second, profile, delay_max_total_ns_).size();
  return count;
}

size_t ExperimentCounter::GradedIn(const model::Catalogue& catalogue, std::span<const WorkloadProfile> profiles) const {
  size_t count = 0;
  for (const GrowingLoop& growing : GrowingLoops(catalogue, profiles))
    if (const auto site = injected_.find(growing.loop); site != injected_.end())
      count += FurtherDoses(*site->second, *growing.test, delay_max_total_ns_).size();
  return count;
}

ExperimentPlan MakePlan(const model::Catalogue& catalogue, std::span<const WorkloadProfile> profiles,
                        const PlanOptions& options) {
  const Candidates reaching = Reaching(catalogue, profiles, options);
  std::vector<model::Fault> order;
  for (const auto& [fault, candidates] : reaching) order.push_back(fault);
  std::ranges::sort(order, {},
                    [&](const model::Fault& fault) { return std::tuple(HashOf(options.seed, fault), fault); });
  ExperimentPlan plan;
  plan.faults = order.size();
  for (const model::Fault& fault : order) {
    if (stitcher::AlarmOf(catalogue, fault) == stitcher::Alarm::kNone) continue;
    plan.alarms.insert(fault);
    const model::Checks checks = catalogue.Find(fault.site)->role.checks;
    if (checks == model::Checks::kTime || checks == model::Checks::kWait) plan.timeouts.insert(fault);
  }
  for (const WorkloadProfile& profile : profiles)
    plan.length_ns[profile.workload] = profile.real_ns > 0 ? profile.real_ns : profile.duration_ns;
  // Each fault has its first test before any has its second.
  std::vector<std::vector<model::Experiment>> rounds;
  for (const model::Fault& fault : order) {
    const auto& candidates = reaching.at(fault);
    const model::Site& site = *catalogue.Find(fault.site);
    rounds.resize(std::max(rounds.size(), candidates.size()));
    for (const auto& [round, candidate] : std::views::zip(rounds, candidates))
      for (const model::Dose& dose : DosesFor(site, *candidate.profile, options.delay_max_total_ns))
        round.push_back({fault, dose, candidate.profile->workload});
  }
  plan.experiments.assign_range(rounds | std::views::join | std::views::as_rvalue);
  for (const GrowingLoop& growing : GrowingLoops(catalogue, profiles)) {
    const model::Fault fault{growing.loop, model::Kind::kDelay};
    if (!reaching.contains(fault) || std::ranges::count(reaching.at(fault), growing.test, &Candidate::profile) == 0)
      continue;
    for (const model::Dose& dose :
         FurtherDoses(*catalogue.Find(growing.loop), *growing.test, options.delay_max_total_ns))
      plan.graded.emplace_back(plan.experiments.emplace_back(fault, dose, growing.test->workload), growing.factor);
  }
  return plan;
}

}  // namespace csnake::campaign

#include "campaign/renew.h"

#include <fmt/format.h>

#include <algorithm>

#include "campaign/analysis.h"
#include "campaign/impact/affected.h"
#include "campaign/impact/build_difference.h"
#include "campaign/impact/revision_changes.h"
#include "campaign/impact/stale.h"
#include "runner/tests/origin.h"
#include "runner/tests/project.h"
#include "runner/tests/revision.h"
#include "store/campaign/strikes.h"

namespace csnake::campaign {
namespace {

using impact::Affected;
using impact::Changes;
using model::Result;
using Names = std::set<std::string>;

// Narrowing rests on names and old edges, and may miss a value that is handed on. That risk is worth taking only where
// it saves time: up to so many experiments take seconds, and are all made again.
constexpr size_t kFewExperiments = 100;

// The widest test, the narrowest and the second widest (plan.h).
constexpr size_t kTestsEach = 3;

// Asks again for the experiments of findings that lose runs: of those through the change, or of `all`.
void AddFindings(const Affected& affected, const model::Findings& findings, bool all, Renewal& renewal) {
  const auto lost = [&](const model::Experiment& experiment) { return affected.tests.contains(experiment.workload); };
  const auto changed = [&](const model::Fault& fault) { return affected.changed.contains(fault.site); };
  for (const model::Cluster& cluster : findings.clusters) {
    const model::Cycle& cycle = findings.cycles[cluster.cycles.front()];
    const std::vector<model::Experiment> experiments = ExperimentsOf(findings, cycle);
    if (cycle.verdict == model::Verdict::kDamped || std::ranges::none_of(experiments, lost)) continue;
    if (!all && std::ranges::none_of(model::FaultsOf(findings, cycle), changed)) continue;
    for (const model::Experiment& experiment : experiments) {
      renewal.only->insert(experiment.fault.site);
      renewal.depth.besides.emplace(experiment.fault.site, experiment.workload);
    }
  }
}

Result<runner::Project> ReadProject(const config::Config& config, const store::Campaign& campaign,
                                    runner::ProgressSink& sink) {
  runner::Project project;
  if (auto good = runner::AddPrograms(config, project, sink); !good) return std::unexpected(good.error());
  if (auto good = runner::AddStoredModules(campaign, config.root, project); !good) return std::unexpected(good.error());
  if (auto good = runner::CheckSoakable(config, project); !good) return std::unexpected(good.error());
  return project;
}

std::string Tell(const Affected& affected) {
  const std::string text =
      affected.functions == 0
          ? "no code with sites changed, nor what it uses"
          : fmt::format("{} functions with sites changed or use what changed, which concerns {} faults",
                        affected.functions, affected.sites.size());
  return text +
         (affected.changed_tests.empty() ? "" : fmt::format("; {} tests changed", affected.changed_tests.size()));
}

// Whether the campaign has anything that a verdict can rest on.
Result<bool> HasAnyFault(const store::Campaign& campaign) {
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  bool fired = false;
  for (const store::Workload& workload : *workloads) {
    if (fired || !workload.excluded.empty()) continue;
    const auto runs = campaign.ReadHeads(workload.name);
    if (!runs) return std::unexpected(runs.error());
    fired = std::ranges::any_of(*runs, &store::RunHead::fired);
  }
  return fired;
}

class Renewer {
 public:
  Renewer(const config::Config& config, store::Meta meta, impact::Stale stale, store::Campaign& campaign,
          runner::ProgressSink& sink)
      : config_(config), meta_(std::move(meta)), stale_(std::move(stale)), campaign_(campaign), sink_(sink) {
    for (const store::Binary& binary : meta_.binaries)
      if (const auto file = stale_.files.find(binary.path); file != stale_.files.end()) {
        programs_.insert(binary.path);
        if (file->second.soaks) in_soaks_.insert(binary.path);
        in_tests_ |= !binary.soaks_only;
      }
  }

  Result<Renewal> Run(const std::string& since) {
    if (since.empty() || stale_.unrecorded)
      return Everything(programs_.empty() ? "" : *programs_.begin() + " was built anew");
    const auto project = ReadProject(config_, campaign_, sink_);
    if (!project) return std::unexpected(project.error());
    const auto before = Analyze(campaign_, config_, {});
    if (!before) return std::unexpected(before.error());
    const auto old_sources = impact::StoredSnapshot(campaign_), sources = impact::CurrentSnapshot(config_, campaign_);
    if (!old_sources || !sources) return std::unexpected(sources ? old_sources.error() : sources.error());
    const impact::Build now{*sources, project->catalogue};
    const Changes stored = impact::Explain(programs_, in_soaks_, {*old_sources, before->catalogue}, now);
    if (!stored.everything.empty()) return Everything(stored.everything);
    const auto worthless = impact::AffectedBy(stored, campaign_, before->findings, project->catalogue);
    if (!worthless) return std::unexpected(worthless.error());
    Changes wanted = SinceRevision(since, now);
    const bool more = !wanted.functions.empty() || !wanted.tests.empty();
    wanted.Merge(stored);
    const auto affected =
        more ? impact::AffectedBy(wanted, campaign_, before->findings, project->catalogue) : worthless;
    if (!affected) return std::unexpected(affected.error());
    auto renewal = AimAt(*affected, before->findings);
    if (!renewal) return renewal;
    if (auto good = TakeOver(*worthless, *project, *renewal); !good) return std::unexpected(good.error());
    return wanted.everything.empty() ? renewal : Renewal{.why = "no change narrows the run: " + wanted.everything};
  }

 private:
  // Nothing is narrowed. `why` the programs' results do not count; empty: they do.
  Result<Renewal> Everything(const std::string& why) {
    if (in_tests_) {
      const auto strikes = store::ReadStrikes(campaign_);
      if (!strikes) return std::unexpected(strikes.error());
      if (auto good = campaign_.ForgetAll(); !good) return std::unexpected(good.error());
      if (auto good = store::WriteStrikes(store::Outdated(*strikes), campaign_); !good)
        return std::unexpected(good.error());
      if (auto good = store::WriteInputs({.owed_rest = true}, campaign_); !good) return std::unexpected(good.error());
    } else if (auto emptied = impact::ForgetStale(stale_, config_, campaign_, sink_); !emptied) {
      return std::unexpected(emptied.error());
    }
    if (why.empty()) return Renewal{};
    return Renewal{.why = (in_tests_ ? "everything is tried anew: " : "no change narrows the run: ") + why};
  }

  // What the user asks to be tried, as far as the difference from the stored build does not hold it already.
  Changes SinceRevision(const std::string& since, const impact::Build& now) {
    const auto commit = runner::FindRevision(config_.root, since);
    if (!commit && programs_.empty()) return {.everything = commit.error().message};
    if (!commit) {
      sink_.OnMessage(runner::Severity::kWarning,
                      commit.error().message + ". The change is taken to be all that differs from the stored campaign");
      return {};
    }
    if (!meta_.revision.empty() && runner::IsAncestor(config_.root, meta_.revision, *commit)) return {};
    return impact::ChangesSince(*commit, config_, now, programs_.empty());
  }

  // What earlier changes concerned, and their budgets left, is wanted too.
  Result<Renewal> AimAt(const Affected& affected, const model::Findings& findings) const {
    const auto workloads = campaign_.ReadWorkloads();
    if (!workloads) return std::unexpected(workloads.error());
    const store::Inputs& owed = stale_.stored;
    Renewal renewal{.only = affected.sites,
                    .depth = {kTestsEach, affected.tests, affected.changed, affected.entries},
                    .then_the_rest = owed.owed_rest || stale_.faults,
                    .links = impact::LinksOf(findings.edges),
                    .why = Tell(affected)};
    renewal.only->insert(owed.owed_sites.begin(), owed.owed_sites.end());
    if (!owed.owed_sites.empty())
      renewal.why += fmt::format("; {} faults of an earlier change are left", owed.owed_sites.size());
    if (renewal.then_the_rest)
      renewal.why += "; then all that is missing is tried, for a change that concerned whole tests";
    // Where a finding of the tests fails the build, an unrelated change must not take it away.
    AddFindings(affected, findings, std::ranges::count(config_.gate.fail_on, "new-plausible") > 0, renewal);
    const bool few = affected.reached <= kFewExperiments;
    for (const store::Workload& workload : *workloads)
      if (workload.excluded.empty() && !affected.changed_tests.contains(workload.name) &&
          !(few && affected.tests.contains(workload.name)))
        renewal.known_tests.insert(workload.name);
    return renewal;
  }

  // Forgets what the change made worthless. From then on the campaign belongs to the programs as they are.
  Result<void> TakeOver(const Affected& worthless, const runner::Project& project, Renewal& renewal) {
    if (worthless.functions > 0) stale_.stored.owed_sites.insert(worthless.sites.begin(), worthless.sites.end());
    stale_.stored.owed_rest |=
        !worthless.changed_tests.empty() || (!worthless.tests.empty() && worthless.reached <= kFewExperiments);
    if (auto good = store::WriteInputs(stale_.stored, campaign_); !good) return good;
    for (const auto* tests : {&worthless.tests, &worthless.changed_tests})
      for (const std::string& test : *tests)
        if (auto good = campaign_.ForgetRuns(test); !good) return good;
    const auto emptied = impact::ForgetStale(stale_, config_, campaign_, sink_, programs_);
    if (!emptied) return std::unexpected(emptied.error());
    for (const std::string& test : *emptied) renewal.known_tests.erase(test);
    meta_.binaries = project.binaries;
    meta_.revision = runner::CleanRevision(config_.root);
    if (auto good = campaign_.WriteMeta(meta_); !good) return good;
    if (auto good = campaign_.WriteCatalogue(project.catalogue); !good) return good;
    if (const auto builds = impact::TakeSnapshot(config_, campaign_); !builds) return std::unexpected(builds.error());
    return {};
  }

  const config::Config& config_;
  store::Meta meta_;
  impact::Stale stale_;
  store::Campaign& campaign_;
  runner::ProgressSink& sink_;
  Names programs_;  // With fault points, that differ from the stored ones.
  Names in_soaks_;  // Those of them that soaks run.
  bool in_tests_ = false;
};

}  // namespace

Result<Renewal> Renew(const config::Config& config, const std::string& since, store::Campaign& campaign,
                      runner::ProgressSink& sink) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (!*meta || (*meta)->binaries.empty())
    return Renewal{
        .why = since.empty() ? "" : "no change narrows the run: there is no stored campaign of an earlier commit"};
  auto stale = impact::FindStale(config, campaign);
  if (!stale) return std::unexpected(stale.error());
  return Renewer(config, **meta, *std::move(stale), campaign, sink).Run(since);
}

Result<bool> Widen(const config::Config& config, bool done, Renewal& renewal, store::Campaign& campaign) {
  if (!renewal.only) return false;
  // In a small project a change may cost all runs, and concern no fault that can be injected.
  const auto any = HasAnyFault(campaign);
  if (!any) return any;
  if (!*any) {
    renewal.only.reset();
    return true;
  }
  const auto now = Analyze(campaign, config, {});
  if (!now) return std::unexpected(now.error());
  const std::set<model::SiteId> sites = impact::FollowUp(renewal.links, impact::LinksOf(now->findings.edges));
  const size_t before = renewal.only->size();
  renewal.only->insert(sites.begin(), sites.end());
  if (renewal.only->size() > before) return true;
  if (renewal.then_the_rest && done) renewal.only.reset();
  return !renewal.only;
}

Result<void> Settle(bool complete, store::Campaign& campaign) {
  auto inputs = store::ReadInputs(campaign);
  if (!inputs) return std::unexpected(inputs.error());
  if (!*inputs) return {};
  (*inputs)->owed_rest = false;
  if (complete) (*inputs)->owed_sites.clear();
  return store::WriteInputs(**inputs, campaign);
}

}  // namespace csnake::campaign

#include "campaign/renew.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iterator>

#include "campaign/analysis.h"
#include "campaign/changes.h"
#include "campaign/confirmations.h"
#include "campaign/feedback.h"
#include "campaign/trigger_cover.h"
#include "runner/origin.h"
#include "runner/project.h"
#include "runner/revision.h"
#include "store/subset_reader.h"

namespace csnake::campaign {
namespace {

using model::Result;

std::string TextOf(const std::string& path) {
  std::ifstream in(path);
  return {std::istreambuf_iterator<char>(in), {}};
}

// Its runs without a fault.
store::SubsetReader Undisturbed(const store::Campaign& campaign) {
  static const store::FirstRuns kNone;
  return {campaign, kNone};
}

// What git cannot tell is a reason to try everything.
Changes ChangesSince(const std::string& revision, const config::Config& config, const model::Catalogue& now) {
  const auto commit = runner::FindRevision(config.root, revision);
  if (!commit) return {.everything = commit.error().message};
  const auto diff = runner::DiffSince(config.root, *commit);
  if (!diff) return {.everything = diff.error().message};
  auto files = runner::TrackedFiles(config.root);
  if (!files) return {.everything = files.error().message};
  return ChangesIn(ReadDiff(*diff), now, config, {.files = *std::move(files), .text_of = [&](const std::string& file) {
                                                    return TextOf(config.root + "/" + file);
                                                  }});
}

// Since the stored runs were made. The same programs: nothing, whatever git says.
Changes ChangesSinceStored(const store::Meta& meta, const config::Config& config, const model::Catalogue& now) {
  if (runner::CheckBelongs(meta, config.root)) return {};
  if (meta.revision.empty()) return {.everything = "it is not known of which commit the stored campaign is"};
  return ChangesSince(meta.revision, config, now);
}

// Whether a soak trial had one of these: the loads of soaks run code that no test enters.
bool IsIn(const std::vector<model::Trial>& trials, const std::set<model::SiteId>& sites) {
  const auto is_one = [&](const model::Fault& fault) { return sites.contains(fault.site); };
  return std::ranges::any_of(trials, [&](const model::Trial& trial) {
    return (trial.trigger.fault && is_one(*trial.trigger.fault)) || std::ranges::any_of(trial.rose, is_one) ||
           std::ranges::any_of(trial.persists, is_one);
  });
}

// What soak trials are worth making again.
Result<SweepOptions> SweepFor(const Affected& affected, const store::Campaign& campaign) {
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  SweepOptions sweep{.only = std::set<model::SiteId>()};
  if (affected.functions == 0 || (!affected.reached && !trials->empty() && !IsIn(*trials, affected.changed)))
    return sweep;
  TriggerCover triggers = CoverErrors(*trials);
  sweep.events = std::move(triggers.events);
  sweep.only = affected.sites;
  sweep.only->merge(triggers.sites);
  return sweep;
}

// Forgets trials that are made again, and those with other triggers that led to the same outages; and long stalls,
// which would speak against the feedback of a new outage (feedback.h) though the old build survived them.
Result<void> ForgetTrials(const SweepOptions& sweep, const std::vector<model::Confirmation>& outages,
                          store::Campaign& campaign) {
  const auto again = [&](const model::Trigger& trigger) {
    return trigger.fault ? sweep.only->contains(trigger.fault->site) : sweep.events.contains(trigger.event);
  };
  return campaign.ForgetTrials([&](const model::Trial& trial) {
    if (!sweep.only->empty() && IsSurvivedStall(trial)) return true;
    return again(trial.trigger) || (trial.outcome == model::Outcome::kStayed &&
                                    std::ranges::any_of(outages, [&](const model::Confirmation& outage) {
                                      return again(outage.trigger) && outage.setup == trial.setup &&
                                             SameCascade(outage.persists, trial.persists);
                                    }));
  });
}

// Forgets what `changes` made worthless. From then on the campaign belongs to the programs as they are.
Result<void> TakeOver(const Changes& changes, const model::Findings& findings, const runner::Project& project,
                      const config::Config& config, store::Meta meta, store::Campaign& campaign) {
  const auto affected = AffectedBy(changes, Undisturbed(campaign), findings, project.catalogue);
  if (!affected) return std::unexpected(affected.error());
  for (const auto* tests : {&affected->tests, &affected->changed_tests})
    for (const std::string& test : *tests)
      if (auto good = campaign.ForgetRuns(test); !good) return good;
  const auto sweep = SweepFor(*affected, campaign);
  if (!sweep) return std::unexpected(sweep.error());
  if (auto good = ForgetTrials(*sweep, findings.confirmations, campaign); !good) return good;
  meta.binaries = project.binaries;
  meta.revision = runner::CleanRevision(config.root);
  if (auto good = campaign.WriteMeta(meta); !good) return good;
  return campaign.WriteCatalogue(project.catalogue);
}

Result<runner::Project> ReadProject(const config::Config& config, const store::Campaign& campaign,
                                    runner::ProgressSink& sink) {
  runner::Project project;
  if (auto good = runner::AddPrograms(config, project, sink); !good) return std::unexpected(good.error());
  if (auto good = runner::AddStoredModules(campaign, config.root, project); !good) return std::unexpected(good.error());
  if (auto good = runner::CheckInstrumented(project); !good) return std::unexpected(good.error());
  return project;
}

std::string Tell(const Affected& affected, const SweepOptions& sweep) {
  std::string text =
      affected.functions == 0
          ? "no code with fault points changed, nor what it uses"
          : fmt::format("{} functions with fault points changed or use what changed, which concerns {} faults",
                        affected.functions, affected.sites.size());
  if (affected.functions > 0 && !affected.reached)
    text += sweep.only->empty() ? "; no test and no soak trial gets there" : "; no test gets there";
  return text +
         (affected.changed_tests.empty() ? "" : fmt::format("; {} tests changed", affected.changed_tests.size()));
}

}  // namespace

Result<Renewal> Renew(const config::Config& config, const std::string& since, store::Campaign& campaign,
                      runner::ProgressSink& sink) {
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (!*meta) return Renewal{.why = "everything is tried: there is no stored campaign of an earlier commit"};
  const auto project = ReadProject(config, campaign, sink);
  if (!project) return std::unexpected(project.error());
  Changes stored = ChangesSinceStored(**meta, config, project->catalogue);
  if (!stored.everything.empty()) {
    if (auto good = campaign.ForgetAll(); !good) return std::unexpected(good.error());
    return Renewal{.why = "everything is tried anew: " + stored.everything};
  }
  const auto before = Analyze(campaign, config, {});
  if (!before) return std::unexpected(before.error());
  Changes wanted = ChangesSince(since, config, project->catalogue);
  wanted.functions.insert(stored.functions.begin(), stored.functions.end());
  wanted.tests.insert(stored.tests.begin(), stored.tests.end());
  wanted.files.insert(stored.files.begin(), stored.files.end());
  const auto affected = AffectedBy(wanted, Undisturbed(campaign), before->findings, project->catalogue);
  if (!affected) return std::unexpected(affected.error());
  auto sweep = SweepFor(*affected, campaign);
  if (!sweep) return std::unexpected(sweep.error());
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  if (auto good = TakeOver(stored, before->findings, *project, config, **meta, campaign); !good)
    return std::unexpected(good.error());
  if (!wanted.everything.empty()) return Renewal{.why = "everything is tried: " + wanted.everything};
  Renewal renewal{.only = affected->sites, .why = Tell(*affected, *sweep)};
  for (const store::Workload& workload : *workloads)
    if (!affected->changed_tests.contains(workload.name)) renewal.known_tests.insert(workload.name);
  renewal.sweep = *std::move(sweep);
  return renewal;
}

}  // namespace csnake::campaign

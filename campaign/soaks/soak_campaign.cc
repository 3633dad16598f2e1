#include "campaign/soaks/soak_campaign.h"

#include <algorithm>
#include <regex>
#include <utility>

#include "campaign/analysis.h"
#include "campaign/impact/recording.h"
#include "campaign/impact/stale.h"
#include "campaign/slurm/cluster.h"
#include "campaign/soaks/diagnoses.h"
#include "runner/process/run_directories.h"
#include "runner/system/soak.h"
#include "runner/tests/origin.h"
#include "store/campaign/unexplained.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Fail;
using model::Result;

// Of what may feed itself, the best finding first: the loop of each, which triggers most, then their further loops, then the errors.
std::vector<model::Fault> FaultsOfFindings(const model::Findings& findings) {
  std::vector<model::Fault> loops, further, errors;
  const auto add = [](const std::vector<model::Fault>& some, std::vector<model::Fault>& all) {
    for (const model::Fault& fault : some)
      if (std::ranges::find(all, fault) == all.end()) all.push_back(fault);
  };
  for (const model::Cluster& cluster : findings.clusters) {
    const model::Cycle& first = findings.cycles[cluster.cycles.front()];
    if (first.verdict == model::Verdict::kDamped || first.verdict == model::Verdict::kExpected) continue;
    std::vector<model::Fault> own = model::FaultsOf(findings, first);
    std::erase_if(own, [&](const model::Fault& fault) { return std::ranges::count(cluster.loops, fault) == 0; });
    add(own, loops);
    add(cluster.loops, further);
    add(model::FaultsOf(findings, first), errors);
  }
  add(further, loops);
  add(errors, loops);
  return loops;
}

// Those of the stored scenarios that no trial of this build has had.
Result<std::vector<model::TrialPlan>> UntriedScenarios(const store::Campaign& campaign,
                                                       const std::vector<model::Trial>& trials) {
  auto scenarios = store::ReadUnexplained(campaign);
  if (!scenarios) return scenarios;
  std::erase_if(*scenarios, [&](const model::TrialPlan& plan) {
    return std::ranges::any_of(
        trials, [&](const model::Trial& one) { return one.setup == plan.setup && one.trigger == plan.trigger; });
  });
  return scenarios;
}

}  // namespace

Result<std::vector<model::SoakSetup>> ChosenSetups(const config::Config& config, const std::string& expression) {
  std::vector<model::SoakSetup> chosen;
  try {
    const std::regex pattern(expression);
    for (const config::Soak& soak : config.soaks)
      if (expression.empty() || std::regex_search(soak.name, pattern))
        for (model::SoakSetup& setup : runner::SetupsOf(soak)) chosen.push_back(std::move(setup));
  } catch (const std::regex_error&) {
    return Fail(Code::kInvalidArgument, "`" + expression + "` is not a regular expression");
  }
  if (!chosen.empty()) return chosen;
  return Fail(Code::kNothingToTest, config.soaks.empty()
                                        ? "csnake.yml names no soak: a command that keeps the system under steady "
                                          "load, such as its stress test. `csnake help config` shows one"
                                        : "no soak of csnake.yml matches `" + expression + "`");
}

Result<void> NoteUnexplained(store::Campaign& campaign) {
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  if (trials->empty()) return {};
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  auto scenarios = UntriedScenarios(campaign, *trials);
  if (!scenarios) return std::unexpected(scenarios.error());
  for (const model::Confirmation& outage : soak::Conclude(*catalogue, *trials).confirmed)
    if (outage.prevented_by.empty()) scenarios->push_back({.setup = outage.setup, .trigger = outage.trigger});
  return store::WriteUnexplained(*scenarios, campaign);
}

namespace {

// Calls `work` with the chosen setups and their fault points, once `options` have all that the campaign knows.
template <typename Value, typename Work>
Result<Value> WithSoaks(const config::Config& config, SoakOptions& options, store::Campaign& campaign,
                        runner::ProgressSink& sink, const Work& work) {
  auto setups = ChosenSetups(config, options.soaks);
  if (!setups) return std::unexpected(setups.error());
  if (const auto& repeats = options.session.sweep.repeats; !repeats.empty())
    std::erase_if(*setups, [&](const model::SoakSetup& setup) {
      return std::ranges::count(repeats, setup, &model::TrialPlan::setup) == 0;
    });
  if (auto good = options.fresh ? store::WriteUnexplained({}, campaign) : NoteUnexplained(campaign); !good)
    return std::unexpected(good.error());
  const auto recording = impact::Recording::Begin(config, impact::User::kSoaks, campaign, sink);
  if (!recording) return std::unexpected(recording.error());
  auto project = runner::JoinCampaign(config, options.seed, campaign, sink);
  if (!project) return std::unexpected(project.error());
  if (options.fresh)
    if (auto good = campaign.ForgetTrials(); !good) return std::unexpected(good.error());
  const auto analysis = Analyze(campaign, config, {});
  if (!analysis) return std::unexpected(analysis.error());
  options.session.sweep.first = FaultsOfFindings(analysis->findings);
  auto unexplained = UntriedScenarios(campaign, analysis->soak_trials);
  if (!unexplained) return std::unexpected(unexplained.error());
  options.session.sweep.unexplained = *std::move(unexplained);
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (const auto& stored = *meta) options.session.sweep.seed = stored->seed;
  soak::Sites sites(config.root, *std::move(project), [&](const runner::Project& grown) -> Result<void> {
    const auto written = runner::WriteOrigin(config, grown, std::nullopt, campaign);
    return written ? Result<void>() : std::unexpected(written.error());
  });
  options.session.machines = slurm::ForTrials(options.cluster);
  if (auto good = (*recording)->Watch(slurm::OpenedIn(options.cluster)); !good) return std::unexpected(good.error());
  auto report = work(*setups, sites);
  if (const auto good = (*recording)->End(); !good && report) return std::unexpected(good.error());
  return report;
}

}  // namespace

Result<soak::Report> RunSoaks(const config::Config& config, SoakOptions options, store::Campaign& campaign,
                              runner::ProgressSink& sink, const std::atomic<int>& stop) {
  return WithSoaks<soak::Report>(config, options, campaign, sink, [&](const auto& setups, soak::Sites& sites) {
    return soak::RunSession(config, setups, options.session, sites, campaign, sink, stop);
  });
}

Result<soak::Report> DiagnoseSoaks(const config::Config& config, SoakOptions options, store::Campaign& campaign,
                                   runner::ProgressSink& sink, const std::atomic<int>& stop) {
  // It makes no trial, so it must not forget those of another build.
  if (auto good = impact::CheckCurrent(config, campaign); !good) return std::unexpected(good.error());
  const auto diagnose = [&](const auto& setups, soak::Sites& sites) -> Result<soak::Report> {
    const auto made = soak::DiagnoseStored(config, setups, options.session.jobs, sites, campaign, sink, stop);
    if (!made) return std::unexpected(made.error());
    if (*made == 0 && stop.load() == 0)
      return Fail(Code::kNothingToTest,
                  "this build has no confirmed outage to diagnose; `csnake soak` searches for one. Lost writes get no "
                  "diagnosis");
    auto report = soak::ReportOf(config, *sites.Now(), setups, campaign);
    if (report) report->interrupted = stop.load() > 0;
    return report;
  };
  return WithSoaks<soak::Report>(config, options, campaign, sink, diagnose);
}

Result<std::vector<soak::NextTrial>> PreviewSoaks(const config::Config& config, SoakOptions options,
                                                  store::Campaign& campaign, runner::ProgressSink& sink,
                                                  const std::atomic<int>& stop) {
  const auto preview = [&](store::Campaign& known) {
    return WithSoaks<std::vector<soak::NextTrial>>(
        config, options, known, sink, [&](const auto& setups, soak::Sites& sites) {
          return soak::NextTrials(config, setups, options.session.sweep, sites, known, stop);
        });
  };
  if (impact::CheckCurrent(config, campaign)) return preview(campaign);
  // A preview must not forget the results of another build, which count again if the user takes the change back.
  sink.OnMessage(runner::Severity::kNote, "the stored results are of another build, so this plan leaves them out");
  const auto scratch = runner::RunDirectories::Make();
  if (!scratch) return std::unexpected(scratch.error());
  return store::Campaign::Open((*scratch)->path(), store::OpenMode::kWrite).and_then([&](const auto& empty) {
    return preview(*empty);
  });
}

void AimAt(const model::Findings& findings, size_t finding, soak::SweepOptions& sweep) {
  const model::Cluster& cluster = findings.clusters[finding];
  if (!sweep.only) sweep.only.emplace();
  sweep.aims_at_finding = true;
  for (const auto& faults : {cluster.loops, model::FaultsOf(findings, findings.cycles[cluster.cycles.front()])})
    for (const model::Fault& fault : faults) sweep.only->insert(fault.site);
  if (!cluster.confirmation) return;
  const model::Trigger& trigger = findings.confirmations[*cluster.confirmation].trigger;
  if (const auto& slowed = findings.confirmations[*cluster.confirmation].setup.condition.slowed)
    sweep.only->insert(slowed->site);
  if (trigger.fault)
    sweep.only->insert(trigger.fault->site);
  else
    sweep.events.insert(trigger.event);
}

}  // namespace csnake::campaign

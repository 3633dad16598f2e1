#include "campaign/gating/run_gate.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>

#include "campaign/gating/guards.h"
#include "campaign/gating/previous.h"
#include "campaign/gating/project.h"
#include "campaign/phases.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Result;
using store::Campaign;

// Open() proves that the bytes are those that were written. This asks whether they can be read.
Result<void> CheckFormat(const Campaign& campaign) {
  if (const auto meta = campaign.ReadMeta(); !meta) return std::unexpected(meta.error());
  if (const auto catalogue = campaign.ReadCatalogue(); !catalogue) return std::unexpected(catalogue.error());
  if (const auto trials = campaign.ReadTrials(); !trials) return std::unexpected(trials.error());
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  for (const store::Workload& workload : *workloads)
    if (auto good = campaign.ForEachRun(workload.name, [](const model::Run&) {}); !good) return good;
  return {};
}

Result<std::unique_ptr<Campaign>> OpenReadable(const std::string& root) {
  auto campaign = Campaign::Open(root, store::OpenMode::kWrite);
  if (!campaign) return campaign;
  if (const auto good = CheckFormat(**campaign); !good) return std::unexpected(good.error());
  return campaign;
}

// It lacks its diagnosis, which may yet be that of an entry.
bool MayTurnOutKnown(const gate::Story& finding, const gate::Baseline& baseline) {
  return !finding.diagnosis && std::ranges::any_of(baseline.stories, [&](const gate::Story& entry) {
    return entry.diagnosis && entry.margin && finding.margin && entry.margin->soak == finding.margin->soak;
  });
}

Result<CampaignReport> TryCampaign(const Workplace& place, const gate::Known& known, const GateOptions& asked) {
  auto committed = ReadCommitted(place.config, known.baseline);
  if (!committed) return std::unexpected(committed.error());
  if (!asked.Tries()) return {};
  CampaignOptions options{.since = asked.since, .takes_over = true, .scenarios = ScenarioFinder(*std::move(committed))};
  // Without a soak, only a strike can confirm a failure.
  if (place.config.soaks.empty() && std::ranges::contains(place.config.gate.fail_on, "new-confirmed"))
    options.striking = Striking::kOn;
  options.tests.budget = asked.budget.value_or(config::Budget{});
  options.tests.aim.shard = asked.shard;
  options.tests.cluster = place.cluster;
  options.fails = [&] {
    // The last assessment tells of an error.
    const auto assessment = Assess(place.config, known, place.campaign, place.wording, asked.shard);
    if (assessment && !assessment->judgement.violations.empty()) return true;
    return assessment && std::ranges::any_of(assessment->judgement.findings, [&](const gate::Finding& one) {
             return one.fatal && one.story.margin && !one.story.open && !MayTurnOutKnown(one.story, known.baseline);
           });
  };
  auto report = RunCampaign(place.config, std::move(options), place.campaign, place.sink, place.stop);
  if (!report) return report;
  if (report->failed && report->failed->code != Code::kUnavailable) return std::unexpected(*report->failed);
  if (report->interrupted) return model::Fail(Code::kInterrupted, "interrupted before the verdict");
  return report;
}

// Returns the options for the rest of the gate.
Result<GateOptions> BeginWithPreviousBuild(const Workplace& place, GateOptions options) {
  if (!options.Tries()) return options;
  if (!options.measures_previous) return ForgetPreviousBuild(place.config).transform([&] { return options; });
  const int64_t budget_ns = options.budget.value_or(config::Budget()).time_ns;
  const auto begin = std::chrono::steady_clock::now();
  if (auto good = MeasurePreviousBuild(place, budget_ns / 2, options.shard); !good)
    return std::unexpected(good.error());
  const int64_t spent_ns = std::chrono::nanoseconds(std::chrono::steady_clock::now() - begin).count();
  if (budget_ns > 0) options.budget->time_ns -= std::min(spent_ns, budget_ns / 2);
  return options;
}

}  // namespace

Result<std::unique_ptr<Campaign>> OpenForGate(const config::Config& config, const GateOptions& options, Log log) {
  if (!options.Tries()) return Campaign::Open(config.root, store::OpenMode::kWrite);
  auto stored = OpenReadable(config.root);
  if (stored || (stored.error().code != Code::kCorrupt && stored.error().code != Code::kMismatch)) return stored;
  const std::string& message = stored.error().message;
  const std::string cause = message.substr(0, message.rfind("; "));  // Without the advice, which the gate follows.
  auto fresh = Campaign::Open(config.root, store::OpenMode::kPutAside);
  if (!fresh) return model::Fail(fresh.error().code, cause + "; " + fresh.error().message);
  log("csnake: " + cause + "; it is put aside as " + Campaign::AsidePathOf(config.root) +
      ", and the gate starts anew\n");
  return fresh;
}

Result<Assessment> RunGate(const Workplace& place, const gate::Known& committed, const GateOptions& asked) {
  const auto rest = BeginWithPreviousBuild(place, asked);
  if (!rest) return std::unexpected(rest.error());
  const auto compared = WithPreviousTimes(place.config, place.wording, committed);
  if (!compared) return std::unexpected(compared.error());
  const gate::Known& known = *compared;
  const GateOptions& options = *rest;
  const auto tried = TryCampaign(place, known, options);
  if (!tried) return std::unexpected(tried.error());
  if (place.cluster != nullptr) place.cluster->LimitWaits();
  auto assessment = Assess(place.config, known, place.campaign, place.wording, options.shard);
  if (!assessment) return std::unexpected(tried->failed.value_or(assessment.error()));
  if (assessment->other_build) return std::unexpected(*assessment->other_build);
  if (auto good = RepeatSlowCells(place, known, options.shard, *assessment); !good)
    return std::unexpected(good.error());
  // What the tests and the other soaks showed stands, and may fail the build.
  if (tried->failed) gate::AddGap(tried->failed->message, assessment->judgement);
  // A damaged record of the last gate is written anew.
  const GuardOptions guards{.all = tried->soaks.has_value(),
                            .shard = options.shard,
                            .earlier = store::ReadRetries(place.campaign).value_or(std::vector<store::Retry>())};
  if (auto good = RetryFatal(place, *assessment, tried->soaks.has_value()); !good) return std::unexpected(good.error());
  if (auto good = RunGuards(place, guards, *assessment); !good) return std::unexpected(good.error());
  return assessment;
}

Result<Assessment> RecallGate(const config::Config& config, const gate::Wording& wording, Log log) {
  const auto known = ReadKnown(config, log).and_then([&](gate::Known committed) {
    return WithPreviousTimes(config, wording, std::move(committed));
  });
  if (!known) return std::unexpected(known.error());
  const auto campaign = Campaign::Open(config.root, store::OpenMode::kRead);
  if (!campaign) return std::unexpected(campaign.error());
  auto assessment = Assess(config, *known, **campaign, wording);
  if (!assessment) return assessment;
  if (auto good = RecallRetries(**campaign, *assessment); !good) return std::unexpected(good.error());
  if (auto good = RecallGuards(**campaign, *assessment); !good) return std::unexpected(good.error());
  return assessment;
}

}  // namespace csnake::campaign

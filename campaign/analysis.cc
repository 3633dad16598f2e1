#include "campaign/analysis.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <future>
#include <optional>
#include <span>
#include <thread>
#include <tuple>
#include <utility>

#include "campaign/soaks/put_to_test.h"
#include "campaign/soaks/soak_story.h"
#include "campaign/strikes/strike_findings.h"
#include "campaign/tests/exclusions.h"
#include "fca/calibration.h"
#include "fca/edges.h"
#include "fca/evidence.h"
#include "fca/prospects.h"
#include "model/findings/cycle_id.h"
#include "model/trials/cause.h"
#include "model/trials/diagnosis_key.h"
#include "model/trials/held_test.h"
#include "runner/system/soak.h"
#include "runner/tests/session.h"
#include "soak/survival.h"
#include "soak/view.h"
#include "solver/compatibility.h"
#include "stitcher/cycles.h"
#include "stitcher/join.h"
#include "store/campaign/strikes.h"
#include "store/campaign/usual.h"

namespace csnake::campaign {

using model::Code;
using model::Fail;
using model::Result;

namespace {

// Options and configuration together.
struct Settings {
  solver::Level level;
  double fdr;
  int length_max;
  std::vector<config::Exclusion> exclusions;
};

Result<Settings> SettingsOf(const config::Config& config, const AnalysisOptions& options) {
  const std::string& compat = options.compat.empty() ? config.compat : options.compat;
  const auto level = solver::LevelFromName(compat);
  if (!level)
    return Fail(Code::kInvalidArgument,
                "unknown compatibility level `" + compat + "`: use none, trace, paths or chain");
  return Settings{*level, options.fdr > 0 ? options.fdr : config.fdr,
                  options.length_max > 0 ? options.length_max : config.length_max, config.exclusions};
}

// It takes the edges out of the report.
Result<model::Findings> Stitch(const model::Catalogue& catalogue, fca::EdgeReport& report, const Settings& settings) {
  DropExcluded(catalogue, settings.exclusions, report.edges);
  solver::Compatibility compatible(catalogue, {.level = settings.level, .unstable = report.unstable_terms});
  stitcher::CycleOptions cycles;
  cycles.length_max = settings.length_max;
  cycles.q_max = settings.fdr;
  cycles.delays_max = std::min(cycles.delays_max, cycles.length_max);
  return stitcher::FindCycles(catalogue, std::move(report.edges), compatible, cycles);
}

// `beside` runs while the stitcher keeps only one core busy.
Result<store::StoredAnalysis> Compute(
    const store::Reader& runs, const model::Catalogue& catalogue, const Settings& settings,
    const std::function<void()>& beside = [] {}) {
  auto report = fca::FindEdges(runs, catalogue, settings.fdr);
  if (!report) return std::unexpected(report.error());
  const std::jthread other_core(beside);
  report->inconclusive = std::vector<model::Edge>();
  auto findings = Stitch(catalogue, *report, settings);
  if (!findings) return std::unexpected(findings.error());
  store::StoredAnalysis analysis;
  analysis.findings = *std::move(findings);
  analysis.tests = report->tests;
  analysis.experiments = report->tried.size();
  analysis.runs = report->runs;
  analysis.unstable_terms = std::move(report->unstable_terms);
  return analysis;
}

// So that the explorer starts at once. It reports what cannot be read.
void KeepUsual(const store::Campaign& campaign) {
  for (const store::Workload& workload : campaign.ReadWorkloads().value_or(std::vector<store::Workload>()))
    std::ignore = store::ReadUsual(campaign, workload.name);
}

// What is known of the campaign without looking at its runs, but for the catalogue.
Result<Analysis> Begin(const store::Campaign& campaign) {
  Analysis analysis;
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (!*meta) return analysis;
  analysis.wall_s = static_cast<double>((*meta)->wall_ms) / 1000;
  analysis.campaign = (*meta)->project + "-" + std::to_string((*meta)->seed) + "-" + std::to_string((*meta)->created_s);
  return analysis;
}

}  // namespace

Result<Analysis> AnalyzeSome(const store::Campaign& campaign, const store::Reader& some, const config::Config& config,
                             const AnalysisOptions& options) {
  const auto settings = SettingsOf(config, options);
  if (!settings) return std::unexpected(settings.error());
  auto analysis = Begin(campaign);
  if (!analysis) return analysis;
  auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  analysis->catalogue = *std::move(catalogue);
  auto computed = Compute(some, analysis->catalogue, *settings);
  if (!computed) return std::unexpected(computed.error());
  static_cast<store::StoredAnalysis&>(*analysis) = *std::move(computed);
  stitcher::JoinFindings(analysis->catalogue, analysis->findings);
  return analysis;
}

Result<Analysis> Analyze(const store::Campaign& campaign, const config::Config& config,
                         const AnalysisOptions& options) {
  const auto settings = SettingsOf(config, options);
  if (!settings) return std::unexpected(settings.error());
  auto analysis = Begin(campaign);
  if (!analysis) return analysis;
  std::string key = fmt::format("{} {} {} {} {}", analysis->campaign, campaign.Version(),
                                static_cast<int>(settings->level), settings->fdr, settings->length_max);
  for (const config::Exclusion& one : settings->exclusions) key += fmt::format(" {}@{}", one.function, one.file);
  auto reading = std::async([&campaign] { return campaign.ReadCatalogue(); });
  auto known = store::ReadAnalysis(config.root, key);
  auto catalogue = reading.get();
  if (!catalogue) return std::unexpected(catalogue.error());
  analysis->catalogue = *std::move(catalogue);
  if (!known) {
    auto computed = Compute(campaign, analysis->catalogue, *settings, [&campaign] { KeepUsual(campaign); });
    if (!computed) return std::unexpected(computed.error());
    known = *std::move(computed);
    store::WriteAnalysis(config.root, key, *known);
  }
  static_cast<store::StoredAnalysis&>(*analysis) = *std::move(known);
  auto stored = campaign.ReadTrials();
  if (!stored) return std::unexpected(stored.error());
  auto diagnosed = soak::DiagnosedView(config, analysis->catalogue, *std::move(stored), campaign);
  if (!diagnosed) return std::unexpected(diagnosed.error());
  soak::View& view = *diagnosed;
  analysis->trials = static_cast<size_t>(
      std::ssize(view.trials) - std::ranges::count(view.trials, model::Outcome::kNotMade, &model::Trial::outcome));
  auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  std::erase_if(*sweeps, [](const store::Sweep& sweep) { return model::IsHeldTest(sweep.setup); });
  std::vector<model::SoakSetup> setups;
  for (const config::Soak& soak : config.soaks) std::ranges::move(runner::SetupsOf(soak), std::back_inserter(setups));
  analysis->findings.survival = soak::SurvivalOf(config.soaks, setups, analysis->catalogue, view, *sweeps);
  AddSoaks(analysis->catalogue, std::move(view.conclusions), view.trials, analysis->findings, *sweeps);
  stitcher::JoinFindings(analysis->catalogue, analysis->findings);
  AddWhyPlausible(view.trials, *sweeps, analysis->findings);
  analysis->soak_trials = std::move(view.trials);
  auto strikes = store::ReadStrikes(campaign);
  if (!strikes) return std::unexpected(strikes.error());
  AddStrikeFindings(analysis->catalogue, strikes->findings, analysis->findings);
  for (const model::StrikeResult& one : strikes->results) {
    analysis->strikes += one.outcome == model::StrikeOutcome::kRecovered || model::IsFailure(one.outcome) ? 1U : 0U;
    if (model::IsFailure(one.outcome) && std::ranges::contains(strikes->again, one.strike))
      analysis->unconfirmed_tests.insert(one.strike.test);
  }
  return analysis;
}

Result<Analysis> AnalyzeStored(const config::Config& config, const AnalysisOptions& options) {
  const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
  if (!campaign) return std::unexpected(campaign.error());
  return Analyze(**campaign, config, options);
}

Result<Known> Learn(const store::Reader& runs, const config::Config& config) {
  const auto settings = SettingsOf(config, {});
  if (!settings) return std::unexpected(settings.error());
  const auto catalogue = runs.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  auto report = fca::FindEdges(runs, *catalogue, settings->fdr);
  if (!report) return std::unexpected(report.error());
  Known known{.outcomes = fca::OutcomesOf(*report)};
  std::vector<const model::Edge*> edges;
  for (const auto* some : {&report->edges, &report->inconclusive})
    for (const model::Edge& edge : *some) edges.push_back(&edge);
  known.open = fca::FaultsBehindCycles(edges);
  for (const model::Edge* edge : fca::InDoubt(edges, settings->fdr / 2))  // Those of a cycle may add up to the rate.
    known.in_doubt.push_back(model::ExperimentOf(*edge));
  for (const model::Edge& edge : report->inconclusive)
    if (model::IsExtrapolated(edge)) known.thin_lines.insert(model::ExperimentOf(edge));
  auto findings = Stitch(*catalogue, *report, *settings);
  if (!findings) return std::unexpected(findings.error());
  known.findings = *std::move(findings);
  const std::vector<model::Cluster> of_loops = known.findings.clusters;
  stitcher::JoinFindings(*catalogue, known.findings);
  for (const auto* clusters : {&std::as_const(known.findings.clusters), &of_loops})
    for (const model::Cluster& cluster : *clusters)
      if (known.findings.cycles[cluster.cycles.front()].verdict == model::Verdict::kPlausible)
        known.stories.push_back(cluster.cycles.front());
  return known;
}

std::vector<model::Experiment> ExperimentsOf(const model::Findings& findings, const model::Cycle& cycle) {
  std::set<model::Experiment> experiments;
  for (const size_t index : cycle.edges)
    if (!model::IsStructural(findings.edges[index].type))
      experiments.insert(model::ExperimentOf(findings.edges[index]));
  return {experiments.begin(), experiments.end()};
}

Result<Calibration> Calibrate(const config::Config& config, double fdr) {
  const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
  if (!campaign) return std::unexpected(campaign.error());
  const auto catalogue = (*campaign)->ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const int plain = std::max(runner::kProfileRepeatsMin, config.repeat_min);
  const fca::AsIfInjected as_if(**campaign, *catalogue, plain, config.repeat_min);
  const auto report = fca::FindEdges(as_if, fdr > 0 ? fdr : config.fdr);
  if (!report) return std::unexpected(report.error());
  if (report->tried.empty())
    return Fail(Code::kNothingToTest,
                fmt::format("no test was run without a fault more than {} times; run `csnake profile --repeat {}`",
                            plain + config.repeat_min - 1, plain + 10 * config.repeat_min));
  const auto measured =
      std::ranges::count_if(report->edges, [](const model::Edge& edge) { return !model::IsStructural(edge.type); });
  return Calibration{report->tried.size(), report->tests, static_cast<size_t>(measured)};
}

Result<std::string> WhyNoEdge(const config::Config& config, const std::set<model::Fault>& causes,
                              const std::set<model::Fault>& effects) {
  constexpr size_t kTold = 3;
  const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
  if (!campaign) return std::unexpected(campaign.error());
  auto evidence = fca::EvidenceFor(**campaign, causes, effects);
  if (!evidence) return std::unexpected(evidence.error());
  if (evidence->empty()) return "no test reaches the first";
  if (std::ranges::all_of(*evidence, [](const fca::Evidence& one) { return one.fired == 0; }))
    return fmt::format("none of {} experiments made the first", evidence->size());
  if (std::ranges::all_of(*evidence, [](const fca::Evidence& one) { return one.with == 0; }))
    return fmt::format("none of {} experiments showed the second", evidence->size());
  std::ranges::stable_sort(*evidence, std::greater(), [](const fca::Evidence& one) {
    const double rise = one.fired > 0 ? static_cast<double>(one.with) / one.fired : -1;
    return std::tuple(rise, one.mean - one.plain_mean);
  });
  std::vector<std::string> told;
  for (const fca::Evidence& one : std::span(*evidence).first(std::min(kTold, evidence->size())))
    told.push_back(one.fired == 0
                       ? fmt::format("{} did not make it", one.experiment.workload)
                       : fmt::format("{} showed it in {} of {} runs, {:.4g} times, and without the fault in {} of {}, "
                                     "{:.4g} times",
                                     one.experiment.workload, one.with, one.fired, one.mean, one.plain_with,
                                     one.plain_runs, one.plain_mean));
  return fmt::format("of {} experiments {}", evidence->size(), fmt::join(told, "; "));
}

Result<size_t> FindFinding(const Analysis& analysis, const std::string& prefix) {
  const model::Findings& findings = analysis.findings;
  std::optional<size_t> found;
  for (size_t i = 0; i < findings.clusters.size() && !prefix.empty(); ++i) {
    const model::Cluster& cluster = findings.clusters[i];
    const auto begins = [&](size_t cycle) { return findings.cycles[cycle].fingerprint.starts_with(prefix); };
    if (!cluster.id.starts_with(prefix) && std::ranges::none_of(cluster.cycles, begins)) continue;
    if (found && findings.clusters[*found].id != cluster.id)
      return Fail(Code::kInvalidArgument, "several findings begin with `" + prefix + "`: give more of the id");
    if (!found) found = i;
  }
  if (found) return *found;
  for (size_t i = 0; i < findings.clusters.size(); ++i)
    if (stitcher::HadId(findings, findings.clusters[i], prefix)) return i;
  for (size_t i = 0; i < findings.clusters.size() && !prefix.empty(); ++i) {
    const std::optional<size_t> outage = findings.clusters[i].confirmation;
    if (!outage) continue;
    const model::Confirmation& one = findings.confirmations[*outage];
    const auto fits = [&](const std::string& id) { return id.starts_with(prefix) || ("c-" + id).starts_with(prefix); };
    if (fits(model::FormerFingerprintOf(model::FingerprintOfVariant(analysis.catalogue, one)))) return i;
    const auto had_id = [&](const model::Confirmation& variant) {
      return fits(model::FingerprintOfVariant(analysis.catalogue, variant)) ||
             fits(model::FingerprintOfDiagnosis(analysis.catalogue, variant));
    };
    if (had_id(one) || std::ranges::any_of(one.variants, had_id)) return i;
    if (one.prevented_by.empty()) continue;
    if (fits(model::FingerprintOfLine(one))) return i;
    if (std::ranges::any_of(model::IdsByOtherCycles(analysis.catalogue, findings, one), fits)) return i;
    for (size_t work = 1; work < one.work.size(); ++work)
      if (fits(model::FingerprintOfCause(analysis.catalogue, one, work))) return i;
  }
  return Fail(Code::kNotFound, "no finding begins with `" + prefix + "`; `csnake cycles` lists them");
}

Result<const model::Cycle*> FindCycle(const Analysis& analysis, const std::string& prefix) {
  const auto finding = FindFinding(analysis, prefix);
  if (!finding) return std::unexpected(finding.error());
  const model::Cluster& cluster = analysis.findings.clusters[*finding];
  const auto begins = [&](size_t cycle) { return analysis.findings.cycles[cycle].fingerprint.starts_with(prefix); };
  if (cluster.id.starts_with(prefix) || std::ranges::none_of(cluster.cycles, begins))
    return &analysis.findings.cycles[cluster.cycles.front()];
  if (std::ranges::count_if(cluster.cycles, begins) > 1)
    return Fail(Code::kInvalidArgument,
                "several cycles of " + cluster.id + " begin with `" + prefix + "`: give more of the fingerprint");
  return &analysis.findings.cycles[*std::ranges::find_if(cluster.cycles, begins)];
}

}  // namespace csnake::campaign

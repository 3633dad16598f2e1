// run: the campaign. Tests without faults, then with one fault each, then soak trials, within one budget.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <nlohmann/json.hpp>

#include "campaign/analysis.h"
#include "campaign/gating/project.h"
#include "campaign/phases.h"
#include "cli/executor.h"
#include "cli/finding_counts.h"
#include "cli/soaks.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/progress.h"
#include "cli/tests.h"
#include "report/text/story.h"

namespace csnake::cli {
namespace {

class RunCommand final : public Command {
 public:
  const char* name() const override { return "run"; }
  const char* help() const override {
    return "Run or resume a campaign: baseline runs, then tests with one fault each, then soak trials";
  }
  const char* example() const override { return "csnake run --budget 2h --file 'src/replication/**'"; }
  void AddFlags(CLI::App& app) override {
    tests_.Add(app);
    aim_.Add(app);
    executor_.Add(app);
    app.add_option("--repeat", repeats_, "Runs of each experiment that shows an effect (default: run.repeat.min)")
        ->check(CLI::Range(1, 1000));
    app.add_flag("--no-soak", tests_only_, "Run tests only, no soak trials");
    app.add_flag("--fresh", fresh_, "Discard the stored campaign and start again");
    app.add_flag("--dry-run", dry_, "Only estimate the work from the stored baseline runs; `csnake plan` lists it");
  }

  int Run(const Globals& globals) override {
    if (const auto good = executor_.Check(); !good) return Report(good.error());
    const auto mode = dry_ ? store::OpenMode::kRead : fresh_ ? store::OpenMode::kFresh : store::OpenMode::kWrite;
    auto opened = Open(globals, tests_, mode);
    if (!opened) return Report(opened.error());
    if (const auto good = aim_.Apply(opened->config, opened->options); !good) return Report(good.error());
    if (repeats_ > 0) {
      opened->config.repeat_min = repeats_;
      opened->config.repeat_max = std::max(repeats_, opened->config.repeat_max);
    }
    return dry_ ? DryRun(*opened) : Work(globals, *opened);
  }

 private:
  static std::string Spending(const config::Budget& budget) {
    return budget == config::Budget{} ? "all are made"
                                      : "the budget of " + config::FormatBudget(budget) +
                                            " goes to those that promise most; --budget all makes all";
  }

  static int DryRun(const Opened& opened) {
    const auto preview = campaign::PreviewTests(opened.config, opened.options, *opened.campaign);
    if (!preview) return Report(preview.error());
    Print(Describe(preview->outlook) + ": " + Spending(opened.options.budget) + "\n");
    return kPass;
  }

  int Work(const Globals& globals, const Opened& opened) {
    ProgressLine progress(globals.verbosity, opened.config.root);
    campaign::CampaignOptions options{
        .tests = opened.options, .since = opened.config.profile.changed_since, .with_soaks = !tests_only_};
    if (!tests_only_) options.scenarios = campaign::ScenarioFinder(opened.config, progress);
    auto cluster = executor_.Open(globals, opened.config, progress);
    if (!cluster) return Report(cluster.error());
    options.tests.cluster = cluster->get();
    options.tests.planned = [&](const campaign::Outlook& outlook) {
      progress.OnMessage(
          runner::Severity::kNote,
          Describe(outlook) + (outlook.made < outlook.possible ? ": " + Spending(opened.options.budget) : ""));
    };
    options.tests.found = [&](const model::Findings& findings, const model::Cluster& found) {
      const auto catalogue = opened.campaign->ReadCatalogue();
      if (!catalogue) return;  // Whoever needs it next says why.
      progress.OnFinding(report::OneLine(*catalogue, findings, findings.cycles[found.cycles.front()]),
                         "csnake show " + found.id);
    };
    const auto report =
        campaign::RunCampaign(opened.config, std::move(options), *opened.campaign, progress, Interrupted());
    cluster->reset();
    return report ? Conclude(globals, opened, *report) : Report(report.error());
  }

  static int Conclude(const Globals& globals, const Opened& opened, const campaign::CampaignReport& report) {
    const auto analysis = campaign::Analyze(*opened.campaign, opened.config, {});
    if (!analysis) return Report(analysis.error());
    if (report.soaks && !globals.json())
      Print(SoakText(analysis->catalogue, *report.soaks, campaign::OverrunsOf(opened.config, report.soaks->trials),
                     TerminalWidth()));
    Print(globals.json() ? ToJson(report, *analysis) : ToText(report, *analysis));
    if (report.failed) return Report({report.failed->code, "no soak trials: " + report.failed->message});
    return report.interrupted ? InterruptedExit() : kPass;
  }

  static std::string ToText(const campaign::CampaignReport& report, const campaign::Analysis& analysis) {
    const runner::Summary& runs = report.tests.runs;
    const campaign::Outlook& outlook = report.tests.outlook;
    std::string text = Describe(runs);
    text += fmt::format("{} runs without and {} with a fault made now, {} already stored\n", runs.profile_runs,
                        runs.injection_runs, runs.stored_before);
    if (outlook.possible > 0) text += Describe(outlook) + "\n";
    if (!runs.unfired.empty()) text += fmt::format("in {} experiments the fault was never made\n", runs.unfired.size());
    const size_t clusters = analysis.findings.clusters.size(), reported = analysis.findings.ReportedClusters();
    const size_t conditional = CountByStatus(analysis.findings).at("conditional");
    const std::string found =
        clusters == 0
            ? "no cycle found"
            : fmt::format("{} finding{}{}, {} set apart; see csnake cycles", reported, reported == 1 ? "" : "s",
                          conditional > 0 ? fmt::format(" ({} conditional)", conditional) : "", clusters - reported);
    if (report.interrupted) return text + "interrupted: " + found + "; csnake run goes on where it was\n";
    return text + (report.tests.complete ? "done: " + found + "\n"
                                         : "the budget is spent: " + found + "; csnake run goes on where it was\n");
  }

  static std::string ToJson(const campaign::CampaignReport& report, const campaign::Analysis& analysis) {
    nlohmann::ordered_json findings = {{"reported", analysis.findings.ReportedClusters()}};
    for (const auto& [status, count] : CountByStatus(analysis.findings)) findings[status] = count;
    const auto& [runs, outlook, complete] = report.tests;
    const nlohmann::ordered_json json = {
        {"complete", complete},
        {"interrupted", report.interrupted},
        {"runs",
         {{"plain", runs.profile_runs}, {"with_fault", runs.injection_runs}, {"stored_before", runs.stored_before}}},
        {"experiments",
         {{"made", outlook.made},
          {"possible", outlook.possible},
          {"remaining_s", outlook.remaining_ns / 1'000'000'000}}},
        {"findings", findings}};
    return json.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  }

  TestFlags tests_;
  AimFlags aim_;
  ExecutorFlags executor_;
  int repeats_ = 0;
  bool fresh_ = false, dry_ = false, tests_only_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeRun() { return std::make_unique<RunCommand>(); }

}  // namespace csnake::cli

// run: the campaign. Strikes, then tests with one fault each, then soak trials, within one budget.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "campaign/analysis.h"
#include "campaign/gating/project.h"
#include "campaign/phases.h"
#include "campaign/strikes/strike_findings.h"
#include "cli/executor.h"
#include "cli/finding_counts.h"
#include "cli/soaks.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/progress.h"
#include "cli/tests.h"
#include "model/figures.h"
#include "report/text/account.h"
#include "report/text/log_text.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "runner/names.h"

namespace csnake::cli {
namespace {

class RunCommand final : public Command {
 public:
  const char* name() const override { return "run"; }
  const char* help() const override {
    return "Run or resume a campaign: strikes in the tests, then tests with one fault each, then soak trials";
  }
  const char* example() const override { return "csnake run --budget 2h --file 'src/replication/**'"; }
  void AddFlags(CLI::App& app) override {
    tests_.Add(app);
    aim_.Add(app);
    executor_.Add(app);
    app.add_option("--repeat", repeats_, "Runs of each experiment that shows an effect (default: run.repeat.min)")
        ->check(CLI::Range(1, 1000));
    app.add_flag("--no-soak", tests_only_, "Run tests only, no soak trials");
    app.add_option("--strikes", strikes_,
                   "Ordinary events at the rare steps of each test. on (the default): they get half of the tests' "
                   "time; only: they get the whole budget; off")
        ->check(CLI::IsMember({"on", "only", "off"}));
    app.add_flag("--until-found", until_found_, "End when a strike has confirmed a failure");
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
    progress.SetBudget(opened.options.budget.time_ns);
    campaign::CampaignOptions options{
        .tests = opened.options, .since = opened.config.profile.changed_since, .with_soaks = !tests_only_};
    using enum campaign::Striking;
    options.striking = strikes_ == "only" ? kOnly : strikes_ == "off" ? kOff : kOn;
    options.strikes.until_found = until_found_;
    if (globals.verbosity > 0)
      options.strikes.made = [&](const std::string& test, const model::Trigger& trigger, model::StrikeOutcome outcome) {
        progress.OnMessage(runner::Severity::kNote,
                           fmt::format("{}: {}: {}", test, report::NameOf(trigger, {}), model::ToWords(outcome)));
      };
    options.strikes.found = [&](const model::StrikeFinding& finding) {
      TellStruck(*opened.campaign, finding, progress);
    };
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

  static void TellStruck(const store::Campaign& campaign, const model::StrikeFinding& finding, ProgressLine& progress) {
    const auto catalogue = campaign.ReadCatalogue();
    if (!catalogue) return;  // Whoever needs it next says why.
    model::Findings found;
    campaign::AddStrikeFindings(*catalogue, {&finding, 1}, found);
    if (found.clusters.empty())
      progress.OnFinding(report::TitleOf(*catalogue, found.damage.front()), "csnake cycles");
    else
      progress.OnFinding(report::TitleOf(*catalogue, found.confirmations.front()),
                         "csnake show " + found.clusters.front().id);
  }

  static std::string DescribeStrikes(const campaign::StrikeReport& strikes) {
    std::map<std::string, std::vector<std::string>> by_reason;
    for (const auto& [test, why] : strikes.left_out) by_reason[why].push_back(test);
    std::string text;
    for (const auto& [why, tests] : by_reason) text += fmt::format("no strikes: {}: {}\n", runner::Names(tests), why);
    for (const auto& [test, line] : strikes.complaints)
      text += fmt::format("check that {} intends this: without any event, its servers keep logging: {}\n", test,
                          report::OneLine(line));
    if (strikes.undecided > 0)
      text += fmt::format("{} undecided: the test ended before it could be held, or no control was comparable\n",
                          model::Counted(strikes.undecided, "strike"));
    return text + fmt::format("{} made now in {} of {}{}\n", model::Counted(strikes.made, "strike"), strikes.tests,
                              model::Counted(strikes.listed, "test"),
                              strikes.left > 0 ? fmt::format("; {} more are planned in these", strikes.left) : "");
  }

  static bool IsComplete(const campaign::CampaignReport& report) {
    return report.strikes ? report.strikes->complete && (report.tests.complete || report.tests.outlook.possible == 0)
                          : report.tests.complete;
  }

  int Conclude(const Globals& globals, const Opened& opened, const campaign::CampaignReport& report) const {
    const auto analysis = campaign::Analyze(*opened.campaign, opened.config, {});
    if (!analysis) return Report(analysis.error());
    if (report.soaks && !globals.json())
      Print(SoakText(analysis->catalogue, *report.soaks, campaign::OverrunsOf(opened.config, report.soaks->trials),
                     TerminalWidth()));
    Print(globals.json() ? ToJson(report, *analysis) : ToText(report, *analysis));
    if (report.failed) return Report({report.failed->code, "no soak trials: " + report.failed->message});
    if (report.interrupted) return InterruptedExit();
    return HasTriedNothing(report) ? kInconclusive : kPass;
  }

  // No test could be struck, and nothing else was tried.
  static bool HasTriedNothing(const campaign::CampaignReport& report) {
    return report.strikes && report.strikes->complete && report.strikes->tests == 0 && !report.soaks &&
           report.tests.outlook.possible == 0;
  }

  std::string ToText(const campaign::CampaignReport& report, const campaign::Analysis& analysis) const {
    const bool has_ended_early = until_found_ && report.strikes && report.strikes->found > 0;
    const runner::Summary& runs = report.tests.runs;
    const campaign::Outlook& outlook = report.tests.outlook;
    std::string text = (report.strikes ? DescribeStrikes(*report.strikes) : "") + Describe(runs);
    if (!report.strikes || runs.profile_runs + runs.injection_runs + runs.stored_before > 0)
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
    if (HasTriedNothing(report)) return text + "inconclusive: no test could be struck\n";
    if (const size_t crashes = analysis.findings.damage.size(); crashes > 0 && !report.soaks)
      text += model::Counted(crashes, "permanent failure") + "; see csnake cycles\n";
    if (IsComplete(report)) return text + "done: " + found + "\n";
    return text + (has_ended_early ? "ended early: " : "the budget is spent: ") + found +
           "; csnake run goes on where it was\n";
  }

  static std::string ToJson(const campaign::CampaignReport& report, const campaign::Analysis& analysis) {
    nlohmann::ordered_json findings = {{"reported", analysis.findings.ReportedClusters()}};
    for (const auto& [status, count] : CountByStatus(analysis.findings)) findings[status] = count;
    const runner::Summary& runs = report.tests.runs;
    const campaign::Outlook& outlook = report.tests.outlook;
    const campaign::StrikeReport strikes = report.strikes.value_or(campaign::StrikeReport());
    const nlohmann::ordered_json json = {
        {"complete", IsComplete(report)},
        {"interrupted", report.interrupted},
        {"runs",
         {{"plain", runs.profile_runs}, {"with_fault", runs.injection_runs}, {"stored_before", runs.stored_before}}},
        {"experiments",
         {{"made", outlook.made},
          {"possible", outlook.possible},
          {"remaining_s", outlook.remaining_ns / 1'000'000'000}}},
        {"strikes",
         {{"made", strikes.made}, {"left", strikes.left}, {"undecided", strikes.undecided}, {"tests", strikes.tests}}},
        {"findings", findings}};
    return json.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  }

  TestFlags tests_;
  AimFlags aim_;
  ExecutorFlags executor_;
  int repeats_ = 0;
  bool fresh_ = false, dry_ = false, tests_only_ = false, until_found_ = false;
  std::string strikes_;
};

}  // namespace

std::unique_ptr<Command> MakeRun() { return std::make_unique<RunCommand>(); }

}  // namespace csnake::cli

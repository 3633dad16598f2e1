// soak: does the system stay down after a short trigger?
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>
#include <set>

#include "campaign/analysis.h"
#include "campaign/gating/project.h"
#include "campaign/held/held_tests.h"
#include "campaign/soaks/soak_campaign.h"
#include "cli/command.h"
#include "cli/executor.h"
#include "cli/soaks.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/progress.h"
#include "cli/tests.h"
#include "config/soaks/find_event.h"
#include "model/trials/strike.h"
#include "report/text/log_text.h"
#include "report/text/story.h"
#include "report/text/trials.h"

namespace csnake::cli {
namespace {

model::Result<void> CheckEvent(const config::Config& config, const std::string& name) {
  std::set<std::string> known;
  for (const config::Soak& soak : config.soaks)
    for (const config::SoakEvent& event : config::AllEventsOf(soak)) known.insert(event.name);
  if (known.contains(name)) return {};
  return model::Fail(model::Code::kInvalidArgument,
                     known.empty()
                         ? std::string("--event: no soak of csnake.yml has an event")
                         : fmt::format("no soak has the event `{}`; they have: {}", name, fmt::join(known, ", ")));
}

class SoakCommand final : public Command {
 public:
  const char* name() const override { return "soak"; }
  const char* help() const override {
    return "Run soak trials: apply one short trigger to the system under steady load, and see whether it recovers";
  }
  const char* example() const override { return "csnake soak --budget 10m --soak writers"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("FP", finding_, "Only the faults of this finding: its fingerprint, or a prefix of it");
    app.add_option("--budget", budget_, "Time limit, such as 10m; without it, every trigger is tried");
    app.add_option("--soak", options_.soaks, "Only soaks of csnake.yml whose name matches this regular expression")
        ->type_name("RE");
    app.add_option("--fault", faults_, "Only this site: its id from `csnake sites list`; repeatable")->type_name("ID");
    app.add_option("--event", events_, "Only this event of a soak, such as \"pause replica\"; repeatable")
        ->type_name("NAME");
    app.add_option(
        "--jobs", jobs_,
        "Systems that run at once: a number, or auto: as many as the processors can take (default: auto, but "
        "at most run.jobs of csnake.yml)");
    app.add_option("--untriggered", options_.session.sweep.untriggered,
                   "Only run this many controls (trials without a trigger) in each soak, to measure false alarms")
        ->check(CLI::Range(1, 100'000));
    app.add_flag("--until-confirmed", options_.session.until_confirmed,
                 "End when the first metastable failure is confirmed and its ablations are made");
    app.add_flag("--until-found", options_.session.until_found,
                 "The same, but a permanent failure ends it too, and so does a conditional outage once its recovery "
                 "threshold and its check at a larger size are known");
    app.add_flag("--as-configured", options_.session.sweep.as_configured,
                 "Do not search for a vulnerable state: no other rate, no injected latency, no stall of many minutes");
    AddClock(app, clock_);
    AddShard(app, shard_);
    executor_.Add(app);
    app.add_flag("--fresh", options_.fresh, "Discard the stored trials of all soaks");
    app.add_flag("--judge-again", judge_again_,
                 "Make no trial: judge the records of the stored trials again, by the rules of this release")
        ->excludes("--fresh");
    auto* const in_tests = app.add_flag(
        "--in-tests", in_tests_,
        "Use no soak: hold a test during its recovery, and see whether the loop of a plausible finding closes");
    for (const char* other :
         {"--soak", "--fault", "--event", "--untriggered", "--as-configured", "--judge-again", "--shard"})
      in_tests->excludes(other);
    auto* const diagnose =
        app.add_flag("--diagnose", diagnose_,
                     "Make no trial: diagnose the stored outages anew, for example after debug files were installed");
    for (const char* other :
         {"FP", "--budget", "--fault", "--event", "--untriggered", "--judge-again", "--in-tests", "--fresh", "--shard"})
      diagnose->excludes(other);
  }

  int Run(const Globals& globals) override {
    std::vector<std::pair<std::string, std::string>> flags;
    if (!jobs_.empty()) flags.emplace_back("run.jobs", jobs_);
    if (!clock_.empty()) flags.emplace_back("run.clock", clock_);
    const auto config = LoadConfig(globals, std::move(flags));
    if (!config) return Report(config.error());
    if (const auto good = ReadOptions(*config); !good) return Report(good.error());
    auto campaign = store::Campaign::Open(config->root, store::OpenMode::kWrite);
    if (!campaign) return Report(campaign.error());
    if (judge_again_) return JudgeAgain(globals, *config, **campaign);
    CatchInterrupts();
    ProgressLine progress(globals.verbosity, config->root);
    if (globals.seed_given) options_.seed = globals.seed;
    options_.session.sweep.scenarios = campaign::ScenarioFinder(*config, progress);
    auto cluster = executor_.Open(globals, *config, progress);
    if (!cluster) return Report(cluster.error());
    options_.cluster = cluster->get();
    if (in_tests_) return HoldTests(globals, *config, **campaign, progress);
    const auto report = (diagnose_ ? campaign::DiagnoseSoaks : campaign::RunSoaks)(*config, options_, **campaign,
                                                                                   progress, Interrupted());
    cluster->reset();
    if (!report) return Report(report.error());
    const auto catalogue = (*campaign)->ReadCatalogue();
    if (!catalogue) return Report(catalogue.error());
    Show(globals, *config, *catalogue, *report);
    if (report->interrupted)
      return Report({model::Code::kInterrupted, "interrupted; the same command continues where it was"});
    if (report->trials.empty())
      return Report({model::Code::kNothingToTest,
                     options_.session.sweep.only && report->left == 0
                         ? "no soak reaches the chosen faults while it is healthy; "
                           "without FP and --fault all that are reached are tried"
                         : "no trial ended in time: fix what a warning above says, or give a longer --budget"});
    return kPass;
  }

 private:
  static void Show(const Globals& globals, const config::Config& config, const model::Catalogue& catalogue,
                   const soak::Report& report) {
    if (globals.verbosity > 0 && !globals.json()) Print(report::TrialList(catalogue, report.trials));
    const report::Overruns overruns = campaign::OverrunsOf(config, report.trials);
    Print(globals.json() ? SoakJson(catalogue, report, overruns)
                         : SoakText(catalogue, report, overruns, TerminalWidth()));
  }

  int HoldTests(const Globals& globals, const config::Config& config, store::Campaign& campaign,
                ProgressLine& progress) const {
    const auto report =
        campaign::RunHeldTests(config, {.soak = options_, .finding = finding_}, campaign, progress, Interrupted());
    if (!report) return Report(report.error());
    if (report->results.empty())
      return Report({model::Code::kNothingToTest,
                     "no test has shown a loop whose delay brings an error nearer; `csnake run` looks for such loops"});
    std::string text;
    nlohmann::ordered_json attempts = nlohmann::ordered_json::array();
    for (const campaign::HeldResult& one : report->results) {
      text += report::OneLine(ToText(one)) + "\n";
      attempts.push_back({{"finding", one.finding},
                          {"loop", one.loop},
                          {"test", one.test},
                          {"result", ToName(one.state)},
                          {"why", one.why}});
    }
    const nlohmann::ordered_json json = {{"held_tests", attempts}};
    Print(globals.json() ? json.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n" : text);
    return report->interrupted ? InterruptedExit() : kPass;
  }

  int JudgeAgain(const Globals& globals, const config::Config& config, store::Campaign& campaign) const {
    const auto setups = campaign::ChosenSetups(config, options_.soaks);
    if (!setups) return Report(setups.error());
    const auto judged = soak::JudgeAgain(config, *setups, campaign);
    if (!judged) return Report(judged.error());
    if (judged->trials == 0)
      return Report({model::Code::kNothingToTest, "no stored trial has a record; `csnake soak` makes some"});
    const auto catalogue = campaign.ReadCatalogue();
    if (!catalogue) return Report(catalogue.error());
    auto report = soak::ReportOf(config, *catalogue, *setups, campaign);
    if (!report) return Report(report.error());
    report->notes.push_back(fmt::format("{} trials were judged again, and {} of them have another outcome",
                                        judged->trials, judged->changed));
    Show(globals, config, *catalogue, *report);
    return kPass;
  }

  model::Result<void> ReadOptions(const config::Config& config) {
    if (!budget_.empty()) {
      const auto budget = config::ParseBudget(budget_);
      if (!budget || budget->time_ns == 0)
        return model::Fail(model::Code::kInvalidArgument,
                           "cannot read --budget " + budget_ + ": write a time, such as 10m");
      options_.session.budget_ns = budget->time_ns;
    }
    if (!jobs_.empty()) options_.session.jobs = config.jobs;
    const auto shard = model::ShardFromText(shard_);
    if (!shard) return std::unexpected(shard.error());
    options_.session.sweep.shard = *shard;
    std::set<model::SiteId> only;
    for (const std::string& text : faults_) {
      const auto id = model::FromHex(text);
      if (!id)
        return model::Fail(model::Code::kInvalidArgument,
                           "`" + text + "` is no site's id; `csnake sites list` shows them");
      only.insert({*id});
    }
    for (const std::string& name : events_) {
      if (auto good = CheckEvent(config, name); !good) return good;
      options_.session.sweep.events.insert(name);
    }
    if (!only.empty() || !events_.empty()) options_.session.sweep.only = std::move(only);
    if (!finding_.empty()) {
      const auto analysis = campaign::AnalyzeStored(config, {});
      if (!analysis) return std::unexpected(analysis.error());
      const auto finding = campaign::FindFinding(*analysis, finding_);
      if (!finding) return std::unexpected(finding.error());
      if (const auto outage = analysis->findings.clusters[*finding].confirmation;
          outage && model::IsOfStrike(analysis->findings.confirmations[*outage].setup))
        return model::Fail(model::Code::kInvalidArgument,
                           "a strike has confirmed this finding, and no soak has its event; `csnake repro " + finding_ +
                               "` repeats it");
      campaign::AimAt(analysis->findings, *finding, options_.session.sweep);
    }
    return {};
  }

  campaign::SoakOptions options_;
  ExecutorFlags executor_;
  std::string finding_, budget_, shard_, jobs_, clock_;
  std::vector<std::string> faults_, events_;
  bool judge_again_ = false, in_tests_ = false, diagnose_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeSoak() { return std::make_unique<SoakCommand>(); }

}  // namespace csnake::cli

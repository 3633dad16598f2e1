// gate: may this build pass?
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdlib>

#include "campaign/again.h"
#include "campaign/experiments.h"
#include "campaign/phases.h"
#include "cli/command.h"
#include "cli/files.h"
#include "cli/interrupt.h"
#include "cli/known.h"
#include "cli/progress.h"
#include "cli/tests.h"
#include "report/drawing.h"
#include "report/formats.h"
#include "runner/project.h"

namespace csnake::cli {
namespace {

using gate::Again;
using model::Result;

class GateCommand final : public Command {
 public:
  const char* name() const override { return "gate"; }
  const char* help() const override {
    return "The verdict of a build: fails for a new cascade that soak trials confirmed and that happens again now";
  }
  const char* example() const override { return "csnake gate --changed-since auto --budget 15m"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("--baseline", baseline_, "Findings that the project knows of (default: gate.baseline of csnake.yml)")
        ->type_name("FILE");
    app.add_option("--report", reports_,
                   "Also writes a report, such as sarif=csnake.sarif or html=csnake.html; may be given again")
        ->type_name("KIND=PATH");
    app.add_option("--annotate", annotate_, "Marks findings at their lines: auto does so in a GitHub workflow")
        ->check(CLI::IsMember({"auto", "always", "never"}))
        ->capture_default_str();
    app.add_option("--budget", budget_,
                   "First tries what there is to try, for so long: 15m, 500runs/15m. Without it, and without a profile "
                   "that has one, "
                   "the stored campaign is judged as it is");
    app.add_option("--changed-since", since_,
                   "Tries only what changed since this git revision concerns; auto: since the branch began")
        ->type_name("REF");
    app.add_option("--jobs", jobs_, "Tests that run at once, and the most soak systems: a number or auto");
    AddShard(app, shard_);
  }

  int Run(const Globals& globals) override {
    std::vector<std::pair<std::string, std::string>> flags;
    if (!baseline_.empty()) flags.emplace_back("gate.baseline", baseline_);
    if (!jobs_.empty()) flags.emplace_back("run.jobs", jobs_);
    const auto config = LoadConfig(globals, std::move(flags));
    if (!config) return Report(config.error());
    const auto known = ReadKnown(*config);
    if (!known) return Report(known.error());
    CatchInterrupts();
    const auto campaign = store::Campaign::Open(config->root, store::OpenMode::kWrite);
    if (!campaign) return Report(campaign.error());
    ProgressLine progress(globals.verbosity, config->root);
    if (const auto good = Try(*config, **campaign, progress); !good) return Report(good.error());
    if (const auto good = CheckBuild(**campaign, *config); !good) return Report(good.error());
    const auto now = ReadNow(**campaign, *config);
    if (!now) return Report(now.error());
    gate::Judgement judgement =
        gate::Judge(*known, now->stories, now->tried, {.fail_on = config->gate.fail_on, .today = Today()});
    for (gate::Finding& finding : judgement.findings)
      if (finding.fatal)
        if (const auto good = TryAgain(*config, *now, **campaign, progress, finding); !good)
          return Report(good.error());
    const auto pictures = WriteReports(*config, *now, judgement);
    return pictures ? Tell(globals, **campaign, judgement, *pictures) : Report(pictures.error());
  }

 private:
  // Flags go over the profile that --profile named.
  Result<void> Try(const config::Config& config, store::Campaign& campaign, runner::ProgressSink& sink) const {
    const auto budget = budget_.empty() ? config.profile.budget : config::ParseBudget(budget_);
    const std::string& since = since_.empty() ? config.profile.changed_since : since_;
    if (!budget_.empty() && !budget)
      return model::Fail(model::Code::kInvalidArgument,
                         "cannot read --budget " + budget_ + ": write 15m, 500runs or 500runs/15m");
    const auto shard = campaign::ShardFromText(shard_);
    if (!shard) return std::unexpected(shard.error());
    if (!budget && since.empty() && !shard_.empty())
      return model::Fail(model::Code::kInvalidArgument,
                         "--shard says what to try, and nothing is tried without --budget or --changed-since");
    if (!budget && since.empty()) return {};
    campaign::CampaignOptions options{.since = since};
    options.tests.budget = budget.value_or(config::Budget{});
    options.tests.aim.shard = *shard;
    const auto report = campaign::RunCampaign(config, std::move(options), campaign, sink, Interrupted());
    if (!report) return std::unexpected(report.error());
    if (report->failed) return std::unexpected(*report->failed);
    if (report->interrupted)
      return model::Fail(model::Code::kInterrupted, "interrupted before the verdict; the same command goes on");
    return {};
  }

  // A verdict about another build would be none.
  static Result<void> CheckBuild(const store::Campaign& campaign, const config::Config& config) {
    const auto meta = campaign.ReadMeta();
    if (!meta) return std::unexpected(meta.error());
    if (!*meta) return model::Fail(model::Code::kNothingToTest, "nothing was tried yet; `csnake run` makes a campaign");
    return runner::CheckBelongs(**meta, config.root);
  }

  // What nobody can make happen twice fails no build.
  static Result<void> TryAgain(const config::Config& config, const Now& now, store::Campaign& campaign,
                               runner::ProgressSink& sink, gate::Finding& finding) {
    const model::Findings& findings = now.analysis.findings;
    const model::Cluster& cluster = findings.clusters[*finding.now];
    sink.OnMessage(runner::Severity::kNote, finding.story.id + ": making it happen again before the verdict");
    const auto tried = cluster.confirmation
                           ? TriggerAgain(config, now, findings.confirmations[*cluster.confirmation], finding)
                           : InjectAgain(config, now, cluster, campaign, sink, finding);
    if (tried || tried.error().code == model::Code::kInterrupted) return tried;
    finding.again = Again::kCannot;
    finding.note = tried.error().message;
    return {};
  }

  // A confirmed outage: in fresh systems.
  static Result<void> TriggerAgain(const config::Config& config, const Now& now, const model::Confirmation& outage,
                                   gate::Finding& finding) {
    const auto make = [&](const model::Confirmation& one) {
      return campaign::Repeat(config, now.analysis.catalogue, one, Interrupted());
    };
    const auto answer = campaign::HappensAgain(campaign::Surely(outage), {}, make);
    if (!answer) return std::unexpected(answer.error());
    switch (answer->again) {
      case campaign::Again::kHappens:
        finding.again = Again::kHappened;
        break;
      case campaign::Again::kRecovers:
        finding.again = Again::kDidNot;
        break;
      case campaign::Again::kUndecided:
        finding.again = Again::kCannot, finding.note = answer->why;
        break;
    }
    return {};
  }

  // A stitched one, where gate.fail_on asks for it: its experiments get as many runs again.
  static Result<void> InjectAgain(const config::Config& config, const Now& now, const model::Cluster& cluster,
                                  store::Campaign& campaign, runner::ProgressSink& sink, gate::Finding& finding) {
    const model::Findings& findings = now.analysis.findings;
    const auto experiments = campaign::ExperimentsOf(findings, findings.cycles[cluster.cycles.front()]);
    const auto made = campaign::RunAgain(config, experiments, config.repeat_min, campaign, sink, Interrupted());
    if (!made) return std::unexpected(made.error());
    if (made->interrupted) return model::Fail(model::Code::kInterrupted, "interrupted before the verdict");
    const auto again = campaign::Analyze(campaign, config, {});
    if (!again) return std::unexpected(again.error());
    const auto stories = gate::StoriesOf(again->catalogue, again->findings);
    const bool there = std::ranges::any_of(stories, [&](const gate::Story& story) {
      return gate::MayFeedItself(story) && gate::IsSame(finding.story, story, now.tried.code);
    });
    finding.again = there ? Again::kHappened : Again::kDidNot;
    return {};
  }

  // Returns the folder with a picture of each finding that fails the build; empty when none does.
  Result<std::string> WriteReports(const config::Config& config, const Now& now,
                                   const gate::Judgement& judgement) const {
    const std::string folder = ".csnake/gate";
    auto subject = SubjectOf(config, now.analysis, "");
    if (!subject) return std::unexpected(subject.error());
    subject->judged = gate::JudgedOf(judgement);
    for (const std::string& wanted : reports_) {
      const size_t equals = wanted.find('=');
      const report::Format* format = report::FindFormat(wanted.substr(0, equals));
      if (format == nullptr || equals == std::string::npos)
        return model::Fail(model::Code::kInvalidArgument,
                           "--report " + wanted + ": write KIND=PATH; `csnake report --help` lists the kinds");
      if (auto good = WriteTo(wanted.substr(equals + 1), format->render(*subject)); !good)
        return std::unexpected(good.error());
    }
    if (annotate_ == "always" || (annotate_ == "auto" && std::getenv("GITHUB_ACTIONS") != nullptr))
      Print(report::ToAnnotations(*subject));
    bool drawn = false;
    for (const report::Finding& finding : report::FindingsOf(*subject)) {
      if (!finding.judged || !finding.judged->fails) continue;
      const std::string path = config.root + "/" + folder + "/" + finding.cluster->id + ".svg";
      if (auto good = WriteTo(path, report::ToSvg(*subject, finding)); !good) return std::unexpected(good.error());
      drawn = true;
    }
    return drawn ? folder : "";
  }

  static int Tell(const Globals& globals, const store::Campaign& campaign, const gate::Judgement& judgement,
                  const std::string& pictures) {
    const auto workloads = campaign.ReadWorkloads();
    if (!workloads) return Report(workloads.error());
    if (globals.json()) {
      Print(gate::ToJson(judgement));
    } else {
      for (const store::Workload& workload : *workloads)
        if (!workload.excluded.empty()) Print(fmt::format("left out: {}: {}\n", workload.name, workload.excluded));
      Print(gate::ToText(judgement) + gate::Sentence(judgement, pictures));
    }
    switch (gate::Conclude(judgement)) {
      case gate::Ending::kPass:
        return kPass;
      case gate::Ending::kFail:
        return kFindings;
      case gate::Ending::kInconclusive:
        break;
    }
    return kInconclusive;
  }

  std::string baseline_, budget_, since_, shard_, jobs_, annotate_ = "auto";
  std::vector<std::string> reports_;
};

}  // namespace

std::unique_ptr<Command> MakeGate() { return std::make_unique<GateCommand>(); }

}  // namespace csnake::cli

// repro: the exact command of an experiment, and its result.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "campaign/analysis.h"
#include "campaign/gating/known.h"
#include "campaign/strikes/strike_campaign.h"
#include "cli/command.h"
#include "cli/files.h"
#include "cli/terminal/interrupt.h"
#include "report/bundle/bundle.h"
#include "report/text/condition.h"
#include "report/text/judgement.h"
#include "report/text/log_text.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "report/text/timeline.h"
#include "report/text/trials.h"
#include "runner/process/run_directories.h"
#include "runner/tests/repro.h"
#include "soak/run/left_running.h"
#include "soak/run/real_world.h"

namespace csnake::cli {
namespace {

class ReproCommand final : public Command {
 public:
  const char* name() const override { return "repro"; }
  const char* help() const override {
    return "Reproduce a finding: the soak trial or strike of an outage or a permanent failure, or the exact commands "
           "of its "
           "experiments";
  }
  const char* example() const override { return "csnake repro a3f1/0 --times 5"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("FP", finding_, "Fingerprint, or fingerprint/EDGE counted from 0")->required();
    app.add_option("--times", times_, "How often to run it; 0 only prints")->check(CLI::Range(0, 1000));
    app.add_option("--clock", clock_, "The clock of the soak trial; auto: the one on which the outage was seen")
        ->check(CLI::IsMember({"auto", "simulated", "real"}));
    app.add_flag("--gdb", gdb_, "Start the test of one edge, FP/EDGE, in gdb with its fault armed");
    app.add_flag("--hold", hold_, "Leave the failed instance running for a debugger, until Ctrl-C")
        ->excludes("--gdb", "--times");
    app.add_option("--bundle", bundle_,
                   "Run nothing: write a bug report into this new folder, with a script that needs no CSnake")
        ->type_name("DIR")
        ->excludes("--gdb", "--times", "--clock", "--hold")
        ->check([](const std::string& folder) { return folder.empty() ? "name a folder" : ""; });
  }

  int Run(const Globals& globals) override {
    const size_t slash = finding_.find('/');
    int edge = -1;
    if (slash != std::string::npos) {
      const std::string number = finding_.substr(slash + 1);
      if (number.empty() || number.find_first_not_of("0123456789") != std::string::npos || number.size() > 3)
        return Report(
            {model::Code::kInvalidArgument, "`" + finding_ + "`: write fingerprint/EDGE with EDGE counted from 0"});
      edge = std::stoi(number);
    }
    if (gdb_ && edge < 0)
      return Report(
          {model::Code::kInvalidArgument, "--gdb takes one edge of a finding: csnake repro " + finding_ + "/0 --gdb"});
    std::vector<std::pair<std::string, std::string>> flags;
    if (!clock_.empty()) flags.emplace_back("run.clock", clock_);
    const auto config = LoadConfig(globals, std::move(flags));
    if (!config) return Report(config.error());
    const auto campaign = store::Campaign::Open(config->root, store::OpenMode::kRead);
    if (!campaign) return Report(campaign.error());
    if (finding_.starts_with("d-")) return AgainOfDamage(*config, **campaign);
    const auto analysis = campaign::Analyze(**campaign, *config, {});
    if (!analysis) return Report(analysis.error());
    const auto cycle = campaign::FindCycle(*analysis, finding_.substr(0, slash));
    if (!cycle) return Report(cycle.error());
    if (!bundle_.empty()) {
      const auto subject = SubjectOf(*config, *analysis, finding_.substr(0, slash));
      if (!subject) return Report(subject.error());
      const auto how = report::WriteBundle(*config, **campaign, *subject, analysis->soak_trials, bundle_);
      if (!how) return Report(how.error());
      Print(*how + "Look for passwords in it before you pass it on.\nwritten: " + bundle_ + "\n");
      return kPass;
    }
    for (const model::Cluster& cluster : analysis->findings.clusters)
      if (edge < 0 && cluster.confirmation && &analysis->findings.cycles[cluster.cycles.front()] == *cycle) {
        const model::Confirmation& outage = analysis->findings.confirmations[*cluster.confirmation];
        if (model::IsOfStrike(outage.setup)) return StrikeAgain(*config, **campaign, outage.setup, outage.trigger);
        model::Trial shown =
            ShownIn(*analysis, {.setup = outage.setup, .trigger = outage.trigger, .health = outage.health});
        shown.clock = outage.clock;
        return Again(*config, *analysis, shown);
      }
    if (hold_)
      return Report({model::Code::kInvalidArgument, "--hold takes a finding that a soak has shown, without /EDGE"});
    if (clock_ == "simulated")
      return Report({model::Code::kInvalidArgument,
                     "only a soak trial is repeated in simulated time; the commands of an edge run in real time"});
    if ((*cycle)->edges.empty())
      return Report({model::Code::kNotFound,
                     "no test showed this outage, so it has no edges; without /EDGE its soak trial is repeated"});
    if (edge >= static_cast<int>((*cycle)->edges.size()))
      return Report({model::Code::kNotFound, fmt::format("the finding has edges 0 to {}", (*cycle)->edges.size() - 1)});
    for (size_t i = 0; i < (*cycle)->edges.size(); ++i) {
      if (edge >= 0 && static_cast<size_t>(edge) != i) continue;
      if (const int code = One(*config, **campaign, *analysis, analysis->findings.edges[(*cycle)->edges[i]], i);
          code != kPass)
        return code;
    }
    return kPass;
  }

 private:
  int AgainOfDamage(const config::Config& config, const store::Campaign& campaign) {
    if (!bundle_.empty() || finding_.contains('/'))
      return Report({model::Code::kInvalidArgument, "a permanent failure has no edges and no bundle"});
    const auto now = campaign::ReadNow(campaign, config, report::kWording);
    if (!now) return Report(now.error());
    const auto story = campaign::FindStory(*now, finding_);
    if (!story) return Report(story.error());
    const model::Findings& findings = now->analysis.findings;
    if (*story < findings.clusters.size())
      return Report({model::Code::kNotFound,
                     "this permanent failure is now the finding " + now->stories[*story].id + "; give that id"});
    const model::Damage damage = gate::DamageOf(findings)[*story - findings.clusters.size()];
    if (model::IsOfStrike(damage.setup)) return StrikeAgain(config, campaign, damage.setup, damage.trigger);
    return Again(config, now->analysis, ShownIn(now->analysis, {.setup = damage.setup, .trigger = damage.trigger}));
  }

  int StrikeAgain(const config::Config& config, const store::Campaign& campaign, const model::SoakSetup& setup,
                  const model::Trigger& trigger) const {
    if (hold_) return Report({model::Code::kInvalidArgument, "--hold takes a finding that a soak has shown"});
    Print(fmt::format("# {}: {}\n", report::OneLine(report::NameOf(setup)),
                      report::OneLine(report::NameOf(trigger, {}))));
    if (times_ == 0) return kPass;
    CatchInterrupts();
    int made = 0;
    const auto tell = [&](model::StrikeOutcome outcome, bool is_same) {
      Print(fmt::format("# run {} of {}: {}{}\n", ++made, times_, model::ToWords(outcome),
                        model::IsFailure(outcome) && !is_same ? ", but not as in the finding" : ""));
      std::fflush(stdout);
      return made < times_;
    };
    const auto repeated = campaign::RepeatStrike(config, campaign, setup, trigger, tell, Interrupted());
    return repeated ? kPass : Report(repeated.error());
  }

  // The stored trial that has shown an outage tells how to judge another instance.
  static model::Trial ShownIn(const campaign::Analysis& analysis, const model::Trial& outage) {
    const auto shown = std::ranges::find_if(analysis.soak_trials, [&](const model::Trial& one) {
      return one.setup == outage.setup && one.trigger == outage.trigger && one.knocked_out.empty() &&
             (one.outcome == model::Outcome::kDown || model::Persists(one.outcome));
    });
    return shown == analysis.soak_trials.end() ? outage : *shown;
  }

  // An outage or a permanent failure: the system is started under its condition, triggered and watched.
  int Again(const config::Config& config, const campaign::Analysis& analysis, model::Trial outage) {
    const auto name = [&](const model::Fault& fault) { return report::Describe(analysis.catalogue, fault); };
    Print(fmt::format("# {}: {}\n", report::OneLine(report::NameOf(analysis.catalogue, outage.setup)),
                      report::OneLine(report::NameOf(outage.trigger, name))));
    CatchInterrupts();
    soak::Sites sites(config.root, {.targets = {}, .catalogue = analysis.catalogue, .across = {}, .binaries = {}});
    outage.clock = soak::ClockToRepeat(config, clock_ == "simulated" ? model::Clock::kSimulated : outage.clock);
    if (hold_) return Hold(config, sites, outage);
    const auto make =
        soak::TrialMaker(config, sites, outage.clock, Interrupted(), campaign::OrdinaryOf(analysis, outage.setup));
    if (!make) return Report(make.error());
    for (int i = 0; i < times_; ++i) {
      const auto trial = (*make)({outage.setup, outage.trigger, model::TrialRole::kConfirm});
      if (!trial) return Report(trial.error());
      Print(fmt::format(
          "# trial {} of {}: {}{}{}\n{}", i + 1, times_, report::OutcomeOfRepeat(*trial),
          trial->clock == model::Clock::kSimulated ? " in simulated time" : "",
          trial->note.empty() ? "" : ", " + trial->note,
          report::DrawTimeline(
              trial->course,
              [&](const model::RateLine& rate) { return rate.fault ? name(*rate.fault) : std::string("health"); },
              TerminalWidth())));
      std::fflush(stdout);
    }
    return kPass;
  }

  static int Hold(const config::Config& config, soak::Sites& sites, const model::Trial& shown) {
    if (shown.verified.failed)
      return Report(
          {model::Code::kInvalidArgument, "--hold needs an outage, and this instance serves but has lost writes"});
    const auto held =
        soak::LeaveRunning(config, sites, shown, Interrupted(), [](const soak::RunningInstance& instance) {
          Print("# The instance is down, and runs until Ctrl-C. Its output and data are in " + instance.directory +
                "\n");
          for (const auto& [process, node] : instance.nodes)
            Print(fmt::format("gdb -p {}  # {}\n", process, report::OneLine(node)));
          std::fflush(stdout);
        });
    return held ? kPass : Report(held.error());
  }

  int One(const config::Config& config, const store::Campaign& campaign, const campaign::Analysis& analysis,
          const model::Edge& edge, size_t number) {
    Print(fmt::format("# {}: {} -> {}\n", number, report::Describe(analysis.catalogue, edge.cause),
                      report::Describe(analysis.catalogue, edge.effect)));
    if (model::IsStructural(edge.type)) {
      Print("# structural: follows from the code, see `csnake show ID`; nothing to run\n");
      return kPass;
    }
    auto repro = runner::ReproCommand(config, campaign, model::ExperimentOf(edge), "");
    if (!repro) return Report(repro.error());
    if (gdb_) repro->arguments.insert(repro->arguments.begin(), {"gdb", "--args"});
    Print(runner::ToShell(*repro) + "\n");
    std::fflush(stdout);
    const auto directories = runner::RunDirectories::Make();
    if (!directories) return Report(directories.error());
    for (int i = 0; i < times_; ++i) {
      const auto directory = (*directories)->Add();  // The same, but that nothing stays behind.
      if (!directory) return Report(directory.error());
      runner::Repro here = *repro;
      here.environment.front().second = *directory + "/spool";
      const int status = std::system(runner::ToShell(here).c_str());
      runner::RunDirectories::Remove(*directory);
      Print(fmt::format("# run {} of {}: exit {}\n", i + 1, times_,
                        WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status)));
      std::fflush(stdout);
    }
    return kPass;
  }

  std::string finding_, clock_, bundle_;
  int times_ = 1;
  bool gdb_ = false, hold_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeRepro() { return std::make_unique<ReproCommand>(); }

}  // namespace csnake::cli

// gate: may this build pass?
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>

#include "campaign/gating/run_gate.h"
#include "cli/command.h"
#include "cli/executor.h"
#include "cli/files.h"
#include "cli/reports.h"
#include "cli/terminal/colour.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/log.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/tests.h"
#include "report/formats/drawing.h"
#include "report/formats/verdict_json.h"
#include "report/text/matrix.h"

namespace csnake::cli {
namespace {

using model::Code;
using model::Fail;
using model::Result;

// Returns the folder with a picture of each finding that fails the build; empty when none does.
Result<std::string> WritePictures(const config::Config& config, const report::Subject& subject) {
  const std::string folder = ".csnake/gate";
  bool drawn = false;
  for (const report::Finding& finding : report::FindingsOf(subject)) {
    if (!finding.judged || !finding.judged->fails) continue;
    const std::string path = config.root + "/" + folder + "/" + finding.cluster->id + ".svg";
    if (auto good = WriteTo(path, report::ToSvg(subject, finding)); !good) return std::unexpected(good.error());
    drawn = true;
  }
  return drawn ? folder : "";
}

int ExitCodeOf(gate::Ending ending) {
  if (ending == gate::Ending::kInconclusive) return kInconclusive;
  return ending == gate::Ending::kFail ? kFindings : kPass;
}

class GateCommand final : public Command {
 public:
  const char* name() const override { return "gate"; }
  const char* help() const override {
    return "Judge a build in CI: fail for a new outage, a crash, a lost write or a clearly slower recovery";
  }
  const char* example() const override { return "csnake gate --changed-since auto --budget 15m"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("--baseline", baseline_,
                   "The baseline file of known findings (default: gate.baseline of csnake.yml)")
        ->type_name("FILE");
    app.add_option("--report", reports_,
                   "Also write a report, such as sarif=csnake.sarif or html=csnake.html; repeatable")
        ->type_name("KIND=PATH");
    app.add_option("--annotate", annotate_, "Mark findings at their source lines: auto does so in a GitHub workflow")
        ->check(CLI::IsMember({"auto", "always", "never"}))
        ->capture_default_str();
    app.add_option("--budget", budget_,
                   "First run a campaign within this limit: 15m, 500runs/15m. Without a budget, here or in the "
                   "profile, the stored campaign is judged as it is");
    app.add_option("--changed-since", since_,
                   "Make only the required soak trials, and the experiments that the changes since this git revision "
                   "affect; auto: since the branch began")
        ->type_name("REF");
    app.add_flag("--against-previous", against_previous_,
                 "First measure the recovery times of the previous build (a soak's `builds`), and compare with those");
    app.add_option("--jobs", jobs_, "Tests that run at once, and the most soak systems: a number or auto");
    AddClock(app, clock_);
    AddShard(app, shard_);
    executor_.Add(app);
  }

  int Run(const Globals& globals) override {
    json_ = globals.json();
    if (const auto good = ChooseReports(); !good) return EndEarly(nullptr, good.error());
    std::vector<std::pair<std::string, std::string>> flags;
    if (!baseline_.empty()) flags.emplace_back("gate.baseline", baseline_);
    if (!jobs_.empty()) flags.emplace_back("run.jobs", jobs_);
    if (!clock_.empty()) flags.emplace_back("run.clock", clock_);
    const auto config = LoadConfig(globals, std::move(flags));
    if (!config) return EndEarly(nullptr, config.error());
    // A job that is killed at its time limit must not leave the reports of an earlier build behind.
    const auto begun =
        WriteReports(Replaceable(wanted_), UnjudgedSubject(&*config, "the gate did not come to its end"));
    if (!begun) return EndEarly(&*config, begun.error());
    auto assessment = Check(globals, *config);
    return assessment ? Tell(*config, *assessment) : EndEarly(&*config, assessment.error());
  }

 private:
  // Keeps those that can be written, also when another one is wrong.
  Result<void> ChooseReports() {
    Result<void> good;
    for (const std::string& text : reports_) {
      const size_t equals = text.find('=');
      const WantedReport one{report::FindFormat(text.substr(0, equals)), text.substr(equals + 1)};
      if (one.format == nullptr || equals == std::string::npos || one.path.empty())
        good = Fail(Code::kInvalidArgument,
                    "--report " + text + ": write KIND=PATH; `csnake report --help` lists the kinds");
      else if (one.format->render == report::ToAnnotations && IsStdout(one.path))
        annotate_ = "always";
      else if (TakesStdout({&one, 1}) && (json_ || TakesStdout(wanted_)))
        good = Fail(Code::kInvalidArgument,
                    "--report " + text + ": --json or another report has stdout already; name a file");
      else
        wanted_.push_back(one);
    }
    return good;
  }

  // Flags go over the profile that --profile named.
  Result<campaign::GateOptions> OptionsFor(const config::Config& config) const {
    const auto shard = model::ShardFromText(shard_);
    if (!shard) return std::unexpected(shard.error());
    const campaign::GateOptions options{
        .budget = budget_.empty() ? config.profile.budget : config::ParseBudget(budget_),
        .since = since_.empty() ? config.profile.changed_since : since_,
        .shard = *shard,
        .measures_previous = against_previous_};
    if (!budget_.empty() && !options.budget)
      return Fail(Code::kInvalidArgument, "cannot read --budget " + budget_ + ": write 15m, 500runs or 500runs/15m");
    if (!options.Tries() && !shard_.empty())
      return Fail(Code::kInvalidArgument,
                  "--shard says what to try, and nothing is tried without --budget or --changed-since");
    if (!options.Tries() && against_previous_)
      return Fail(Code::kInvalidArgument, "--against-previous makes trials, so it needs --budget or --changed-since");
    return options;
  }

  Result<campaign::Assessment> Check(const Globals& globals, const config::Config& config) const {
    const auto known = campaign::ReadKnown(config, PrintToLog);
    if (!known) return std::unexpected(known.error());
    const auto options = OptionsFor(config);
    if (!options) return std::unexpected(options.error());
    CatchInterrupts();
    const auto campaign = campaign::OpenForGate(config, *options, PrintToLog);
    if (!campaign) return std::unexpected(campaign.error());
    ProgressLine progress(globals.verbosity, config.root);
    const auto cluster = executor_.Open(globals, config, progress);
    if (!cluster) return std::unexpected(cluster.error());
    return campaign::RunGate({config, **campaign, progress, cluster->get(), Interrupted(), report::kWording}, *known,
                             *options);
  }

  int Tell(const config::Config& config, campaign::Assessment& assessment) const {
    auto subject = JudgedSubject(config, assessment, "");
    if (!subject) return EndEarly(&config, subject.error());
    gate::Judgement& judgement = assessment.judgement;
    const auto pictures = WritePictures(config, *subject);
    if (!pictures) PrintToLog("csnake: warning: " + pictures.error().message + "\n");
    if (const auto written = WriteReports(wanted_, *subject); !written) {
      PrintToLog("csnake: " + written.error().message + "\n");
      gate::AddGap(written.error().message, judgement);
      subject->verdict = report::VerdictOf(judgement);
      (void)WriteReports(Replaceable(wanted_), *subject);  // It fails for the same cause, which was told.
    }
    Annotate(*subject);
    std::string matrices;
    for (const model::Survival& survival : assessment.now.analysis.findings.survival)
      if (!survival.results.empty())
        matrices +=
            report::MatrixText(report::MatrixOf(survival, subject->overruns), HasColours() && !TakesStdout(wanted_)) +
            "\n";
    Answer(json_ ? report::ToJson(judgement)
                 : matrices + report::ToText(judgement) + report::Sentence(judgement, pictures.value_or("")));
    return ExitCodeOf(gate::Conclude(judgement));
  }

  // `config` is null when there is none.
  int EndEarly(const config::Config* config, const model::Error& error) const {
    const int code = Report(error);
    const report::Subject subject = UnjudgedSubject(config, error.message);
    if (const auto written = WriteReports(wanted_, subject); !written && written.error().message != error.message)
      Report(written.error());
    Annotate(subject);
    Answer(json_ ? report::InconclusiveJson(error.message) : "INCONCLUSIVE: the gate ended before it could judge\n");
    return code;
  }

  // GitHub reads commands from stderr too.
  void Annotate(const report::Subject& subject) const {
    if (annotate_ == "always" || (annotate_ == "auto" && std::getenv("GITHUB_ACTIONS") != nullptr))
      PrintCommands(report::ToAnnotations(subject), json_ || TakesStdout(wanted_));
  }

  void Answer(const std::string& text) const { TakesStdout(wanted_) ? PrintToLog(text) : Print(text); }

  bool json_ = false, against_previous_ = false;
  ExecutorFlags executor_;
  std::vector<WantedReport> wanted_;
  std::string baseline_, budget_, since_, shard_, jobs_, clock_, annotate_ = "auto";
  std::vector<std::string> reports_;
};

}  // namespace

std::unique_ptr<Command> MakeGate() { return std::make_unique<GateCommand>(); }

}  // namespace csnake::cli

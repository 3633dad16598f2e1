// guard: a repaired cascade as a permanent test.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <string_view>

#include "campaign/gating/known.h"
#include "campaign/gating/one_guard.h"
#include "campaign/gating/project.h"
#include "cli/command.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "gate/rules/guard.h"
#include "model/trials/held_test.h"
#include "report/text/condition.h"
#include "report/text/judgement.h"
#include "report/text/log_text.h"
#include "report/text/trials.h"
#include "store/committed/folder_lock.h"

namespace csnake::cli {
namespace {

using model::Result;

// The inside of a quoted argument of CMake.
std::string CmakeText(const std::string& text) {
  std::string escaped;
  for (const char c : text) escaped += std::string_view("\\\"$").contains(c) ? std::string{'\\', c} : std::string{c};
  return escaped;
}

// The lines for the nearest CMakeLists.txt at or above csnake.yml. A guard needs the machine alone, and its exit code 3
// says that it could not decide.
std::string CtestLines(const config::Config& config, const std::string& id, const std::string& file) {
  namespace fs = std::filesystem;
  const fs::path settings = config.file;
  fs::path folder = settings.parent_path();
  std::error_code ignored;
  while (folder.has_relative_path() && !fs::exists(folder / "CMakeLists.txt", ignored)) folder = folder.parent_path();
  if (!folder.has_relative_path()) folder = settings.parent_path();
  return fmt::format(
      "add_test(NAME csnake.{0} COMMAND csnake --config \"${{CMAKE_CURRENT_SOURCE_DIR}}/{1}\" guard --run {2})\n"
      "set_tests_properties(csnake.{0} PROPERTIES RUN_SERIAL ON SKIP_RETURN_CODE {3} LABELS csnake)\n"
      "{2} is written: commit it, and add the two lines above to {4}, or the command to your pipeline\n",
      id, CmakeText(settings.lexically_relative(folder)), file, int{kInconclusive},
      fs::proximate(folder / "CMakeLists.txt", ignored).string());
}

// Empty without a condition. It is a comment, as the lines after it are copied into a CMakeLists.txt.
std::string ConditionLine(const model::Catalogue& catalogue, const model::SoakSetup& setup) {
  if (setup.condition.IsNone()) return "";
  return "# The guard runs in " + report::OneLine(report::NameOf(catalogue, setup)) + "\n";
}

class GuardCommand final : public Command {
 public:
  const char* name() const override { return "guard"; }
  const char* help() const override {
    return "Write or run a guard: one soak trial saved as a regression test for a repaired finding";
  }
  const char* example() const override {
    return "csnake guard c-3f2a && csnake guard --run csnake-guards/c-3f2a90b1c4d5.yml";
  }
  void AddFlags(CLI::App& app) override {
    app.add_option(
        "FP", finding_,
        "Write the guard of this confirmed or conditional finding: its id or fingerprint, or a prefix of it");
    app.add_option("--run", file_,
                   "Run this guard: exit code 0 when the system recovers, 1 when the metastable failure is back")
        ->type_name("FILE");
  }
  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    if (finding_.empty() == file_.empty())
      return Report({model::Code::kInvalidArgument,
                     "name a finding to write its guard, or a file with --run; `csnake help guard` shows both"});
    if (!file_.empty()) return Try(globals, *config);
    const auto written = Write(*config);
    if (!written) return Report(written.error());
    Print(*written);
    return kPass;
  }

 private:
  Result<std::string> Write(const config::Config& config) const {
    const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
    if (!campaign) return std::unexpected(campaign.error());
    const auto now = campaign::ReadNow(**campaign, config, report::kWording);
    if (!now) return std::unexpected(now.error());
    const auto index = campaign::FindFinding(now->analysis, finding_);
    if (!index) return std::unexpected(index.error());
    const gate::Story& story = now->stories[*index];
    const auto outage = now->analysis.findings.clusters[*index].confirmation;
    if (!outage)
      return model::Fail(model::Code::kInvalidArgument,
                         story.id +
                             " was not confirmed by soak trials, so there is nothing to try again; `csnake soak " +
                             story.id + "` tries");
    if (model::IsHeldTest(now->analysis.findings.confirmations[*outage].setup))
      return model::Fail(model::Code::kInvalidArgument,
                         story.id +
                             " was shown in a held test, and a guard needs a soak of csnake.yml; after a fix, "
                             "`csnake repro " +
                             story.id + "` tries that test again");
    const std::string file = "csnake-guards/" + story.id + ".yml";
    std::error_code ignored;
    std::filesystem::create_directories(std::filesystem::path(config.root) / "csnake-guards", ignored);
    model::Confirmation confirmed = now->analysis.findings.confirmations[*outage];
    confirmed.trigger = campaign::TriggerToRepeat(config, confirmed);
    auto guard = gate::GuardOf(now->analysis.catalogue, confirmed, story.id, story.words,
                               campaign::OrdinaryOf(now->analysis, confirmed.setup));
    // A guard is run in other checkouts.
    if (std::string& program = guard.trigger.program; !program.empty())
      program = std::filesystem::proximate(program, config.root, ignored);
    const auto lock = store::LockFolder(config.root);
    if (!lock) return std::unexpected(lock.error());
    if (auto good = WriteFile(std::filesystem::path(config.root) / file, ToText(guard)); !good)
      return std::unexpected(good.error());
    return ConditionLine(now->analysis.catalogue, confirmed.setup) + CtestLines(config, story.id, file);
  }

  int Try(const Globals& globals, const config::Config& config) const {
    const auto guard = campaign::ReadGuard(config, file_);
    if (!guard) return Report(guard.error());
    CatchInterrupts();
    ProgressLine progress(globals.verbosity);
    const auto on_begin = [](const model::Catalogue& catalogue, const model::SoakSetup& setup) {
      Print(ConditionLine(catalogue, setup));
    };
    const auto on_trial = [](const model::Trial& trial) {
      Print(report::GuardLine(trial));
      std::fflush(stdout);  // A CI service ends a job that is silent for long.
    };
    const auto outcome = campaign::RunGuard(config, *guard, {on_begin, on_trial}, progress, Interrupted());
    return outcome ? Tell(*guard, *outcome) : Report(outcome.error());
  }

  static int Tell(const gate::Guard& guard, const campaign::GuardOutcome& outcome) {
    const std::optional<soak::Asked>& asked = outcome.asked;
    if (asked)
      Print(fmt::format("With the trigger, {} of {} instances stayed down.\n", asked->triggered.down,
                        asked->triggered.of));
    if (outcome.ending == gate::Ending::kFail) {
      Print(fmt::format("FAILED: the outage {} is back: {}\n", guard.id, guard.story));
      return kFindings;
    }
    if (outcome.ending == gate::Ending::kInconclusive) {
      Print("INCONCLUSIVE: " + (asked ? outcome.why : report::OneLine(outcome.why)) + "\n");
      return kInconclusive;
    }
    if (asked && model::Persists(asked->last.outcome))
      Print("The remaining errors come from background tasks: they also occur without the trigger.\n");
    Print(fmt::format("PASSED: the system recovers: {} is not back\n", guard.id));
    return kPass;
  }

  std::string finding_, file_;
};

}  // namespace

std::unique_ptr<Command> MakeGuard() { return std::make_unique<GuardCommand>(); }

}  // namespace csnake::cli

// guard: a repaired cascade as a permanent test.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <string_view>

#include "campaign/gating/known.h"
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
#include "runner/tests/project.h"
#include "soak/run/real_world.h"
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

// What the guard does in the code and the soak as they are now. Errors: kUnavailable  it cannot check anything.
Result<model::TrialPlan> PlanOf(const config::Config& config, const gate::Guard& guard,
                                const model::Catalogue& catalogue) {
  const auto soak = std::ranges::find(config.soaks, guard.setup.name, &config::Soak::name);
  const auto lacks = [&](const std::string& name, int64_t value) {
    return model::Fail(model::Code::kUnavailable,
                       fmt::format("the guard {0} cannot check anything: it needs the {1} {2}, and soak {3} has no "
                                   "{{{1}}} any more; delete the guard, or write it anew from a finding",
                                   guard.id, name, value, soak->name));
  };
  const model::Condition& condition = guard.setup.condition;
  if (condition.rate > 0 && soak != config.soaks.end() && soak->rate <= 0) return lacks("rate", condition.rate);
  for (const auto& [name, value] : condition.scales)
    if (soak != config.soaks.end() && !soak->scales.contains(name)) return lacks(name, value);
  const auto setup = gate::SetupIn(guard, catalogue);
  if (!setup) return std::unexpected(setup.error());
  auto trigger = gate::TriggerIn(guard, catalogue);
  if (!trigger) return std::unexpected(trigger.error());
  std::error_code ignored;
  if (std::string& program = trigger->program; !program.empty())
    program = std::filesystem::weakly_canonical(std::filesystem::path(config.root) / program, ignored);
  return model::TrialPlan{*setup, *trigger};
}

bool HasAllOrdinary(const gate::Guard& guard, const model::Catalogue& catalogue) {
  const gate::Places code = gate::PlacesOf(catalogue);
  return std::ranges::none_of(guard.ordinary,
                              [&](const gate::Place& place) { return gate::Find(place, code).empty(); });
}

std::string AdviceOn(const model::Condition& condition, const soak::Asked& answer) {
  if (answer.last.caveat == model::Caveat::kIdleStress)
    return "; if the fix does without that loop, this guard has done its job";
  if (answer.last.caveat == model::Caveat::kNoSuchProcess)
    return "; the guard's slowed_in has to name a process of the soak";
  return condition.IsNone() ? "" : "; this machine may be too slow for the guard's stress setting";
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
    const std::string path = std::filesystem::path(config.root) / file_;
    if (!std::filesystem::is_regular_file(path))
      return Report({model::Code::kNotFound, "there is no guard " + path + "; `csnake guard FP` writes one"});
    const auto text = campaign::ReadText(path);
    if (!text) return Report(text.error());
    const auto guard = store::GuardFromText(*text, file_);
    if (!guard) return Report(guard.error());
    CatchInterrupts();
    ProgressLine progress(globals.verbosity);
    runner::Project project;
    if (const auto good = runner::AddPrograms(config, project, progress); !good) return Report(good.error());
    const auto hooked = runner::CheckSoakable(config, project);
    soak::Sites sites(config.root, std::move(project));
    // A fault point may be in a program that only the soak's script names.
    if (!hooked || !PlanOf(config, *guard, *sites.Now()) || !HasAllOrdinary(*guard, *sites.Now())) {
      const auto started = soak::LearnPrograms(config, AsConfigured(guard->setup), sites, Interrupted());
      if (!started && started.error().code == model::Code::kInterrupted) return Report(started.error());
      if (!hooked && sites.Modules().empty()) return Report(hooked.error());
    }
    const auto catalogue = sites.Now();
    const auto plan = PlanOf(config, *guard, *catalogue);
    if (!plan) {
      Print("INCONCLUSIVE: " + report::OneLine(plan.error().message) + "\n");
      return kInconclusive;
    }
    Print(ConditionLine(*catalogue, plan->setup));
    const auto make = soak::TrialMaker(config, sites, soak::ClockToRepeat(config, guard->clock), Interrupted(),
                                       gate::OrdinaryIn(*guard, *catalogue));
    return make ? Judge(*make, *plan, *guard) : Report(make.error());
  }

  static int Judge(const soak::MakeTrial& make, const model::TrialPlan& wanted, const gate::Guard& guard) {
    const auto answer = soak::Ask(wanted.setup, wanted.trigger, soak::GuardRule(), [&](const model::TrialPlan& plan) {
      auto trial = make(plan);
      if (trial) Print(report::GuardLine(*trial));
      std::fflush(stdout);  // A CI service ends a job that is silent for long.
      return trial;
    });
    if (!answer) return Report(answer.error());
    Print(fmt::format("With the trigger, {} of {} instances stayed down.\n", answer->triggered.down,
                      answer->triggered.of));
    if (answer->answer == soak::Answer::kConfirmed) {
      Print(fmt::format("FAILED: the outage {} is back: {}\n", guard.id, guard.story));
      return kFindings;
    }
    if (answer->answer != soak::Answer::kRefuted) {
      Print("INCONCLUSIVE: " + answer->why + AdviceOn(guard.setup.condition, *answer) + "\n");
      return kInconclusive;
    }
    if (const std::string mild = gate::WhyTooMild(guard, answer->last); !mild.empty()) {
      Print("INCONCLUSIVE: " + mild + "\n");
      return kInconclusive;
    }
    if (model::Persists(answer->last.outcome))
      Print("The remaining errors come from background tasks: they also occur without the trigger.\n");
    Print(fmt::format("PASSED: the system recovers: {} is not back\n", guard.id));
    return kPass;
  }

  std::string finding_, file_;
};

}  // namespace

std::unique_ptr<Command> MakeGuard() { return std::make_unique<GuardCommand>(); }

}  // namespace csnake::cli

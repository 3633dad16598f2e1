// doctor: is everything there that a campaign needs? Every failure names its fix.
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "campaign/setup/doctor/catalogue.h"
#include "campaign/setup/doctor/soak_needs.h"
#include "campaign/setup/doctor/test_try.h"
#include "campaign/setup/doctor/unhooked_code.h"
#include "campaign/setup/doctor/unknown_clocks.h"
#include "campaign/setup/init/project_scan.h"
#include "campaign/setup/init/test_programs.h"
#include "cli/command.h"
#include "cli/commands/doctor_soaks.h"
#include "cli/executor.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/progress.h"
#include "cli/tests.h"
#include "config/processors.h"
#include "report/formats/json.h"
#include "runner/names.h"
#include "runner/process/run_directories.h"
#include "runner/programs.h"
#include "runner/tests/adapters.h"
#include "store/programs/binary_catalogue.h"
#include "store/spool/live_counts.h"

namespace csnake::cli {
namespace {

struct Check {
  std::string name;
  bool good = false;
  std::string detail;  // What was found, or what is wrong and what to do.
  int exit = kUsage;   // Exit code when it is not good.
  // Further fields of its JSON.
  nlohmann::ordered_json fields = nlohmann::ordered_json::object();
  bool skipped = false;    // Nothing is known to be wrong, but it was not checked.
  std::string lines = {};  // They follow it in the text.
  bool warns = false;      // It is good, but probably not what the user wants.
};

Check CheckCompiler() {
  const auto path = runner::FindProgram("clang-22", ".");
  return {"clang-22", path.has_value(), path ? *path : "not on the PATH: apt-get install clang-22"};
}

Check CheckWrapper(const char* name) {
  std::error_code error;
  const auto path = std::filesystem::read_symlink("/proc/self/exe", error).parent_path() / name;
  const bool good = access(path.c_str(), X_OK) == 0;
  return {name, good, good ? path.string() : path.string() + " is missing: build CSnake with LLVM 22 (./dev build)"};
}

Check CheckProcessors() {
  const config::Processors& processors = config::UsableProcessors();
  return {"processors", true, fmt::format("{:.4g} ({})", processors.count, processors.source)};
}

bool IsFault(const std::pair<const model::SiteId, model::Site>& entry) {
  return entry.second.excluded.empty() && entry.second.kind != model::Kind::kBranch;
}

// Nothing to say of a command without fault points: what it starts may have them.
std::optional<Check> CheckProgram(const runner::NamedProgram& program) {
  const auto modules = store::ReadModules(program.path);
  if (!modules && !program.hooked && modules.error().code != model::Code::kCorrupt) return std::nullopt;
  if (!modules)
    return Check{program.name, false, modules.error().message,
                 modules.error().code == model::Code::kNothingToTest ? kNothing : kUsage};
  model::Catalogue all;
  std::string libraries;
  for (const store::Module& module : *modules) {
    all.Merge(module.catalogue);
    if (module.path != program.path)
      libraries += (libraries.empty() ? "; libraries with hooks: " : ", ") +
                   std::filesystem::path(module.path).filename().string();
  }
  const auto hooked = std::ranges::count_if(all.sites, IsFault);
  if (hooked == 0 && !program.hooked) return std::nullopt;
  if (hooked == 0)
    return Check{program.name, false,
                 "has no site: does project.include in csnake.yml match its sources? `csnake sites list --why` "
                 "tells more",
                 kNothing};
  const auto without = std::ranges::count_if(all.units, [](const auto& unit) { return !unit.second.empty(); });
  return Check{
      program.name, true,
      fmt::format(
          "{} sites in {} units{}{}", hooked, all.units.size(), libraries,
          without == 0 ? "" : fmt::format("; {} of the units could not be hooked: csnake sites list --why", without))};
}

// `tried`: a try will show whether it starts hooked programs that csnake.yml does not name.
Check CheckSoak(const config::Config& config, const config::Soak& soak, bool tried) {
  const std::string name = "soak " + soak.name;
  if (const std::string problem = doctor::ProblemOf(config, soak); !problem.empty()) return {name, false, problem};
  const auto modules = doctor::ModulesOf(config, soak);
  if (const auto old = std::ranges::find(modules, true, &store::Module::old_wrappers); old != modules.end())
    return {name, false, fmt::format("{} {}", old->path, store::kOldWrappersInSoak)};
  if (modules.empty() && !tried && soak.servers.empty())
    return {name, false,
            soak.run[0] +
                " has no hooks, and csnake.yml names no program with hooks that it starts: list the servers under "
                "`programs`",
            kNothing};
  size_t choices = 1;
  for (const auto& [setting, values] : soak.vary) choices *= values.size();
  return {
      name, true,
      fmt::format("{}, {} of settings", soak.run[0], choices == 1 ? "one choice" : fmt::format("{} choices", choices))};
}

Check CheckOneTest(const config::Config& config, std::span<const runner::Target> tests, int64_t wait_ns,
                   runner::RunDirectories& directories) {
  using enum doctor::TestTry::Answer;
  CatchInterrupts();
  const auto tried = doctor::TryTests(config.root, tests, wait_ns, directories, Interrupted());
  if (Interrupted() > 0) return {"one test", false, "interrupted", InterruptedExit()};
  if (!tried) return {"one test", false, tried.error().message, kInconclusive};
  return {.name = "one test",
          .good = tried->answer != kFails,
          .detail = tried->text,
          .exit = kInconclusive,
          .fields = {{"skipped", tried->answer == kUnknown}},
          .skipped = tried->answer == kUnknown,
          .warns = tried->answer == kLacksHooks || tried->answer == kHidesFailure};
}

void CheckOverlooked(const setup::OverlookedTests& tests, std::vector<Check>& checks) {
  if (!tests.unbuilt.empty())
    checks.push_back({.name = "unbuilt tests",
                      .good = true,
                      .detail = "CTest lists " + runner::Names(tests.unbuilt) + ", but no program is built for them",
                      .fields = {{"tests", tests.unbuilt}},
                      .warns = true});
  if (tests.programs.empty()) return;
  std::string entries;
  for (const config::Test& entry : tests.entries) entries += setup::ComposeEntry(entry);
  checks.push_back({.name = "other tests",
                    .good = true,
                    .detail = "no test runs " + runner::Names(tests.programs) + "; to use them, add to `tests`:",
                    .fields = {{"programs", tests.programs}, {"entries", entries}},
                    .lines = entries,
                    .warns = true});
}

// Nothing is added for programs that cannot be read, since each has a check of its own.
void CheckUnhooked(const config::Config& config, std::vector<Check>& checks) {
  const auto code = doctor::ReadHookedCode(config, {});
  if (!code) return;
  if (const auto limits = doctor::FindUnhookedLimits(code->catalogue)) {
    auto sites = nlohmann::ordered_json::array();
    for (const model::Site* site : limits->shown)
      sites.push_back(nlohmann::ordered_json::parse(report::ToJson(code->catalogue, *site)));
    checks.push_back({"unhooked limits",
                      true,
                      limits->text,
                      kPass,
                      {{"count", limits->count}, {"sites", sites}, {"command", doctor::kListUnhookedLimits}}});
  }
  if (const auto left = doctor::FindUnhookedCode(code->catalogue))
    checks.push_back(
        {.name = "unhooked code", .good = true, .detail = left->text, .fields = left->fields, .warns = true});
  if (const auto clocks = doctor::FindUnknownClocks(config, *code))
    checks.push_back({.name = "clocks", .good = true, .detail = clocks->text, .fields = clocks->fields, .warns = true});
}

// One task runs, with the flags that a campaign would have.
Check CheckCluster(const Globals& globals, const config::Config& config, const ExecutorFlags& executor) {
  constexpr int64_t kWaitNs = 120'000'000'000;
  CatchInterrupts();
  ProgressLine progress(globals.verbosity);
  std::vector<std::string> programs;
  for (const runner::NamedProgram& program : runner::ProgramsOf(config))
    if (access(program.path.c_str(), R_OK) == 0) programs.push_back(program.path);
  const auto cluster = executor.Open(globals, config, progress, false);
  const auto tried = cluster ? (*cluster)->Try(programs, kWaitNs, Interrupted()) : std::unexpected(cluster.error());
  return {"slurm", tried.has_value(), tried ? *tried : tried.error().message,
          Interrupted() > 0 ? InterruptedExit() : kInconclusive};
}

class DoctorCommand final : public Command {
 public:
  const char* name() const override { return "doctor"; }
  const char* help() const override {
    return "Check toolchain, configuration, instrumented programs and tests, and try one test and each soak";
  }
  const char* example() const override { return "csnake doctor   or, for one soak,   csnake doctor --soak writers"; }
  void AddFlags(CLI::App& app) override {
    tries_.AddFlags(app);
    AddClock(app, clock_);
    executor_.Add(app);
  }

  int Run(const Globals& globals) override {
    if (const auto good = tries_.ReadFlags(); !good) return Report(good.error());
    if (const auto good = executor_.Check(); !good) return Report(good.error());
    std::vector<Check> checks = {CheckCompiler(), CheckWrapper("csnake-cc"), CheckWrapper("csnake-c++"),
                                 CheckProcessors()};
    std::vector<std::pair<std::string, std::string>> flags;
    if (!clock_.empty()) flags.emplace_back("run.clock", clock_);
    const auto config = LoadConfig(globals, std::move(flags));
    if (config && config->tests.empty() && config->programs.empty() && !config->soaks.empty())
      for (Check& check : checks)
        if (!check.good) check = {check.name, true, "only a build with hooks needs it: " + check.detail};
    checks.push_back({"csnake.yml", config.has_value(), config ? config->file : config.error().message});
    std::vector<const config::Soak*> startable;
    if (config) CheckProject(*config, checks, startable);
    if (config) CheckUnhooked(*config, checks);
    if (config && !executor_.is_local()) checks.push_back(CheckCluster(globals, *config, executor_));
    const auto answers = config ? tries_.Run(*config, startable, globals.verbosity < 0) : std::vector<SoakAnswer>();
    if (!answers) return Report(answers.error());
    nlohmann::ordered_json soaks = nlohmann::ordered_json::array();
    for (const SoakAnswer& answer : *answers) {
      checks.push_back({answer.name,
                        answer.exit == kPass,
                        answer.summary,
                        answer.exit,
                        {{"skipped", answer.skipped}},
                        answer.skipped,
                        answer.lines,
                        answer.warns});
      soaks.push_back(answer.json);
    }
    const bool soaks_only = config && config->tests.empty();
    return Answer(checks, soaks, soaks_only ? "csnake soak" : "csnake run", globals.json());
  }

 private:
  void CheckProject(const config::Config& config, std::vector<Check>& checks,
                    std::vector<const config::Soak*>& startable) const {
    if (config.tests.empty() && config.soaks.empty())
      checks.push_back(
          {"tests", false, "csnake.yml lists none: add `tests: [{adapter: gtest, binary: PATH}]`", kNothing});
    bool all = true;
    for (const runner::NamedProgram& program : runner::ProgramsOf(config)) {
      auto check = CheckProgram(program);
      if (!check) continue;
      all = all && check->good;
      checks.push_back(*std::move(check));
    }
    for (const config::Test& test : config.tests) {
      if (test.run.empty()) continue;
      const auto path = runner::FindProgram(test.run[0], runner::AbsolutePath(config, test.dir), test.env);
      if (!path)
        checks.push_back({"test " + (test.name.empty() ? test.run[0] : test.name), false, path.error().message});
    }
    for (const config::Soak& soak : config.soaks)
      if (checks.emplace_back(CheckSoak(config, soak, all && tries_.MayTry())).good && all) startable.push_back(&soak);
    if (!all || config.tests.empty()) return;
    auto directories = runner::RunDirectories::Make();
    if (!directories) return checks.push_back({"run directories", false, directories.error().message, kInconclusive});
    const auto targets = runner::ListTargets(config, **directories);
    checks.push_back({"tests", targets.has_value(),
                      targets ? fmt::format("{} tests", targets->size()) : targets.error().message,
                      targets                                               ? kPass
                      : targets.error().code == model::Code::kNothingToTest ? kNothing
                                                                            : kInconclusive});
    if (targets) CheckOverlooked(setup::FindOverlookedTests(config, *targets, **directories), checks);
    if (targets && tries_.MayTry() && std::ranges::all_of(checks, &Check::good))
      checks.push_back(CheckOneTest(config, *targets, tries_.wait_ns(), **directories));
  }

  static int Answer(const std::vector<Check>& checks, const nlohmann::ordered_json& soaks, const char* next,
                    bool json) {
    int exit = kPass;
    nlohmann::ordered_json list = nlohmann::ordered_json::array();
    std::string text;
    for (const Check& check : checks) {
      if (!check.good && exit == kPass) exit = check.exit;
      list.push_back({{"check", check.name}, {"ok", check.good}, {"detail", check.detail}});
      list.back().update(check.fields);
      const char* const good = check.skipped ? "SKIP" : check.warns ? "WARN" : "ok";
      text += fmt::format("{:<4} {}: {}\n{}", check.good ? good : "BAD", check.name, check.detail, check.lines);
    }
    const char* const well = std::ranges::any_of(checks, &Check::skipped)
                                 ? "nothing is wrong, but what is marked SKIP was not checked"
                             : std::ranges::any_of(checks, &Check::warns) ? "ready, but see the lines marked WARN"
                                                                          : "all is well";
    Print(json
              ? nlohmann::ordered_json{{"schema", 1}, {"ok", exit == kPass}, {"checks", list}, {"soaks", soaks}}.dump(
                    1, ' ', false, nlohmann::json::error_handler_t::replace) +
                    "\n"
              : text + (exit == kPass ? fmt::format("{}: {}\n", well, next) : "not ready: see the lines marked BAD\n"));
    return exit;
  }

  SoakTries tries_;
  std::string clock_;
  ExecutorFlags executor_;
};

}  // namespace

std::unique_ptr<Command> MakeDoctor() { return std::make_unique<DoctorCommand>(); }

}  // namespace csnake::cli

// csnake: the command line. Subcommands live in commands/; everything they do lives in other modules.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <sstream>
#include <string_view>
#include <vector>

#include "cli/command.h"
#include "cli/terminal/colour.h"
#include "cli/terminal/log.h"
#include "cli/terminal/standard_streams.h"
#include "cli/usage.h"

namespace {

using csnake::cli::Globals;

void AddGlobals(CLI::App& app, Globals& globals) {
  app.add_option("-C", globals.directory, "Work as if started in this directory")->type_name("DIR");
  app.add_option("--config", globals.config_file, "Configuration file instead of the nearest csnake.yml")
      ->type_name("FILE");
  app.add_option("--profile", globals.profile, "Use the options of this entry of `profiles` in csnake.yml")
      ->type_name("NAME");
  app.add_option("--format", globals.format, "Output format on stdout")
      ->check(CLI::IsMember({"text", "json"}))
      ->capture_default_str();
  app.add_flag_callback("--json", [&globals] { globals.format = "json"; }, "The same as --format json");
  app.add_option("--color", globals.color, "Colours on the terminal")
      ->check(CLI::IsMember({"auto", "always", "never"}))
      ->capture_default_str();
  app.add_option("--seed", globals.seed, "Seed of all random choices")
      ->capture_default_str()
      ->each([&globals](const std::string&) { globals.seed_given = true; });
  app.add_flag_callback("-q", [&globals] { globals.verbosity = -1; }, "No progress");
  app.add_flag_function(
      "-v", [&globals](int64_t count) { globals.verbosity = static_cast<int>(count); }, "More detail; -vv for all");
}

// The command of `csnake build -- make -j2` is not for the parser, which would look for its options behind the `--`.
std::vector<char*> WithoutSeparator(int argc, char** argv) {
  std::vector<char*> words(argv, argv + argc);
  const auto separator = std::ranges::find(words, std::string_view("--"));
  if (separator != words.end() && separator != words.begin() && *(separator - 1) == std::string_view("build"))
    words.erase(separator);
  return words;
}

int RunCommand(int argc, char** argv) {
  using namespace csnake::cli;
  CLI::App app{
      "CSnake finds metastable failures: outages that continue after their trigger is gone.\n\n"
      "    csnake init --from NAME   writes a soak for a cluster, such as etcd or redis-sentinel\n"
      "    csnake doctor             tries the soak once\n"
      "    csnake soak --budget 10m  searches it for outages\n"
      "    csnake show ID            explains a finding\n"
      "    csnake gate               judges a build in CI\n"};
  app.footer("With hooks and tests: csnake init; csnake build -- make; csnake doctor; csnake run; csnake cycles");
  app.name("csnake");
  app.formatter(PlainFormatter());
  app.failure_message(Complain);
  app.require_subcommand(1);
  app.fallthrough();
  app.set_version_flag("--version", std::string("csnake ") + CSNAKE_VERSION);
  Globals globals;
  AddGlobals(app, globals);

  std::array commands = {MakeInit(),       MakeDoctor(), MakeSoak(),    MakeShow(),    MakeGate(),   MakeCycles(),
                         MakeGuard(),      MakeRepro(),  MakeExplore(), MakeReport(),  MakeRuns(),   MakeStatus(),
                         MakeBuild(),      MakeSites(),  MakeRun(),     MakeProfile(), MakePlan(),   MakeAnalyze(),
                         MakeBaseline(),   MakeTriage(), MakeDiff(),    MakeMerge(),   MakeExport(), MakeClean(),
                         MakeCompletion(), MakeHelp(),   MakeScore(),   MakeTask()};
  for (const auto& command : commands) {
    CLI::App* sub = app.add_subcommand(command->name(), command->help());
    sub->footer(std::string("Example: ") + command->example());
    sub->fallthrough();
    command->AddFlags(*sub);
  }
  try {
    const std::vector<char*> words = WithoutSeparator(argc, argv);
    // The alias exists only when it is used, because it would change the list of commands, which programs read.
    if (std::ranges::count(words, std::string_view("findings")) > 0) app.get_subcommand("cycles")->alias("findings");
    app.parse(static_cast<int>(words.size()), words.data());
  } catch (const CLI::ParseError& error) {
    std::ostringstream help, complaint;
    const int code = app.exit(error, help, complaint);
    Print(help.str());
    PrintToLog(complaint.str());
    return code == 0 ? kPass : kUsage;
  }
  ChooseColours(globals.color);
  try {
    for (const auto& command : commands)
      if (app.got_subcommand(command->name())) return command->Run(globals);
  } catch (const std::exception& error) {
    PrintToLog(std::string("csnake: defect: ") + error.what() + "; please report it with the command you gave\n");
  }
  return kDefect;
}

}  // namespace

int main(int argc, char** argv) {
  using namespace csnake::cli;
  WatchStandardStreams();
  const int code = RunCommand(argc, argv);
  const auto printed = CheckStdout();
  if (printed) return code;
  const int unprinted = Report(printed.error());
  return code >= kDefect ? code : unprinted;  // A defect or a signal is the greater news.
}

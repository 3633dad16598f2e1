// cli/command.h — one subcommand is one small class: name, help, flags, Run.
//
// To add a subcommand: 1. cmd_<name>.cc with a Command and its Make function, 2. declare it below, 3. list it in
// main.cc, 4. `csnake help reference > docs/reference.md`, 5. a scenario.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <regex>
#include <string>

#include "config/config.h"
#include "model/status.h"

namespace CLI {
class App;
}

namespace csnake::cli {

// What every subcommand takes.
struct Globals {
  std::string directory = ".";  // -C
  std::string config_file;      // --config
  std::string profile;          // --profile
  std::string format = "text";  // --format
  std::string color = "auto";   // --color
  int verbosity = 0;            // -q: -1, -v: 1, -vv: 2.
  uint64_t seed = 1;            // --seed
  bool seed_given = false;

  bool json() const { return format == "json"; }
};

// Published, tested, never changed.
enum ExitCode {
  kPass = 0,
  kFindings = 1,
  kUsage = 2,
  kInconclusive = 3,
  kRed = 4,
  kNothing = 5,
  kDefect = 70,
  kInterruptedExit = 130,
  kTerminatedExit = 143
};

class Command {
 public:
  virtual ~Command() = default;
  virtual const char* name() const = 0;
  virtual const char* help() const = 0;
  virtual const char* example() const = 0;
  virtual void AddFlags(CLI::App&) {}
  virtual int Run(const Globals& globals) = 0;
};

std::unique_ptr<Command> MakeBuild();
std::unique_ptr<Command> MakeSites();
std::unique_ptr<Command> MakeProfile();
std::unique_ptr<Command> MakePlan();
std::unique_ptr<Command> MakeRun();
std::unique_ptr<Command> MakeRuns();
std::unique_ptr<Command> MakeAnalyze();
std::unique_ptr<Command> MakeCycles();
std::unique_ptr<Command> MakeShow();
std::unique_ptr<Command> MakeRepro();
std::unique_ptr<Command> MakeReport();
std::unique_ptr<Command> MakeExport();
std::unique_ptr<Command> MakeSoak();
std::unique_ptr<Command> MakeDoctor();
std::unique_ptr<Command> MakeScore();
std::unique_ptr<Command> MakeInit();
std::unique_ptr<Command> MakeStatus();
std::unique_ptr<Command> MakeClean();
std::unique_ptr<Command> MakeCompletion();
std::unique_ptr<Command> MakeHelp();
std::unique_ptr<Command> MakeGate();
std::unique_ptr<Command> MakeBaseline();
std::unique_ptr<Command> MakeTriage();
std::unique_ptr<Command> MakeDiff();
std::unique_ptr<Command> MakeGuard();
std::unique_ptr<Command> MakeMerge();
std::unique_ptr<Command> MakeExplore();
std::unique_ptr<Command> MakeTask();

// Configuration for this call. `flags` are dotted keys that win over everything.
model::Result<config::Config> LoadConfig(const Globals& globals,
                                         std::vector<std::pair<std::string, std::string>> flags = {});
// The same, but without a csnake.yml the defaults.
model::Result<config::Config> LoadAnyConfig(const Globals& globals,
                                            std::vector<std::pair<std::string, std::string>> flags = {});

// What a flag that takes a regular expression was given; an empty text matches all. Errors:
// kInvalidArgument, names the flag.
model::Result<std::regex> ToRegex(const std::string& flag, const std::string& text);

// Prints the error on stderr and returns the exit code for it.
int Report(const model::Error& error);

// To stdout, so that no CI service finds a command in it (log.h).
void Print(const std::string& text);
// To stdout, byte for byte: the contents of a file.
void PrintData(const std::string& text);
// Characters in a line of the terminal on stdout; 110 where there is none.
size_t TerminalWidth();

}  // namespace csnake::cli

// build: any build with the wrappers in front of its compilers, and a word when that has made no fault points.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "campaign/impact/named_inputs.h"
#include "campaign/setup/build/bazel_build.h"
#include "campaign/setup/build/build_verdict.h"
#include "campaign/setup/build/foreground.h"
#include "campaign/setup/build/own_compilers.h"
#include "cli/command.h"
#include "cli/terminal/log.h"
#include "config/paths.h"
#include "model/code/build_journal.h"

namespace csnake::cli {
namespace {

namespace fs = std::filesystem;

// A new, empty file; no path when there is no room for it.
fs::path MakeJournal() {
  const std::string folder = config::TemporaryFolder();
  std::string name = fs::absolute(folder.empty() ? "." : folder) / "csnake-journal-XXXXXX";
  const int file = mkstemp(name.data());
  return file >= 0 && close(file) == 0 ? name : "";
}

// Runs `words`, whose wrappers write to `journal`, and ends as that does.
int RunBuild(std::vector<std::string> words, const fs::path& journal, setup::BuildFacts facts) {
  const bool watched = std::ofstream(journal).good();
  const auto end = setup::RunInForeground(std::move(words));
  const std::string steps = impact::TextOf(journal);
  std::error_code ignored;
  fs::remove(journal, ignored);
  if (!end) return Report(end.error());
  if (end->signal != 0) {
    if (end->signal == SIGINT || end->signal == SIGTERM || end->signal == SIGHUP) std::raise(end->signal);
    return end->code;
  }
  facts.succeeded = end->code == 0;
  PrintToLog(watched ? setup::BuildVerdict(steps, facts)
                     : "csnake: note: whether this build made sites was not checked, since no temporary "
                       "file can be written; `csnake doctor` tells\n");
  return end->code;
}

class BuildCommand final : public Command {
 public:
  const char* name() const override { return "build"; }
  const char* help() const override { return "Run a build with the CSnake wrappers in front of its compilers"; }
  const char* example() const override {
    return "csnake build -- cmake -B build -S .   and then   csnake build -- cmake --build build";
  }
  void AddFlags(CLI::App& app) override {
    app.prefix_command();
    app.fallthrough(false);
    app_ = &app;
  }
  int Run(const Globals& globals) override {
    std::vector<std::string> words = app_->remaining();
    if (!words.empty() && words.front() == "--") words.erase(words.begin());
    if (words.empty())
      return Report({model::Code::kInvalidArgument, "build: no command given. Example: csnake build -- make -j2"});
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    std::error_code error;
    const auto bin = fs::read_symlink("/proc/self/exe", error).parent_path();
    const setup::BuildFacts facts{
        .command = words, .cc = bin / "csnake-cc", .cxx = bin / "csnake-c++", .include = config->include};
    for (const std::string& wrapper : {facts.cc, facts.cxx})
      if (!fs::exists(wrapper))
        return Report({model::Code::kUnavailable, wrapper + " is missing: build CSnake with LLVM 22 (./dev build)"});
    if (chdir(globals.directory.c_str()) != 0)
      return Report({model::Code::kInvalidArgument, "cannot enter " + globals.directory});
    if (setup::IsBazelBuild(words)) {  // CC stays as it is: Bazel builds its own tools with that.
      const auto bazel = setup::PrepareBazel(words, *config, bin);
      return bazel ? RunBuild(bazel->command, bazel->journal, facts) : Report(bazel.error());
    }
    const fs::path journal = MakeJournal();
    if (const auto good = setup::PutWrappersInFront(*config, facts.cc, facts.cxx); !good)
      PrintToLog("csnake: note: " + good.error().message + "\n");
    setenv("CSNAKE_CONFIG", config->file.c_str(), 1);
    setenv(model::kJournalVariable, journal.c_str(), 1);
    return RunBuild(words, journal, facts);
  }

 private:
  CLI::App* app_ = nullptr;
};

}  // namespace

std::unique_ptr<Command> MakeBuild() { return std::make_unique<BuildCommand>(); }

}  // namespace csnake::cli

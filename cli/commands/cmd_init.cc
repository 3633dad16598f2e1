// init: a first csnake.yml, from what the project looks like.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdlib>
#include <filesystem>

#include "campaign/setup/init/project_scan.h"
#include "campaign/setup/init/recipes.h"
#include "cli/command.h"
#include "cli/terminal/output.h"
#include "store/campaign/folder.h"

namespace csnake::cli {
namespace {

using model::Code;
using model::Fail;

// Errors: kInvalidArgument  it exists; kUnavailable  it cannot be written.
model::Result<void> WriteNew(const std::string& path, const std::string& text) {
  if (std::error_code ignored; std::filesystem::exists(path, ignored))
    return Fail(Code::kInvalidArgument,
                path + " exists already: edit it (`csnake help config` explains the keys), or move it away");
  return WriteFile(path, text);
}

std::string CompilerLine(const setup::Scan& scan) {
  if (scan.system == "Bazel" || std::getenv("CC") != nullptr || std::getenv("CXX") != nullptr) return "";
  return "A build that names no compiler gets clang 22; to keep the system's, run `export CC=cc CXX=c++` first\n";
}

class InitCommand final : public Command {
 public:
  const char* name() const override { return "init"; }
  const char* help() const override {
    return "Write a first csnake.yml, from a recipe or from what the project looks like";
  }
  const char* example() const override {
    return "csnake init --from etcd   or, after a build,   csnake init --from-ctest build";
  }
  void AddFlags(CLI::App& app) override {
    app.add_option("--from-ctest", ctest_, "Take the tests that ctest lists in this build folder")->type_name("DIR");
    app.add_option("--from", recipe_,
                   "Write a whole soak with its load: redis, redis-sentinel, redis-cluster, postgresql, galera, "
                   "mongodb, etcd, zookeeper or http")
        ->type_name("NAME")
        ->excludes("--from-ctest");
    app.add_flag("--print", print_, "Print the file instead of writing it");
  }

  int Run(const Globals& globals) override {
    std::error_code error;
    const std::string root = std::filesystem::canonical(globals.directory, error).string();
    if (error) return Report({Code::kInvalidArgument, "cannot enter " + globals.directory + ": " + error.message()});
    const std::string yaml = root + "/csnake.yaml";
    const std::string path = std::filesystem::exists(yaml, error) ? yaml : root + "/csnake.yml";
    if (!print_ && std::filesystem::exists(path, error)) return Report(WriteNew(path, "").error());
    if (recipe_) return FromRecipe(*recipe_, root);
    const auto scan = setup::ScanProject(root, ctest_.empty() ? "" : (std::filesystem::path(root) / ctest_).string());
    if (!scan) return Report(scan.error());
    if (print_) {
      std::string text = setup::Compose(*scan);
      for (const auto& [file, content] : scan->files) text += "# It needs " + file + ", which `csnake init` writes.\n";
      return PrintData(text), kPass;
    }
    std::string written = path;
    for (const auto& [file, text] : scan->files) {
      if (std::filesystem::exists(root + "/" + file, error)) continue;  // The user may have adapted it.
      if (auto good = WriteFile(root + "/" + file, text); !good) return Report(good.error());
      written += " " + file;
    }
    if (auto good = WriteNew(path, setup::Compose(*scan)); !good) return Report(good.error());
    if (auto good = store::MakeFolder(root); !good) return Report(good.error());
    std::string next;
    for (const std::string& command : scan->build) next += "  " + command + "\n";
    Print(fmt::format(
        "{}, {}\n{}\n{}Next:\n{}  csnake doctor\nwritten: {}\n",
        scan->system.empty() ? "No build system that csnake knows" : scan->system,
        scan->tests.empty()
            ? "no tests found: name them in csnake.yml"
            : fmt::format("{} of tests",
                          scan->tests.size() == 1 ? "one entry" : fmt::format("{} entries", scan->tests.size())),
        "The soak is a template in comments: fill it in, since only a soak confirms a finding", CompilerLine(*scan),
        next, written));
    return kPass;
  }

 private:
  int FromRecipe(const std::string& name, const std::string& root) const {
    auto recipe = setup::ReadRecipe(name);
    if (!recipe) return Report(recipe.error());
    if (print_) return PrintData(recipe->files["csnake.yml"]), kPass;
    for (const auto& [file, text] : recipe->files)
      if (std::error_code ignored; std::filesystem::exists(root + "/" + file, ignored))
        return Report({Code::kInvalidArgument,
                       root + "/" + file + " exists already, so nothing was written: use an empty folder"});
    std::string written;
    for (const auto& [file, text] : recipe->files) {
      if (auto good = WriteFile(root + "/" + file, text); !good) return Report(good.error());
      written += " " + file;
    }
    if (auto good = store::MakeFolder(root); !good) return Report(good.error());
    Print(fmt::format("{}Next:\n{}  csnake doctor\n  csnake soak --budget 10m\nwritten:{}\n",
                      recipe->installs.empty() ? "" : "Packages are missing.\n", recipe->installs, written));
    return kPass;
  }

  std::optional<std::string> recipe_;
  std::string ctest_;
  bool print_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeInit() { return std::make_unique<InitCommand>(); }

}  // namespace csnake::cli

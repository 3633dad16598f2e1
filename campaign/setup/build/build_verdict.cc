#include "campaign/setup/build/build_verdict.h"

#include <fmt/format.h>

#include <filesystem>
#include <map>
#include <set>

#include "campaign/setup/build/bazel_build.h"
#include "model/code/build_journal.h"
#include "model/records.h"
#include "runner/shell.h"

namespace csnake::setup {
namespace {

using model::BuildStep;
using Paths = std::set<std::string_view>;

std::string Some(const Paths& paths) {
  return paths.size() == 1 ? std::string(*paths.begin())
                           : fmt::format("{} and {} more", *paths.begin(), paths.size() - 1);
}

std::string Note(const std::string& what, const std::vector<std::string>& remedies = {}) {
  std::string text = "csnake: note: " + what + "\n";
  for (const std::string& remedy : remedies) text += "  " + remedy + "\n";
  return text;
}

// How to make a build take the wrappers, when the environment has not.
std::vector<std::string> WaysIn(const BuildFacts& build) {
  if (IsBazelBuild(build.command))
    return {"Bazel compiles only what has changed. Its targets must be C or C++, without a toolchain of their own."};
  const std::string tool = std::filesystem::path(build.command.front()).filename();
  const bool make = tool == "make" || tool == "gmake";
  std::vector<std::string> ways = {
      "If it was up to date, that is right. If it was built without CSnake, clean it first.",
      "CMake, Meson and configure keep their first compiler: configure a new build folder with `csnake build -- CMD`."};
  if (tool == "cmake" || tool == "meson" || tool == "ninja")
    ways.emplace_back(
        "If the project names its compiler by a path, docs/code.md shows how to put the wrapper in front.");
  else
    ways.push_back(fmt::format("If a makefile names its compiler by a path, run: csnake build -- {} CC={} CXX={}",
                               make ? runner::ShellWords(build.command) : "make",
                               runner::ShellWord(build.cc + " /path/to/cc"),
                               runner::ShellWord(build.cxx + " /path/to/c++")));
  return ways;
}

std::string WithoutSites(std::map<BuildStep, Paths>& steps, const BuildFacts& build) {
  const Paths& bare = steps[BuildStep::kBareSource];
  const Paths& others = steps[BuildStep::kOtherSource];
  const Paths& links = steps[BuildStep::kBareLink];
  std::vector<std::string> causes;
  if (!others.empty())
    causes.push_back(
        fmt::format("csnake.yml leaves out {}. Check project.include ({}) and project.exclude, then build from clean.",
                    Some(others), fmt::join(build.include, ", ")));
  if (!bare.empty())
    causes.push_back("Nothing was hooked in " + Some(bare) +
                     ": nothing in there can fail, or the options leave it to the compiler (docs/code.md).");
  if (causes.empty())
    causes.push_back("The wrappers linked " + Some(links) +
                     " from objects that they did not compile. Clean the build, and see that it compiles with CC and "
                     "CXX.");
  return Note("this build made no sites.", causes);
}

}  // namespace

std::string BuildVerdict(std::string_view journal, const BuildFacts& build) {
  std::map<BuildStep, Paths> steps;
  for (const std::string_view line : model::Split(journal, '\n'))
    if (!line.empty()) steps[static_cast<BuildStep>(line.front())].insert(line.substr(1));
  const auto has = [&steps](auto... step) { return (steps.contains(step) || ...); };
  const bool linked = has(BuildStep::kHookedLink, BuildStep::kBareLink);
  if (!build.succeeded) {
    if (!has(BuildStep::kHookedSource) || linked || has(BuildStep::kFailed)) return "";
    return Note(
        "no wrapper has linked anything. If the linker misses csnake_ symbols, make the build link with CC or CXX.");
  }
  if (has(BuildStep::kHookedSource, BuildStep::kHookedLink)) return "";
  if (linked || has(BuildStep::kBareSource, BuildStep::kOtherSource)) return WithoutSites(steps, build);
  if (has(BuildStep::kProbe))
    return Note("the build has tried the compiler wrappers, and has compiled nothing with them yet.");
  return Note(steps.empty() ? "the compiler wrappers were never called, so this command made no sites."
                            : "the compiler wrappers were never called to compile, so this command made no sites.",
              WaysIn(build));
}

}  // namespace csnake::setup

// Commands: 0 means passed. Of `command` one entry of csnake.yml is one test; of `list` another command prints their
// names.
#include <filesystem>
#include <regex>
#include <span>

#include "config/placeholders.h"
#include "runner/tests/adapters/adapter.h"
#include "runner/tests/adapters/listings.h"

namespace csnake::runner {
namespace {

using model::Result;

// What may have hooks: the program that csnake.yml names, else the command itself; relative to project.root.
std::string BinaryOf(const config::Test& test) {
  if (!test.binary.empty()) return test.binary;
  const std::string& program = test.run[0];
  return test.dir.empty() || program.find('/') == std::string::npos
             ? program
             : (std::filesystem::path(test.dir) / program).lexically_normal().string();
}

Result<void> AddCommand(const Entry& entry, std::vector<Target>& targets) {
  targets.push_back(TargetFor(entry, entry.test.name, BinaryOf(entry.test), entry.test.run));
  return {};
}

Result<void> AddListed(const Entry& entry, std::vector<Target>& targets) {
  const config::Test& test = entry.test;
  auto output = RunGoodListing(entry, test.list);
  if (!output) return std::unexpected(output.error());
  std::vector<std::string> names = ParseNames(output->output, test.match);
  if (names.empty()) names = ParseNames(output->errors, test.match);  // Some runners list there.
  if (names.empty()) {
    output->errors += "\nno line " + (test.match.empty() ? "names a test" : "matches \"" + test.match + "\"");
    return CannotList(entry, test.list, *output);
  }
  const auto arguments = [&](const std::string& name) {
    std::vector<std::string> run;
    for (const std::string& argument : test.run) run.push_back(config::Fill(argument, {{"test", name}}));
    return run;
  };
  const size_t before = targets.size();
  AddTargets(entry, names, arguments, targets);
  for (Target& target : std::span(targets).subspan(before)) target.workload.binary = BinaryOf(test);
  return {};
}

}  // namespace

std::vector<std::string> ParseNames(std::string_view output, const std::string& match) {
  constexpr size_t kLineMax =
      4096;  // What comes later in a line is no name, and std::regex needs stack for each character.
  const std::regex pattern(match.empty() ? "\\S(.*\\S)?" : match);
  std::vector<std::string> names;
  while (!output.empty()) {
    const std::string_view line = TakeLine(output).substr(0, kLineMax);
    std::cmatch found;
    if (!std::regex_search(line.data(), line.data() + line.size(), found, pattern)) continue;
    const bool group = !match.empty() && found.size() > 1 && found[1].matched;
    if (std::string name = found[group ? 1 : 0]; !name.empty()) names.push_back(std::move(name));
  }
  return names;
}

constexpr Adapter kCommand{.name = "command", .has_bodies = false, .any_program = true, .list = AddCommand};
constexpr Adapter kList{.name = "list", .has_bodies = false, .any_program = true, .list = AddListed};

}  // namespace csnake::runner

#include "runner/tests/adapters.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <regex>
#include <span>

#include "config/input/limits.h"
#include "runner/tests/adapters/adapter.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr std::array kAdapters = {&kGtest, &kCatch2, &kDoctest, &kBoost, &kCtest, &kCommand, &kList};

Result<const Adapter*> FindAdapter(std::string_view name) {
  const auto found = std::ranges::find(kAdapters, name, &Adapter::name);
  if (found != kAdapters.end()) return *found;
  std::string names;
  for (const Adapter* adapter : kAdapters) names += (names.empty() ? "" : ", ") + std::string(adapter->name);
  return Fail(Code::kInvalidArgument, "this version of csnake cannot run tests of adapter " + std::string(name) +
                                          "; there are " + names + "; list runs anything");
}

// Tests of the same name in several programs get the program's name in front.
void MakeNamesUnique(std::vector<Target>& targets) {
  std::map<std::string, int> uses;
  for (const Target& target : targets) ++uses[target.workload.name];
  for (Target& target : targets)
    if (uses[target.workload.name] > 1)
      target.workload.name =
          (target.entry.empty() ? std::filesystem::path(target.workload.binary).filename().string() : target.entry) +
          ":" + target.workload.name;
}

// `match` and `name` of an entry, for what it has listed: the targets from `begin` on.
Result<void> Choose(const config::Test& test, size_t begin, std::vector<Target>& targets) {
  const auto listed = targets.begin() + static_cast<std::ptrdiff_t>(begin);
  if (!test.match.empty() && test.adapter != kList.name && listed != targets.end()) {  // List has picked names with it.
    const std::string example = listed->workload.name;
    const std::regex pattern(test.match);
    const auto rest = std::remove_if(listed, targets.end(), [&](const Target& target) {
      return !std::regex_search(target.workload.name, pattern) &&
             (target.entry.empty() || !std::regex_search(target.entry, pattern));
    });
    targets.erase(rest, targets.end());
    if (targets.size() == begin)
      return Fail(Code::kNothingToTest, "tests: no test of " + (test.binary.empty() ? test.adapter : test.binary) +
                                            " matches \"" + test.match + "\"; correct `match` in csnake.yml: it has " +
                                            example);
  }
  if (test.name.empty() || test.adapter == kCommand.name) return {};
  for (Target& target : std::span(targets).subspan(begin))
    target.workload.name = test.name + ":" + target.workload.name;
  return {};
}

}  // namespace

bool HasBodies(std::string_view adapter) {
  const auto found = FindAdapter(adapter);
  return found && (*found)->has_bodies;
}

bool RunsAnyProgram(std::string_view adapter) {
  const auto found = FindAdapter(adapter);
  return found && (*found)->any_program;
}

Result<std::vector<Target>> ListTargets(const config::Config& config, RunDirectories& directories,
                                        const ListingLimits& limits) {
  std::optional<model::Error> cut_off;
  std::vector<Target> targets;
  for (const config::Test& test : config.tests) {
    const auto adapter = FindAdapter(test.adapter);
    if (!adapter) return std::unexpected(adapter.error());
    const size_t before = targets.size();
    const auto listed = (*adapter)->list({config, test, directories, limits, cut_off}, targets);
    if (cut_off) return std::unexpected(*cut_off);
    if (!listed) return std::unexpected(listed.error());
    if (auto good = Choose(test, before, targets); !good) return std::unexpected(good.error());
    if (targets.size() > input::kTestsMax)
      return Fail(Code::kInvalidArgument,
                  "tests: " + std::to_string(targets.size()) + " tests are listed, and the limit is " +
                      std::to_string(input::kTestsMax) + "; choose among them with `match` in csnake.yml");
  }
  if (targets.empty())
    return Fail(Code::kNothingToTest, config.tests.empty()
                                          ? "no test is configured; list test programs under `tests` in csnake.yml"
                                          : "the configured programs contain no enabled test");
  MakeNamesUnique(targets);
  std::ranges::sort(targets, {}, NameOf);
  const auto twice = std::ranges::adjacent_find(targets, {}, NameOf);
  if (twice != targets.end())
    return Fail(Code::kInvalidArgument, "two tests are called " + twice->workload.name +
                                            "; give one of their entries in csnake.yml a name of its own: name: other");
  return targets;
}

Result<Target> TargetOf(const store::Workload& workload) {
  if (!workload.arguments.empty()) return Target{workload, workload.arguments, workload.cpus};
  return Fail(Code::kNotFound, "the campaign does not say how to run " + workload.name + "; run `csnake profile`");
}

}  // namespace csnake::runner

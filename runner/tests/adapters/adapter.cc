#include "runner/tests/adapters/adapter.h"

#include <algorithm>

#include "runner/programs.h"
#include "runner/shell.h"
#include "runner/tests/adapters/listings.h"
#include "runner/tests/private_tree.h"
#include "runner/tests/test_rules.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kListTimeoutNs = 60'000'000'000;
constexpr size_t kListingMax = size_t{64} << 20;
constexpr size_t kErrorTail = 2000;

}  // namespace

std::string ProgramOf(const Entry& entry) {
  const std::string& binary = entry.test.binary;
  if (!entry.test.dir.empty()) return AbsolutePath(entry.config, binary);
  return binary.find('/') == std::string::npos ? "./" + binary : binary;
}

Result<Listing> RunListing(const Entry& entry, const std::vector<std::string>& arguments) {
  if (entry.cut_off) return std::unexpected(*entry.cut_off);
  const auto directory = entry.directories.Add();
  if (!directory) return std::unexpected(directory.error());
  Command command{arguments, TargetEnvironment(), AbsolutePath(entry.config, entry.test.dir), *directory + "/output",
                  std::min(kListTimeoutNs, LeftNs(entry.limits.end_by))};
  command.printed = *directory + "/printed";
  for (const auto& [name, value] : entry.test.env) SetVariable(command.environment, name + "=" + value);
  if (const auto good = UsePrivateTree(entry.config.root, entry.test.private_paths, *directory, command); !good)
    return std::unexpected(good.error());
  static const std::atomic<int> kNever = 0;
  const auto exit = Execute(command, entry.limits.stop != nullptr ? *entry.limits.stop : kNever, kStopStarting);
  std::string output = TailOf(command.printed, kListingMax);
  std::string errors = TailOf(command.output, kListingMax);
  RunDirectories::Remove(*directory);
  if (!exit && exit.error().code == Code::kInterrupted)
    entry.cut_off = {Code::kInterrupted, "interrupted while `" + ShellWords(arguments) + "` listed the tests"};
  if (exit && exit->ending == model::Ending::kTimedOut && command.timeout_ns < kListTimeoutNs)
    entry.cut_off = {Code::kUnavailable, "the budget cut off `" + ShellWords(arguments) +
                                             "`, which lists the tests; it hangs, or it needs a longer --budget"};
  if (entry.cut_off) return std::unexpected(*entry.cut_off);
  if (!exit) return std::unexpected(exit.error());
  return Listing{*exit, std::move(output), std::move(errors)};
}

std::unexpected<model::Error> CannotList(const Entry& entry, const std::vector<std::string>& arguments,
                                         const Listing& listing) {
  const std::string command = ShellWords(arguments);
  const auto tail = [](const std::string& text) {
    return text.substr(text.size() - std::min(text.size(), kErrorTail));
  };
  return Fail(Code::kUnavailable,
              "cannot list the tests: `" + command + "` in " + AbsolutePath(entry.config, entry.test.dir) + " " +
                  std::string(ToName(listing.exit.ending)) + " (status " + std::to_string(listing.exit.status) +
                  "): " + tail(listing.output) + tail(listing.errors));
}

Result<Listing> RunGoodListing(const Entry& entry, const std::vector<std::string>& arguments) {
  auto listing = RunListing(entry, arguments);
  if (!listing) return std::unexpected(listing.error());
  if (listing->exit.ending != model::Ending::kPassed) return CannotList(entry, arguments, *listing);
  return listing;
}

Target TargetFor(const Entry& entry, std::string name, std::string binary, std::vector<std::string> arguments) {
  const config::Test& test = entry.test;
  store::Workload workload{std::move(name), test.adapter, std::move(binary), ""};
  workload.arguments = arguments;
  for (const auto& [variable, value] : test.env) workload.environment.push_back(variable + "=" + value);
  AddRules({.private_paths = test.private_paths, .work = test.work}, workload.environment);
  if (!test.dir.empty()) workload.directory = AbsolutePath(entry.config, entry.test.dir);
  workload.cpus = test.cpus;
  return {std::move(workload), std::move(arguments), test.cpus};
}

void AddTargets(const Entry& entry, std::vector<std::string> names,
                const std::function<std::vector<std::string>(const std::string& name)>& arguments,
                std::vector<Target>& targets) {
  std::ranges::sort(names);
  const auto again = std::ranges::unique(names);
  names.erase(again.begin(), again.end());
  for (const std::string& name : names) targets.push_back(TargetFor(entry, name, entry.test.binary, arguments(name)));
}

bool WildcardMeans(std::string_view pattern, std::string_view text) {
  if (pattern.empty()) return text.empty();
  if (pattern.front() != '*')
    return !text.empty() && (pattern.front() == '?' || pattern.front() == text.front()) &&
           WildcardMeans(pattern.substr(1), text.substr(1));
  pattern.remove_prefix(std::min(pattern.find_first_not_of('*'), pattern.size()));
  for (size_t skipped = 0; skipped <= text.size(); ++skipped)
    if (WildcardMeans(pattern, text.substr(skipped))) return true;
  return false;
}

std::string_view TakeLine(std::string_view& text) {
  std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  if (line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

}  // namespace csnake::runner

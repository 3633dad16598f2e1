// CTest: each entry of a build folder's `ctest --show-only=json-v1` with its own command, folder and environment.
#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>

#include "config/paths.h"
#include "model/records.h"
#include "runner/names.h"
#include "runner/programs.h"
#include "runner/tests/adapters/adapter.h"
#include "runner/tests/adapters/listings.h"
#include "runner/tests/adapters/unbuilt.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

// CTest tells its tests the configuration in it, and `config` of csnake.yml sets it.
const std::string kConfigVariable = "CMAKE_CONFIG_TYPE";

std::string Text(const json& value) { return value.is_string() ? value.get<std::string>() : ""; }

std::vector<std::string> Texts(const json& value) {
  std::vector<std::string> texts;
  if (value.is_array())
    for (const json& item : value) texts.push_back(Text(item));
  return texts;
}

const json& Member(const json& object, const char* name) {
  static const json kNone;
  const auto found = object.is_object() ? object.find(name) : object.end();
  return found == object.end() ? kNone : *found;
}

// What an entry changes in the environment, in the order of CTest.
class Changes {
 public:
  explicit Changes(const std::vector<std::string>& base) {
    for (const std::string& entry : base)
      base_.emplace(entry.substr(0, entry.find('=')), entry.substr(std::min(entry.find('='), entry.size() - 1) + 1));
  }

  void Set(const std::string& entry) {
    if (const size_t equals = entry.find('='); equals != std::string::npos)
      changed_[entry.substr(0, equals)] = set_[entry.substr(0, equals)] = entry.substr(equals + 1);
    else if (!entry.empty())
      changed_[entry] = set_[entry] = std::nullopt;
  }

  // "NAME=operation:value". False when it is none.
  bool Modify(const std::string& entry) {
    const size_t equals = entry.find('=');
    const size_t colon = entry.find(':', std::min(equals, entry.size()));
    if (colon == std::string::npos) return false;
    const std::string name = entry.substr(0, equals);
    const std::string operation = entry.substr(equals + 1, colon - equals - 1);
    const std::string value = entry.substr(colon + 1);
    const std::string old = Value(name);
    const std::string between = old.empty() || operation.starts_with("string") ? ""
                                : operation.starts_with("path")                ? ":"
                                                                               : ";";
    if (operation == "reset" && set_.contains(name))
      changed_[name] = set_[name];
    else if (operation == "reset")
      changed_.erase(name);
    else if (operation == "set")
      changed_[name] = value;
    else if (operation == "unset")
      changed_[name] = std::nullopt;
    else if (operation.ends_with("_append"))
      changed_[name] = old + between + value;
    else if (operation.ends_with("_prepend"))
      changed_[name] = value + between + old;
    else
      return false;
    return true;
  }

  std::vector<std::string> Entries() const {
    std::vector<std::string> entries;
    for (const auto& [name, value] : changed_) entries.push_back(value ? name + "=" + *value : name);
    return entries;
  }

 private:
  std::string Value(const std::string& name) const {
    if (const auto changed = changed_.find(name); changed != changed_.end()) return changed->second.value_or("");
    const auto found = base_.find(name);
    return found == base_.end() ? "" : found->second;
  }

  std::map<std::string, std::string> base_;
  std::map<std::string, std::optional<std::string>> set_;  // By ENVIRONMENT, to which `reset` goes back.
  std::map<std::string, std::optional<std::string>> changed_;
};

// A guard (`csnake guard --run`) runs soak trials of its own; it is no test to inject faults into. The label finds a
// guard that runs through a script.
bool IsGuard(const CtestEntry& entry, const std::vector<std::string>& labels) {
  const auto has = [](const std::vector<std::string>& words, const char* word) {
    return std::ranges::find(words, word) != words.end();
  };
  return (("/" + entry.command[0]).ends_with("/csnake") && has(entry.command, "guard")) ||
         (entry.name.starts_with("csnake.") && has(labels, "csnake"));
}

int64_t ToNs(const json& seconds) {
  constexpr double kNsPerSecond = 1e9;
  constexpr double kSecondsMax = 1e9;
  return seconds.is_number() ? static_cast<int64_t>(std::clamp(seconds.get<double>(), 0.0, kSecondsMax) * kNsPerSecond)
                             : 0;
}

TestRules ReadRules(std::map<std::string, json>& properties, const std::vector<std::string>& command) {
  TestRules rules{.timeout_ns = ToNs(properties["TIMEOUT"]),
                  .will_fail = properties["WILL_FAIL"] == true,
                  .pass = Texts(properties["PASS_REGULAR_EXPRESSION"]),
                  .fail = Texts(properties["FAIL_REGULAR_EXPRESSION"]),
                  .skip = Texts(properties["SKIP_REGULAR_EXPRESSION"])};
  // That limit begins anew at the match, so the test can last as long as both together.
  if (rules.timeout_ns > 0) rules.timeout_ns += ToNs(Member(properties["TIMEOUT_AFTER_MATCH"], "timeout"));
  if (const json& code = properties["SKIP_RETURN_CODE"]; code.is_number_integer()) rules.skip_code = code.get<int>();
  // gtest_discover_tests() says this of each test, and Judge() knows it by itself.
  if (std::ranges::any_of(command, [](const std::string& word) { return word.starts_with("--gtest_filter="); }) &&
      properties["FIXTURES_SETUP"].is_null())
    std::erase(rules.skip, R"(\[  SKIPPED \])");
  return rules;
}

// Nothing: it is disabled, or it is a guard. The command is empty if its program is not built.
std::optional<CtestEntry> ReadEntry(const json& test, const std::vector<std::string>& base) {
  CtestEntry entry{.name = Text(Member(test, "name")), .command = Texts(Member(test, "command"))};
  std::map<std::string, json> properties;
  if (const json& list = Member(test, "properties"); list.is_array())
    for (const json& property : list) properties[Text(Member(property, "name"))] = Member(property, "value");
  if (entry.name.empty() || properties["DISABLED"] == true) return std::nullopt;
  if (entry.command.empty()) return entry;
  if (IsGuard(entry, Texts(properties["LABELS"]))) return std::nullopt;
  entry.directory = Text(properties["WORKING_DIRECTORY"]);
  Changes changes(base);
  for (const std::string& text : Texts(properties["ENVIRONMENT"])) changes.Set(text);
  entry.rules = ReadRules(properties, entry.command);
  for (const std::string& text : Texts(properties["ENVIRONMENT_MODIFICATION"]))
    if (!changes.Modify(text)) entry.rules.refusal = "its ENVIRONMENT_MODIFICATION has no operation in " + text;
  entry.environment = changes.Entries();
  if (const json& processors = properties["PROCESSORS"]; processors.is_number_integer())
    entry.cpus = std::clamp(processors.get<int>(), 1, kAlone);
  if (properties["RUN_SERIAL"] == true || !Texts(properties["RESOURCE_LOCK"]).empty()) entry.cpus = kAlone;
  entry.needs = Texts(properties["FIXTURES_REQUIRED"]);
  entry.sets_up = Texts(properties["FIXTURES_SETUP"]);
  entry.cleans_up = Texts(properties["FIXTURES_CLEANUP"]);
  entry.after = Texts(properties["DEPENDS"]);
  if (entry.needs.empty() && entry.after.empty()) entry.required_files = Texts(properties["REQUIRED_FILES"]);
  return entry;
}

// The tests in the program of an entry that runs all of them, each as a target of its own: a fault is
// made in one, and a run takes as long as that. Empty: the entry does more than that, is judged as a whole, or its
// program is of no framework that we know, or has no list.
std::vector<Target> TestsIn(const Entry& entry, const CtestEntry& test) {
  if (test.command.size() != 1 || test.rules.will_fail || !test.rules.pass.empty()) return {};
  const std::string framework = FrameworkOf(test.command[0]);
  static constexpr std::array kFrameworks = {&kGtest, &kCatch2, &kDoctest, &kBoost};
  const auto adapter = std::ranges::find(kFrameworks, framework, &Adapter::name);
  config::Test inside{.adapter = framework, .binary = test.command[0], .dir = test.directory};
  for (const std::string& variable : test.environment)
    if (const size_t equals = variable.find('='); equals != std::string::npos)
      inside.env[variable.substr(0, equals)] = variable.substr(equals + 1);
  for (const auto& [name, value] : entry.test.env) inside.env[name] = value;
  std::vector<Target> targets;
  const Entry program{entry.config, inside, entry.directories, entry.limits, entry.cut_off};
  if (adapter == kFrameworks.end() || !(*adapter)->list(program, targets)) return {};
  for (Target& target : targets) target.entry = test.name;
  return targets;
}

// Those of the build folder that `directory` lies in, the default one first; none when its generator has only one.
std::vector<std::string> ConfigurationsOf(fs::path directory) {
  std::error_code ignored;
  while (!fs::exists(directory / "CMakeCache.txt", ignored) && directory.has_relative_path())
    directory = directory.parent_path();
  std::map<std::string, std::string> cache;
  std::ifstream in(directory / "CMakeCache.txt");
  for (std::string line; std::getline(in, line);)
    if (line.starts_with("CMAKE_")) cache[line.substr(0, line.find(':'))] = line.substr(line.find('=') + 1);
  std::vector<std::string> names;
  if (!cache["CMAKE_GENERATOR"].contains("Multi-Config")) return names;
  for (const std::string_view name : model::Split(cache["CMAKE_CONFIGURATION_TYPES"], ';'))
    if (!name.empty())
      names.insert(name == cache["CMAKE_DEFAULT_BUILD_TYPE"] ? names.begin() : names.end(), std::string(name));
  return names;
}

struct Configured {
  std::string configuration;
  std::vector<CtestEntry> entries;
  std::vector<std::string> unbuilt;
};

std::optional<Configured> ParseConfigured(std::string_view output, const std::vector<std::string>& base) {
  const size_t begin = output.find("{\n");  // Warnings may come before.
  const json listing = begin == std::string_view::npos ? json() : json::parse(output.substr(begin), nullptr, false);
  if (Text(Member(listing, "kind")) != "ctestInfo" || !Member(listing, "tests").is_array()) return std::nullopt;
  Configured configured;
  for (const json& test : Member(listing, "tests")) {
    auto entry = ReadEntry(test, base);
    if (entry && entry->command.empty())
      configured.unbuilt.push_back(entry->name);
    else if (entry)
      configured.entries.push_back(*std::move(entry));
  }
  return configured;
}

model::Result<Configured> ListConfiguration(const Entry& entry, const std::string& configuration) {
  std::vector<std::string> arguments = {"ctest", "--show-only=json-v1"};
  if (!configuration.empty()) arguments.insert(arguments.end(), {"-C", configuration});
  const auto listing = RunGoodListing(entry, arguments);
  if (!listing) return std::unexpected(listing.error());
  auto configured = ParseConfigured(listing->output, TargetEnvironment());
  if (!configured) return CannotList(entry, arguments, *listing);
  configured->configuration = configuration;
  std::error_code ignored;
  for (CtestEntry& test : configured->entries)
    for (const std::string& file : test.required_files)
      if (!fs::exists(fs::path(test.directory) / file, ignored))
        test.rules.refusal = file + " of its REQUIRED_FILES is missing";
  return *std::move(configured);
}

// How much of a configuration is built: a script is there in all of them, but the programs that it is given are not.
size_t FilesOf(const Configured& configured) {
  size_t files = 0;
  std::error_code ignored;
  for (const CtestEntry& test : configured.entries)
    for (const auto* words : {&test.command, &test.environment})
      for (const std::string& word : *words)
        if (const size_t slash = word.find('/'); slash != std::string::npos && fs::exists(word.substr(slash), ignored))
          ++files;
  return files;
}

// Of the configuration that csnake.yml names, else of the one that is built most fully.
model::Result<Configured> ListEntries(const Entry& entry) {
  const std::vector<std::string> known = ConfigurationsOf(AbsolutePath(entry.config, entry.test.dir));
  if (const auto named = entry.test.env.find(kConfigVariable); named != entry.test.env.end()) {
    auto configured = ListConfiguration(entry, named->second);
    if (!configured || !configured->entries.empty() || known.empty()) return configured;
    return model::Fail(model::Code::kNothingToTest, "tests: no test of the configuration " + named->second +
                                                        " is built in " + entry.test.dir + ", which has " +
                                                        Names(known) + "; build it, or correct `config` in csnake.yml");
  }
  auto best = ListConfiguration(entry, known.empty() ? "" : known.front());
  for (size_t i = 1; best && i < known.size(); ++i)
    if (auto other = ListConfiguration(entry, known[i]); !other || FilesOf(*other) > FilesOf(*best))
      best = std::move(other);
  return best;
}

model::Result<void> List(const Entry& entry, std::vector<Target>& targets) {
  const auto configured = ListEntries(entry);
  if (!configured) return std::unexpected(configured.error());
  std::map<std::string, std::string> programs;  // Before the commands are wrapped.
  for (const CtestEntry& test : configured->entries)
    programs[test.name] = config::PathBelow(entry.config.root, test.command[0]).value_or(test.command[0]);
  std::vector<std::string> ours;
  for (const auto& [name, value] : entry.test.env) ours.push_back(name + "=" + value);
  if (!configured->configuration.empty()) SetVariable(ours, kConfigVariable + "=" + configured->configuration);
  for (CtestEntry& test : WrapCtestEntries(configured->entries, ours)) {
    std::vector<Target> tests = TestsIn(entry, test);
    if (tests.empty()) tests.push_back(TargetFor(entry, test.name, "", test.command));
    for (const std::string& variable : ours) SetVariable(test.environment, variable);
    AddRules(test.rules, test.environment);
    for (Target& target : tests) {
      target.workload.adapter = entry.test.adapter;
      target.workload.binary = programs[test.name];
      target.workload.environment = test.environment;
      target.workload.directory = test.directory;
      target.workload.cpus = target.cpus = std::max(test.cpus, entry.test.cpus);
      targets.push_back(std::move(target));
    }
  }
  return {};
}

}  // namespace

std::optional<std::vector<CtestEntry>> ParseCtestList(std::string_view output, const std::vector<std::string>& base) {
  return ParseConfigured(output, base).transform([](Configured configured) { return std::move(configured.entries); });
}

model::Result<std::vector<std::string>> ListUnbuilt(const config::Config& config, const config::Test& test,
                                                    RunDirectories& directories) {
  std::optional<model::Error> cut_off;
  return ListEntries({config, test, directories, {}, cut_off}).transform([](Configured configured) {
    return std::move(configured.unbuilt);
  });
}

constexpr Adapter kCtest{.name = "ctest", .has_bodies = false, .any_program = true, .list = List};

}  // namespace csnake::runner

#include "config/lists.h"

#include <algorithm>
#include <array>
#include <set>

#include "config/entry.h"
#include "config/input/limits.h"
#include "config/input/text.h"
#include "config/nearest.h"
#include "config/tests/library_list.h"

namespace csnake::config {
namespace {

using model::Result;

constexpr std::array<std::string_view, 5> kFailOn = {"new-confirmed", "new-conditional", "new-plausible", "new-damage",
                                                     "slower-recovery"};

Result<Exclusion> ReadExclusion(const Config& config, const input::Node& node) {
  static constexpr std::array<std::string_view, 3> kKeys = {"function", "file", "reason"};
  Entry entry(config, node, "faults.exclude", kKeys);
  Exclusion exclusion;
  entry.Text("function", exclusion.function);
  entry.Text("file", exclusion.file);
  entry.Text("reason", exclusion.reason);
  exclusion.reason = input::AsUtf8(exclusion.reason);
  if (exclusion.function.empty() && exclusion.file.empty()) entry.Complain("needs function or file");
  if (exclusion.reason.empty()) entry.Complain("needs a reason");
  if (!entry.End()) return std::unexpected(entry.End().error());
  return exclusion;
}

Result<Profile> ReadProfile(const Config& config, const input::Node& node) {
  static constexpr std::array<std::string_view, 2> kKeys = {"budget", "changed_since"};
  Entry entry(config, node, "profiles", kKeys);
  Profile profile;
  std::string text;
  entry.Text("budget", text);
  entry.Text("changed_since", profile.changed_since);
  profile.budget = ParseBudget(text);
  if (!text.empty() && !profile.budget)
    entry.Complain("budget", "expected 500runs, 30m, 500runs/30m or all, not \"" + text + "\"");
  if (!entry.End()) return std::unexpected(entry.End().error());
  return profile;
}

Result<void> ReadProfiles(Config& config, const input::Node& node) {
  if (!node.IsMap())
    return At(config, node.Mark(), "profiles: expected names with options, such as {pr: {budget: 15m}}");
  for (const auto& [name, options] : node.Members()) {
    auto profile = ReadProfile(config, options);
    if (!profile) return std::unexpected(profile.error());
    config.profiles.emplace(name.Scalar(), *std::move(profile));
  }
  return {};
}

Result<void> ReadFailOn(Config& config, const input::Node& node, std::vector<std::string> list) {
  for (const std::string& value : list)
    if (std::ranges::find(kFailOn, value) == kFailOn.end())
      return At(config, node.Mark(), "gate.fail_on: unknown value \"" + value + "\"" + Suggestion(value, kFailOn));
  config.gate.fail_on = std::move(list);
  return {};
}

Result<void> ReadPrograms(Config& config, const input::Node& node, std::vector<std::string> list) {
  if (std::ranges::find(list, "") != list.end())
    return At(config, node.Mark(), "programs: expected paths, such as [build/server]");
  std::set<std::string> different;
  for (const std::string& path : list)
    if (!different.insert(path).second) return At(config, node.Mark(), "programs: \"" + path + "\" is given twice");
  config.programs = std::move(list);
  return {};
}

// "src/**, lib/**" and "src/** lib/**", but not "std::pair<a, b>".
bool HoldsSeveral(std::string_view text) {
  int depth = 0;
  for (const char c : text) {
    depth += std::string_view("<({").contains(c) - std::string_view(">)}").contains(c);
    if (c == ',' && depth == 0) return true;
  }
  return text.contains("** ");
}

Result<void> ReadTests(Config& config, const input::Node& node) {
  if (node.Items().size() > input::kTestsMax)
    return At(config, node.Mark(), "tests: too many entries; the limit is " + std::to_string(input::kTestsMax));
  return ReadEntries(config, node, "tests", ReadTest, config.tests);
}

Result<void> ReadSoaks(Config& config, const input::Node& node) {
  if (auto good = ReadEntries(config, node, "soaks", ReadSoak, config.soaks); !good) return good;
  size_t total = 0;
  for (size_t i = 0; i < config.soaks.size(); ++i) {
    size_t setups = 1;
    for (const auto& [name, values] : config.soaks[i].vary)
      setups = std::min(setups * values.size(), input::kSoakSetupsMax + 1);
    total += setups;
    const input::Node& soak = node.Items()[i];
    if (total > input::kSoakSetupsMax)
      return At(config, (soak["vary"] ? soak["vary"] : soak).Mark(),
                "soaks: vary: each combination of values is a soak of its own, and there are too many; the limit is " +
                    std::to_string(input::kSoakSetupsMax) + " for all soaks together");
  }
  return {};
}

Result<void> ReadStrings(Config& config, std::string_view key, const input::Node& node) {
  std::vector<std::string> list;
  if (HoldsSeveral(node.Scalar()))
    return At(config, node.Mark(),
              std::string(key) + ": several values need brackets and commas, such as [\"a\", \"b\"]; write [\"" +
                  input::Excerpt(node.Scalar()) + "\"] if this is one value");
  if (node.IsScalar())
    list.push_back(node.Scalar());
  else if (!node.IsSequence())
    return At(config, node.Mark(), std::string(key) + ": expected a list, such as [a, b]");
  for (const input::Node& item : node.Items()) {
    if (!item.IsScalar()) return At(config, item.Mark(), std::string(key) + ": expected one value, not a list or map");
    list.push_back(item.Scalar());
  }
  if (key == "project.include")
    config.include = std::move(list);
  else if (key == "project.exclude")
    config.exclude = std::move(list);
  else if (key == "faults.error_types")
    config.error_types = std::move(list);
  else if (key == "faults.clocks")
    config.clocks = std::move(list);
  else if (key == "gate.fail_on")
    return ReadFailOn(config, node, std::move(list));
  else
    return ReadPrograms(config, node, std::move(list));
  return {};
}

}  // namespace

std::unexpected<model::Error> At(const Config& config, input::Position mark, const std::string& what) {
  return input::At(config.file, mark, what);
}

Result<void> CheckKeys(const Config& config, const input::Node& map, std::string_view where,
                       std::span<const std::string_view> known) {
  const std::string prefix = where.empty() ? "" : std::string(where) + ": ";
  if (!map.IsMap()) {
    std::string names;
    for (const std::string_view name : known) names += (names.empty() ? "" : ", ") + std::string(name);
    return At(config, map.Mark(), prefix + "expected keys with values, out of these: " + names);
  }
  for (const auto& [name, value] : map.Members()) {
    const std::string& key = name.Scalar();
    if (std::ranges::find(known, key) != known.end() || (where.empty() && key.starts_with("x-"))) continue;
    return At(config, name.Mark(),
              prefix + "unknown key \"" + input::Excerpt(key) + "\"" +
                  (where.empty() && value.HasAnchor() ? "; a key that only holds an anchor must begin with x-"
                                                      : Suggestion(key, known)));
  }
  return {};
}

Result<void> ReadList(Config& config, std::string_view key, const input::Node& node) {
  if (key == "tests") return ReadTests(config, node);
  if (key == "soaks") return ReadSoaks(config, node);
  if (key == "faults.exclude") return ReadEntries(config, node, key, ReadExclusion, config.exclusions);
  if (key == "faults.library") return ReadLibraryList(config, node);
  if (key == "profiles") return ReadProfiles(config, node);
  if (key != "version") return ReadStrings(config, key, node);
  if (node.IsScalar() && node.Scalar() == "1") return {};
  return At(config, node.Mark(), "version: this csnake reads version 1 only");
}

}  // namespace csnake::config

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "config/config.h"
#include "config/input/limits.h"
#include "config/input/read.h"
#include "config/input/text.h"
#include "config/lists.h"
#include "config/nearest.h"
#include "config/settings.h"
#include "config/tests/commands.h"

namespace csnake::config {
namespace {

using model::Code;
using model::Fail;
using model::Result;

std::vector<std::string_view> AllKeys() {
  std::vector<std::string_view> keys(ListKeys().begin(), ListKeys().end());
  for (const Setting& setting : Settings()) keys.push_back(setting.key);
  return keys;
}

// Names that may follow `prefix`: for "run" they are repeat, jobs, timeout.
std::vector<std::string_view> ChildrenOf(const std::string& prefix) {
  std::set<std::string_view> names;
  for (std::string_view key : AllKeys()) {
    if (!prefix.empty() && !key.starts_with(prefix + ".")) continue;
    if (!prefix.empty()) key.remove_prefix(prefix.size() + 1);
    names.insert(key.substr(0, key.find('.')));
  }
  return {names.begin(), names.end()};
}

Result<void> ReadSetting(Config& config, const Setting& setting, const input::Node& node) {
  const std::string text = node.IsScalar() ? node.Scalar() : "";
  if (node.IsScalar() && setting.apply(config, text)) return {};
  return At(config, node.Mark(),
            std::string(setting.key) + ": expected " + std::string(setting.expected) +
                (node.IsScalar() ? ", not \"" + text + "\"" : ""));
}

Result<void> ReadSection(Config& config, const std::string& prefix, const input::Node& map) {
  if (map.IsNull()) return {};
  const auto known = ChildrenOf(prefix);
  if (auto good = CheckKeys(config, map, prefix, known); !good) return good;
  for (const auto& entry : map.Members()) {
    const std::string key = (prefix.empty() ? "" : prefix + ".") + entry.key.Scalar();
    if (key.starts_with("x-")) continue;
    Result<void> good;
    if (const Setting* setting = FindSetting(key))
      good = ReadSetting(config, *setting, entry.value);
    else if (std::ranges::find(ListKeys(), key) != ListKeys().end())
      good = ReadList(config, key, entry.value);
    else {
      good = ReadSection(config, key, entry.value);
      if (good) continue;
    }
    if (!good) return good;
    config.origins.insert_or_assign(key, Origin::kFile);
  }
  return {};
}

Result<input::Node> ReadFile(Config& config) {
  static constexpr std::array<std::string_view, 1> kFreeText = {"reason"};
  const auto text = input::ReadFile(config.file, input::kYamlBytesMax);
  if (!text) return std::unexpected(text.error());
  auto root = input::ReadYaml(*text, config.file, kFreeText);
  if (!root) return root;
  if (!(*root)["version"])
    return At(config, root->Mark(),
              "this is no configuration without a line `version: 1`, which says how to read it; add the line, or see "
              "the example that `csnake init --print` shows");
  if (auto good = ReadSection(config, "", *root); !good) return std::unexpected(good.error());
  return root;
}

// YAML files end in .yml or in .yaml. Of two such files, one would be ignored without a word.
Result<void> CheckOneSpelling(const std::filesystem::path& yml) {
  std::error_code ignored;
  const auto yaml = std::filesystem::path(yml).replace_extension(".yaml");
  if (yml == yaml || !std::filesystem::exists(yaml, ignored) || !std::filesystem::exists(yml, ignored) ||
      std::filesystem::equivalent(yml, yaml, ignored))
    return {};
  return Fail(Code::kInvalidArgument, yml.string() + " and " + yaml.filename().string() +
                                          " both exist, and only one can count; remove the other");
}

Result<void> FindTriageFile(Config& config) {
  if (config.origins.contains("gate.triage")) return {};
  const std::filesystem::path root = config.root,
                              yaml = std::filesystem::path(config.gate.triage).replace_extension(".yaml");
  if (auto good = CheckOneSpelling(root / config.gate.triage); !good) return good;
  std::error_code ignored;
  if (!std::filesystem::exists(root / config.gate.triage, ignored) && std::filesystem::exists(root / yaml, ignored))
    config.gate.triage = yaml;
  return {};
}

Result<void> Override(Config& config, const Setting& setting, const std::string& source, const std::string& text,
                      Origin origin) {
  if (!setting.apply(config, text))
    return Fail(Code::kInvalidArgument,
                source + ": expected " + std::string(setting.expected) + ", not \"" + text + "\"");
  config.origins.insert_or_assign(std::string(setting.key), origin);
  return {};
}

Result<void> ApplyOverrides(Config& config, const Sources& sources) {
  for (const Setting& setting : Settings()) {
    const auto found = sources.environment.find(std::string(setting.environment));
    if (setting.environment.empty() || found == sources.environment.end() || found->second.empty()) continue;
    auto good = Override(config, setting, "environment variable " + found->first, found->second, Origin::kEnvironment);
    if (!good) return good;
  }
  for (const auto& [key, text] : sources.flags) {
    const Setting* setting = FindSetting(key);
    if (setting == nullptr)
      return Fail(Code::kInvalidArgument, "unknown setting \"" + key + "\"" + Suggestion(key, AllKeys()));
    if (auto good = Override(config, *setting, key, text, Origin::kFlag); !good) return good;
  }
  return {};
}

Result<void> ChooseProfile(Config& config, const std::string& name) {
  if (name.empty()) return {};
  const auto found = config.profiles.find(name);
  if (found != config.profiles.end()) {
    config.profile = found->second;
    return {};
  }
  std::vector<std::string_view> known;
  for (const auto& [other, profile] : config.profiles) known.push_back(other);
  return Fail(Code::kInvalidArgument,
              "--profile: " + (config.file.empty() ? "csnake.yml" : config.file) + " has no profile \"" + name + "\"" +
                  (known.empty() ? "; define it: profiles: {" + name + ": {budget: 15m}}" : Suggestion(name, known)));
}

// What is wrong about a key, with its place if the file has it.
std::unexpected<model::Error> Blame(const Config& config, input::Node node, std::string_view key,
                                    const std::string& what) {
  const std::string text = std::string(key) + ": " + what;
  const auto origin = config.origins.find(key);
  if (origin == config.origins.end() || origin->second != Origin::kFile) return Fail(Code::kInvalidArgument, text);
  for (std::string_view rest = key; !rest.empty(); rest.remove_prefix(std::min(rest.find('.'), rest.size() - 1) + 1))
    node = node[rest.substr(0, rest.find('.'))];
  return At(config, node.Mark(), text);
}

// The least of a section is above its most; the user gave one of them, or both.
std::unexpected<model::Error> BlameRange(const Config& config, const input::Node& file, const std::string& section,
                                         const std::string& min, const std::string& max) {
  if (config.origins.contains(section + ".max"))
    return Blame(config, file, section + ".max", max + " is below " + section + ".min, which is " + min);
  return Blame(config, file, section + ".min", min + " is above " + section + ".max, which is " + max);
}

Result<void> CheckRelations(const Config& config, const input::Node& file) {
  if (config.repeat_max < config.repeat_min)
    return BlameRange(config, file, "run.repeat", std::to_string(config.repeat_min), std::to_string(config.repeat_max));
  if (config.timeout_max_ns < config.timeout_min_ns)
    return BlameRange(config, file, "run.timeout", FormatDuration(config.timeout_min_ns),
                      FormatDuration(config.timeout_max_ns));
  return {};
}

}  // namespace

std::string FindFile(const std::string& directory) {
  std::error_code ignored;
  std::filesystem::path at = std::filesystem::absolute(directory, ignored).lexically_normal();
  while (true) {
    for (const char* name : {"csnake.yml", "csnake.yaml"})
      if (std::filesystem::is_regular_file(at / name, ignored) || std::filesystem::is_symlink(at / name, ignored))
        return at / name;
    if (!at.has_parent_path() || at.parent_path() == at) return "";
    at = at.parent_path();
  }
}

Result<Config> Load(const Sources& sources) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  Config config;
  config.file = sources.file.empty() ? FindFile(sources.directory)
                                     : fs::absolute(fs::path(sources.file), ignored).lexically_normal().string();
  if (!sources.file.empty() && !fs::is_regular_file(config.file, ignored))
    return Fail(Code::kNotFound, "configuration file " + config.file + " does not exist; `csnake init` writes one");
  config.root = ".";
  if (sources.file.empty() && !config.file.empty())
    if (auto good = CheckOneSpelling(config.file); !good) return std::unexpected(good.error());
  const auto file = config.file.empty() ? input::Node() : ReadFile(config);
  if (!file) return std::unexpected(file.error());
  if (auto good = ApplyOverrides(config, sources); !good) return std::unexpected(good.error());
  if (auto good = CheckRelations(config, *file); !good) return std::unexpected(good.error());
  if (auto good = ChooseProfile(config, sources.profile); !good) return std::unexpected(good.error());
  const fs::path base =
      config.file.empty() ? fs::absolute(sources.directory, ignored) : fs::path(config.file).parent_path();
  fs::path root = (base / config.root).lexically_normal();
  if (!root.has_filename() && root.has_parent_path() && root != root.root_path()) root = root.parent_path();
  config.root = root.string();
  if (!fs::is_directory(root, ignored))
    return Blame(config, *file, "project.root", config.root + " is not a directory");
  if (config.name.empty()) config.name = root.filename().string();
  if (auto good = CheckCommands(config, *file); !good) return std::unexpected(good.error());
  if (auto good = FindTriageFile(config); !good) return std::unexpected(good.error());
  return config;
}

}  // namespace csnake::config

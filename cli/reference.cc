#include "cli/reference.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <string_view>
#include <vector>

#include "cli/exit_codes.h"
#include "cli/variables.h"
#include "config/config.h"
#include "config/schema.h"
#include "config/soaks/dir_limit.h"
#include "config/soaks/timeouts.h"
#include "config/units.h"

namespace csnake::cli {
namespace {

using Json = nlohmann::ordered_json;
using Defaults = std::map<std::string, std::string>;

// Help texts are plain, but for `code`. A bar ends a table's cell even inside code.
std::string Escaped(std::string_view text) {
  std::string escaped;
  bool code = false;
  for (const char c : text) {
    if (c == '`') code = !code;
    if (c == '|' || (!code && (c == '*' || c == '<'))) escaped += '\\';
    escaped += c;
  }
  return escaped;
}

std::string Code(std::string_view text) { return text.empty() ? "" : fmt::format("`{}`", text); }

std::string Row(const std::vector<std::string>& cells) {
  std::string row = "|";
  for (const std::string& cell : cells) row += " " + Escaped(cell) + " |";
  return row + "\n";
}

std::string Head(const std::vector<std::string>& names) {
  return "\n" + Row(names) + Row(std::vector<std::string>(names.size(), "---"));
}

std::string Spelling(const Option& option) {
  const std::string value = option.choices.empty() ? option.value : fmt::format("{}", fmt::join(option.choices, "|"));
  if (option.names.empty()) return Code(option.argument) + (option.choices.empty() ? "" : ": " + Code(value));
  return Code(fmt::format("{}{}{}", fmt::join(option.names, ", "), value.empty() ? "" : " ", value));
}

std::string Options(const Node& command) {
  std::string rows;
  for (const Option& option : command.options)
    if (option.names.empty() || option.names.back() != "--help")
      rows += Row({Spelling(option), Code(option.preset), option.help});
  return rows.empty() ? "" : Head({"option", "default", "meaning"}) + rows;
}

// A command and its subcommands. `path` is what stands before its name.
std::string Section(const Node& command, const std::string& path) {
  const std::string title = path + " " + command.name;
  std::string text = fmt::format("\n### {}\n\n{}.\n{}", title, Escaped(command.help), Options(command));
  if (!command.footer.empty()) text += fmt::format("\n```text\n{}\n```\n", command.footer);
  for (const Node& one : command.commands) text += Section(one, title);
  return text;
}

std::string Commands(const Node& tree) {
  std::string text = "\n## Commands\n" + Head({"command", "purpose"});
  for (const Node& one : tree.commands) text += Row({fmt::format("[{0}](#csnake-{0})", one.name), one.help});
  text += "\nEvery command takes `--help` and these options:\n" + Options(tree);
  for (const Node& one : tree.commands) text += Section(one, tree.name);
  return text;
}

// What a key takes, in words. A definition of the schema is called by its title.
std::string Takes(const Json& schema, const Json& key) {
  if (key.contains("$ref"))
    return schema.at(Json::json_pointer(key.at("$ref").get<std::string>().substr(1))).at("title");
  if (key.contains("title")) return key.at("title");
  std::vector<std::string> words;
  for (const Json& one : key.value("anyOf", Json::array())) words.push_back(Takes(schema, one));
  for (const Json& one : key.value("enum", Json::array()))
    if (one.is_string()) words.push_back(Code(one.get<std::string>()));
  if (!words.empty()) return fmt::format("{}", fmt::join(words, " or "));
  if (key.contains("minimum") && key.contains("maximum"))
    return key.at("minimum").dump() + " to " + key.at("maximum").dump();
  const Json type = key.value("type", Json("value"));
  const std::string name = type.is_array() ? type.front() : type;
  return name == "array" ? "list" : name == "object" ? "map" : name == "string" ? "text" : name;
}

Defaults DefaultsOfKeys() {
  Defaults defaults = {{"tests[].cpus", std::to_string(config::Test().cpus)},
                       {"soaks[].dir_limit", std::string(config::kDefaultDirLimit)},
                       {"soaks[].cpus", std::to_string(config::Soak().cpus)},
                       {"soaks[].warmup", config::FormatDuration(config::Soak().warmup_ns)}};
  for (const config::TimeoutKey& key : config::TimeoutKeys())
    if (const int64_t limit_ns = config::Timeouts().*key.limit; limit_ns > 0)
      defaults[std::string("soaks[].timeouts.") + key.name] = config::FormatDuration(limit_ns);
  for (const config::Effective& one : config::Explain(config::Config())) defaults[one.key] = one.value;
  return defaults;
}

// The rows of all keys below `node`, whose own name is `path`.
std::string Keys(const Json& schema, const Json& node, const std::string& path, const Defaults& defaults) {
  if (!node.is_object()) return "";
  std::string rows;
  Json properties = node.value("properties", Json::object());
  const Json patterns = node.value("patternProperties", Json::object());
  for (const auto& [pattern, key] : patterns.items())  // "^x-" reads "x-NAME".
    properties[pattern.substr(pattern.starts_with('^') ? 1 : 0) + "NAME"] = key;
  const Json required = node.value("required", Json::array());
  for (const auto& [name, key] : properties.items()) {
    const std::string dotted = path.empty() ? name : fmt::format("{}.{}", path, name);
    const auto preset = defaults.find(dotted);
    const bool needed = std::ranges::find(required, Json(name)) != required.end();
    const std::string value = needed ? "required" : preset == defaults.end() ? "" : Code(preset->second);
    if (key.contains("description")) rows += Row({Code(dotted), Takes(schema, key), value, key.at("description")});
    rows += Keys(schema, key, dotted, defaults);
  }
  for (const Json& one : node.value("anyOf", Json::array())) rows += Keys(schema, one, path, defaults);
  return rows + Keys(schema, node.value("items", Json()), path + "[]", defaults) +
         Keys(schema, node.value("additionalProperties", Json()), path + ".NAME", defaults);
}

std::string Configuration() {
  const Json schema = Json::parse(config::Schema());
  return "\n## Keys of csnake.yml\n\n"
         "Flags win over environment variables, these over the file, and the file over the defaults. `[]` stands for\n"
         "an entry of a list. `csnake help config` shows the values in force.\n" +
         Head({"key", "takes", "default", "meaning"}) + Keys(schema, schema, "", DefaultsOfKeys());
}

std::string Variables() {
  std::string text = "\n## Environment variables\n" + Head({"variable", "read by", "meaning"});
  for (const config::Effective& one : config::Explain(config::Config()))
    if (!one.environment.empty()) text += Row({Code(one.environment), "csnake", "Sets " + Code(one.key) + "."});
  for (const auto& [name, reader, meaning] : kVariables)
    text += Row({Code(name), std::string(reader), std::string(meaning)});
  return text;
}

std::string ExitCodes() {
  std::string text = "\n## Exit codes\n" + Head({"code", "meaning"});
  for (const auto& [code, meaning] : ExitMeanings()) text += Row({std::to_string(code), std::string(meaning)});
  return text;
}

}  // namespace

std::string Reference(const Node& tree) {
  return "# Reference\n\n"
         "[Commands](#commands), [keys of csnake.yml](#keys-of-csnakeyml), "
         "[environment variables](#environment-variables)\nand [exit codes](#exit-codes). "
         "The program writes this page: `csnake help reference > docs/reference.md`.\n" +
         Commands(tree) + Configuration() + Variables() + ExitCodes();
}

}  // namespace csnake::cli

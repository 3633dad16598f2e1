#include "config/tests/commands.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <format>
#include <iterator>
#include <sstream>
#include <string>
#include <vector>

#include "config/lists.h"

namespace csnake::config {
namespace {

namespace fs = std::filesystem;
using model::Result;

bool IsFile(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored);
}

bool IsProgram(const std::string& name, const std::vector<fs::path>& folders) {
  if (std::ranges::any_of(folders, [&](const fs::path& folder) { return IsFile(folder / name); })) return true;
  const char* const path = std::getenv("PATH");
  if (path == nullptr || name.contains('/')) return false;
  std::istringstream entries(path);
  for (std::string folder; std::getline(entries, folder, ':');)
    if (IsFile(fs::path(folder) / name)) return true;
  return false;
}

bool IsArgument(const std::string& word) {
  return (word.size() > 1 && word[0] == '-' && !word.contains('/')) || word.starts_with("./") ||
         word.starts_with("--") || word.starts_with('{') || word == "|" || word == "&&" || word.starts_with('>');
}

bool IsCommandLine(const std::string& text, const std::vector<std::string>& words,
                   const std::vector<fs::path>& folders) {
  if (words.size() < 2 || IsProgram(text, folders)) return false;
  std::error_code ignored;
  const fs::path parent = fs::path(text).parent_path();
  const auto holds_parent = [&](const fs::path& folder) { return fs::is_directory(folder / parent, ignored); };
  if (parent.string().contains(' ') && std::ranges::any_of(folders, holds_parent)) return false;
  const bool assigns = words[0].contains('=') && words[0].find('=') < words[0].find('/');
  return assigns || words[0].ends_with(',') || std::any_of(words.begin() + 1, words.end(), IsArgument) ||
         IsProgram(words[0], folders);
}

// The list that does what a shell would do with `text`.
std::string AsList(const std::string& text, const std::vector<std::string>& words) {
  const bool needs_shell = text.substr(0, text.find_last_not_of('\n')).find('\n') != std::string::npos ||
                           text.find_first_of("|&;<>()$`\\\"'*?~") != std::string::npos || words[0].contains('=') ||
                           words[0] == "cd";
  if (needs_shell) return std::format(R"("sh", "-c", {:?})", text);
  std::string list;
  const bool has_commas = words[0].ends_with(',');  // Then only the brackets are missing.
  for (const std::string& word : words)
    list += (list.empty() ? "" : ", ") +
            std::format("{:?}", word.substr(0, word.size() - (has_commas && word.ends_with(',') ? 1 : 0)));
  return list;
}

Result<void> CheckCommand(const Config& config, const input::Node& command, const std::string& where,
                          const std::string& dir) {
  const input::Node first = command.Items().empty() ? command : command.Items().front();
  const std::string& text = first.Scalar();
  if (text.find_first_of(" \t\n") == std::string::npos) return {};
  std::istringstream stream(text);
  const std::vector<std::string> words{std::istream_iterator<std::string>(stream), {}};
  if (!IsCommandLine(text, words, {config.root, fs::path(config.root) / dir})) return {};
  return At(config, first.Mark(),
            where + ": this is one string, but a command is a list of words, and no shell splits it; write [" +
                AsList(text, words) + (command.Items().size() > 1 ? ", ...]" : "]"));
}

// `setup` is one command, or a list of them.
void AddSetup(const input::Node& setup, const char* key, std::vector<std::pair<std::string, input::Node>>& commands) {
  if (std::ranges::none_of(setup.Items(), &input::Node::IsSequence))
    commands.emplace_back(key, setup);
  else
    for (const input::Node& command : setup.Items()) commands.emplace_back(key, command);
}

}  // namespace

Result<void> CheckCommands(const Config& config, const input::Node& file) {
  for (const std::string section : {"tests", "soaks"}) {
    const input::Node entries = file[section];
    for (const input::Node& entry : entries.Items()) {
      std::vector<std::pair<std::string, input::Node>> commands = {
          {": run", entry["run"]}, {": list", entry["list"]}, {": health: run", entry["health"]["run"]}};
      const input::Node events = entry["events"];
      for (const input::Node& event : events.Items()) commands.emplace_back(": events: run", event["run"]);
      AddSetup(entry["setup"], ": setup", commands);
      commands.emplace_back(": verify", entry["verify"]);
      const input::Node roles = entry["roles"];
      for (const auto& [name, command] : roles.Members()) commands.emplace_back(": roles", command);
      const input::Node servers = entry["servers"];
      for (const input::Node& group : servers.Items())
        for (const input::Node& server : {group, group["first"]}) {
          commands.emplace_back(": servers: run", server["run"]);
          commands.emplace_back(": servers: ready: run", server["ready"]["run"]);
          AddSetup(server["setup_once"], ": servers: setup_once", commands);
          AddSetup(server["setup"], ": servers: setup", commands);
          AddSetup(server["replace"], ": servers: replace", commands);
        }
      for (const auto& [key, command] : commands)
        if (auto good = CheckCommand(config, command, section + key, entry["dir"].Scalar()); !good) return good;
    }
  }
  return {};
}

}  // namespace csnake::config

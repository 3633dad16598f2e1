// The text of a first csnake.yml.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <ranges>

#include "cli/project_scan.h"

namespace csnake::cli {
namespace {

// One value of a flow list or map.
std::string Word(const std::string& text) {
  const bool plain = !text.empty() && std::isalpha(static_cast<unsigned char>(text[0])) &&
                     text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./+") ==
                         std::string::npos &&
                     text != "true" && text != "false" && text != "null" && text != "yes" && text != "no" &&
                     text != "on" && text != "off";
  if (plain) return text;
  std::string quoted = "\"";
  for (const char c : text) quoted += c == '"' || c == '\\' ? std::string("\\") + c : std::string(1, c);
  return quoted + "\"";
}

std::string List(const std::vector<std::string>& words) {
  std::string text;
  for (const std::string& word : words) text += (text.empty() ? "" : ", ") + Word(word);
  return "[" + text + "]";
}

std::string Entry(const config::Test& test) {
  std::string text = "adapter: " + test.adapter;
  const auto add = [&](const char* key, const std::string& value, bool given) {
    if (given) text += fmt::format(", {}: {}", key, value);
  };
  add("name", Word(test.name), !test.name.empty());
  add("binary", Word(test.binary), !test.binary.empty());
  add("dir", Word(test.dir), !test.dir.empty());
  add("list", List(test.list), !test.list.empty());
  add("run", List(test.run), !test.run.empty());
  std::string variables;
  for (const auto& [name, value] : test.env) variables += (variables.empty() ? "" : ", ") + name + ": " + Word(value);
  add("env", "{" + variables + "}", !variables.empty());
  add("match", Word(test.match), !test.match.empty());
  add("private", List(test.private_paths), !test.private_paths.empty());
  return "  - {" + text + "}\n";
}

// A line break in the name of a file would end a comment.
std::string Comment(const std::string& indent, std::string text) {
  std::ranges::replace_if(text, [](char c) { return std::iscntrl(static_cast<unsigned char>(c)) != 0; }, '?');
  return indent + "# " + text + "\n";
}

std::string Checks(const std::string& indent, const std::vector<std::string>& checks) {
  std::string text;
  for (const std::string& check : checks) text += Comment(indent, "CHECK: " + check);
  return text;
}

std::string SoakEntry(const SoakDraft& soak) {
  std::string text = "soaks:\n  - name: steady\n";
  if (!soak.servers.empty()) text += "    servers:\n";
  for (const SoakDraft::Server& server : soak.servers)
    text += Checks("      ", server.checks) +
            fmt::format("      - name: {0}\n        run: {1}\n        ready: {{port: {0}}}\n", Word(server.name),
                        List(server.run));
  text += Checks("    ", soak.load.checks);
  if (!soak.load.setup.empty()) text += "    setup: [" + List(soak.load.setup) + "]\n";
  text += "    run: " + List(soak.load.run) + "\n";
  if (!soak.load.tool.empty()) return text + "    health: {tool: " + soak.load.tool + "}\n";
  return text + "    health: " + Word(soak.load.health) + "\n";
}

std::string CommentedOut(const std::string& lines) {
  std::string text;
  for (const auto line : std::views::split(lines, '\n'))
    if (!line.empty()) text += Comment("", std::string(line.begin(), line.end()));
  return text;
}

std::string SoakSection(const SoakDraft& soak) {
  std::string text =
      "\n# Programs with fault points that tests or a soak's script start as processes of their own:\n" +
      Comment("", "programs: " + List(soak.programs)) +
      "\n# A soak keeps the system under steady load. CSnake disturbs it for a moment and looks whether it\n"
      "# comes back: that proves a finding. `csnake doctor` tries it, and `csnake help soak` explains it.\n";
  for (const std::string& note : soak.notes) text += Comment("", note);
  if (soak.complete) return text + SoakEntry(soak);
  return text + "# Complete the lines below, and remove the \"# \" at the beginning of each.\n" +
         CommentedOut(SoakEntry(soak));
}

constexpr std::string_view kRest = R"(
# Options for `--profile pr`:
# profiles:
#   pr: {budget: 15m, changed_since: auto}
)";

}  // namespace

std::string Compose(const Scan& scan) {
  std::string text =
      "# What CSnake needs to know of this project. `csnake doctor` checks it, `csnake help config` explains every "
      "key.\n"
      "version: 1\n"
      "project:\n";
  text += fmt::format("  name: {}\n", Word(scan.name));
  text += fmt::format("  include: {}  # your own code, which gets fault points\n", List(scan.include));
  if (!scan.exclude.empty())
    text += fmt::format("  exclude: {}  # code of others, which gets none\n", List(scan.exclude));
  text +=
      "\n# Tests in which the parts of the system talk to each other show the most; tests of data structures show "
      "nothing.\n";
  for (const std::string& note : scan.notes) text += "# " + note + "\n";
  if (scan.tests.empty())
    text += "# None was found. Entries look like this; `csnake help config` names the other adapters:\n# ";
  text += "tests:\n";
  for (const config::Test& test : scan.tests) text += Entry(test);
  if (scan.tests.empty()) text += "#   - {adapter: gtest, binary: build/my_test}\n";
  return text + SoakSection(scan.soak) + std::string(kRest);
}

}  // namespace csnake::cli

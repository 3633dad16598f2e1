// The text of a first csnake.yml.
#include <fmt/format.h>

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
  add("match", Word(test.match), !test.match.empty());
  return "  - {" + text + "}\n";
}

constexpr std::string_view kRest = R"(
# Servers that tests and soaks start as processes of their own:
# programs: [build/server]

# A command that keeps the system under steady load until it is ended, such as your stress test. CSnake slows one loop for a
# moment and looks whether the system comes back: that proves a finding. `csnake help soak` tells more.
# soaks:
#   - {name: writers, run: ["build/stress", "--rate", "2000"], health: "ops/s: {number}"}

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
  return text + std::string(kRest);
}

}  // namespace csnake::cli

// The text of a first csnake.yml.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cctype>
#include <ranges>

#include "campaign/setup/init/project_scan.h"

namespace csnake::setup {
namespace {

// One value of a flow list or map.
std::string Word(const std::string& text) {
  const bool plain = !text.empty() && std::isalpha(static_cast<unsigned char>(text[0])) &&
                     text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./+") ==
                         std::string::npos &&
                     text != "true" && text != "false" && text != "null" && text != "yes" && text != "no" &&
                     text != "on" && text != "off";
  return plain ? text : fmt::format("{:?}", text);
}

std::string List(const std::vector<std::string>& words) {
  return fmt::format("[{}]", fmt::join(words | std::views::transform(Word), ", "));
}

// The soak stays in comments until the user has filled it in: a load with a guessed option for the port would go to its
// default port, where somebody's real server may listen.
constexpr std::string_view kRest = R"(
# Programs with sites that tests or a soak's script start as processes of their own:
# programs: [build/server]

# A soak keeps the system under steady load. CSnake disturbs it for a moment and looks whether it
# comes back: that proves a finding. `csnake doctor` tries it, and `csnake help soak` explains it.
# For a packaged server, such as Redis or PostgreSQL, `csnake init --from NAME` writes a whole soak.
# Replace SERVER, LOAD and their options below, and remove the "# " at the beginning of each line.
# soaks:
#   - name: steady
#     servers:
#       # Each server stays in the foreground and listens on 127.0.0.1. {dir} is an empty folder of its own.
#       # Add a replica or other nodes where the system has them: most cascades need several servers.
#       - name: server
#         run: [SERVER, --port, "{port:server}", --dir, "{dir}"]
#         ready: {port: server}
#     # The load runs until it is ended, and sends at a fixed rate, however long the answers take.
#     run: [LOAD, --port, "{port:server}"]
#     # A line that the load prints each second, with its successful requests.
#     health: "ops/s: {number}"

# Options for `--profile pr`:
# profiles:
#   pr: {budget: 15m, changed_since: auto}
)";

}  // namespace

std::string ComposeEntry(const config::Test& test) {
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

std::string Compose(const Scan& scan) {
  std::string text =
      "# What CSnake needs to know of this project. `csnake doctor` checks it, `csnake help config` explains every "
      "key.\n"
      "version: 1\n"
      "project:\n";
  text += fmt::format("  name: {}\n", Word(scan.name));
  text += fmt::format("  include: {}  # your own code, which gets sites\n", List(scan.include));
  if (!scan.exclude.empty())
    text += fmt::format("  exclude: {}  # code of others, which gets none\n", List(scan.exclude));
  text +=
      "\n# Tests in which the parts of the system talk to each other show the most; tests of data structures show "
      "nothing.\n";
  for (const std::string& note : scan.notes) text += "# " + note + "\n";
  if (scan.tests.empty())
    text += "# None was found. Entries look like this; `csnake help config` names the other adapters:\n# ";
  text += "tests:\n";
  for (const config::Test& test : scan.tests) text += ComposeEntry(test);
  if (scan.tests.empty()) text += "#   - {adapter: gtest, binary: build/my_test}\n";
  return text + std::string(kRest);
}

}  // namespace csnake::setup

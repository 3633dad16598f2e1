// cli/tree.h — all commands and their options as plain values, read from the parser that takes them.
//
//   CLI::App => TreeOf() => `csnake completion`, `csnake help`
//
// So what is offered is what is taken, and nothing is written twice.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace csnake::cli {

struct Option {
  std::vector<std::string> names = {};  // "-q", "--budget". None: an argument in its place.
  std::string help = {};
  std::string value = {};                 // What it takes, "FILE"; empty: nothing.
  std::vector<std::string> choices = {};  // The only values that there are.
  std::string argument = {};              // The name of an argument in its place: "FP".
  std::string preset = {};                // The default value; empty: none is shown.

  bool TakesFile() const { return value == "FILE" || value == "DIR"; }
};

struct Node {
  std::string name;  // "csnake", "run".
  std::string help = {};
  std::vector<Option> options = {};
  std::vector<Node> commands = {};  // Sorted by name.
  std::string footer = {};          // The last lines of its help: an example.
};

Node TreeOf(const CLI::App& app);
Option Read(const CLI::Option& option);

// Scripts for the shells, that complete commands, options and their values.
std::string BashCompletion(const Node& tree);
std::string ZshCompletion(const Node& tree);
std::string FishCompletion(const Node& tree);

}  // namespace csnake::cli

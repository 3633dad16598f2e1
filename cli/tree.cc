#include "cli/tree.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <sstream>

namespace csnake::cli {
// The parser describes a value as "TYPE", "{a,b}" or "TYPE:{a,b}".
Option Read(const CLI::Option& option) {
  Option read{.help = option.get_description(), .argument = option.get_name(true), .preset = option.get_default_str()};
  for (const std::string& name : option.get_snames()) read.names.push_back("-" + name);
  for (const std::string& name : option.get_lnames()) read.names.push_back("--" + name);
  if (option.get_items_expected_max() == 0) return read;
  const std::string type = option.get_type_name();
  const size_t open = type.find('{');
  read.value = type.substr(0, type.find(':'));
  if (read.value == "INT" || read.value == "UINT" || read.value == "FLOAT") read.value = "N";
  if (open == std::string::npos) return read;
  if (open == 0 || read.value == "TEXT") read.value = "WORD";
  std::istringstream words(type.substr(open + 1, type.find('}') - open - 1));
  for (std::string word; std::getline(words, word, ',');) read.choices.push_back(word);
  return read;
}

Node TreeOf(const CLI::App& app) {
  Node node{.name = app.get_name(), .help = app.get_description(), .footer = app.get_footer()};
  for (const CLI::Option* option : app.get_options()) node.options.push_back(Read(*option));
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
    node.commands.push_back(TreeOf(*command));
  std::ranges::sort(node.commands, {}, &Node::name);
  return node;
}

}  // namespace csnake::cli

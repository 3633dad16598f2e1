// Completion scripts, one function for each shell.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <functional>
#include <ranges>

#include "cli/tree.h"

namespace csnake::cli {
namespace {

std::string Names(const std::vector<Node>& commands, const char* between) {
  return fmt::format("{}", fmt::join(commands | std::views::transform(&Node::name), between));
}

// For a word in single quotes.
std::string Escape(const std::string& text, const std::string& special, const std::string& quote) {
  std::string escaped;
  for (const char c : text)
    escaped += c == '\'' ? quote : special.find(c) != std::string::npos ? std::string("\\") + c : std::string(1, c);
  return escaped;
}

// Every word that may follow `command`: its options, its own commands, the values of its argument.
std::string WordsOf(const Node& command) {
  std::string words = Names(command.commands, " ");
  for (const Option& option : command.options)
    for (const std::string& word : option.names.empty() ? option.choices : option.names)
      words += (words.empty() ? "" : " ") + word;
  return words;
}

// What may follow an option: in bash a case for each that takes a value.
std::string BashValues(const std::string& command, const std::vector<Option>& options) {
  std::string text;
  for (const Option& option : options) {
    if (option.value.empty() || option.names.empty()) continue;
    std::vector<std::string> patterns;
    for (const std::string& name : option.names) patterns.push_back(command + name);
    text += fmt::format("    {}) {};;\n", fmt::join(patterns, "|"),
                        option.TakesFile()        ? std::string("return")
                        : !option.choices.empty() ? fmt::format("words='{}'", fmt::join(option.choices, " "))
                                                  : std::string("words=' '"));
  }
  return text;
}

}  // namespace

std::string BashCompletion(const Node& tree) {
  std::string words;
  std::string values = BashValues("*:", tree.options);
  for (const Node& command : tree.commands) {
    words += fmt::format("    {}) words='{} '$general;;\n", command.name, WordsOf(command));
    values = BashValues(command.name + ":", command.options) + values;
  }
  std::string general;
  for (const Option& option : tree.options)
    for (const std::string& name : option.names) general += (general.empty() ? "" : " ") + name;
  return fmt::format(R"(# Completes csnake in bash. Made by: csnake completion bash
_csnake() {{
  local word=${{COMP_WORDS[COMP_CWORD]}} before=${{COMP_WORDS[COMP_CWORD-1]}} command='' words='' one general='{}'
  for one in "${{COMP_WORDS[@]:1:COMP_CWORD-1}}"; do
    case $one in {}) command=$one; break;; esac
  done
  case $command:$before in
{}  esac
  [[ -n $words ]] || case $command in
    '') words='{} '$general;;
{}  esac
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word")
}}
complete -o default -F _csnake csnake
)",
                     general, Names(tree.commands, "|"), values, Names(tree.commands, " "), words);
}

std::string ZshCompletion(const Node& tree) {
  const auto argument = [](const Option& option) {
    const std::string help = Escape(option.help, "[]:", "'\\''");
    const std::string what = option.TakesFile()        ? std::string("_files")
                             : !option.choices.empty() ? fmt::format("({})", fmt::join(option.choices, " "))
                                                       : std::string(" ");
    std::string text;
    if (option.names.empty()) return fmt::format(" \\\n      '*:{}:{}'", Escape(option.value, ":", ""), what);
    for (const std::string& name : option.names)
      text += fmt::format(" \\\n      '{}[{}]{}'", name, help,
                          option.value.empty() ? "" : fmt::format(":{}:{}", option.value, what));
    return text;
  };
  std::string general, commands, cases;
  for (const Option& option : tree.options) general += argument(option);
  for (const Node& command : tree.commands) {
    commands += fmt::format("    '{}:{}'\n", command.name, Escape(command.help, ":", "'\\''"));
    std::string own;
    for (const Option& option : command.options) own += argument(option);
    if (!command.commands.empty()) own += fmt::format(" \\\n      '1:command:({})'", Names(command.commands, " "));
    cases += fmt::format("    {}) _arguments $general{};;\n", command.name, own);
  }
  return fmt::format(R"(#compdef csnake
# Completes csnake in zsh. Made by: csnake completion zsh
_csnake() {{
  local curcontext=$curcontext state line
  local -a commands general
  commands=(
{}  )
  general=({}
  )
  _arguments -C $general '1:command:->command' '*::option:->option'
  case $state in
    command) _describe command commands;;
    option) case $line[1] in
{}    esac;;
  esac
}}
_csnake "$@"
)",
                     commands, general, cases);
}

std::string FishCompletion(const Node& tree) {
  std::string text = "# Completes csnake in fish. Made by: csnake completion fish\ncomplete -c csnake -f\n";
  const auto quote = [](const std::string& help) { return "'" + Escape(help, "\\", "\\'") + "'"; };
  const auto add = [&](const std::string& condition, const Option& option) {
    text += "complete -c csnake" + condition;
    for (const std::string& name : option.names)
      text += name.starts_with("--") ? " -l " + name.substr(2) : " -s " + name.substr(1);
    if (!option.names.empty() && !option.value.empty()) text += option.TakesFile() ? " -r -F" : " -x";
    if (!option.choices.empty()) text += fmt::format(" -a '{}'", fmt::join(option.choices, " "));
    text += " -d " + quote(option.help) + "\n";
  };
  for (const Option& option : tree.options) add("", option);
  for (const Node& command : tree.commands) {
    text += fmt::format("complete -c csnake -n __fish_use_subcommand -a {} -d {}\n", command.name, quote(command.help));
    const std::string condition = fmt::format(" -n '__fish_seen_subcommand_from {}'", command.name);
    for (const Node& part : command.commands)
      text += fmt::format("complete -c csnake{} -a {} -d {}\n", condition, part.name, quote(part.help));
    for (const Option& option : command.options)
      if (!option.names.empty() || !option.choices.empty()) add(condition, option);
  }
  return text;
}

}  // namespace csnake::cli

#include "runner/shell.h"

#include <algorithm>
#include <cctype>
#include <string_view>

namespace csnake::runner {
namespace {

std::string Quoted(const std::string& text) {
  std::string quoted = "'";
  for (const char c : text) {
    // A printed command has to pass report::ToLogText() unchanged. Two quotes mean nothing to the shell.
    if (c == '[' && quoted.contains("##")) quoted += "''";
    quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    if (c == '\n' || c == '\r') quoted += "''";
  }
  return quoted + "'";
}

bool IsNameCharacter(unsigned char c) { return std::isalnum(c) != 0 || c == '_'; }

}  // namespace

std::string ShellWord(const std::string& text) {
  const auto plain = [](char c) {
    return IsNameCharacter(static_cast<unsigned char>(c)) || std::string_view("-./:=+,@%").contains(c);
  };
  return !text.empty() && std::ranges::all_of(text, plain) ? text : Quoted(text);
}

std::string ShellWords(const std::vector<std::string>& words) {
  std::string text;
  for (const std::string& word : words) {
    if (!text.empty())
      text += " " + ShellWord(word);
    else
      text = word.contains('=') ? Quoted(word) : ShellWord(word);  // Unquoted, it could be an assignment.
  }
  return text;
}

bool IsShellName(const std::string& name) {
  return !name.empty() && std::isdigit(static_cast<unsigned char>(name[0])) == 0 &&
         std::ranges::all_of(name, IsNameCharacter);
}

}  // namespace csnake::runner

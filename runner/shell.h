// runner/shell.h — commands as text that a POSIX shell runs as CSnake would.
#pragma once

#include <string>
#include <vector>

namespace csnake::runner {

// One argument, quoted where needed.
std::string ShellWord(const std::string& text);
// A program and its arguments.
std::string ShellWords(const std::vector<std::string>& words);
// Whether a shell takes NAME=value as an assignment. Any other name needs `env`.
bool IsShellName(const std::string& name);

}  // namespace csnake::runner

// config/soaks/load_tools.h — the load tools that `health: {tool: NAME}` can name, and what makes each print its progress.
//
// To add one: its entry in load_tools.cc, its lines in runner/health/load_tool_readers.cc, its name in schema.json, and its row
// in docs/soaks.md.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace csnake::config {

struct LoadTool {
  std::string_view name;
  std::vector<std::string_view> programs;  // Its file names. Each is another spelling of `name`.
  std::vector<std::string_view> needs;     // It prints progress only with one of these flags; empty: with none, too.
  std::string_view silenced_by;            // It prints no progress with this flag.
  std::string_view advice;                 // How to make it print progress: "add -P 1".
  std::string_view line;                   // An example of a progress line.
};

std::span<const LoadTool> LoadTools();

// By its name or that of its program, in upper or lower case; null when there is none.
const LoadTool* FindLoadTool(std::string_view name);

// True when `command` visibly starts the tool so that it prints no progress. Flags may hide in a script or in a
// variable of the shell, so such a command is never called silent.
bool RunsSilently(const LoadTool& tool, std::span<const std::string> command);

}  // namespace csnake::config

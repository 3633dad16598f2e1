// cli/terminal/log.h — what goes to stderr, and the one way to give a CI service a command.
//
// Both streams end up on a terminal or in the log of a CI job, which read commands from them. So Print() and
// PrintToLog() pass all text through report::ToLogText().
#pragma once

#include <string>

namespace csnake::cli {

// To stderr.
void PrintToLog(const std::string& text);

// Workflow commands, which the service is meant to read. `to_stderr`: stdout holds data.
void PrintCommands(const std::string& commands, bool to_stderr);

}  // namespace csnake::cli

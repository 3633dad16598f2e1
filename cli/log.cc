#include "cli/log.h"

#include <cstdio>

#include "cli/command.h"
#include "report/log_text.h"

namespace csnake::cli {
namespace {

void ToStderr(const std::string& text) { std::fwrite(text.data(), 1, text.size(), stderr); }

}  // namespace

void PrintToLog(const std::string& text) { ToStderr(report::ToLogText(text)); }

void PrintCommands(const std::string& commands, bool to_stderr) {
  to_stderr ? ToStderr(commands) : PrintData(commands);
}

}  // namespace csnake::cli

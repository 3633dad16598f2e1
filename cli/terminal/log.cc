#include "cli/terminal/log.h"

#include <cstdio>

#include "cli/command.h"
#include "model/printable.h"
#include "report/text/log_text.h"

namespace csnake::cli {
namespace {

void ToStderr(const std::string& text) { std::fwrite(text.data(), 1, text.size(), stderr); }

}  // namespace

void PrintToLog(const std::string& text) { ToStderr(report::ToLogText(text)); }

void PrintCommands(const std::string& commands, bool to_stderr) {
  const std::string shown = model::Printable(commands);
  to_stderr ? ToStderr(shown) : PrintData(shown);
}

}  // namespace csnake::cli

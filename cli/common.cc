#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>

#include "cli/command.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/log.h"
#include "model/printable.h"
#include "report/text/log_text.h"
#include "store/campaign/analysis_cache.h"

namespace csnake::cli {

model::Result<config::Config> LoadAnyConfig(const Globals& globals,
                                            std::vector<std::pair<std::string, std::string>> flags) {
  config::Sources sources;
  std::error_code error;
  sources.directory = std::filesystem::canonical(globals.directory, error).string();
  if (error)
    return model::Fail(model::Code::kInvalidArgument,
                       "cannot enter " + globals.directory + ": " + error.message() + "; name a directory with -C");
  sources.file = globals.config_file;
  sources.profile = globals.profile;
  sources.flags = std::move(flags);
  sources.environment = config::CurrentEnvironment();
  return config::Load(sources);
}

model::Result<config::Config> LoadConfig(const Globals& globals,
                                         std::vector<std::pair<std::string, std::string>> flags) {
  auto config = LoadAnyConfig(globals, std::move(flags));
  if (config && config->file.empty())
    return model::Fail(
        model::Code::kInvalidArgument,
        "no csnake.yml in " + config->root + " or above it: `csnake init` writes one; or name it with --config");
  // The libraries that compute it again do not print, and every command passes here.
  if (config && store::IsAnalysisDamaged(config->root))
    PrintToLog("csnake: the cache .csnake/analysis is damaged; the analysis is computed again from the runs\n");
  return config;
}

model::Result<std::regex> ToRegex(const std::string& flag, const std::string& text) {
  try {
    return std::regex(text);
  } catch (const std::regex_error& error) {
    return model::Fail(model::Code::kInvalidArgument,
                       "cannot read " + flag + " `" + text + "` as a regular expression: " + error.what());
  }
}

int Report(const model::Error& error) {
  PrintToLog("csnake: " + error.message + "\n");
  switch (error.code) {
    case model::Code::kInvalidArgument:
    case model::Code::kNotFound:
    case model::Code::kMismatch:
    case model::Code::kCorrupt:
      return kUsage;
    case model::Code::kUnavailable:
      return kInconclusive;
    case model::Code::kRedTests:
      return kRed;
    case model::Code::kNothingToTest:
      return kNothing;
    case model::Code::kInterrupted:
      return InterruptedExit();
    case model::Code::kInternal:
      break;
  }
  return kDefect;
}

void Print(const std::string& text) { PrintData(report::ToLogText(text)); }

void PrintData(const std::string& text) {
  const std::string shown = isatty(STDOUT_FILENO) != 0 ? model::Printable(text) : text;
  std::fwrite(shown.data(), 1, shown.size(), stdout);
}

size_t TerminalWidth() {
  winsize size{};
  return ioctl(1, TIOCGWINSZ, &size) == 0 && size.ws_col >= 60 ? size.ws_col : 110;
}

}  // namespace csnake::cli

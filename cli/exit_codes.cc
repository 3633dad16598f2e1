#include "cli/exit_codes.h"

#include <fmt/format.h>

#include <array>

namespace csnake::cli {
namespace {

constexpr auto kMeanings = std::to_array<ExitMeaning>({
    {kPass, "The command finished, whatever it found. For `csnake gate`: nothing new fails the build."},
    {kFindings,
     "`csnake gate`: an outage, a permanent failure, a slower recovery, a bound or a guard fails the build. `csnake "
     "guard --run FILE`: the metastable "
     "failure is "
     "back."},
    {kUsage, "The command line or an input file is wrong, or the programs are not those of the stored campaign."},
    {kInconclusive, "Inconclusive: something could not be checked, run or written. The message says why."},
    {kRed, "The tests fail without any fault. Fix them, or leave them out."},
    {kNothing, "There is nothing to test: no site, no test, or an empty selection."},
    {kDefect, "CSnake has a defect. Please report it with the message."},
    {kInterruptedExit, "Ctrl-C interrupted the command. Run the same command again to continue."},
    {kTerminatedExit, "SIGTERM interrupted the command. Run the same command again to continue."},
});

}  // namespace

std::span<const ExitMeaning> ExitMeanings() { return kMeanings; }

std::string ExitCodesTopic() {
  std::string text = "csnake ends with\n\n";
  for (const auto& [code, meaning] : kMeanings) text += fmt::format("{:5}   {}\n", static_cast<int>(code), meaning);
  return text + "\n\"Nothing was tested\" is never 0. The last line on stdout says the verdict in words.\n";
}

}  // namespace csnake::cli

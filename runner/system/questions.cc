#include "runner/system/questions.h"

#include <iterator>
#include <sstream>

#include "config/soaks/soak_texts.h"

namespace csnake::runner {
namespace {

using config::Timeouts;
using model::Code;
using model::Fail;
using model::Result;
using Names = std::vector<std::string>;

Result<Names> AskOnce(const SoakCommands& commands, const std::string& role, const std::atomic<int>& stop) {
  constexpr size_t kAnswerMax = 16 << 10, kShownMax = 80;
  const config::Soak& soak = commands.soak();
  Command command = commands.OfHelper(soak.roles.at(role), nullptr, "role", soak.timeouts.event_ns);
  command.printed = command.output + ".names";
  const auto exit = AwaitAnswer(commands, command, stop);
  if (!exit) return std::unexpected(exit.error());
  const std::string its = "the command of the role " + role;
  if (exit->ending != model::Ending::kPassed)
    return Fail(Code::kNotFound,
                commands.Explain(its + " ended with " + EndingOf(*exit, soak.timeouts, &Timeouts::event_ns), command));
  std::istringstream printed(TailOf(command.printed, kAnswerMax));
  Names names{std::istream_iterator<std::string>(printed), {}};
  if (names.empty()) return Fail(Code::kNotFound, commands.Explain(its + " named no server", command));
  for (const std::string& name : names)
    if (config::FindServer(soak, name) == nullptr)
      return Fail(Code::kNotFound, its + " printed \"" + name.substr(0, kShownMax) +
                                       "\", and must print only names of servers, such as " +
                                       soak.servers.front().name);
  return names;
}

}  // namespace

Result<Exit> AwaitAnswer(const SoakCommands& commands, const Command& command, const std::atomic<int>& stop) {
  constexpr int64_t kLookNs = 10'000'000;
  auto process = Process::Start(command);
  if (!process) return std::unexpected(process.error());
  for (; !process->Gone(); commands.RestUntil(commands.NowNs() + kLookNs))
    if (stop.load() >= kStopStarting) return Fail(Code::kInterrupted, "interrupted");
  return process->End();
}

Result<Names> AskForHolders(const SoakCommands& commands, const std::string& role, const std::atomic<int>& stop) {
  constexpr int64_t kAgainNs = 500'000'000;
  for (const int64_t end_ns = commands.NowNs() + commands.soak().timeouts.reach_ns;;) {
    auto names = AskOnce(commands, role, stop);
    if (names || names.error().code != Code::kNotFound || commands.NowNs() >= end_ns) return names;
    commands.RestUntil(commands.NowNs() + kAgainNs);
  }
}

}  // namespace csnake::runner

#include "runner/system/verify.h"

#include <sysexits.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <csignal>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "runner/health/health_pattern.h"
#include "runner/system/questions.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Ending;
using model::Result;
using Lines = std::vector<std::string>;

constexpr int64_t kLeastPatienceNs = 30'000'000'000;  // A replica's period need not be among the soak's timeouts.
constexpr int64_t kFirstWaitNs = 2'000'000'000;
constexpr int kWaitGrowth = 3;      // Each try reads all data, so there are few.
constexpr int kMostPatiences = 10;  // For replicas that still catch up.

struct Try {
  Verified result = {};
  std::optional<uint64_t> missing = {};  // The first number in what it has said.
};

std::string LastLineOf(const Lines& lines, std::string_view prefix) {
  constexpr size_t kLineMax = 400;
  std::string last;
  for (const std::string& line : lines)
    if (line.starts_with(prefix) && !line.empty()) last = line.substr(prefix.size(), kLineMax);
  return last;
}

std::optional<uint64_t> FirstNumberIn(const std::string& line) {
  uint64_t number = 0;
  const char* const end = std::to_address(line.end());
  const auto read = std::from_chars(std::to_address(std::ranges::find_if(line, IsDigit)), end, number);
  return read.ec == std::errc() ? std::optional(number) : std::nullopt;
}

// In the words of the C library, of interpreters and of the usual clients. A script often takes the empty answer of such
// a client for a missing key, so any of its lines counts.
bool TellsOfObstacle(std::string line) {
  constexpr auto kSubjects = std::to_array<std::string_view>(
      {"cannot ", "can't ", "can not ", "could not ", "couldn't ", "failed to ", "unable to "});
  constexpr auto kPhrases = std::to_array<std::string_view>(
      {"connection refused", "connection reset", "connection timed out", "econnrefused", "no route to host",
       "unreachable", ": timed out", "i/o timeout", "timeouterror", "command not found", "can't open file",
       "modulenotfounderror", "importerror", "syntaxerror"});
  for (char& letter : line) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  const auto fails_to_reach = [&](std::string_view subject) {
    return line.contains(std::string(subject) + "connect") || line.contains(std::string(subject) + "reach");
  };
  return std::ranges::any_of(kSubjects, fails_to_reach) ||
         std::ranges::any_of(kPhrases, [&](std::string_view phrase) { return line.contains(phrase); });
}

// Why a failure says nothing about the data. Empty: it does. SIGABRT is how an assertion fails.
std::string ObstacleOf(const SoakCommands& commands, const Exit& exit, const Lines& lines) {
  if (exit.ending == Ending::kCrashed) return exit.status == SIGABRT ? "" : "it ended with " + ToText(exit);
  if (exit.status == EX_TEMPFAIL) {
    const std::string cause = LastLineOf(lines, "error: ");
    return cause.empty() ? "it ended with " + ToText(exit) : cause;
  }
  if (const auto line = std::ranges::find_if(lines, TellsOfObstacle); line != lines.end())
    return "it printed " + QuotedLine(*line);
  std::error_code error;
  if (lines.empty() && std::filesystem::exists(commands.KilledFile(), error))
    return "it failed without a word, and may have asked the server that was killed; let it skip the servers in the "
           "file $CSNAKE_KILLED, and print what is wrong";
  return "";
}

Result<Try> TryOnce(const SoakCommands& commands, int64_t trigger_ns, const std::atomic<int>& stop) {
  constexpr size_t kTailMax = 4 << 10;
  constexpr int kNotExecutable = 126, kNotFound = 127;  // A shell ends with these.
  const config::Soak& soak = commands.soak();
  Command command = commands.OfHelper(soak.verify, nullptr, "verify", soak.timeouts.setup_ns);
  SetVariable(command.environment, "CSNAKE_TRIGGER_NS=" + std::to_string(trigger_ns));
  const bool has_lost_power = commands.links() != nullptr && commands.links()->HasLostPower();
  SetVariable(command.environment, has_lost_power ? "CSNAKE_POWER_LOST=1" : "CSNAKE_POWER_LOST=");
  SetVariable(command.environment, "CSNAKE_KILLED=" + commands.KilledFile());
  const auto exit = AwaitAnswer(commands, command, stop);
  if (!exit) return std::unexpected(exit.error());
  const Lines lines = PlainLines(TailOf(command.output, kTailMax));
  if (exit->ending == Ending::kPassed) return Try{{.note = LastLineOf(lines, "note: ")}};
  std::string how =
      commands.Explain("`verify` ended with " + EndingOf(*exit, soak.timeouts, &config::Timeouts::setup_ns), command);
  if (exit->ending == Ending::kTimedOut || exit->status == kNotExecutable || exit->status == kNotFound)
    return model::Fail(Code::kUnavailable, how);
  if (const std::string obstacle = ObstacleOf(commands, *exit, lines); !obstacle.empty())
    return Try{{.unchecked = "`verify` could not check the data: " + obstacle}};
  // Its first line goes into other sentences.
  const std::string cause = LastLineOf(lines, "error: ");
  return Try{{.failure = how.replace(how.find(".\n"), 1, cause.empty() ? "" : ": " + cause)},
             FirstNumberIn(cause.empty() ? LastLineOf(lines, "") : cause)};
}

Result<void> RestFor(const SoakCommands& commands, int64_t length_ns, const std::atomic<int>& stop) {
  constexpr int64_t kStepNs = 200'000'000;
  for (const int64_t end_ns = commands.NowNs() + length_ns; commands.NowNs() < end_ns;) {
    if (stop.load() >= kStopStarting) return model::Fail(Code::kInterrupted, "interrupted");
    commands.RestUntil(std::min(end_ns, commands.NowNs() + kStepNs));
  }
  return {};
}

}  // namespace

Result<Verified> RunVerify(const SoakCommands& commands, int64_t trigger_ns, int64_t timeout_ns,
                           const std::function<void()>& end_load, const std::atomic<int>& stop) {
  if (commands.soak().verify.empty()) return {};
  const int64_t patience_ns = std::max(timeout_ns, kLeastPatienceNs), first_ns = commands.NowNs();
  int64_t end_ns = first_ns + patience_ns;
  bool has_failed = false;
  std::optional<uint64_t> least;  // Of the tries without the load.
  for (int64_t wait_ns = kFirstWaitNs;; wait_ns = std::min(kWaitGrowth * wait_ns, patience_ns)) {
    const int64_t begin_ns = commands.NowNs();
    auto tried = TryOnce(commands, trigger_ns, stop);
    if (!tried) return std::unexpected(tried.error());
    Verified& result = tried->result;
    result.ended_load = has_failed && end_load;
    if (result.failure.empty() && result.unchecked.empty()) return result;
    if (!result.failure.empty() && !std::exchange(has_failed, true)) {
      if (end_load) end_load();
      end_ns = commands.NowNs() + patience_ns;
    } else if (const std::optional<uint64_t> missing = tried->missing; missing && (!least || *missing < *least)) {
      if (least) end_ns = commands.NowNs() + patience_ns;
      least = missing;
    }
    if (begin_ns >= end_ns) return result;
    if (end_ns - first_ns > kMostPatiences * patience_ns && result.unchecked.empty() && least)
      return Verified{.unchecked = "the replicas were still catching up, so raise `longest_timeout`: " +
                                   result.failure.substr(0, result.failure.find('\n'))};
    if (auto rested = RestFor(commands, std::min(wait_ns, end_ns - commands.NowNs()), stop); !rested)
      return std::unexpected(rested.error());
  }
}

}  // namespace csnake::runner

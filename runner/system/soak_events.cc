#include "runner/system/soak_events.h"

#include <signal.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <regex>
#include <set>
#include <utility>

#include "config/soaks/timeouts.h"
#include "instrument/hooks/clocks/simulated.h"
#include "instrument/hooks/spool.h"
#include "runner/health/health_pattern.h"
#include "runner/intercept/keeper/simulated_clock.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;

constexpr size_t kOutputTail = 2 << 10;
constexpr int kRoundsMax = 20;  // Of looking for processes that were started while others were stopped.

std::string Joined(const std::vector<std::string>& texts) {
  std::string all;
  for (const std::string& text : texts) all += (all.empty() ? "" : " ") + text;
  return all;
}

Result<std::regex> Compile(const std::string& match) {
  try {
    return std::regex(match);
  } catch (const std::regex_error& error) {
    return Fail(Code::kInvalidArgument, "match: \"" + match + "\" is no regular expression: " + error.what());
  }
}

// A process in an uninterruptible call, or with much memory, may take long to go.
Result<void> KillAll(const std::vector<HeldProcess>& processes, const config::Timeouts& timeouts) {
  for (const HeldProcess& process : processes) process.Signal(SIGKILL);
  for (const HeldProcess& process : processes)
    if (!process.AwaitEnd(static_cast<int>(timeouts.event_ns / 1'000'000)))
      return Fail(Code::kUnavailable,
                  "process " + std::to_string(process.pid()) + " was killed and has not ended after " +
                      LimitText(timeouts, &config::Timeouts::event_ns) + "; it may wait for a device");
  return {};
}

ProcessTree TreeOf(const Process& process) {
  ProcessTree tree;
  tree.AddSupervisor(process.supervisor());
  return tree;
}

}  // namespace

Result<std::vector<HeldProcess>> SoakEvents::Find(const std::string& program, const std::string& match) {
  const auto wanted = Compile(match);
  if (!wanted) return std::unexpected(wanted.error());
  std::error_code ignored;
  const std::string path = fs::weakly_canonical(fs::path(root_) / program, ignored);
  std::vector<HeldProcess> found;
  std::set<std::string> others;  // For the message.
  for (const pid_t pid : tree_.Find()) {
    auto held = tree_.Hold(pid);
    const std::string runs = ProgramOf(pid);
    if (!held || runs.empty()) continue;
    const std::string line = Joined(ArgumentsOf(pid));
    const auto began_so = [&] {  // A title may have replaced its command line.
      const auto start = starts_.Of(pid);
      return start && std::regex_search(Joined(start->arguments), *wanted);
    };
    if (runs == path && (std::regex_search(line, *wanted) || began_so()))
      found.push_back(*std::move(held));
    else
      others.insert(runs == path ? line : fs::path(runs).lexically_proximate(root_).string());
  }
  if (!found.empty()) return found;
  std::string text = "no process of the soak runs " + program;
  if (!match.empty()) text += " with a command line that matches \"" + match + "\"";
  return Fail(Code::kNotFound, text + "; there are: " + Joined({others.begin(), others.end()}));
}

// What is not stopped yet may start further processes, so they are looked for until there is no new one.
Result<void> SoakEvents::Pause(const config::SoakEvent& event) {
  size_t stopped = 0;
  for (int round = 0; round < kRoundsMax; ++round) {
    auto found = Find(event.victims.front(), event.match);
    if (!found) return round == 0 ? std::unexpected(found.error()) : Result<void>();
    if (found->size() == stopped) return {};
    stopped = found->size();
    for (HeldProcess& process : *found) {
      const auto [begin, end] = paused_.equal_range(event.name);
      process.Signal(SIGSTOP);
      if (std::none_of(begin, end, [&](const auto& entry) { return entry.second.pid() == process.pid(); }))
        paused_.emplace(event.name, std::move(process));
    }
  }
  return {};
}

// Workers of a killed process die with it, and are started by it again.
Result<void> SoakEvents::Restart(const config::SoakEvent& event) {
  const auto found = Find(event.victims.front(), event.match);
  if (!found) return std::unexpected(found.error());
  std::vector<Command> commands;
  for (const HeldProcess& process : *found) {
    const pid_t parent = ParentOf(process.pid());
    if (std::ranges::find(*found, parent, &HeldProcess::pid) != found->end()) continue;
    auto command = starts_.Of(process.pid());
    if (!command) return std::unexpected(command.error());
    const auto is_spool = [](const std::string& entry) { return entry.starts_with(CSNAKE_ENV_SPOOL "="); };
    if (std::ranges::none_of(command->environment, is_spool))  // It may have emptied its environment.
      std::ranges::copy_if(base_.environment, std::back_inserter(command->environment), is_spool);
    commands.push_back(*std::move(command));
  }
  if (auto killed = Kill(*found); !killed) return killed;
  for (Command& command : commands) {
    if (auto started = Start(event.name, std::move(command)); !started) return started;
    started_.back().restarts = event.victims.front();
    started_.back().is_command = false;
  }
  return {};
}

// The end of what an event kills is no failure of the event that started it.
Result<void> SoakEvents::Kill(const std::vector<HeldProcess>& processes) {
  for (Started& started : started_) {
    if (started.process.Gone()) continue;
    const ProcessTree own = TreeOf(started.process);
    if (std::ranges::none_of(processes, [&](const HeldProcess& one) { return own.Hold(one.pid()).has_value(); }))
      continue;
    started.restarts.clear();
    started.told = true;
  }
  return KillAll(processes, timeouts_);
}

std::string SoakEvents::TakeFailure(Started& started) {
  if (started.process.Running() || std::exchange(started.told, true)) return "";
  const auto exit = started.process.End();
  if (exit && exit->ending == model::Ending::kPassed) return "";
  return "what the event \"" + started.event + "\" started has ended with " +
         (exit ? ToText(*exit) : exit.error().message) + ":\n" + WithoutEscapes(TailOf(started.output, kOutputTail));
}

// A command that is seen to have ended is asked for its failure in the same look.
void SoakEvents::Look(SoakState& state) {
  state.event_runs = !started_.empty() && started_.back().is_command && started_.back().process.Running();
  if (state.event_runs) {
    const ProcessTree own = TreeOf(started_.back().process);
    state.event_has_hooks = std::ranges::any_of(
        state.processes, [&](const store::LiveProcess& one) { return one.alive && own.Hold(one.pid); });
  }
  for (Started& started : started_) {
    if (started.is_command && state.event_failure.empty()) state.event_failure = TakeFailure(started);
    if (started.restarts.empty() || started.process.Running()) continue;
    const auto exit = started.process.End();
    if (exit && exit->ending == model::Ending::kPassed && !started.process.Gone()) continue;  // It detached itself.
    const std::string program = std::exchange(started.restarts, "");
    failed_[program] = program + " was started again and has ended with " +
                       (exit ? ToText(*exit) : exit.error().message) + ":\n" + TailOf(started.output, kOutputTail);
  }
  for (const auto& [program, failure] : failed_) {
    state.ended_servers.push_back(program);
    state.server_failure += (state.server_failure.empty() ? "" : "\n") + failure;
  }
}

bool SoakEvents::HasCommand() {
  return std::ranges::any_of(started_, [](Started& one) { return one.is_command && !one.process.Gone(); });
}

Result<void> SoakEvents::Start(const std::string& event, Command command) {
  std::erase_if(started_, [](Started& old) {
    return old.restarts.empty() && (old.told || !old.is_command) && old.process.Gone();
  });
  command.output = base_.output + "-event-" + std::to_string(outputs_++);
  command.appends = false;
  command.timeout_ns = kNoTimeout;
  command.leaves_running = true;
  command.grace_ns = base_.grace_ns;
  command.network = base_.network;
  command.clock = base_.clock;
  const auto is_clock = [](const std::string& entry) { return entry.starts_with(CSNAKE_ENV_SIMULATED "="); };
  if (base_.clock && std::ranges::none_of(command.environment, is_clock)) base_.clock->GiveTo(command);
  auto process = Process::Start(command);
  if (!process) return std::unexpected(process.error());
  tree_.AddSupervisor(process->supervisor());
  const auto begun = process->AwaitStart();
  if (begun) started_.push_back({event, command.output, *std::move(process)});
  return begun;
}

Result<void> SoakEvents::Kill(const config::SoakEvent& event) {
  const auto found = Find(event.victims.front(), event.match);
  return found ? Kill(*found) : std::unexpected(found.error());
}

Result<void> SoakEvents::Run(const std::string& event, const std::vector<std::string>& words) {
  Command command = base_;
  command.arguments = words;
  return Start(event, std::move(command));
}

void SoakEvents::Continue(const config::SoakEvent& event) {
  const auto [begin, end] = paused_.equal_range(event.name);
  for (auto it = begin; it != end; ++it)  // An overlapping fault may still hold the process.
    if (std::ranges::count(paused_, it->second.pid(), [](const auto& entry) { return entry.second.pid(); }) == 1)
      it->second.Signal(SIGCONT);
  paused_.erase(begin, end);
}

Result<void> SoakEvents::Finish(const config::SoakEvent& event) {
  for (Started& started : started_) {
    if (started.event != event.name) continue;
    if (const std::string failure = TakeFailure(started); !failure.empty()) return Fail(Code::kUnavailable, failure);
  }
  return {};
}

}  // namespace csnake::runner
